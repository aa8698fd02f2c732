import type { Bytes } from '../../shared/bytes.ts'
import { moveMessages } from '../messages/move.ts'
import { nodeTimeoutMsOf } from '../node-settings.ts'
import type { OperationContext } from '../operation/operation-context.ts'
import { JOIN_TIMEOUT_MS, waitFor } from '../operation/wait-joined.ts'
import { TribRefusal } from '../refusal.ts'
import { ReplicaWatch, takeoverIn } from '../replica-watch.ts'
import type { TribNode } from '../trib-node.ts'
import { DEFAULT_MOVE_SETTINGS } from './move-settings.ts'
import { LONG_TIMEOUT_MS } from './slot-commands.ts'
import { UnreplicatedKeys } from './unreplicated-keys.ts'

/** An election begins no sooner than this after a primary has failed. */
export const CONFIRMED_MS = 500
/** A primary that is cut off answers only until its node timeout, so its keys must be saved well before. */
const SAVE_AFTER_MS = 500
const POLL_MS = 10
const DEFAULT_NODE_TIMEOUT_MS = 15_000
/** For a node that doesn't tell its own. An election adds half a second or more, so this also covers somewhat shorter ones. */
const SHORT_NODE_TIMEOUT_MS = 2000
/** One write of MIGRATE commands may block the source for this share of the node timeout. Until then nobody has replaced the target. */
const BLOCKING_SHARE = 0.75
/** A key that is not a big one takes less than this share of the node timeout. */
const COMMAND_SHARE = 0.25
const MIN_TIMEOUT_MS = 1500

type Context = Pick<OperationContext, 'nodes' | 'onEvent' | 'signal' | 'settings' | 'asideFolder'>

const guards = new WeakMap<TribNode, Promise<FailoverGuard>>()

/**
 * A primary that hangs until its replica has replaced it still says OK to what it finds in its sockets when it wakes up, and then drops those
 * keys. One that is cut off from the others says OK until its node timeout. And MIGRATE takes the OK of whichever server has the target's
 * address by now. This keeps a source from deleting keys on such an OK.
 */
export class FailoverGuard {
  /** MIGRATE's idle timeout. Both limits fall when `confirm` finds the target's first replica. */
  timeoutMs: number
  /** How many MIGRATE commands may go out in one write. */
  commandsAtOnce = Infinity
  private readonly target: TribNode
  private readonly targetId: string
  private readonly replicas: ReplicaWatch
  private readonly unreplicated: UnreplicatedKeys
  private readonly context: Context
  private confirming: Promise<void> | undefined
  private confirmedAtMs = -Infinity
  private timer: NodeJS.Timeout | undefined

  private constructor(target: TribNode, targetId: string, replicas: ReplicaWatch, context: Context) {
    this.target = target
    this.targetId = targetId
    this.replicas = replicas
    this.unreplicated = new UnreplicatedKeys(target, context)
    this.context = context
    this.timeoutMs = context.settings.migrateTimeoutMs
  }

  /** @throws ConnectFailure */
  static of(target: TribNode, context: Context): Promise<FailoverGuard> {
    const guard = guards.get(target) ?? FailoverGuard.read(target, context)
    guards.set(target, guard)
    return guard
  }

  private static async read(target: TribNode, context: Context): Promise<FailoverGuard> {
    const view = await target.view()
    const replicas = await ReplicaWatch.of(target, view, context.nodes)
    const guard = new FailoverGuard(target, view.myself.nodeId, replicas, context)
    if (replicas.replicaIds.length > 0) await guard.limitMigrate()
    return guard
  }

  /** Makes MIGRATE end before a replica could replace the target. */
  private async limitMigrate(): Promise<void> {
    const { settings, onEvent } = this.context
    const { migrateTimeoutMs, moveBigKeys } = settings
    const isGiven = migrateTimeoutMs !== DEFAULT_MOVE_SETTINGS.migrateTimeoutMs
    const wantsLonger = moveBigKeys || isGiven
    const nodeTimeoutMs =
      (await nodeTimeoutMsOf(this.target)) ?? (wantsLonger ? DEFAULT_NODE_TIMEOUT_MS : SHORT_NODE_TIMEOUT_MS)
    const wantedMs = wantsLonger ? migrateTimeoutMs : Math.max(MIN_TIMEOUT_MS, nodeTimeoutMs * COMMAND_SHARE)
    this.timeoutMs = Math.round(Math.min(migrateTimeoutMs, wantedMs, nodeTimeoutMs * BLOCKING_SHARE))
    this.commandsAtOnce = Math.max(1, Math.floor((nodeTimeoutMs * BLOCKING_SHARE) / this.timeoutMs))
    if (isGiven && this.timeoutMs < migrateTimeoutMs)
      onEvent({ kind: 'warning', text: moveMessages.shortTimeout(this.timeoutMs, this.target.name) })
  }

  /** Call it when the target has keys that their source deletes. */
  received(keys: () => Iterable<Bytes>): void {
    if (this.replicas.replicaIds.length === 0) return
    this.unreplicated.add(keys)
    this.confirmSoon()
  }

  /** The mover may not ask again for long, while it waits for the throttle or its source. */
  private confirmSoon(): void {
    if (this.timer !== undefined || this.unreplicated.batchCount === 0) return
    this.timer = setTimeout(() => {
      this.timer = undefined
      // The mover meets the same failure at its next `confirm` or at `finish`, and reports it.
      if (this.unreplicated.batchCount > 0 && this.target.isOpen)
        this.confirm().then(
          () => this.confirmSoon(),
          () => undefined,
        )
    }, CONFIRMED_MS).unref()
  }

  /**
   * Call it before anything that relies on the target's word. Waits while its replicas take it for failed, or lag behind it.
   * @throws TribRefusal MOVE_FAILED if one has replaced it; ConnectFailure
   */
  async confirm(): Promise<void> {
    if (this.target.isOpen && performance.now() - this.confirmedAtMs < CONFIRMED_MS) return
    await this.askOnce()
  }

  /** Call it after the last keys. @throws as `confirm` does */
  async finish(): Promise<void> {
    await this.confirming
    if (this.unreplicated.batchCount > 0) await this.askOnce()
  }

  private askOnce(): Promise<void> {
    this.confirming ??= this.ask().finally(() => (this.confirming = undefined))
    return this.confirming
  }

  private async ask(): Promise<void> {
    if (this.replicas.replicaIds.length === 0) await this.askLoneTarget()
    if (this.replicas.replicaIds.length > 0) await this.waitForReplicas()
    this.confirmedAtMs = performance.now()
  }

  private async askLoneTarget(): Promise<void> {
    // Any answer over the old connection proves that the same process is still there.
    await this.target.send(['PING'], LONG_TIMEOUT_MS)
    await this.replicas.addNewReplicas()
    if (this.replicas.replicaIds.length > 0) await this.limitMigrate()
  }

  private async waitForReplicas(): Promise<void> {
    const { target, unreplicated } = this
    const [startedAtMs, batchCount] = [performance.now(), unreplicated.batchCount]
    let [awaitedOffset, hasReplicas] = [Infinity, false]
    await waitFor(
      this.context,
      async () => {
        const look = await this.replicas.look()
        const { offset, replicatedOffset } = look
        awaitedOffset = Math.min(awaitedOffset, offset)
        hasReplicas = replicatedOffset !== Infinity
        const { successor, isSuspected } = takeoverIn(look, this.targetId)
        const isBehind = replicatedOffset < awaitedOffset
        if (successor !== undefined || isSuspected || (isBehind && performance.now() - startedAtMs > SAVE_AFTER_MS))
          await unreplicated.save()
        if (successor !== undefined)
          throw new TribRefusal('MOVE_FAILED', [
            moveMessages.targetReplaced(target.name, successor.name),
            ...unreplicated.advice,
          ])
        if (isSuspected) return moveMessages.mayBeReplaced(target.name)
        return isBehind ? moveMessages.replicasBehind(target.name) : undefined
      },
      JOIN_TIMEOUT_MS,
      POLL_MS,
    )
    unreplicated.forget(batchCount, hasReplicas)
  }
}
