import { setTimeout as delay } from 'node:timers/promises'
import { briefPortions } from '../../mover/brief-portions.ts'
import { keySizes } from '../../mover/key-sizes.ts'
import { compareBusyKeys } from '../../mover/busy-keys.ts'
import type { Bytes } from '../../../shared/bytes.ts'
import { hasExpiringFields } from '../../../engine/replication/rdb/payload-facts.ts'
import { replyBytes } from '../../../resp/reply-value.ts'
import { keepAside } from '../../backup/keep-aside.ts'
import { readKeys } from '../../backup/key-reader.ts'
import { overwrittenByImport, type OverwrittenValues } from '../../backup/overwritten-values.ts'
import { importMessages } from '../../messages/import.ts'
import type { MoveMeter } from '../../mover/move-meter.ts'
import type { StepContext } from '../../operation/operation-context.ts'
import { refuseFieldsAt } from '../../preflight/clocks.ts'
import { readableBytes, readPortions } from '../../read-portions.ts'
import { TribRefusal } from '../../refusal.ts'
import {
  placeCopies,
  SEAL_SLOWNESS,
  sealsAt,
  takeBackCopies,
  type CopyOutcome,
  type NewCopy,
} from '../../safe-deletion.ts'
import { keyText } from '../../transcript/key-text.ts'
import { LONG_TIMEOUT_MS } from '../../mover/slot-commands.ts'
import type { TribNode } from '../../trib-node.ts'
import type { ClusterSide } from './cluster-side.ts'
import type { CopyRecord } from './copy-record.ts'
import type { LiveSource } from './live-source.ts'
import { keptCopiesWarning } from './live-words.ts'
import { mayBeStream, readCopies, type SourceKey } from './read-copies.ts'

/** So many batches are on their way at a time: one is read while others are written. */
const LANES = 4
const MAX_KEYS = 500
/** As much as one batch should hold. */
const BATCH_BYTES = 4_000_000
/** How long keys may wait for a node of the cluster that doesn't answer, or for a slot that is moving. */
const CLUSTER_TIMEOUT_MS = 90_000
const TRY_AGAIN_MS = 100

export interface CopierParts {
  readonly source: LiveSource
  readonly cluster: ClusterSide
  readonly record: CopyRecord
  readonly context: StepContext
  /** Replace whatever the cluster has. */
  readonly replace: boolean
}

export interface CopyManner {
  /** The source has told that these keys changed. Otherwise it may have lost some: copies that it lacks are saved before they are deleted. */
  readonly isTold: boolean
  /** Counts the keys, and slows them down to the throttle. */
  readonly meter?: MoveMeter | undefined
}

interface ComingCopy extends SourceKey {
  readonly dump: Bytes
  /** Of the cluster's own value, which was saved. */
  readonly replacedSeal?: string
}

/** Makes the cluster's copies of keys the same as what the source has. Each key is in one call of `copy` at a time, and once. */
export class LiveCopier {
  /** Keys that the cluster had before, or that its clients have changed. They stay as they are there. */
  readonly taken = new Set<Bytes>()
  /** Streams that were copied, for some of their changes are not told. */
  readonly streams = new Set<Bytes>()
  readonly overwritten: OverwrittenValues | undefined
  private readonly parts: CopierParts
  private hasSaved = false
  private later: Bytes[] = []
  private keyBytes = BATCH_BYTES / 100

  constructor(parts: CopierParts) {
    this.parts = parts
    this.overwritten = overwrittenByImport(parts.context)
  }

  /** @throws TribRefusal, ConnectFailure if the source can't be reached */
  async copy(keys: readonly Bytes[], how: CopyManner): Promise<void> {
    const startedAt = performance.now()
    for (let due = keys; due.length > 0;) {
      await this.inLanes(due, how)
      due = this.later.splice(0)
      if (due.length === 0) return
      if (performance.now() - startedAt > CLUSTER_TIMEOUT_MS)
        throw new TribRefusal('MOVE_FAILED', [importMessages.noNodeTakes(keyText(due[0]!), due.length - 1)])
      this.refuseStopped()
      await delay(TRY_AGAIN_MS)
      await this.parts.cluster.markStale()
      await this.settleUnsure()
    }
  }

  /**
   * Compares every copy with its seal, and copies again what the cluster has lost. What clients have changed there becomes `taken`.
   * @throws TribRefusal, ConnectFailure
   */
  async repair(): Promise<void> {
    const { record, cluster } = this.parts
    const keys = [...record.keys()]
    const different: Bytes[] = []
    for (let at = 0; at < keys.length; at += MAX_KEYS) {
      this.refuseStopped()
      const seals = await cluster.atOwners(
        keys.slice(at, at + MAX_KEYS).map((key) => ({ key })),
        (owner, own) =>
          sealsAt(
            owner,
            own.map(({ key }) => key),
          ),
      )
      for (const [key, outcome] of seals)
        if (outcome?.kind !== 'done' || outcome.seal !== record.get(key)?.seal) different.push(key)
    }
    await this.copy(different, { isTold: true })
  }

  /** Saves and deletes the copies of all keys that the source lacks, after it was told that a database was emptied. @throws TribRefusal, ConnectFailure */
  async dropGone(): Promise<void> {
    const keys = [...this.parts.record.keys()]
    for (let at = 0; at < keys.length; at += MAX_KEYS) {
      this.refuseStopped()
      const some = keys.slice(at, at + MAX_KEYS)
      // It may have been another database, and then nothing needs saving.
      const there = await this.parts.source.node.sendAll(
        some.map((key) => ['EXISTS', key]),
        LONG_TIMEOUT_MS,
      )
      await this.takeBack(
        some.filter((_, i) => replyBytes(there[i]) !== '1'),
        false,
      )
    }
    await this.copy(this.later.splice(0), { isTold: false })
  }

  /**
   * Finds out what became of keys that were sent when a process or a connection ended. What is there now counts as this import's own from
   * then on. Unless it is what was sent, or what the source has, it may be a client's. So it is saved like a value that is overwritten, and
   * a rollback brings it back.
   */
  async settleUnsure(): Promise<void> {
    const { source, record, cluster } = this.parts
    const unsure = [...record.unsure].map((key) => ({ key }))
    for (let at = 0; at < unsure.length; at += MAX_KEYS) {
      const seals = await cluster.atOwners(unsure.slice(at, at + MAX_KEYS), async (owner, own) => {
        const found = await sealsAt(
          owner,
          own.map(({ key }) => key),
        )
        const { stored } = await readKeys(
          owner,
          own.map(({ key }) => key).filter((key, i) => isUnknown(found[i], record.get(key)?.seal)),
          new Set(),
        )
        const strange = stored.filter(({ key, dump }) => !record.wasSent(key, dump)).map(({ key }) => key)
        const same = new Set((await compareBusyKeys(source.node, owner, strange)).same)
        await this.overwritten?.saveEach(
          owner,
          strange.filter((key) => !same.has(key)),
        )
        return found
      })
      for (const [key, outcome] of seals) {
        if (outcome?.kind !== 'done') continue
        if (outcome.seal === '') record.gone([key])
        else record.copied([{ key, seal: outcome.seal, expires: record.get(key)?.expires ?? true }])
      }
    }
  }

  private async inLanes(keys: readonly Bytes[], { isTold, meter }: CopyManner): Promise<void> {
    const {
      source,
      context: {
        signal,
        meter: { memoryGuard },
      },
    } = this.parts
    const isSourceLimited = (await readableBytes(source.node)) !== Infinity
    let at = 0
    const lane = async (): Promise<void> => {
      while (at < keys.length) {
        this.refuseStopped()
        const batch = keys.slice(
          at,
          (at += Math.max(
            1,
            Math.min(memoryGuard?.mostKeysAtOnce ?? MAX_KEYS, MAX_KEYS, Math.floor(BATCH_BYTES / this.keyBytes)),
          )),
        )
        if (meter === undefined) await memoryGuard?.admit(batch.length, () => keySizes(source.node, batch))
        else await meter.admit(batch.length, signal, () => keySizes(source.node, batch))
        this.refuseStopped()
        for (const portion of await (isSourceLimited
          ? readPortions(source.node, batch)
          : briefPortions(source.node, batch, (key) => key)))
          await this.copyBatch(portion, isTold)
        meter?.keysMoved(batch.length)
      }
    }
    // All lanes have ended when this returns, also after a failure.
    const ended = await Promise.allSettled(
      Array.from({ length: memoryGuard?.hasEvictingNode === true || isSourceLimited ? 1 : LANES }, lane),
    )
    for (const one of ended) if (one.status === 'rejected') throw one.reason
  }

  /** @throws TribRefusal if the user has stopped the import */
  refuseStopped(): void {
    if (this.parts.context.signal?.aborted === true)
      throw new TribRefusal('CANCELLED', [importMessages.stopped(this.parts.source.name)])
  }

  private async copyBatch(keys: readonly Bytes[], isTold: boolean): Promise<void> {
    const { source, record } = this.parts
    const found = await readCopies(source.node, keys)
    const present = found.filter((one): one is ComingCopy => one.dump !== undefined)
    const bytes = present.reduce((sum, { key, dump }) => sum + key.length + dump.length, 0)
    this.keyBytes = Math.max(100, bytes / Math.max(1, present.length), this.keyBytes / 2)
    for (const { key, dump } of present) if (mayBeStream(dump)) this.streams.add(key)
    await this.place(await (this.parts.replace ? this.withOthersSaved(present) : this.withoutOthers(present)))
    // The cluster's key is in nobody's way once the source has none of that name.
    for (const { key, dump } of found) if (dump === undefined) this.taken.delete(key)
    const gone = found
      .filter(({ key, dump }) => dump === undefined && record.get(key) !== undefined)
      .map(({ key }) => key)
    if (gone.length > 0) await this.takeBack(gone, isTold)
  }

  /** Leaves out keys that the cluster had before this import brought any. */
  private async withoutOthers<T extends SourceKey>(copies: readonly T[]): Promise<readonly T[]> {
    const { record, cluster } = this.parts
    const fresh = copies.filter(({ key }) => record.get(key) === undefined)
    if (fresh.length === 0) return copies
    const there = await cluster.atOwners(fresh, async (owner, own) => {
      const replies = await owner.sendAll(
        own.map(({ key }) => ['EXISTS', key]),
        LONG_TIMEOUT_MS,
      )
      return replies.map((reply) =>
        reply.type === 'integer'
          ? { kind: 'done' as const, seal: reply.value === 0n ? '' : 'there' }
          : { kind: 'elsewhere' as const },
      )
    })
    return copies.filter(({ key }) => {
      const outcome = there.get(key)
      if (outcome?.kind === 'elsewhere') this.later.push(key)
      const isTaken = outcome?.kind === 'done' && outcome.seal !== ''
      if (isTaken) this.taken.add(key)
      return outcome?.kind !== 'elsewhere' && !isTaken
    })
  }

  /** Saves what the cluster had before this import brought any. That comes before the record names these keys, or a crash would make them ours. */
  private async withOthersSaved(copies: readonly ComingCopy[]): Promise<readonly ComingCopy[]> {
    const { record, cluster } = this.parts
    const there = await cluster.atOwners(
      copies.filter(({ key }) => record.get(key) === undefined),
      (owner, own) => this.saveInTheWay(owner, own),
    )
    return copies.flatMap((copy) => {
      const outcome = there.get(copy.key)
      if (outcome === undefined) return [copy]
      if (outcome.kind === 'done') return [{ ...copy, replacedSeal: outcome.seal }]
      this.later.push(copy.key)
      return []
    })
  }

  /** @returns the seals of what the node has of these keys */
  private async saveInTheWay(owner: TribNode, copies: readonly { readonly key: Bytes }[]): Promise<CopyOutcome[]> {
    const keys = copies.map(({ key }) => key)
    const seals = await sealsAt(owner, keys)
    await this.overwritten?.saveEach(
      owner,
      keys.filter((_, i) => isUnknown(seals[i], undefined)),
    )
    return seals
  }

  private async place(copies: readonly ComingCopy[]): Promise<void> {
    if (copies.length === 0) return
    const { source, cluster, record, replace } = this.parts
    cluster.big.refusePayloads(copies, SEAL_SLOWNESS)
    record.sent(
      copies.map(({ key }) => key),
      copies.map(({ dump }) => dump),
    )
    const outcomes = await cluster.atOwners(copies, async (owner, own) => {
      const aheadMs = await cluster.clockAhead(source.node, owner)
      if (own.some(({ dump }) => hasExpiringFields(dump))) refuseFieldsAt(owner, aheadMs, source.name)
      const coming = own.map(({ key, dump, endsAtMs, replacedSeal }) => ({
        key,
        dump,
        seal: replacedSeal ?? record.get(key)?.seal ?? '',
        endsAtMs: endsAtMs === 0 ? 0 : endsAtMs + aheadMs,
      }))
      const placed = await placeCopies(owner, coming)
      const replaced = replace
        ? await this.overwrite(
            owner,
            coming.filter((_, i) => placed[i]!.kind === 'taken'),
          )
        : undefined
      return coming.map(({ key }, i) => replaced?.get(key) ?? placed[i]!)
    })
    const done: { key: Bytes; seal: string; expires: boolean }[] = []
    const gone: Bytes[] = []
    for (const { key, endsAtMs } of copies) {
      const outcome = outcomes.get(key)!
      if (outcome.kind === 'done' && outcome.seal !== '')
        done.push({ key, seal: outcome.seal, expires: endsAtMs !== 0 })
      else if (outcome.kind === 'elsewhere') this.later.push(key)
      // A copy that was changed stays on record, so that it is named if the source deletes its key.
      else if (outcome.kind === 'taken' && record.get(key) !== undefined) done.push({ key, ...record.get(key)! })
      else gone.push(key)
      if (outcome.kind === 'taken') this.taken.add(key)
      else this.taken.delete(key)
    }
    record.copied(done)
    record.gone(gone)
  }

  /** Saves what is in the way of these copies, and replaces it. A key that a client changes meanwhile is tried again later. */
  private async overwrite(owner: TribNode, copies: readonly NewCopy[]): Promise<Map<Bytes, CopyOutcome>> {
    const outcomes = new Map<Bytes, CopyOutcome>(copies.map(({ key }) => [key, { kind: 'elsewhere' }]))
    if (copies.length === 0) return outcomes
    const seals = await this.saveInTheWay(owner, copies)
    const sealed = copies.flatMap((copy, i) => (seals[i]?.kind === 'done' ? [{ ...copy, seal: seals[i].seal }] : []))
    for (const [i, outcome] of (await placeCopies(owner, sealed)).entries())
      if (outcome.kind !== 'taken') outcomes.set(sealed[i]!.key, outcome)
    return outcomes
  }

  /** The source has no such keys any more. */
  private async takeBack(keys: readonly Bytes[], isTold: boolean): Promise<void> {
    const { source, cluster, record, context } = this.parts
    const copies = keys.map((key) => ({ key, seal: record.get(key)!.seal }))
    const outcomes = await cluster.atOwners(copies, async (owner, own) => {
      if (!isTold)
        await this.save(
          owner,
          own.map(({ key }) => key),
        )
      return takeBackCopies({ source: source.node, owner, copies: own, whose: 'gone', onEvent: context.onEvent })
    })
    const gone: Bytes[] = []
    for (const [key, outcome] of outcomes) {
      // If the source has the key again, that was told, too.
      if (outcome?.kind === 'elsewhere') this.later.push(key)
      else if (outcome !== undefined) gone.push(key)
    }
    const kept = gone.filter((key) => outcomes.get(key)?.kind === 'taken')
    if (kept.length > 0) context.verification?.doubtForGood(keptCopiesWarning(source.name, kept))
    record.gone(gone)
  }

  private async save(owner: TribNode, keys: readonly Bytes[]): Promise<void> {
    const {
      source,
      context: { asideFolder, onEvent, verification },
    } = this.parts
    if (asideFolder === undefined || (await keepAside(owner, keys, asideFolder)).length === 0 || this.hasSaved) return
    this.hasSaved = true
    onEvent({
      kind: 'warning',
      text: importMessages.goneCopiesSaved(source.name, asideFolder),
    })
    if (this.parts.record.hasNewSource) verification?.doubtForGood(importMessages.writesMayBeLost(source.name))
  }
}

function isUnknown(
  outcome: { readonly kind: string; readonly seal?: string } | undefined,
  known: string | undefined,
): boolean {
  return outcome?.kind === 'done' && outcome.seal !== '' && outcome.seal !== known
}
