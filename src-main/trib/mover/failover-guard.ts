import { setTimeout as delay } from 'node:timers/promises'
import { nodeTimeoutMsOf } from '../operation/move-survey.ts'
import type { OperationContext } from '../operation/operation-context.ts'
import { waitFor } from '../operation/wait-joined.ts'
import { TribRefusal } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'
import { reachable } from '../verify/holders.ts'
import { DEFAULT_MOVE_SETTINGS } from './move-settings.ts'

/** An election begins no sooner than this after a primary has failed. */
const CONFIRMED_MS = 500
const REPLICA_MS = 1000
const DEFAULT_NODE_TIMEOUT_MS = 15_000
/** One write of MIGRATE commands may block the source for this share of the node timeout. Until then nobody has replaced the target. */
const BLOCKING_SHARE = 0.75
/** A key that is not a big one takes less than this share of the node timeout. */
const COMMAND_SHARE = 0.25
const LEAST_TIMEOUT_MS = 1500

type Context = Pick<OperationContext, 'nodes' | 'onEvent' | 'signal' | 'settings'>

const guards = new WeakMap<TribNode, Promise<FailoverGuard>>()

/**
 * A primary that hangs until its replica has replaced it still says OK to what it finds in its sockets when it wakes up, and then drops those
 * keys. This keeps a source from deleting keys on such an OK.
 */
export class FailoverGuard {
  /** MIGRATE's idle timeout. */
  readonly timeoutMs: number
  /** How many MIGRATE commands may go out in one write. */
  readonly commandsAtOnce: number
  private readonly target: TribNode
  private readonly targetId: string
  private readonly replicaIds: readonly string[]
  private readonly context: Context
  /** Replicas whose answer is still awaited. */
  private readonly silentIds = new Set<string>()
  private confirming: Promise<void> | undefined
  private confirmedAtMs = -Infinity

  private constructor(target: TribNode, targetId: string, replicaIds: readonly string[], nodeTimeoutMs: number, context: Context) {
    this.target = target
    this.targetId = targetId
    this.replicaIds = replicaIds
    this.context = context
    const { migrateTimeoutMs, moveBigKeys } = context.settings
    const isGiven = migrateTimeoutMs !== DEFAULT_MOVE_SETTINGS.migrateTimeoutMs
    const wantedMs = moveBigKeys || isGiven ? migrateTimeoutMs : Math.max(LEAST_TIMEOUT_MS, nodeTimeoutMs * COMMAND_SHARE)
    this.timeoutMs = replicaIds.length === 0 ? migrateTimeoutMs : Math.round(Math.min(migrateTimeoutMs, wantedMs, nodeTimeoutMs * BLOCKING_SHARE))
    if (isGiven && this.timeoutMs < migrateTimeoutMs) context.onEvent({ kind: 'warning', text: `MIGRATE waits only ${this.timeoutMs} ms for ${target.name}, because a replica may replace it after that. To wait longer, raise cluster-node-timeout.` })
    this.commandsAtOnce = replicaIds.length > 0 ? Math.max(1, Math.floor((nodeTimeoutMs * BLOCKING_SHARE) / this.timeoutMs)) : Infinity
  }

  /** @throws ConnectFailure */
  static of(target: TribNode, context: Context): Promise<FailoverGuard> {
    const guard = guards.get(target) ?? FailoverGuard.read(target, context)
    guards.set(target, guard)
    return guard
  }

  private static async read(target: TribNode, context: Context): Promise<FailoverGuard> {
    const { myself: { nodeId }, lines } = await target.view()
    const shard = new Set(lines.filter(({ primaryId }) => primaryId === nodeId).map((line) => line.nodeId))
    const replicaIds = context.nodes.members.map((member) => member.nodeId).filter((id) => shard.has(id))
    const nodeTimeoutMs = replicaIds.length === 0 ? undefined : await nodeTimeoutMsOf(target)
    return new FailoverGuard(target, nodeId, replicaIds, nodeTimeoutMs ?? DEFAULT_NODE_TIMEOUT_MS, context)
  }

  /**
   * Call it before anything that relies on the target's word. Waits while its replicas take it for failed.
   * @throws TribRefusal MOVE_FAILED if one has replaced it; ConnectFailure
   */
  async confirm(): Promise<void> {
    if (this.replicaIds.length === 0 || performance.now() - this.confirmedAtMs < CONFIRMED_MS) return
    this.confirming ??= this.ask().finally(() => (this.confirming = undefined))
    await this.confirming
  }

  private async ask(): Promise<void> {
    await waitFor(this.context, async () => {
      await this.target.view()
      const replicas = await Promise.all(this.replicaIds.map((replicaId) => this.viewOf(replicaId)))
      const successor = replicas.flat().find(({ myself }) => myself.role === 'primary' && myself.slotRanges.length > 0)
      if (successor !== undefined) throw new TribRefusal('MOVE_FAILED', [`[ERR] Node ${this.target.name} was replaced by its replica ${successor.node.name} while it received keys.`])
      const isSuspected = replicas.flat().some(({ lines }) => lines.some(({ nodeId, flags }) => nodeId === this.targetId && (flags.has('fail') || flags.has('fail?'))))
      return isSuspected ? `${this.target.name} was away, and a replica may be about to replace it.` : undefined
    })
    this.confirmedAtMs = performance.now()
  }

  /** A replica that hangs takes nobody's place, and must not hold up the move. */
  private async viewOf(replicaId: string): ReturnType<typeof reachable> {
    if (this.silentIds.has(replicaId)) return []
    this.silentIds.add(replicaId)
    const asked = reachable(this.context.nodes, [replicaId]).finally(() => this.silentIds.delete(replicaId))
    return Promise.race([asked, delay(REPLICA_MS, [], { ref: false })])
  }
}
