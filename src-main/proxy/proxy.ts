import type { Socket } from 'node:net'
import type { Bytes } from '../engine/bytes.ts'
import { bytesFromText } from '../engine/text.ts'
import { isLoopback } from '../explorer/address.ts'
import { refusalOf } from '../explorer/connect/command-effect.ts'
import { authCommand } from '../explorer/credentials.ts'
import type { NodeAddress } from '../explorer/hop-trace.ts'
import { ClientPort, type Session } from './client-port.ts'
import { Gate, type ProxyLogin } from './gate.ts'
import { firstGreeting } from './greeting.ts'
import { LinkPool } from './link-pool.ts'
import { listen, type Listener, type ListenPlace, ProxyRefusal } from './listener.ts'
import { NodeLink } from './node-link.ts'
import type { ProxyParts } from './proxy-parts.ts'
import { NodePorts } from './recording/node-ports.ts'
import { RecordingSession } from './recording/recording-session.ts'
import { ReplyEditor } from './recording/reply-editor.ts'
import { errorReply, failureReply } from './replies.ts'
import { Recorder, type RecorderOptions, type Visitor } from './report/recorder.ts'
import { KnownScripts } from './single/known-scripts.ts'
import { SingleSession } from './single/single-session.ts'
import { type ClusterAccess, SlotMap } from './slot-map.ts'

const SWEEP_EVERY_MS = 500

export interface ProxyOptions extends ClusterAccess, RecorderOptions {
  readonly place: ListenPlace
  readonly login: ProxyLogin
  /** The host that recorded applications are told. By default it is the address that each has connected to. */
  readonly announcedHost?: string | undefined
}

/** Lets applications reach a cluster through one local port. docs/proxy.md says what they can expect of it. */
export class ClusterProxy {
  readonly recorder: Recorder
  readonly #options: ProxyOptions
  readonly #parts: ProxyParts
  readonly #scripts = new KnownScripts()
  readonly #clients = new Set<ClientPort>()
  readonly #timer: NodeJS.Timeout
  readonly #unlisten: (() => void) | undefined
  #listener: Listener | undefined
  #nodePorts: NodePorts | undefined

  private constructor(options: ProxyOptions, map: SlotMap) {
    const { path, login, credentials } = options
    const pool = new LinkPool(path)
    const refusalReply = (args: readonly Bytes[]): Bytes | undefined => {
      const refusal = path.guard?.isOn === true ? refusalOf(args, map.commands) : undefined
      return refusal === undefined ? undefined : errorReply(`READONLY ${bytesFromText(refusal)}`)
    }
    this.#options = options
    this.recorder = new Recorder(map, options)
    this.#parts = { path, map, pool, recorder: this.recorder, greeting: firstGreeting(login.kind === 'lent' ? authCommand(credentials) : undefined), refusalOf: refusalReply }
    this.#timer = setInterval(() => this.recorder.sweep(performance.now()), SWEEP_EVERY_MS)
    // A transaction that is open, or a command that blocks, might still write.
    this.#unlisten = path.guard?.onTurnedOn(() => this.#dropClients())
    map.onRead((gone) => gone.forEach((node) => pool.closeIfSilent(node)))
  }

  /** @throws ConnectFailure, ProxyRefusal */
  static async start(options: ProxyOptions): Promise<ClusterProxy> {
    refuseOpenDoor(options)
    const proxy = new ClusterProxy(options, await SlotMap.read(options))
    try {
      await proxy.#listen()
      return proxy
    } catch (error) {
      proxy.close()
      throw error
    }
  }

  get port(): number {
    return this.#listener!.port
  }

  /** While recording: the local port of each node. */
  get nodePorts(): { readonly node: NodeAddress; readonly port: number }[] {
    return this.#nodePorts?.all ?? []
  }

  /** Closes all connections. The network path stays open: it belongs to the caller. */
  close(): void {
    clearInterval(this.#timer)
    this.#unlisten?.()
    this.#listener?.close()
    this.#nodePorts?.close()
    this.#dropClients()
    this.#parts.pool.close()
    this.#parts.map.close()
    this.recorder.sweep(Infinity)
  }

  async #listen(): Promise<void> {
    const { place, mode } = this.#options
    this.#listener = await listen(place, (socket) => this.#accept(socket, undefined))
    if (mode === 'single') return
    this.#nodePorts = new NodePorts({ ...place, port: this.port }, (socket, node) => this.#accept(socket, node))
    await this.#nodePorts.open(this.#parts.map.listed)
  }

  /** @param node undefined at the proxy's own port */
  #accept(socket: Socket, node: NodeAddress | undefined): void {
    const host = this.#options.announcedHost ?? socket.localAddress?.replace(/^::ffff:/, '') ?? this.#options.place.host
    const port = new ClientPort(socket)
    const visitor = this.recorder.opened(performance.now())
    this.#clients.add(port)
    port.socket.on('close', () => {
      this.#clients.delete(port)
      this.recorder.closed(visitor, performance.now())
    })
    if (this.#options.mode === 'single') this.#serve(port, new SingleSession(this.#parts, port, visitor, this.#scripts))
    else void this.#record(port, visitor, node === undefined ? this.#parts.map.entrances : [node], host)
  }

  async #record(port: ClientPort, visitor: Visitor, nodes: readonly NodeAddress[], host: string): Promise<void> {
    const { path, greeting, map } = this.#parts
    for (const node of nodes) {
      const link = new NodeLink(node, path, greeting)
      const failure = await link.opened
      if (failure === undefined) {
        const editor = new ReplyEditor({ map, ports: this.#nodePorts!, port, host, isTls: this.#options.place.tls !== undefined, isClusterTls: path.speaksTls })
        return this.#serve(port, new RecordingSession(this.#parts, port, visitor, link, editor))
      }
      // To a node that is down, clients expect no connection rather than an error.
      if (node === nodes.at(-1) && !['unreachable', 'timeout', 'lost'].includes(failure.reason)) port.push(failureReply(failure))
    }
    port.close()
  }

  #serve(port: ClientPort, session: Session): void {
    const { login } = this.#options
    port.serve(login.kind === 'lent' ? new Gate(login, port, session) : session)
  }

  #dropClients(): void {
    for (const port of this.#clients) {
      port.close()
      port.socket.destroy()
    }
  }
}

/** On another address than loopback, others could use what the proxy has: its login, its tunnel, its place in the network. */
function refuseOpenDoor({ place, login, credentials }: ProxyOptions): void {
  const isGuarded = place.tls?.ca !== undefined || (login.kind === 'lent' ? login.password !== undefined : credentials?.password !== undefined)
  if (!isLoopback(place.host) && !isGuarded) throw new ProxyRefusal(`On ${place.host} anybody could reach the cluster without a password. Give the proxy one, or let it ask for client certificates.`)
}
