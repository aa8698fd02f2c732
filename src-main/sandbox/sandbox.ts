import { isDeepStrictEqual } from 'node:util'
import { randomUUID } from 'node:crypto'
import type { NodeAddress } from '../shared/address.ts'
import { NO_FAULTS } from '../engine/faults/standing-faults.ts'
import type { SendBusReport } from '../engine/bus-batches.ts'
import type { SendRedirects } from '../engine/redirect-batches.ts'
import { isCoded, english, type Message } from '../shared/message.ts'
import { prepareAccess } from './access/access.ts'
import { ClusterWatch } from './cluster-watch.ts'
import { openControl, type ControlRequest, type ControlSocket } from './control.ts'
import { takeDataFolder, type DataFolder, type SandboxDescription } from './data-folder.ts'
import { barredFaultsOf } from './faults/barred.ts'
import type { Fault, NodeFault } from './faults/fault-data.ts'
import { SandboxFaults } from './faults/sandbox-faults.ts'
import { addNodes } from './growth.ts'
import { makeHost } from './hosts/make-host.ts'
import { optionsOnKept } from './kept-data.ts'
import { KeptRoles, type RoleKeeper } from './kept-roles.ts'
import { endLeftServers } from './left-servers.ts'
import { sandboxMessages } from './messages.ts'
import { SANDBOX_MODES } from './modes/modes.ts'
import { findNode, NodeBoard } from './node-board.ts'
import { checkOptions, planOf, type SandboxOptions, type SandboxPlan } from './options.ts'
import { placeOf } from './places.ts'
import { asRefusal, SandboxRefusal } from './refusal.ts'
import { removeIdleNodes, removeNode } from './removal.ts'
import { SandboxNodes } from './sandbox-nodes.ts'
import { SandboxStart } from './sandbox-start.ts'
import type { SandboxSnapshot, SandboxStep } from './snapshot.ts'

type Status = SandboxSnapshot['status']

/** A cluster on this machine: its nodes, their data, and what can be done to them. Starts once, stops once. */
export class Sandbox {
  readonly sandboxId = randomUUID()
  readonly #options: SandboxOptions
  #plan: SandboxPlan
  readonly #board = new NodeBoard(() => this.#changed())
  readonly #cancel = new AbortController()
  #folder: DataFolder | undefined
  #nodes: SandboxNodes | undefined
  #faults: SandboxFaults | undefined
  #control: ControlSocket | undefined
  #roles: RoleKeeper | undefined
  #description: SandboxDescription | undefined
  #status: Status = 'starting'
  #reason: Message | undefined
  #readyMs: number | undefined
  #isFormed = false
  #stopping: Promise<void> | undefined

  constructor(options: SandboxOptions = {}) {
    this.#options = options
    this.#plan = planOf(options)
  }

  get snapshot(): SandboxSnapshot {
    return {
      sandboxId: this.sandboxId,
      name: this.#folder?.name ?? this.#options.name ?? 'sandbox',
      engine: this.#plan.engine,
      mode: this.#plan.mode,
      status: this.#status,
      reason: this.#reason && english(this.#reason),
      ...(isCoded(this.#reason) && { reasonText: this.#reason }),
      nodes: this.#board.list,
      faults: this.#faults?.standing ?? NO_FAULTS,
      barredFaults: barredFaultsOf(this.#plan),
      readyMs: this.#readyMs,
    }
  }

  /** The folder with the data; undefined until `start` has taken one. */
  get folder(): string | undefined {
    return this.#folder?.path
  }

  /** Whether the data outlives the sandbox. Data once kept stays kept; data of a cluster that was never formed is of no use. */
  get keepsData(): boolean {
    return this.#folder?.kept !== undefined || (this.#plan.keep && this.#isFormed)
  }

  /**
   * Starts the nodes: reserves ports, starts the nodes, joins them, and waits until all agree and could take over from each other.
   * @throws SandboxRefusal after stopping everything that had been started
   */
  async start(): Promise<SandboxSnapshot> {
    const startedAt = performance.now()
    try {
      await this.#bringUp()
    } catch (failure) {
      const isCancelled = this.#cancel.signal.aborted
      const refusal = isCancelled
        ? new SandboxRefusal('CANCELLED', sandboxMessages.stoppedWhileStarting)
        : asRefusal(failure)
      await this.#tearDown()
      this.#setStatus(isCancelled ? 'stopped' : 'failed', refusal.text)
      throw refusal
    }
    this.#readyMs = Math.round(performance.now() - startedAt)
    this.#progress('ready', 1, 1)
    this.#setStatus('ready')
    return this.snapshot
  }

  /** Ends every node and removes the data unless it is kept. Idempotent. May be called while the sandbox is starting. */
  stop(): Promise<void> {
    return (this.#stopping ??= this.#stop())
  }

  /** Causes a fault, or heals some. Resolves when it is in place. @throws SandboxRefusal */
  async inject(fault: Fault): Promise<void> {
    this.#checkReady()
    await this.#faults!.inject(fault)
  }

  kill(port: number): Promise<void> {
    return this.#onNode('kill', port)
  }

  shutdown(port: number): Promise<void> {
    return this.#onNode('shutdown', port)
  }

  pause(port: number): Promise<void> {
    return this.#onNode('pause', port)
  }

  resume(port: number): Promise<void> {
    return this.#onNode('resume', port)
  }

  restart(port: number): Promise<void> {
    return this.#onNode('restart', port)
  }

  /**
   * Starts empty nodes beside those of a cluster. They join by a plan of trib's (`grow`, `add-node`); until then they wait.
   * @throws SandboxRefusal if they can't start. Then none is left.
   */
  async addNodes(count = 1): Promise<NodeAddress[]> {
    return addNodes(this.#running, count)
  }

  /**
   * Ends a node that never joined the cluster or has left it, and deletes its data.
   * @throws SandboxRefusal UNSUPPORTED if it is a member, or has keys that the cluster lacks
   */
  async remove(port: number): Promise<void> {
    this.#board.at(port)
    const nodes = this.#running
    await this.#roles?.note()
    await removeNode(nodes, port)
    await this.#faults?.forget(port)
  }

  /**
   * Reports which clients the nodes redirect, by client port; `undefined` ends the reports.
   * @returns false if the nodes can't tell: real servers don't report redirects
   */
  observeRedirects(listener: SendRedirects | undefined): boolean {
    return this.#nodes?.observe(listener) ?? false
  }

  /** Reports what built-in nodes hear on the cluster bus; `undefined` ends the reports. Real servers report nothing. */
  observeBus(listener: SendBusReport | undefined): void {
    this.#nodes?.host.observeBus?.(listener)
  }

  async #onNode(kind: NodeFault['kind'], port: number): Promise<void> {
    this.#board.at(port)
    await this.inject({ kind, ports: [port] })
  }

  /** Carries out what another process of this user asked for over the control socket. */
  async #obey({ verb, node = '', count, fault }: ControlRequest): Promise<readonly NodeAddress[] | void> {
    if (verb === 'add-nodes') return this.addNodes(count)
    if (verb === 'fault') return this.inject(fault!)
    return verb === 'stop' ? this.stop() : this[verb](findNode(this.#board.list, node).port)
  }

  async #bringUp(): Promise<void> {
    await endLeftServers(this.#options.folder)
    const folder = (this.#folder = takeDataFolder(this.#options.name, this.#options.folder))
    const { kept } = folder
    const options = kept === undefined ? this.#options : optionsOnKept(this.#options, kept)
    checkOptions(options)
    const access = await prepareAccess(options, { name: folder.name, path: folder.path, isKept: kept !== undefined })
    this.#cancel.signal.throwIfAborted()
    const plan = planOf({ ...options, keep: this.#plan.keep || kept !== undefined }, access)
    this.#plan = kept === undefined ? plan : { ...plan, appendOnly: kept.appendOnly ?? false }
    const host = makeHost(this.#plan, (port, end) => this.#board.setStatus(port, end.status, end.reason))
    const nodes = (this.#nodes = new SandboxNodes({ host, folder, board: this.#board, plan: this.#plan }))
    this.#faults = new SandboxFaults({
      nodes,
      keepsData: () => this.keepsData,
      noteRoles: async () => this.#roles?.note(),
      onChange: () => this.#faultsChanged(),
    })
    const start = new SandboxStart(nodes, this.#cancel.signal, (step, done, total) => this.#progress(step, done, total))
    await start.openNodes(options.port)
    const { engine, mode, masters, replicas, chain, keep, appendOnly, relay } = this.#plan
    const ports = this.#board.list.map(({ port }) => port)
    this.#describe({
      name: folder.name,
      engine,
      mode,
      firstMode: kept?.firstMode ?? mode,
      masters,
      replicas,
      chain,
      ports,
      firstPort: options.port ?? ports[0],
      keep,
      appendOnly,
      relay,
      roles: kept?.roles,
    })
    await start.join()
    this.#isFormed = true
    this.#control = await openControl(folder.path, this.sandboxId, (request) => this.#obey(request))
    this.#describe({ control: this.#control.path })
    const onBuilt = mode === 'empty' ? () => this.#becomeCluster() : undefined
    this.#roles =
      SANDBOX_MODES[mode].files === undefined
        ? new ClusterWatch(this.#board, (port) => placeOf(folder, port), onBuilt)
        : new KeptRoles(folder, this.#board)
  }

  /** From now on it is a cluster like any other, also at its next start. */
  #becomeCluster(): void {
    this.#plan = { ...this.#plan, mode: 'cluster' }
    this.#describe({ mode: 'cluster' })
    this.#changed()
  }

  #faultsChanged(): void {
    this.#describe({ faults: this.#faults?.standing })
    this.#changed()
  }

  #describe(change: Partial<SandboxDescription>): void {
    this.#description = { ...this.#description, ...change } as SandboxDescription
    this.#folder?.describe(this.#description)
  }

  async #stop(): Promise<void> {
    this.#cancel.abort()
    if (this.#status === 'failed') return
    if (this.keepsData && this.#status === 'ready') {
      // Nodes can't save on a full disk, and replicas can't catch up over a cut link.
      await this.#faults?.inject({ kind: 'heal' }).catch(() => undefined)
      await this.#roles?.note()
      await removeIdleNodes(this.#running)
    }
    this.#setStatus('stopping')
    await this.#tearDown()
    for (const { port } of this.#board.list) this.#board.setStatus(port, 'stopped')
    this.#setStatus('stopped')
  }

  async #tearDown(): Promise<void> {
    this.#roles?.close()
    // Data that is going to be removed need not be saved. Closing the host ends its nodes at once.
    if (this.keepsData) await this.#nodes?.stopAll(true)
    await this.#nodes?.close()
    this.#control?.close()
    this.#folder?.release({ keep: this.keepsData })
  }

  #checkReady(): void {
    if (this.#status !== 'ready') throw new SandboxRefusal('UNSUPPORTED', sandboxMessages.notRunning(this.#status))
  }

  get #running(): SandboxNodes {
    this.#checkReady()
    return this.#nodes!
  }

  #progress(step: SandboxStep, done: number, total: number): void {
    this.#options.onProgress?.({ sandboxId: this.sandboxId, step, done, total })
  }

  #setStatus(status: Status, reason?: Message): void {
    this.#status = status
    this.#reason = reason
    this.#changed()
  }

  #changed(): void {
    this.#describeNodes()
    this.#options.onChange?.(this.snapshot)
  }

  /** Other processes read the description, and so does the next start. Until the nodes are ready, it says how they were before. */
  #describeNodes(): void {
    const nodes = this.#board.list
    if (this.#control === undefined || isDeepStrictEqual(nodes, this.#description?.nodes)) return
    this.#describe({ ports: nodes.map(({ port }) => port), roles: nodes.map(({ role }) => role), nodes })
  }
}
