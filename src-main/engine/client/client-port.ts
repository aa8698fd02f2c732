import { chmodSync, rmSync } from 'node:fs'
import { createServer, type ListenOptions, type Server, type Socket } from 'node:net'
import { asciiUpper } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { NodeServices } from '../node-services.ts'
import { systemPath } from '../ports/system-path.ts'
import { TlsGate } from '../ports/tls-gate.ts'
import {
  AUTHENTICATED_LIMITS,
  ProtocolError,
  type RequestLimits,
  UNAUTHENTICATED_LIMITS,
} from '../../resp/request-decoder.ts'
import { textFromBytes } from '../../shared/text.ts'
import { deauthenticate } from './authentication.ts'
import { Client, type TakenSocket } from './client.ts'
import { ClientEviction } from './client-eviction.ts'
import { clientInfoLine } from './client-info.ts'
import { DirectInput } from './direct-input.ts'
import { isLoopback } from './loopback.ts'
import { foreignProtocol, HTTP_ANSWER, isHttpHeaderCommand } from './cross-protocol.ts'

/** How much unread input is kept for a client that has not authenticated (networking.c: 1 MB). */
const UNAUTHENTICATED_INPUT_BYTES = 1024 * 1024
/** The lowest value of client-query-buffer-limit. Below it, the setting need not be read. */
const MIN_INPUT_LIMIT_BYTES = 1024 * 1024
/** How much is read from a client that waits for the node. What stays with the system is lost if the connection is reset. */
const WAITING_INPUT_BYTES = MIN_INPUT_LIMIT_BYTES / 2
/**
 * How much one client may send before timers, the bus and other clients get their turn. libuv would read up to 2 MB at a time, which
 * is seconds of short requests (redis-server reads 16 KB at a time, networking.c readQueryFromClient).
 */
const TURN_INPUT_BYTES = 64 * 1024

export interface ClientAddress {
  readonly host: string
  readonly port: number
  readonly isTls: boolean
}

export interface ClientPortEvents {
  /** Requests of one client are about to be served. */
  turnStarts(): void
  /** A whole request arrived. Its reply goes into the client's writer. */
  request(client: Client, args: Bytes[]): void
  /** The client is gone: remove what it subscribed to, watched or waited for. */
  gone(client: Client): void
  /** A client connected: create the context for its commands. */
  opened(client: Client): void
  /** All requests of this turn are served, and their replies are about to be sent. The append-only file and the replicas must come first. */
  beforeReplies(): void
  /** Runs a function once all input that has arrived was read (setImmediate). */
  soon(run: () => void): void
}

/** The client port: accepts connections, cuts their input into requests, and sends each client's replies of a turn in one write. */
export class ClientPort {
  private readonly listening = new Map<ClientAddress, Server>()
  private readonly localServers: Server[] = []
  private readonly tlsGate: TlsGate
  private readonly node: NodeServices
  private readonly events: ClientPortEvents
  private readonly sockets = new Map<Client, Socket>()
  private readonly inputs = new Map<Client, DirectInput>()
  private readonly unflushed = new Set<Client>()
  private isFlushScheduled = false
  /** The limits of authenticated clients. Follow `proto-max-bulk-len`. */
  private limits: RequestLimits = AUTHENTICATED_LIMITS
  private readonly eviction: ClientEviction

  constructor(node: NodeServices, events: ClientPortEvents) {
    this.node = node
    this.events = events
    this.eviction = new ClientEviction(node, (client) => client.destroy())
    this.tlsGate = new TlsGate(() => node.tls.forClients, {
      passed: (socket) => this.accept(socket),
      refused: (reason) => node.log('warning', `Error accepting a client connection: ${reason}`),
    })
    this.followLimits()
    node.config.onChange('proto-max-bulk-len', () => this.followLimits())
  }

  private followLimits(): void {
    this.limits = { ...AUTHENTICATED_LIMITS, bulkBytes: this.node.config.memoryBytes('proto-max-bulk-len') }
  }

  /** Starts listening on one more address. Rejects with the system's error (EADDRINUSE, EACCES, EADDRNOTAVAIL). */
  async listen(address: ClientAddress, backlog: number): Promise<void> {
    const { host, port, isTls } = address
    const server = createServer({ noDelay: true, keepAlive: true, pauseOnConnect: !isTls }, (socket) =>
      isTls ? this.tlsGate.take(socket) : this.accept(socket),
    )
    await this.open(server, { host, port, backlog, exclusive: true, ipv6Only: host.includes(':') })
    this.listening.set(address, server)
  }

  /** The addresses this port listens on, without Unix sockets. */
  get addresses(): readonly ClientAddress[] {
    return [...this.listening.keys()]
  }

  /** Stops accepting connections on one of {@link addresses}. Clients that connected through it stay. */
  stopListening(address: ClientAddress): void {
    this.listening.get(address)?.close()
    this.listening.delete(address)
  }

  /** Also listens on a Unix socket (`unixsocket`). Replaces whatever is at its path, as Redis does (listenToPort, anetUnixServer). */
  async listenLocally(path: Bytes, mode: number, backlog: number): Promise<void> {
    rmSync(systemPath(path), { force: true })
    const server = createServer({ pauseOnConnect: true }, (socket) => this.accept(socket, path))
    await this.open(server, { path: textFromBytes(path), backlog })
    this.localServers.push(server)
    if (mode !== 0) chmodSync(systemPath(path), mode)
  }

  private open(server: Server, where: ListenOptions): Promise<void> {
    return new Promise((resolve, reject) => {
      server.once('error', reject)
      server.listen(where, () => {
        server.off('error', reject)
        // One failed accept must not stop the others (CVE-2025-48367).
        server.on('error', (error) => this.node.log('warning', `Accepting client connection: ${error.message}`))
        resolve()
      })
    })
  }

  /** Closes the port and all client connections. */
  async close(): Promise<void> {
    for (const client of [...this.sockets.keys()]) client.destroy()
    this.tlsGate.close()
    const servers = [...this.listening.values(), ...this.localServers]
    await Promise.all(servers.map((server) => new Promise<void>((resolve) => server.close(() => resolve()))))
  }

  /**
   * Sends what was written to a client at the end of this turn, after the requests of all clients were served, like Redis's
   * beforeSleep. A reply sent earlier would wake its reader in between, and cost both processes a context switch.
   */
  scheduleFlush(client: Client): void {
    this.unflushed.add(client)
    if (this.isFlushScheduled) return
    this.isFlushScheduled = true
    this.events.soon(this.endTurn)
  }

  /** Serves the requests that arrived while a client was suspended. */
  resume(client: Client): void {
    this.serve(client)
    this.scheduleFlush(client)
  }

  /** Sends all waiting replies. */
  releaseReplies(): void {
    for (const client of this.unflushed) this.flush(client)
    this.unflushed.clear()
  }

  private readonly endTurn = (): void => {
    this.isFlushScheduled = false
    this.events.beforeReplies()
    this.releaseReplies()
  }

  private accept(accepted: Socket, localPath?: string): void {
    const { node } = this
    node.stats.connectionsReceived++
    if (node.clients.count >= node.config.integer('maxclients')) {
      node.stats.connectionsRejected++
      return refuse(accepted, '-ERR max number of clients reached\r\n')
    }
    const input = new DirectInput(accepted)
    const { socket } = input
    const client = new Client({
      id: node.clients.nextId(),
      socket,
      localPath,
      nowMs: node.clock.nowMs(),
      onResume: (resumed) => this.resume(resumed),
      onDetach: (detached) => this.detach(detached),
      onFlush: (written) => this.scheduleFlush(written),
      onDestroy: (destroyed) => this.forget(destroyed),
    })
    if (isRefusedByProtectedMode(node, client)) {
      node.stats.connectionsRejected++
      return refuse(socket, PROTECTED_MODE_REFUSAL)
    }
    this.admit(client, input)
  }

  private admit(client: Client, input: DirectInput): void {
    const { socket } = input
    this.sockets.set(client, socket)
    this.node.clients.add(client)
    deauthenticate(client, this.node)
    client.decoder.limits = client.isAuthenticated ? this.limits : UNAUTHENTICATED_LIMITS
    this.events.opened(client)
    this.inputs.set(client, input)
    const take = (chunk: Buffer): void => {
      this.receive(client, socket, chunk)
      client.decoder.keepRest()
    }
    const takeAfterPause = this.takerAfterPause(client, socket, take)
    input.start((chunk) => (this.node.surroundings.isPaused ? takeAfterPause(Buffer.from(chunk)) : take(chunk)))
    socket.on('error', (error) => this.node.log('verbose', `Reading from client ${client.address}: ${error.message}`))
    socket.allowHalfOpen = true
    const afterItsRequests = (run: () => void): void =>
      this.node.surroundings.whenRunning(() => client.afterAtomicWork(run))
    socket.on('close', () => afterItsRequests(() => this.forget(client)))
    socket.on('end', () => afterItsRequests(() => this.endAfterReplies(client, socket)))
  }

  private endAfterReplies(client: Client, socket: Socket): void {
    if (this.unflushed.has(client)) {
      this.events.beforeReplies()
      this.flush(client)
    }
    socket.end()
    // Its blocked pop must not take an element that the next held command pushes.
    if (client.isSuspended) this.forget(client)
  }

  /** A process that is stopped reads all that has come at once, before its first reply could meet a connection that was reset. */
  private takerAfterPause(client: Client, socket: Socket, take: (chunk: Buffer) => void): (chunk: Buffer) => void {
    const chunks: Buffer[] = []
    let sizeBytes = 0
    return (chunk) => {
      if ((sizeBytes += chunk.length) >= WAITING_INPUT_BYTES) socket.pause()
      if (chunks.push(chunk) > 1) return
      this.node.surroundings.whenRunning(() => {
        const all = Buffer.concat(chunks.splice(0))
        sizeBytes = 0
        if (client.isGone) return
        socket.resume()
        take(all)
      })
    }
  }

  private forget(client: Client): void {
    if (!this.sockets.delete(client)) return
    client.isGone = true
    this.inputs.delete(client)
    this.unflushed.delete(client)
    this.eviction.forget(client)
    this.node.clients.remove(client)
    this.events.gone(client)
  }

  private detach(client: Client): TakenSocket {
    const socket = this.sockets.get(client)!
    this.flush(client)
    this.inputs.get(client)?.end()
    this.node.surroundings.handedOver(socket)
    socket.removeAllListeners('error')
    socket.removeAllListeners('end')
    socket.allowHalfOpen = false
    this.forget(client)
    const pendingInput = client.decoder.takeRest()
    const { id, name, connectedAtMs, ip, port } = client
    return { socket, id, name, userName: client.user?.name ?? '', connectedAtMs, ip, port, pendingInput }
  }

  private receive(client: Client, socket: Socket, chunk: Buffer): void {
    this.node.stats.netInputBytes += chunk.length
    this.node.stats.readsProcessed++
    if (client.lastCommand === 'NULL' && client.decoder.pendingBytes === 0) {
      const foreign = foreignProtocol(chunk)
      if (foreign !== undefined) return this.refuseForeign(client, socket, foreign)
    }
    client.lastActiveAtMs = this.node.clock.nowMs()
    client.decoder.push(chunk, true)
    if (this.isInputTooLong(client)) return
    if (client.isSuspended) {
      if (hasEnoughWaiting(client)) socket.pause()
      return
    }
    if (this.eviction.isLimited && !this.evictAfter(client)) return
    client.turnInputBytes += chunk.length
    this.serve(client)
    // The socket resumes at the end of the turn, when the replies are sent. A long value that is still arriving needs no pause: it costs no time.
    if (
      !client.isSuspended &&
      client.turnInputBytes >= TURN_INPUT_BYTES &&
      client.decoder.pendingBytes < TURN_INPUT_BYTES
    )
      socket.pause()
    if (this.eviction.isLimited && !this.evictAfter(client)) return
    this.scheduleFlush(client)
  }

  /**
   * Measures a client and all those it made us write to, and closes the largest clients if they take too much together.
   * @returns false if the client itself was closed.
   */
  private evictAfter(client: Client): boolean {
    // A client over its own output limit is closed for that, which makes room for the others.
    if (!this.isOutputTooLong(client)) this.eviction.weigh(client)
    for (const other of this.unflushed) this.eviction.weigh(other)
    this.eviction.evict()
    return this.sockets.has(client)
  }

  private refuseForeign(client: Client, socket: Socket, foreign: 'http' | 'tls'): void {
    this.node.log(
      'warning',
      `Possible SECURITY ATTACK detected. ${client.address} spoke ${asciiUpper(foreign)} on the Redis port: connection aborted.`,
    )
    if (foreign === 'http') {
      socket.write(HTTP_ANSWER)
      // Not `end`: a peer that stays would keep a connection that maxclients no longer counts.
      socket.destroySoon()
    } else socket.destroy()
    this.forget(client)
  }

  private isInputTooLong(client: Client): boolean {
    if (client.decoder.pendingBytes <= MIN_INPUT_LIMIT_BYTES) return false
    const limit = client.isAuthenticated
      ? this.node.config.memoryBytes('client-query-buffer-limit')
      : UNAUTHENTICATED_INPUT_BYTES
    if (client.decoder.pendingBytes <= limit) return false
    this.node.stats.inputLimitDisconnections++
    this.node.log('warning', `Closing client that reached max query buffer length: ${client.address}`)
    client.destroy()
    return true
  }

  /** Serves whole requests until none is left, the client is suspended, or its connection is to be closed. */
  private serve(client: Client): void {
    this.events.turnStarts()
    try {
      while (!client.isSuspended && !client.closeAfterReply && !client.isGone) {
        client.decoder.limits = client.isAuthenticated ? this.limits : UNAUTHENTICATED_LIMITS
        const args = client.decoder.next()
        if (args === undefined) break
        if (isHttpHeaderCommand(args[0]!)) {
          this.node.log(
            'warning',
            `Possible SECURITY ATTACK detected. It looks like somebody is sending POST or Host: commands to Redis. Connection from ${client.address} aborted.`,
          )
          client.destroy()
          return
        }
        this.events.request(client, args)
      }
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error
      client.reply.error(`ERR Protocol error: ${error.message}`)
      client.closeAfterReply = true
    }
  }

  private flush(client: Client): void {
    const socket = this.sockets.get(client)
    client.turnInputBytes = 0
    if (socket === undefined || this.isOutputTooLong(client)) return
    if (client.reply.length > 0) {
      client.lastActiveAtMs = this.node.clock.nowMs()
      this.node.stats.netOutputBytes += client.reply.length
      this.node.stats.writesProcessed++
      client.reply.drain((part) => socket.write(part, 'latin1'))
    }
    // Not `end`: a peer that keeps sending after a protocol error must find the connection closed.
    if (client.closeAfterReply) socket.destroySoon()
    else if (socket.isPaused() && !hasEnoughWaiting(client)) socket.resume()
    this.isOutputTooLong(client)
  }

  /** Closes a client whose waiting output exceeds the limit of its class, without sending that output. Returns whether it did. */
  private isOutputTooLong(client: Client): boolean {
    const { node } = this
    const waitingBytes = client.outputBufferBytes
    if (waitingBytes === 0 || !node.outputLimits.isExceeded(client, waitingBytes)) return false
    node.stats.outputLimitDisconnections++
    node.log('warning', `Client ${clientInfoLine(client, node)} closed for overcoming of output buffer limits.`)
    client.destroy()
    return true
  }
}

const PROTECTED_MODE_REFUSAL =
  '-DENIED Redis is running in protected mode because protected mode is enabled and no password is set for the default user. ' +
  'In this mode connections are only accepted from the loopback interface. To connect from other machines set a password ' +
  "(CONFIG SET requirepass), or turn protection off with 'CONFIG SET protected-mode no' from the loopback interface.\r\n"

/** Never true of a blocked client: that is read on, as in Redis, to see its connection end. */
function hasEnoughWaiting(client: Client): boolean {
  return client.isSuspendedAtomically && client.decoder.pendingBytes >= WAITING_INPUT_BYTES
}

function isRefusedByProtectedMode(node: NodeServices, client: Client): boolean {
  return node.config.boolean('protected-mode') && node.acl.defaultUser.needsNoPassword && !isLoopback(client.ip)
}

/** Sends a last message and closes the connection. The peer may already be gone; that error must not stop the node. */
function refuse(socket: Socket, words: string): void {
  socket.on('error', () => undefined)
  socket.end(words, () => socket.destroy())
}
