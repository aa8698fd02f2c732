import type { SendBusReport } from '../../engine/bus-batches.ts'
import type { FoundingMember } from '../../engine/cluster/admin/command.ts'
import type { SendRedirects } from '../../engine/redirect-batches.ts'
import type { StandingFaults } from '../faults/fault-data.ts'
import { SandboxRefusal } from '../refusal.ts'
import { withDeadline } from './deadline.ts'
import type { NodeEndListener, NodeHost, NodeSpec } from './node-host.ts'
import { NodeThread } from './node-thread.ts'
import { workerEntry } from './worker-entry.ts'
import { least } from '../../shared/extremes.ts'
import { sandboxMessages } from '../messages.ts'

/** A node starts in milliseconds, but on a busy machine its thread may have to wait. */
const START_TIMEOUT_MS = 60_000
const END_TIMEOUT_MS = 5_000
const FOUND_TIMEOUT_MS = 60_000
const FAULT_TIMEOUT_MS = 60_000

/** Embedded nodes, spread over `threads` worker threads. */
export class EmbeddedHost implements NodeHost {
  readonly #threads: (NodeThread | undefined)[]
  readonly #onEnd: NodeEndListener
  readonly #entry: string
  #isClosed = false
  #faults: StandingFaults | undefined
  #onRedirects: SendRedirects | undefined
  #onBus: SendBusReport | undefined

  constructor(threads: number, onEnd: NodeEndListener, entry = workerEntry()) {
    this.#threads = Array.from({ length: threads }, () => undefined)
    this.#onEnd = onEnd
    this.#entry = entry
  }

  start(spec: NodeSpec): Promise<void> {
    if (this.#isClosed) return Promise.reject(new SandboxRefusal('CANCELLED', sandboxMessages.notRunning('stopping')))
    // A thread takes much longer to start than a node. So all of them start with the first node, even if the others come later.
    this.#threads.forEach((thread, place) => thread ?? this.#openThread(place))
    return withDeadline(this.#leastLoaded().start(spec), START_TIMEOUT_MS, sandboxMessages.startingNode(spec.port))
  }

  async found(plan: (nodeIdOf: (port: number) => string) => readonly FoundingMember[]): Promise<void> {
    const members = plan((port) => this.#nodeIdOf(port))
    const founding = Promise.all(this.#threads.map((thread) => thread?.found(members)))
    await withDeadline(
      founding.then(() => undefined),
      FOUND_TIMEOUT_MS,
      sandboxMessages.formingCluster,
    )
  }

  observe(listener: SendRedirects | undefined): void {
    this.#onRedirects = listener
    for (const thread of this.#threads) if (thread?.isAlive) thread.observe(listener)
  }

  observeBus(listener: SendBusReport | undefined): void {
    this.#onBus = listener
    for (const thread of this.#threads) if (thread?.isAlive) thread.observeBus(listener)
  }

  stop(port: number, timeoutMs?: number): Promise<void> {
    return this.#end(port, 'stop', timeoutMs)
  }

  kill(port: number): Promise<void> {
    return this.#end(port, 'kill')
  }

  pause(port: number): Promise<void> {
    return this.#setPaused(port, true)
  }

  resume(port: number): Promise<void> {
    return this.#setPaused(port, false)
  }

  async impose(faults: StandingFaults): Promise<void> {
    this.#faults = faults
    await withDeadline(
      Promise.all(this.#threads.map((thread) => thread?.impose(faults))),
      FAULT_TIMEOUT_MS,
      sandboxMessages.causingFault,
    )
  }

  async close(): Promise<void> {
    if (this.#isClosed) return
    this.#isClosed = true
    await Promise.all(this.#threads.map((thread) => thread?.terminate()))
  }

  async #setPaused(port: number, on: boolean): Promise<void> {
    const thread = this.#threads.find((candidate) => candidate?.has(port))
    if (thread === undefined) throw new SandboxRefusal('UNSUPPORTED', sandboxMessages.nodeNotRunning(port))
    await withDeadline(thread.pause(port, on), FAULT_TIMEOUT_MS, sandboxMessages.causingFault)
  }

  #nodeIdOf(port: number): string {
    const nodeId = this.#threads.map((thread) => thread?.nodeIdOf(port)).find((id) => id !== undefined)
    if (nodeId === undefined) throw new SandboxRefusal('NODE_FAILED', sandboxMessages.notInClusterMode(port))
    return nodeId
  }

  async #end(port: number, how: 'stop' | 'kill', timeoutMs = END_TIMEOUT_MS): Promise<void> {
    const thread = this.#threads.find((candidate) => candidate?.has(port))
    await withDeadline(thread?.end(port, how) ?? Promise.resolve(), timeoutMs, sandboxMessages.stoppingNode(port))
  }

  /** The thread with the fewest nodes. One that died counts as unused and is replaced. */
  #leastLoaded(): NodeThread {
    const loads = this.#threads.map((thread) => (thread?.isAlive ? thread.load : 0))
    const place = loads.indexOf(least(loads))
    const thread = this.#threads[place]
    return thread?.isAlive ? thread : this.#openThread(place)
  }

  #openThread(place: number): NodeThread {
    const fresh = new NodeThread(this.#entry, this.#onEnd)
    if (this.#onRedirects !== undefined) fresh.observe(this.#onRedirects)
    if (this.#onBus !== undefined) fresh.observeBus(this.#onBus)
    if (this.#faults !== undefined) void fresh.impose(this.#faults)
    return (this.#threads[place] = fresh)
  }
}
