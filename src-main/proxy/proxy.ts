import type { Socket } from 'node:net'
import { setTimeout as delay } from 'node:timers/promises'
import type { Bytes } from '../shared/bytes.ts'
import { bytesFromText } from '../shared/text.ts'
import { formatAddress, type NodeAddress } from '../shared/address.ts'
import { refusalOf } from '../client/commands/command-effect.ts'
import { authCommand } from '../client/credentials.ts'
import { ClientPort } from './client/client-port.ts'
import { ClosingClients } from './client/closing-clients.ts'
import { MemoryBudget, type MemoryLimits } from './client/memory-budget.ts'
import { RunningTime } from './client/running-time.ts'
import type { Session } from './client/session.ts'
import { Gate, type ProxyLogin } from './gate.ts'
import { firstGreeting } from './greeting.ts'
import { listen, type Listener, type ListenPlace } from './listener.ts'
import { refuseOpenDoor, refuseOpenNodes } from './open-door.ts'
import type { ProxyParts } from './proxy-parts.ts'
import { NodePorts } from './recording/node-ports.ts'
import { RecordingSession } from './recording/recording-session.ts'
import { ReplyEditor } from './recording/reply-editor.ts'
import { errorReply } from './replies.ts'
import { Recorder, type RecorderOptions, type Visitor } from './report/recorder.ts'
import { RETRY_TIMEOUT_MS } from './single/pending-request.ts'
import { refuseHiddenShards } from './single/hidden-shards.ts'
import { KnownScripts } from './single/known-scripts.ts'
import { LibraryChanges } from './single/library-changes.ts'
import { LongCursors } from './single/long-cursors.ts'
import { SingleSession } from './single/single-session.ts'
import { WriteOrder } from './single/write-order.ts'
import type { OpenTarget } from '../client/target.ts'
import { english } from '../shared/message.ts'
import { SlotMap } from './slot-map.ts'

const SWEEP_EVERY_MS = 500
const LAST_READING_TIMEOUT_MS = 2000

export interface ProxyOptions extends OpenTarget, RecorderOptions, MemoryLimits {
  readonly place: ListenPlace
  readonly login: ProxyLogin
  /** The host that recorded applications are told. By default it is the address that each has connected to. */
  readonly announcedHost?: string | undefined
  /** A single endpoint sends a pipeline's writes to several nodes at once. */
  readonly hasParallelPipelines?: boolean | undefined
  /** The proxy has disconnected the client at this address. */
  readonly onDisconnected?: ((client: string, reason: string) => void) | undefined
}

/** Lets applications reach a cluster through one local port. docs/reference/proxy.md says what they can expect of it. */
export class ClusterProxy {
  readonly recorder: Recorder
  readonly #options: ProxyOptions
  readonly #parts: ProxyParts
  readonly #time = new RunningTime()
  readonly #budget: MemoryBudget
  readonly #closing: ClosingClients
  readonly #clients = new Set<ClientPort>()
  readonly #timer: NodeJS.Timeout
  readonly #unlisten: (() => void) | undefined
  #listener: Listener | undefined
  #nodePorts: NodePorts | undefined

  private constructor(options: ProxyOptions, map: SlotMap) {
    const { path, login, credentials } = options
    const refusalReply = (args: readonly Bytes[]): Bytes | undefined => {
      const refusal = path.guard?.isOn === true ? refusalOf(args, map.commands) : undefined
      return refusal === undefined ? undefined : errorReply(`READONLY ${bytesFromText(english(refusal))}`)
    }
    this.#options = options
    this.recorder = new Recorder(map, options)
    this.#budget = new MemoryBudget(options)
    this.#closing = new ClosingClients(map)
    const lent = login.kind === 'lent' ? credentials : undefined
    const greeting = {
      ...firstGreeting(authCommand(lent), login.kind === 'own' && path.speaksTls),
      renewed: lent?.renewal && lent,
    }
    this.#parts = {
      path,
      map,
      recorder: this.recorder,
      greeting,
      scripts: new KnownScripts(this.#budget.scriptBytes),
      cursors: new LongCursors(),
      writeOrder: new WriteOrder(this.#budget.writtenKeyBytes),
      libraryChanges: new LibraryChanges(RETRY_TIMEOUT_MS),
      hasParallelPipelines: options.hasParallelPipelines === true,
      refusalOf: refusalReply,
    }
    this.#timer = setInterval(() => this.recorder.sweep(performance.now()), SWEEP_EVERY_MS)
    // A transaction that is open, or a command that blocks, might still write.
    this.#unlisten = path.guard?.onTurnedOn(() => this.#dropClients())
    map.onFailover = (from, to) => this.recorder.outages.noteFailover(from, to, performance.now())
  }

  /** @throws ConnectFailure, ProxyRefusal */
  static async start(options: ProxyOptions): Promise<ClusterProxy> {
    refuseOpenDoor(options)
    const proxy = new ClusterProxy(options, await SlotMap.read(options))
    try {
      await refuseOpenNodes(options, proxy.#parts)
      if (options.mode === 'single') await refuseHiddenShards(options, proxy.#parts.map)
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

  /** While recording: opens ports for nodes that the cluster doesn't list yet, as it doesn't list a new replica. */
  async expect(nodes: readonly NodeAddress[]): Promise<void> {
    await this.#nodePorts?.open(nodes.map((address) => this.#parts.map.node(address)))
  }

  /** Closes, for a final report. Applications may have found the successor of a primary before the proxy has. */
  async stop(): Promise<void> {
    this.#stopServing()
    if (this.recorder.outages.hasOpen)
      await Promise.race([this.#parts.map.refresh(0), delay(LAST_READING_TIMEOUT_MS, undefined, { ref: false })])
    this.close()
  }

  /** Closes all connections. The network path stays open: it belongs to the caller. */
  close(): void {
    this.#stopServing()
    clearInterval(this.#timer)
    this.#time.close()
    this.#unlisten?.()
    this.#parts.map.close()
    this.recorder.sweep(Infinity)
  }

  #stopServing(): void {
    this.#listener?.close()
    this.#nodePorts?.close()
    this.#dropClients()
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
    const { login, announcedHost, place, onDisconnected } = this.#options
    const host = announcedHost ?? socket.localAddress?.replace(/^::ffff:/, '') ?? place.host
    const client = formatAddress({ host: socket.remoteAddress ?? '?', port: socket.remotePort ?? 0 })
    const visitor = this.recorder.opened(performance.now())
    const tell = (reason: string): void => {
      this.recorder.disconnected(visitor, reason)
      onDisconnected?.(client, reason)
    }
    const port: ClientPort = new ClientPort(socket, {
      path: this.#parts.path,
      time: this.#time,
      budget: this.#budget,
      closing: this.#closing,
      onDisconnected: tell,
      onGone: () => (visitor.hasGivenUp = true),
      onDropped: () => this.recorder.dropped(visitor),
      onFinished: () => this.#clients.delete(port),
    })
    this.#clients.add(port)
    port.socket.on('close', () => this.recorder.closed(visitor, performance.now()))
    const session = this.#sessionFor(port, visitor, node, host)
    port.serve(login.kind === 'lent' ? new Gate(login, port, session) : session)
  }

  #sessionFor(port: ClientPort, visitor: Visitor, node: NodeAddress | undefined, host: string): Session {
    if (this.#options.mode === 'single') return new SingleSession(this.#parts, port, visitor)
    const { path, map } = this.#parts
    const editor = new ReplyEditor({
      map,
      ports: this.#nodePorts!,
      port,
      host,
      isTls: this.#options.place.tls !== undefined,
      isClusterTls: path.speaksTls,
    })
    return new RecordingSession(this.#parts, port, visitor, node === undefined ? map.entrances : [node], editor)
  }

  #dropClients(): void {
    for (const port of this.#clients) {
      port.close()
      port.socket.destroy()
    }
  }
}
