import type { Bytes } from '../../shared/bytes.ts'
import { least } from '../../shared/extremes.ts'
import { replyBytes, type RespValue } from '../../resp/reply-value.ts'
import { formatAddress, type NodeAddress } from '../../shared/address.ts'
import type { Message } from '../../shared/message.ts'
import { keyText } from '../transcript/key-text.ts'
import { overwrittenByImport, type OverwrittenValues } from '../backup/overwritten-values.ts'
import { carryLibraries, presentPrimaries } from '../carry-libraries.ts'
import { librariesToCarry } from '../function-libraries.ts'
import { BigImportKeys } from '../import/big-import-keys.ts'
import { BringBack } from '../import/bring-back.ts'
import { dropEqualCopies, levelEqualCopy } from '../import/equal-copies.ts'
import { isBusy, sendFirstKey } from '../import/first-key.ts'
import { connectSource } from '../import/import-source.ts'
import { infoOf } from '../import/live/info-of.ts'
import { namesOf } from '../import/live/live-words.ts'
import { MovedKeys, readMovedKeys, removeMovedKeys } from '../import/moved-keys.ts'
import {
  doubtFormerValues,
  notOverwritten,
  restoreOverwritten,
  restoreReplacedLibraries,
  stayingLibrariesWarning,
} from '../import/restore-overwritten.ts'
import { renewLogin } from '../import/renew-login.ts'
import { SlotOwners } from '../import/slot-owners.ts'
import { promotedReplicas } from '../import/source-replicas.ts'
import { checkSameSource, sourceFacts } from '../import/same-source.ts'
import { RecentKeys, scanKeys } from '../key-scan.ts'
import { importMessages } from '../messages/import.ts'
import { moveMessages } from '../messages/move.ts'
import { keySizes } from '../mover/key-sizes.ts'
import { briefPortions } from '../mover/brief-portions.ts'
import { FailoverGuard } from '../mover/failover-guard.ts'
import { shortenFarExpiries } from '../mover/far-expiries.ts'
import { isLoginRefused, migrateCommand } from '../mover/migrate-command.ts'
import type { StepContext, StepSpec } from '../operation/operation-context.ts'
import type { ImportKeysStep } from '../plan/step.ts'
import { refuseThreadedWrites } from '../preflight/threaded-writes.ts'
import { refuseStopped, TribRefusal } from '../refusal.ts'
import { whatIsThere } from '../safe-deletion.ts'
import { serverWords } from '../../client/server-words.ts'
import type { TribNode } from '../trib-node.ts'
import { keysOfServer } from '../verify/coming-keys.ts'
import type { ComingKeys } from '../verify/expectation.ts'

/**
 * Moves or copies all keys in one database of a standalone server to the owners of their slots, with MIGRATE, while the source keeps
 * serving. If it is repeated, it imports what is left. What it has copied before stays as it is, because clients may have changed it in the
 * cluster.
 */
export const importKeys: StepSpec<ImportKeysStep> = {
  async perform(step, context) {
    const source = await connectSource(step, context.sourceAccess)
    let moved: MovedKeys | undefined
    try {
      if (!step.copy) await refuseThreadedWrites(source)
      const owners = await SlotOwners.of(context)
      const isFirst = context.touched.length === 0
      if (isFirst) {
        if (step.movedKeysPath !== undefined) MovedKeys.refuseBegun(step.movedKeysPath)
        context.touch(owners.slots)
      } else await checkSameSource(source, step, context)
      moved = step.movedKeysPath === undefined ? undefined : MovedKeys.open(step.movedKeysPath)
      if (isFirst) moved?.began(await sourceFacts(source))
      await new ImportRun(source, step, context, owners, moved).all()
    } finally {
      moved?.close()
      source.close()
    }
  },
  async undo(step, context) {
    if (step.copy || step.movedKeysPath === undefined) {
      const why = step.copy ? importMessages.copiesMayHaveChanged : importMessages.noRecord
      context.onEvent({ kind: 'warning', text: importMessages.sourceLeftAlone(why, formatAddress(step)) })
      overwrittenByImport(context)?.tellLeft(context)
      return
    }
    const source = await connectSource(step, context.sourceAccess)
    try {
      await checkSameSource(source, step, context)
      await (await BringBack.to(source, step, context)).all(step.movedKeysPath)
      // From here on, keys of these names are the cluster's own again. Another attempt must not take them for imported ones.
      removeMovedKeys(step.movedKeysPath)
      const libraries = await librariesToCarry(source, () => undefined)
      const restored = await restoreReplacedLibraries((name, code) => libraries.get(name) === code, context)
      const staying = [...libraries.keys()].filter((name) => !restored.includes(name))
      if (staying.length > 0) context.onEvent({ kind: 'warning', text: stayingLibrariesWarning(staying) })
      await restoreOverwritten(source, context)
    } finally {
      source.close()
    }
  },
  ended({ movedKeysPath }) {
    if (movedKeysPath !== undefined) removeMovedKeys(movedKeysPath)
  },
}

const FIRST_KEY_ATTEMPTS = 3

interface Failure {
  readonly key: Bytes
  readonly message: string
}

/** A node may hang in any command until it is replaced. So ask nothing of a target between this and the source's deletion. */
async function confirmAll(guards: readonly FailoverGuard[]): Promise<void> {
  await Promise.all(guards.map((guard) => guard.confirm()))
}

class ImportRun {
  private readonly source: TribNode
  private readonly step: ImportKeysStep
  private readonly context: StepContext
  private readonly owners: SlotOwners
  private readonly moved: MovedKeys | undefined
  private readonly overwritten: OverwrittenValues | undefined
  private readonly failures: Failure[] = []
  /** Keys that an earlier process has copied. */
  private readonly copiedBefore = new Set<Bytes>()
  /** Keys that it has moved. */
  private readonly movedBefore: Bytes[] = []
  /** Keys for which an earlier process did not learn whether they had arrived. */
  private readonly unsure = new Set<Bytes>()
  /** Nodes that the source has been shown to reach. */
  private readonly reachedIds = new Set<string>()
  private readonly failedAttempts = new Map<string, number>()

  constructor(
    source: TribNode,
    step: ImportKeysStep,
    context: StepContext,
    owners: SlotOwners,
    moved: MovedKeys | undefined,
  ) {
    this.source = source
    this.step = step
    this.context = context
    this.owners = owners
    this.moved = moved
    this.overwritten = overwrittenByImport(context)
  }

  async all(): Promise<void> {
    await this.context.verification?.watchServer(this.source)
    await this.recall()
    await this.prepare()
    // A guard must know a node's replicas before one of them takes over.
    const guards = await this.guardsOf(this.owners.nodeIds)
    const bigKeys = await BigImportKeys.of(this.source, this.owners, this.context)
    const keyCount = await this.source.databaseSize()
    this.context.onEvent({ kind: 'note', text: `*** Importing ${keyCount} keys from DB ${this.step.db}` })
    this.context.meter.expect(0, keyCount)
    // A key that comes again is one that a client has created anew. It must not replace the one that has moved.
    const recent = new RecentKeys()
    for await (const keys of scanKeys(this.source)) {
      refuseStopped(this.context.signal)
      for (const brief of await briefPortions(
        this.source,
        await bigKeys.without(await this.notCopied(recent.unseen(keys))),
        (key) => key,
      )) {
        for (const some of this.context.meter.portions(brief)) await this.importBatch(some)
      }
    }
    await Promise.all(guards.map((guard) => guard.finish()))
    this.overwritten?.tell(this.context.nodes.nameOf(this.owners.nodeIds[0]!))
    this.refuseFailures(keyCount)
    bigKeys.refuse()
    if (!this.step.copy) await this.doubtKeysLeft()
    await this.doubtStaleSource()
    await this.context.verification?.watchServer(this.source)
    await this.context.verification?.checkArrivals()
    await this.refuseAbsentKeys()
    await doubtFormerValues(this.context)
  }

  /** A copy that is gone was deleted by a client, unless a node may have lost its data. */
  private async notCopied(keys: readonly Bytes[]): Promise<Bytes[]> {
    const copied = new Set(keys.filter((key) => this.copiedBefore.has(key)))
    if (this.context.verification?.isDisturbed !== true) return keys.filter((key) => !copied.has(key))
    const kept = new Set(await this.inCluster(copied))
    return keys.filter((key) => !kept.has(key))
  }

  private async inCluster(keys: Iterable<Bytes>): Promise<Bytes[]> {
    const present = await Promise.all(
      [...Map.groupBy(keys, (key) => this.owners.ownerOf(key))].map(async ([ownerId, own]) =>
        whatIsThere(await this.context.nodes.get(ownerId), own),
      ),
    )
    return present.flat()
  }

  /** The cluster's own keys in the same slots hide a loss from the counts, so after a restart or a failover every key is looked for by name. */
  private async refuseAbsentKeys(): Promise<void> {
    const {
      step: { movedKeysPath },
      context: { verification },
    } = this
    if (verification?.isDisturbed !== true || movedKeysPath === undefined) return
    const absent = new Set<Bytes>()
    for await (const { keys, isSettled } of readMovedKeys(movedKeysPath)) {
      const present = new Set(isSettled ? await this.inCluster(keys) : keys)
      for (const key of keys) if (!present.has(key)) absent.add(key)
    }
    if (absent.size > 0)
      verification.refuseAbsent(importMessages.arrivedKeysGone(absent.size, namesOf(absent, absent.size)))
  }

  /** DBSIZE alone would also count keys that have expired. */
  private async doubtKeysLeft(): Promise<void> {
    const { source, context } = this
    for await (const keys of scanKeys(source)) {
      if (keys.length === 0) continue
      return context.verification?.doubt(
        importMessages.sourceStillWritten(source.name, await source.databaseSize(), keyText(keys[0]!)),
      )
    }
  }

  private async doubtStaleSource(): Promise<void> {
    const status = (await infoOf(this.source, 'replication')).get('master_link_status')
    if (status === 'down') this.context.verification?.doubt(importMessages.sourceLinkDown(this.source.name))
    for (const name of await promotedReplicas(this.source, this.step.replicas ?? [], this.context.sourceAccess ?? {}))
      this.context.verification?.doubt(importMessages.secondPrimary(name))
  }

  /** Loads the function libraries, and lets the verification read the source. */
  private async prepare(): Promise<void> {
    const { source, context } = this
    const replace = this.step.replace || context.settings.replace
    // That the source hides its libraries was said when the import was planned.
    const libraries = await carryLibraries(
      await librariesToCarry(source, () => undefined),
      await presentPrimaries(context),
      { ...context, replace },
    )
    const read = (): Promise<ComingKeys> => keysOfServer(source, context.signal, this.movedBefore)
    await context.verification?.expectArrivals({
      read,
      replaces: (key) => this.replaces(key) && !this.copiedBefore.has(key),
      libraries,
      source,
    })
  }

  /** Reads what an earlier process has sent. Keys that have arrived must not be overwritten with the source's value again. */
  private async recall(): Promise<void> {
    if (this.step.movedKeysPath === undefined) return
    for await (const { keys, isSettled } of readMovedKeys(this.step.movedKeysPath))
      for (const key of keys) this.recallKey(key, isSettled)
    for (const key of await notOverwritten(this.unsure, this.context)) this.unsure.delete(key)
    if (this.context.verification?.isDisturbed === true)
      for (const key of await notOverwritten(this.copiedBefore, this.context)) this.copiedBefore.delete(key)
  }

  private recallKey(key: Bytes, isSettled: boolean): void {
    if (!isSettled) this.unsure.add(key)
    // A key that was moved and is at the source again is a new one.
    else if (this.step.copy) this.copiedBefore.add(key)
    else this.movedBefore.push(key)
  }

  private async importBatch(keys: readonly Bytes[]): Promise<void> {
    if (keys.length === 0) return
    await this.context.meter.admit(keys.length, this.context.signal, () => keySizes(this.source, keys))
    refuseStopped(this.context.signal)
    await shortenFarExpiries(this.source, keys, this.context.onEvent)
    const targets = keys.map((key) => this.owners.ownerOf(key))
    for (const [ownerId, own] of Map.groupBy(
      keys.filter((key) => this.replaces(key)),
      (key) => this.owners.ownerOf(key),
    ))
      await this.overwritten?.saveEach(await this.context.nodes.get(ownerId), own)
    const ownerIds = [...new Set(targets)]
    const guards = await this.guardsOf(ownerIds)
    await confirmAll(guards)
    const atOnce = this.step.copy ? keys.length : least(guards.map(({ commandsAtOnce }) => commandsAtOnce))
    for (let at = 0; at < keys.length; at += atOnce) {
      const some = keys.slice(at, at + atOnce)
      await this.migrate(some, targets.slice(at, at + atOnce), guards)
      if (!this.step.copy)
        guards.forEach((guard, i) =>
          guard.received(() => some.filter((key) => this.owners.ownerOf(key) === ownerIds[i])),
        )
    }
  }

  private guardsOf(ownerIds: readonly string[]): Promise<FailoverGuard[]> {
    return Promise.all(
      ownerIds.map(async (ownerId) => FailoverGuard.of(await this.context.nodes.get(ownerId), this.context)),
    )
  }

  /** Sends one MIGRATE for each key, so that each has its own outcome. All of them go out in one write. */
  private async migrate(
    keys: readonly Bytes[],
    targets: readonly string[],
    guards: readonly FailoverGuard[],
  ): Promise<void> {
    const ownKeys = await this.inCluster(keys.filter((key) => !this.replaces(key) && !this.unsure.has(key)))
    await renewLogin(await this.context.nodes.get(targets[0]!), this.context.access.credentials)
    await confirmAll(guards)
    this.moved?.sent(keys, ownKeys)
    const replies = await this.send(keys, targets, guards)
    const stayed: Bytes[] = []
    const unheardOf: Bytes[] = []
    for (const [i, reply] of replies.entries()) {
      const key = keys[i]!
      const error =
        reply.type === 'error' && !(await this.arrivedBefore(key, targets[i]!, reply.message))
          ? serverWords(reply.message)
          : undefined
      if (error !== undefined) (error.startsWith('IOERR') || isLoginRefused(error) ? unheardOf : stayed).push(key)
      if (replyBytes(reply) === 'NOKEY') stayed.push(key)
      if (error !== undefined) this.failures.push({ key, message: error })
      this.context.onEvent({
        kind: 'note',
        text: `Migrating ${keyText(key)} to ${this.context.nodes.nameOf(targets[i]!)}: ${error ?? replyBytes(reply) ?? 'already there'}`,
      })
    }
    this.moved?.settled(stayed, unheardOf)
    this.context.meter.keysMoved(keys.length)
    const refused = replies.find((reply) => reply.type === 'error' && isLoginRefused(reply.message))
    if (refused?.type === 'error')
      throw new TribRefusal('MOVE_FAILED', [importMessages.passwordRefused(serverWords(refused.message))])
  }

  /** @returns the source's reply for each key */
  private async send(
    keys: readonly Bytes[],
    targets: readonly string[],
    guards: readonly FailoverGuard[],
  ): Promise<RespValue[]> {
    const {
      access: { credentials },
      settings,
    } = this.context
    const timeoutMs = least(guards.map((guard) => guard.timeoutMs))
    const first = await this.sendFirstKeys(keys, targets, timeoutMs, () => confirmAll(guards))
    await confirmAll(guards)
    const commands = keys.flatMap((key, i) =>
      first.has(key)
        ? []
        : [
            migrateCommand({
              target: this.addressOf(targets[i]!),
              keys: [key],
              timeoutMs,
              copy: this.step.copy,
              replace: this.replaces(key),
              credentials,
            }),
          ],
    )
    const replies = commands.length === 0 ? [] : await this.source.sendAll(commands, settings.migrateTimeoutMs * 2)
    return keys.map((key) => first.get(key) ?? replies.shift()!)
  }

  /** Sends one key after the other to each node, until one is seen there. @returns the replies, but for keys that are to be sent again */
  private async sendFirstKeys(
    keys: readonly Bytes[],
    targets: readonly string[],
    timeoutMs: number,
    confirm: () => Promise<void>,
  ): Promise<Map<Bytes, RespValue>> {
    const {
      source,
      context: {
        nodes,
        access: { credentials },
        settings,
        onEvent,
      },
    } = this
    const replies = new Map<Bytes, RespValue>()
    for (const [i, ownerId] of targets.entries()) {
      if (this.reachedIds.has(ownerId)) continue
      const key = keys[i]!
      const { reply, isReached } = await sendFirstKey({
        sender: source,
        receiver: await nodes.get(ownerId),
        key,
        isCopied: this.step.copy,
        replaces: this.replaces(key),
        confirm,
        onEvent,
        migrate: (how) =>
          source.send(
            migrateCommand({ target: this.addressOf(ownerId), keys: [key], timeoutMs, ...how, credentials }),
            settings.migrateTimeoutMs * 2,
          ),
        advice: importMessages.useLive,
      })
      if (isReached) this.reachedIds.add(ownerId)
      else this.refuseUnreached(ownerId, reply)
      if (!isReached || !isBusy(reply)) replies.set(key, reply)
    }
    return replies
  }

  /** Only we know a pod by its name. */
  private addressOf(nodeId: string): NodeAddress {
    const planned = this.context.nodes.planOf(nodeId)
    return this.context.access.path?.pods?.podAddressOf(planned) ?? planned
  }

  /** Each attempt blocks the source until its timeout, so a node that it can't reach is not tried with every key. */
  private refuseUnreached(ownerId: string, reply: RespValue): void {
    if (reply.type !== 'error' || !reply.message.startsWith('IOERR')) return
    const count = (this.failedAttempts.get(ownerId) ?? 0) + 1
    this.failedAttempts.set(ownerId, count)
    if (count < FIRST_KEY_ATTEMPTS) return refuseStopped(this.context.signal)
    const [target, address] = [this.context.nodes.nameOf(ownerId), formatAddress(this.addressOf(ownerId))]
    throw new TribRefusal('MOVE_FAILED', [
      moveMessages.targetUnreachable(this.source.name, target, address, serverWords(reply.message)),
      importMessages.useLive,
    ])
  }

  private replaces(key: Bytes): boolean {
    return (this.step.replace || this.context.settings.replace) && !this.unsure.has(key)
  }

  private async arrivedBefore(key: Bytes, targetId: string, message: Bytes): Promise<boolean> {
    if (!this.unsure.has(key) || !message.includes('BUSYKEY')) return false
    const ends = { holder: this.source, owner: await this.context.nodes.get(targetId), onEvent: this.context.onEvent }
    return this.step.copy ? levelEqualCopy(ends, key) : (await dropEqualCopies({ ...ends, keys: [key] })).length === 1
  }

  private refuseFailures(keyCount: number): void {
    const [first] = this.failures
    if (first === undefined) return
    const hasBusyKeys = this.failures.some(({ message }) => message.includes('BUSYKEY'))
    throw new TribRefusal('MOVE_FAILED', [
      importMessages.keysNotImported(this.failures.length, keyCount, keyText(first.key), first.message),
      ...(hasBusyKeys ? [this.adviceOnBusy()] : []),
    ])
  }

  private adviceOnBusy(): Message {
    if (!this.step.replace && !this.context.settings.replace) return importMessages.presentKeysStay
    return importMessages.mayHaveArrived
  }
}
