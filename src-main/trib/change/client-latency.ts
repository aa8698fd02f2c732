import type { ClientsWait } from './change-data.ts'
import { formatAddress, type NodeAddress } from '../../shared/address.ts'
import { NodeConnection } from '../../client/node-connection.ts'
import type { Topology } from '../../topology/topology.ts'
import type { OperationPlan, Step } from '../api.ts'
import type { NodeAccess } from '../../client/target.ts'

const ASK_EVERY_MS = 1000
/** Measuring must not become a load of its own. */
const MAX_NODES = 40
/** For the median. */
const MAX_SAMPLES = 600
/** How often this process looks whether it is late itself. */
const TICK_MS = 5

/** The nodes whose clients may notice a change: those that give, take or lead. All primaries, if the plan is not known. */
export function nodesConcerned(plan: OperationPlan | undefined, topology: Topology | undefined): NodeAddress[] {
  if (plan === undefined) return (topology?.nodes ?? []).filter(({ role }) => role === 'primary').slice(0, MAX_NODES)
  const ids = new Set(plan.steps.flatMap(idsOf))
  return plan.nodes.filter(({ nodeId }) => ids.has(nodeId)).slice(0, MAX_NODES)
}

function idsOf(step: Step): string[] {
  if (step.do === 'move-slots') return [step.sourceId, step.targetId]
  return step.do === 'failover' ? [step.primaryId, step.nodeId] : []
}

/** How long clients wait for some nodes: a PING a second to each, on connections of its own, so that nothing of ours is in the queue before it. */
export class ClientLatency {
  /** Undefined until a node has answered. */
  seen: ClientsWait | undefined
  private readonly waits: number[] = []
  private readonly access: NodeAccess
  private readonly onChange: () => void
  private readonly open = new Set<NodeConnection>()
  private readonly timers = new Set<NodeJS.Timeout>()
  private readonly lateness = new Lateness()
  private isStopped = false

  constructor(nodes: readonly NodeAddress[], access: NodeAccess, onChange: () => void) {
    this.access = access
    this.onChange = onChange
    for (const { host, port } of nodes) void this.watch({ host, port })
    if (nodes.length === 0) this.stop()
  }

  stop(): void {
    this.isStopped = true
    this.lateness.stop()
    for (const timer of this.timers) clearTimeout(timer)
    for (const connection of this.open) connection.close()
  }

  private async watch(address: NodeAddress): Promise<void> {
    let connection: NodeConnection | undefined
    while (!this.isStopped) {
      // A node that is restarting or no longer there has no clients that could wait.
      if (connection?.isOpen !== true) connection = await this.connect(address)
      if (connection !== undefined) await this.ask(connection)
      if (!this.isStopped) await this.pause()
    }
  }

  private async connect(address: NodeAddress): Promise<NodeConnection | undefined> {
    const connection = await NodeConnection.open({ address, ...this.access }).catch(() => undefined)
    if (connection === undefined) return undefined
    if (this.isStopped) connection.close()
    this.open.add(connection)
    connection.onClosed(() => this.open.delete(connection))
    return connection
  }

  private async ask(connection: NodeConnection): Promise<void> {
    const [sentAtMs, lateMs] = [performance.now(), this.lateness.totalMs]
    const reply = await connection.send(['PING']).catch(() => undefined)
    if (reply === undefined || this.isStopped) return
    // What this process was busy with meanwhile, moving keys for instance, no client had to wait for.
    this.take(
      Math.max(0, performance.now() - sentAtMs - (this.lateness.totalMs - lateMs)),
      formatAddress(connection.address),
    )
    this.onChange()
  }

  private take(exactMs: number, at: string): void {
    const waitMs = Math.round(exactMs * 100) / 100
    this.waits.push(waitMs)
    if (this.waits.length > MAX_SAMPLES) this.waits.shift()
    const usualMs = this.waits.toSorted((a, b) => a - b)[Math.floor(this.waits.length / 2)]!
    this.seen = {
      usualMs,
      ...(this.seen === undefined || waitMs > this.seen.worstMs
        ? { worstMs: waitMs, worstAt: at }
        : { worstMs: this.seen.worstMs, worstAt: this.seen.worstAt }),
    }
  }

  private pause(): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(() => {
        this.timers.delete(timer)
        resolve()
      }, ASK_EVERY_MS)
      this.timers.add(timer)
    })
  }
}

/** How late this process's own timers are, in all. */
class Lateness {
  totalMs = 0
  private lastMs = performance.now()
  private readonly timer = setInterval(() => {
    const now = performance.now()
    const lateMs = now - this.lastMs - TICK_MS
    if (lateMs > 1) this.totalMs += lateMs
    this.lastMs = now
  }, TICK_MS)

  stop(): void {
    clearInterval(this.timer)
  }
}
