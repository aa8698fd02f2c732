import { setTimeout as delay } from 'node:timers/promises'
import type { Bytes } from '../../shared/bytes.ts'
import { formatAddress, type NodeAddress } from '../../shared/address.ts'
import { passwordFailure } from '../../client/connect-failure.ts'
import type { OperationContext } from '../operation/operation-context.ts'
import { refuseWithoutSelect } from '../preflight/key-rights.ts'
import { TribRefusal } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'
import { dropCopies, whatIsThere } from '../safe-deletion.ts'
import { BatchSize } from './batch-size.ts'
import { keepAside } from '../backup/keep-aside.ts'
import { plural } from '../../shared/plural.ts'
import { moveMessages } from '../messages/move.ts'
import { keyText } from '../transcript/key-text.ts'
import { keySizes } from './key-sizes.ts'
import { briefPortions } from './brief-portions.ts'
import { compareBusyKeys } from './busy-keys.ts'
import { FailoverGuard } from './failover-guard.ts'
import { ExpiryUnknown, shortenFarExpiries } from './far-expiries.ts'
import { isLoginRefused, migrateCommand } from './migrate-command.ts'
import { isGraceOver } from './stopping.ts'
import { isLastingRefusal, refuseTarget } from './target-probe.ts'

const ATTEMPTS = 4
/** A node that loses sight of the others for a moment says that the cluster is down. These attempts take about 14 s, which is more than a moment. */
const ATTEMPTS_WHEN_DOWN = 16
const RETRY_MS = 250

/** How long the source may be blocked while it isn't known whether it can reach the target. */
const FIRST_TIMEOUT_MS = 1500

export interface MoveEnds {
  readonly source: TribNode
  /** With the same database selected. */
  readonly target: TribNode
  /** The address at which the source reaches the target. */
  readonly targetAddress: NodeAddress
  /** Who serves the slots. If a key is at both nodes with the same value, this node's key counts, because the comparison leaves out the expiry. */
  readonly owner: 'source' | 'target'
}

/** Moves keys from one node to another with MIGRATE, in batches whose size adapts to how long the nodes take. */
export class KeyMover {
  private readonly ends: MoveEnds
  private readonly context: OperationContext
  private readonly batch: BatchSize
  /** The source has reached the target, and has not failed to do so since. */
  private isReached = false
  /** The target's reply to the password, once it has refused that. */
  private loginError: Bytes | undefined

  constructor(ends: MoveEnds, context: OperationContext) {
    this.ends = ends
    this.context = context
    this.batch = new BatchSize(context.settings.batchKeys)
  }

  /**
   * Moves keys slot by slot, because MIGRATE takes keys of one slot only. The commands for slots with few keys go out in one write.
   * When the operation is stopped, the keys go on for a moment without the throttle, so that their slots can be closed.
   * @param areLight the caller has measured the keys, and all of them fit into one write
   * @throws TribRefusal BUSY_KEYS, MOVE_FAILED, CANCELLED
   */
  async move(keysBySlot: readonly (readonly Bytes[])[], { areLight = false } = {}): Promise<void> {
    const { meter, signal } = this.context
    for await (const turn of areLight ? this.turns(keysBySlot) : this.briefTurns(keysBySlot)) {
      if (isGraceOver(signal)) throw new TribRefusal('CANCELLED', [moveMessages.stoppedInSlot])
      const keyCount = turn.reduce((sum, batch) => sum + batch.length, 0)
      await meter.admit(keyCount, signal, () => keySizes(this.ends.source, turn.flat()), this.ends.target.name)
      const startedAt = performance.now()
      await this.migrate(turn)
      this.batch.learn(keyCount, performance.now() - startedAt)
      meter.keysMoved(keyCount)
    }
  }

  private async *briefTurns(keysBySlot: readonly (readonly Bytes[])[]): AsyncGenerator<Bytes[][]> {
    const placed = keysBySlot.flatMap((keys, at) => keys.map((key) => ({ key, at })))
    for (const portion of await briefPortions(this.ends.source, placed, ({ key }) => key)) {
      yield* this.turns([...Map.groupBy(portion, ({ at }) => at).values()].map((own) => own.map(({ key }) => key)))
    }
  }

  /** Batches that are sent together: as many keys as one batch may have, whatever slots they are in. */
  private *turns(keysBySlot: readonly (readonly Bytes[])[]): Generator<Bytes[][]> {
    let turn: Bytes[][] = []
    let room = this.keysAtOnce
    for (const keys of keysBySlot) {
      for (let at = 0; at < keys.length;) {
        const batch = keys.slice(at, at + room)
        turn.push(batch)
        at += batch.length
        room -= batch.length
        if (room > 0) continue
        yield turn
        turn = []
        room = this.keysAtOnce
      }
    }
    if (turn.length > 0) yield turn
  }

  private get keysAtOnce(): number {
    return Math.min(this.batch.current, this.context.meter.mostKeysAtOnce(this.context.signal))
  }

  private async migrate(batches: readonly (readonly Bytes[])[]): Promise<void> {
    if (!this.isReached) await this.reach(batches[0]!.slice(0, 1))
    const guard = await FailoverGuard.of(this.ends.target, this.context)
    await guard.confirm()
    const { commandsAtOnce } = guard
    for (let at = 0; at < batches.length; at += commandsAtOnce) {
      await this.deliver(batches.slice(at, at + commandsAtOnce))
    }
  }

  /** If a password that can be renewed is refused, the batches go again with a new one. Keys that have moved are no longer at the source. */
  private async deliver(batches: readonly (readonly Bytes[])[]): Promise<void> {
    const { credentials } = this.context.access
    for (let attempt = 1; ; attempt++) {
      const password = credentials?.password ?? ''
      const errors = await this.sendAll(batches, false)
      for (const [i, error] of errors.entries()) if (error !== undefined) await this.settle(batches[i]!, error)
      if (this.loginError === undefined) return
      const isRenewed = await credentials?.renewal?.replace(password).catch((error: unknown) => {
        throw passwordFailure(error, this.ends.target.address)
      })
      if (isRenewed !== true || attempt >= ATTEMPTS) throw this.failed(this.loginError)
      this.loginError = undefined
    }
  }

  /** Sends one key first, with a short timeout, because MIGRATE blocks the whole node while it waits. */
  private async reach(keys: readonly Bytes[]): Promise<void> {
    await refuseWithoutSelect(this.ends.target)
    await this.deliver([keys])
    this.isReached = true
  }

  /** Tries a failed batch again, or compares the keys if the target has some of them already. */
  private async settle(keys: readonly Bytes[], first: Bytes): Promise<void> {
    let error: Bytes | undefined = first
    let hasTimedOut = false
    for (let attempt = 1; error !== undefined; attempt++) {
      if (error.includes('BUSYKEY'))
        return hasTimedOut ? this.doubtLateKeys(keys).then(() => this.replaceBusy(keys)) : this.replaceBusy(keys)
      hasTimedOut ||= error.includes('IOERR') && !error.includes('connecting')
      if (isLoginRefused(error)) return this.settleWithoutLogin(keys, error)
      const attempts = error.includes('CLUSTERDOWN') ? ATTEMPTS_WHEN_DOWN : error.includes('IOERR') ? ATTEMPTS : 1
      if (error.includes('IOERR')) this.isReached = false
      if (attempt >= attempts) throw this.failed(error)
      // The batch may have arrived although the reply did not. Then the next attempt gets BUSYKEY, and the values are compared.
      await delay(Math.min(RETRY_MS * attempt, 1000))
      const late = hasTimedOut ? await this.goneFromSource(keys) : []
      error = await this.send(keys, false)
      if (error === undefined) await this.doubtLateKeys(late)
    }
  }

  private async goneFromSource(keys: readonly Bytes[]): Promise<Bytes[]> {
    const staying = new Set(await whatIsThere(this.ends.source, keys))
    return keys.filter((key) => !staying.has(key))
  }

  /**
   * A batch that has timed out still arrives, and brings back the keys that clients have removed at the source meanwhile. They can't be
   * deleted: the source may have handed them over before the timeout, and clients may have written to them at the target since.
   */
  private async doubtLateKeys(keys: readonly Bytes[]): Promise<void> {
    const { source, target, owner } = this.ends
    const back = owner === 'source' ? await whatIsThere(target, await this.goneFromSource(keys)) : []
    if (back.length === 0) return
    for (const key of back)
      this.context.onEvent({ kind: 'note', text: `*** May be back although it was deleted: ${keyText(key)}` })
    this.context.verification?.doubtForGood(moveMessages.lateKeys(target.name, back.length, source.name))
  }

  /** The keys may be at both nodes now. The connection that has taken them there can still finish their move. */
  private async settleWithoutLogin(keys: readonly Bytes[], loginError: Bytes): Promise<void> {
    this.loginError = loginError
    const error = await this.send(keys, false)
    if (error?.includes('BUSYKEY') === true) await this.replaceBusy(keys)
  }

  /** @returns the error reply, if any */
  private async send(keys: readonly Bytes[], replace: boolean): Promise<Bytes | undefined> {
    return (await this.sendAll([keys], replace))[0]
  }

  private async sendAll(batches: readonly (readonly Bytes[])[], replace: boolean): Promise<(Bytes | undefined)[]> {
    const guard = await FailoverGuard.of(this.ends.target, this.context)
    await guard.confirm()
    try {
      await shortenFarExpiries(this.ends.source, batches.flat(), this.context.onEvent)
    } catch (error) {
      // MIGRATE would have got the same, and is tried again.
      if (error instanceof ExpiryUnknown && error.reply.startsWith('CLUSTERDOWN')) return batches.map(() => error.reply)
      throw error
    }
    const replies = await this.ends.source.sendAll(
      batches.map((keys) => this.commandFor(keys, replace, guard.timeoutMs)),
      this.replyTimeoutMs,
    )
    guard.received(() => batches.flat())
    return replies.map((reply) => (reply.type === 'error' ? reply.message : undefined))
  }

  private commandFor(keys: readonly Bytes[], replace: boolean, mostMs: number): Bytes[] {
    const { settings, access } = this.context
    // A big key that was let through needs the whole time.
    const timeoutMs = this.isReached || settings.moveBigKeys ? mostMs : Math.min(FIRST_TIMEOUT_MS, mostMs)
    const { source, targetAddress } = this.ends
    return migrateCommand({
      target: targetAddress,
      db: source.database,
      keys,
      timeoutMs,
      replace,
      credentials: this.loginError === undefined ? access.credentials : undefined,
    })
  }

  /** MIGRATE's timeout counts idle time only. A batch that makes progress may take longer. */
  private get replyTimeoutMs(): number {
    return this.context.settings.migrateTimeoutMs * 2 + 30_000
  }

  /** Equal values may be replaced without loss, different ones only if the user asked for that. */
  private async replaceBusy(keys: readonly Bytes[]): Promise<void> {
    const { owner } = this.ends
    const { onEvent, settings, asideFolder } = this.context
    onEvent({ kind: 'note', text: '*** Target key exists' })
    const left = settings.replace && asideFolder === undefined && owner === 'source' ? keys : await this.clearWay(keys)
    if (left.length === 0) return
    onEvent({ kind: 'note', text: '*** Replacing target keys...' })
    // If clients write at the target, they may have created a key there since we compared.
    const error = await this.send(left, settings.replace || owner === 'source')
    if (error?.includes('BUSYKEY') === true) return this.replaceBusy(left)
    if (error !== undefined) throw this.failed(error)
  }

  /** Compares the keys, and saves what is about to be overwritten. @returns the keys that still have to move */
  private async clearWay(keys: readonly Bytes[]): Promise<readonly Bytes[]> {
    const { source, target, owner } = this.ends
    const { onEvent, settings, asideFolder } = this.context
    if (!settings.replace) onEvent({ kind: 'note', text: '*** Checking key values on both nodes...' })
    const { same, different } = await compareBusyKeys(source, target, keys)
    if (different.length > 0 && !settings.replace) throw this.busy(different)
    // Equal values may differ in their expiry, and the owner's counts.
    const left = owner === 'target' ? await this.dropSame(keys, same) : keys
    if (!settings.replace || asideFolder === undefined) return left
    const overwritten = new Set(owner === 'target' ? [...same, ...different] : different)
    const kept = await keepAside(
      target,
      left.filter((key) => overwritten.has(key)),
      asideFolder,
    )
    if (kept.length > 0)
      onEvent({
        kind: 'note',
        text: `*** The target's values of ${plural(kept.length, 'key')} are saved in ${asideFolder}`,
      })
    return left
  }

  /**
   * Deletes the source's copies of keys that the target owns with the same value.
   * @returns the keys that still have to move
   */
  private async dropSame(keys: readonly Bytes[], same: readonly Bytes[]): Promise<Bytes[]> {
    const { source, target } = this.ends
    const { dropped } = await dropCopies({ holder: source, owner: target, keys: same, onEvent: this.context.onEvent })
    const done = new Set(dropped)
    return keys.filter((key) => !done.has(key))
  }

  private busy(keys: readonly Bytes[]): TribRefusal {
    return new TribRefusal('BUSY_KEYS', [
      moveMessages.valuesDiffer(keys.length, this.ends.source.name, this.ends.target.name),
      ...keys.map((key) => `    - ${key}`),
      moveMessages.fixKeys,
      moveMessages.orReplace,
    ])
  }

  private failed(error: Bytes): TribRefusal {
    if (isLastingRefusal(error)) return refuseTarget(this.ends.target, error)
    if (error.includes('IOERR')) return this.unreached(error)
    return new TribRefusal('MOVE_FAILED', [moveMessages.failed(this.ends.source.name, this.ends.target.name, error)])
  }

  private unreached(error: Bytes): TribRefusal {
    const { source, target, targetAddress } = this.ends
    return new TribRefusal('MOVE_FAILED', [
      moveMessages.targetUnreachable(source.name, target.name, formatAddress(targetAddress), error),
    ])
  }
}
