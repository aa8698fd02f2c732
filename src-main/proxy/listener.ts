import { once } from 'node:events'
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net'
import { createServer as createTlsServer } from 'node:tls'
import { systemMessage } from '../client/connect-failure.ts'
import { errorText, AppError } from '../shared/error.ts'
import type { Message } from '../shared/message.ts'
import { proxyMessages } from './messages.ts'

/** TLS toward applications: the contents of PEM files. With a CA, each application must show a certificate that it has signed. */
export interface ListenTls {
  readonly cert: string | Buffer
  readonly key: string | Buffer
  readonly ca?: string | Buffer | undefined
}

export interface ListenPlace {
  readonly host: string
  readonly port: number
  readonly tls?: ListenTls | undefined
}

/** The proxy can't start as it was asked to. The message says why. */
export class ProxyRefusal extends AppError {
  override readonly name = 'ProxyRefusal'
  readonly reason: 'port-in-use' | 'other'

  constructor(message: Message, reason: ProxyRefusal['reason'] = 'other') {
    super(message)
    this.reason = reason
  }
}

export interface Listener {
  readonly port: number
  /** Takes no more connections. Those that it has passed on stay open. */
  close(): void
}

/** Listens, and passes on each connection before anything is read from it. @throws ProxyRefusal */
export async function listen(
  { host, port, tls }: ListenPlace,
  onConnection: (socket: Socket) => void,
): Promise<Listener> {
  const server =
    tls === undefined
      ? createServer({ pauseOnConnect: true, allowHalfOpen: true }, onConnection)
      : tlsServer(tls, onConnection)
  try {
    await once(server.listen({ host, port, backlog: 4096 }), 'listening')
  } catch (error) {
    const failure = error as NodeJS.ErrnoException
    if (failure.code === 'EADDRINUSE') throw new ProxyRefusal(proxyMessages.portInUse(port), 'port-in-use')
    throw new ProxyRefusal(proxyMessages.cannotListen(host, port, systemMessage(failure)))
  }
  // Out of file descriptors: the client that was turned away notices, and the others go on.
  server.on('error', () => undefined)
  return { port: (server.address() as AddressInfo).port, close: () => void server.close() }
}

function tlsServer({ cert, key, ca }: ListenTls, onConnection: (socket: Socket) => void): Server {
  try {
    return createTlsServer({ cert, key, ca, requestCert: ca !== undefined, handshakeTimeout: 10_000 }, onConnection).on(
      'tlsClientError',
      (_, socket) => socket.destroy(),
    )
  } catch (error) {
    throw new ProxyRefusal(proxyMessages.badCertificate(errorText(error)))
  }
}
