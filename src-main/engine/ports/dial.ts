import { connect, Socket } from 'node:net'
import { connect as connectSecurely, type SecureContext } from 'node:tls'

/** Opens a connection to another node. What goes wrong is an `error` event of the socket. */
export type Dial = (host: string, port: number) => Socket

export interface DialOptions {
  readonly host: string
  readonly port: number
  readonly localAddress?: string
}

/** @param contextOf for TLS. Like Redis, this checks who signed the peer's certificate, but not the name in it: nodes know each other by IP. */
export function dial(options: DialOptions, contextOf?: () => SecureContext): Socket {
  try {
    if (contextOf === undefined) return connect(options)
    return connectSecurely({
      ...options,
      secureContext: contextOf(),
      rejectUnauthorized: true,
      checkServerIdentity: () => undefined,
    }).setNoDelay(true)
  } catch (error) {
    // Node.js itself refuses the port or address. That is reported later, like a failed connection.
    return new Socket().destroy(error instanceof Error ? error : new Error(String(error)))
  }
}

export function isEncrypted(socket: Socket): boolean {
  return 'encrypted' in socket
}

/** The event after which a dialled socket can be used. With TLS, the peer has then shown its certificate. */
export function openEventOf(socket: Socket): 'connect' | 'secureConnect' {
  return isEncrypted(socket) ? 'secureConnect' : 'connect'
}
