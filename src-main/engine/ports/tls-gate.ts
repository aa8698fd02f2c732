import type { Socket } from 'node:net'
import { createServer, type Server, type TlsOptions, type TLSSocket } from 'node:tls'

const HANDSHAKE_TIMEOUT_MS = 30_000

export interface TlsGateEvents {
  /** The handshake is over, and the peer may come in. */
  passed(socket: Socket): void
  refused(reason: string): void
}

/** Does the TLS handshake on accepted connections. It listens nowhere itself, so certificates and rules can change while a port stays open. */
export class TlsGate {
  readonly #optionsNow: () => TlsOptions
  readonly #events: TlsGateEvents
  readonly #accepted = new Set<Socket>()
  #current: { readonly options: TlsOptions; readonly server: Server } | undefined

  /** @param optionsNow gives the same object for as long as nothing has changed */
  constructor(optionsNow: () => TlsOptions, events: TlsGateEvents) {
    this.#optionsNow = optionsNow
    this.#events = events
  }

  take(socket: Socket): void {
    const options = this.#optionsNow()
    if (this.#current?.options !== options) this.#current = { options, server: this.#serverWith(options) }
    this.#accepted.add(socket)
    socket.once('close', () => this.#accepted.delete(socket))
    this.#current.server.emit('connection', socket)
  }

  /** Closes all connections, also those in the middle of their handshake, of which nobody else knows. */
  close(): void {
    for (const socket of this.#accepted) socket.destroy()
  }

  #serverWith(options: TlsOptions): Server {
    const server = createServer({ ...options, handshakeTimeout: HANDSHAKE_TIMEOUT_MS }, (socket) => {
      // Node.js leaves a connection open after a damaged record.
      socket.on('error', () => socket.destroy())
      // Where a certificate is optional, one that is shown must still be good.
      if (socket.authorized || socket.getPeerX509Certificate() === undefined) this.#events.passed(socket)
      else this.#refuse(socket, 'certificate verify failed')
    })
    return server.on('tlsClientError', (error: Error & { reason?: string }, socket) =>
      this.#refuse(socket, error.reason ?? error.message),
    )
  }

  #refuse(socket: TLSSocket, reason: string): void {
    this.#events.refused(String(socket.authorizationError ?? reason))
    socket.destroy()
  }
}
