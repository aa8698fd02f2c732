import { replyBytes } from '../../resp/reply-value.ts'
import { type Bytes, detached } from '../../shared/bytes.ts'
import type { Message } from '../../shared/message.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import type { DraftNames } from '../bulk/draft.ts'
import { FINDING_TEXTS, isGap } from '../bulk/findings.ts'
import { KeyCopier } from '../bulk/key-copier.ts'
import { KeyReader } from '../bulk/key-reader.ts'
import { KeyWriter, WRITE_TOLERANCE_MS, type WriteResult } from '../bulk/key-writer.ts'
import type { Piece } from '../bulk/piece.ts'
import { RetryingSender } from '../bulk/retrying-sender.ts'
import type { Finding } from '../compare/compare-data.ts'
import { contentDifference, expiryDifference } from '../compare/key-state.ts'
import { LiveKeys } from '../compare/live-keys.ts'
import { readPairs } from '../compare/read-pairs.ts'
import type { Pair } from '../compare/sides.ts'
import { bulkMessages } from '../messages/bulk.ts'
import { type Marked, MarkReader } from './mark-reader.ts'
import type { OwnValues } from './own-values.ts'
import { isOpaque, type Mark, markOfName, Seals } from './seal.ts'

/** An expiry is read on both sides, and may have been written late. */
export const EXPIRY_TOLERANCE_MS = WRITE_TOLERANCE_MS + 2000

const WITH_IDMP = 'with IDMP'

export interface MirrorOptions {
  readonly sides: Pair<ClusterConnections>
  readonly own: OwnValues
  readonly drafts: DraftNames
  /** Whether the target's own values are overwritten, once they are saved. */
  readonly replaces: boolean
  readonly signal: AbortSignal
  /** Whether the source has lost no data since its keys were last copied. Asked after keys were read. */
  isSourceWhole(): Promise<boolean>
  /** Saves the values that the target has. @returns the keys that are on disk now */
  save(keys: readonly Bytes[], whose: 'target' | 'copy'): Promise<readonly Bytes[]>
  onRefusedDumps(): void
}

/** What the target has under a name that is to be written. */
interface Former extends Marked {
  readonly origin: Origin
}

/** Keys that are being copied. One whose dump is refused comes by a second time. */
interface Batch {
  readonly seals: Seals
  /** Of the values that replace others. */
  readonly marks: Map<Bytes, Mark>
  readonly formers: ReadonlyMap<Bytes, Former>
  /** Those whose former values may go. */
  readonly free: Set<Bytes>
}

/**
 * `equal` follows the source, but is saved first. The target had it before with the source's value, or it stands where a value was written that
 * can't be recognized.
 */
type Origin = 'copy' | 'equal' | 'target'

/**
 * Makes keys of a target the same as those of a source. A value that it has written is saved before it is replaced or deleted, unless the
 * source is known to be whole. Any other value is always saved, and changes only if it was the source's or is to be replaced.
 */
export class Mirror {
  /** Keys that are not equal, and why. Each leaves once it is. */
  readonly failures = new Map<Bytes, Message>()
  /** Keys that were written without some part. */
  readonly losses = new Map<Bytes, Message>()
  /** No server tells of all changes to these. */
  readonly streams = new Set<Bytes>()
  /** With deletions, but without expiries and new tries at keys that can't be written whole. */
  writeCount = 0
  /** New keys less deleted ones. */
  addedCount = 0
  /** Copies that may be from before a loss at the source, although it is whole since. */
  #unsaved = new Set<Bytes>()
  readonly #writtenStreams = new Set<Bytes>()
  readonly #options: MirrorOptions
  readonly #senders: Pair<RetryingSender>
  readonly #sides: Pair<LiveKeys>
  readonly #copier: KeyCopier
  readonly #reader: KeyReader
  readonly #marks: MarkReader
  readonly #writers: Readonly<Record<'adding' | 'replacing', KeyWriter>>

  constructor(options: MirrorOptions) {
    const { sides, signal, drafts } = options
    const senderTo = (side: ClusterConnections): RetryingSender =>
      new RetryingSender(side, 'fast', () => signal.aborted)
    const [source, target] = (this.#senders = [senderTo(sides[0]), senderTo(sides[1])])
    this.#options = options
    this.#sides = [new LiveKeys('source', sides[0], 'fast', signal), new LiveKeys('target', sides[1], 'fast', signal)]
    this.#reader = new KeyReader(source)
    this.#copier = new KeyCopier(sides[1], () => options.onRefusedDumps())
    this.#marks = new MarkReader(target)
    this.#writers = {
      adding: new KeyWriter(target, false, false, drafts),
      replacing: new KeyWriter(target, true, false, drafts),
    }
  }

  /** For keys that the target probably lacks. */
  async add(keys: readonly Bytes[]): Promise<void> {
    // A mark is kept although its write is refused, and could pass for that of the value which is there.
    const answers = await this.#senders[1].readEach([['EXISTS']], keys)
    const { absent = [], other = [] } = Object.groupBy(keys, (_, index) =>
      replyBytes(answers[index]!.replies[0]) === '0' ? 'absent' : 'other',
    )
    await this.update([...other, ...(await this.#copy(absent, new Map()))], false)
  }

  /**
   * @param haveChanged they are known to differ, so copies need not be compared first
   * @returns the keys that were not equal
   */
  async update(keys: readonly Bytes[], haveChanged: boolean): Promise<Bytes[]> {
    const { own, replaces } = this.#options
    const { absent, present, unread } = await this.#lookAtTarget(keys)
    const isCompared = (key: Bytes, { origin, type }: Former): boolean =>
      origin !== 'copy' || !(haveChanged || (type === 'stream' && this.#mayLackIdmp(key)))
    const findings = await this.differences(
      [...present].flatMap(([key, former]) => (isCompared(key, former) ? [key] : [])),
    )
    const [formers, taken, equal] = [new Map<Bytes, Former>(), new Array<Bytes>(), new Array<Mark>()]
    for (const [key, former] of present) {
      const [finding, isTargets] = [findings.get(key), former.origin === 'target']
      if (isTargets && finding === undefined) equal.push(asEqual(former.mark))
      if (isCompared(key, former) && (finding === undefined || (finding.kind === 'extra' && isTargets)))
        this.failures.delete(key)
      else if (!isTargets || replaces) formers.set(key, former)
      else taken.push(key)
    }
    own.add(equal)
    for (const key of taken) this.#fail(key, bulkMessages.exists)
    await this.#copy([...formers.keys()], formers)
    await this.#copy(absent, new Map())
    return [...absent, ...formers.keys(), ...taken, ...unread]
  }

  /** Call it before the source counts as whole again. Keys that are not equal by then are still saved before they change. */
  distrustFailedKeys(): void {
    this.#unsaved = new Set(this.failures.keys())
  }

  /** One reading of both sides, by the rules of a comparison. */
  async differences(keys: readonly Bytes[]): Promise<Map<Bytes, Finding>> {
    const findings = new Map<Bytes, Finding>()
    if (keys.length === 0) return findings
    await readPairs(this.#sides, keys, (key, source, target) => {
      const finding =
        contentDifference(source, target, EXPIRY_TOLERANCE_MS) ?? expiryDifference(source, target, EXPIRY_TOLERANCE_MS)
      if (finding !== undefined) findings.set(key, finding)
    })
    return findings
  }

  /** Of keys of the target, those that the source lacks: copies, and how many are the target's own. Deletes the drafts of earlier runs. */
  async extraAmong(keys: readonly Bytes[]): Promise<{ copies: Bytes[]; otherCount: number }> {
    const { drafts } = this.#options
    await this.#unlink(keys.filter((key) => drafts.includes(key)))
    const answers = await this.#senders[0].readEach([['EXISTS']], keys)
    const { present, unread } = await this.#lookAtTarget(
      keys.filter((_, index) => replyBytes(answers[index]!.replies[0]) !== '1'),
    )
    const copies = [...present].flatMap(([key, { origin }]) => (origin === 'target' ? [] : [detached(key)]))
    return { copies, otherCount: present.size - copies.length + unread.length }
  }

  close(): void {
    for (const part of [this.#reader, this.#marks, ...this.#sides]) part.close()
  }

  async #lookAtTarget(
    keys: readonly Bytes[],
  ): Promise<{ absent: Bytes[]; unread: Bytes[]; present: Map<Bytes, Former> }> {
    const look = { absent: new Array<Bytes>(), unread: new Array<Bytes>(), present: new Map<Bytes, Former>() }
    for (const [key, found] of keys.length === 0 ? [] : await this.#marks.read(keys)) {
      if ('mark' in found) {
        look.present.set(key, { ...found, origin: this.#originOf(key, found) })
        this.#noteType(key, found.type)
      } else if (found.outcome === 'gone') look.absent.push(key)
      else {
        look.unread.push(key)
        this.#fail(key, found.reason)
      }
    }
    return look
  }

  /** No comparison shows that, so a stream that an earlier process has written is written once more. */
  #mayLackIdmp(key: Bytes): boolean {
    return !this.#writtenStreams.has(key) && this.#options.own.has(markOfName(key, WITH_IDMP))
  }

  #originOf(key: Bytes, { mark, type }: Marked): Origin {
    const { own } = this.#options
    if (own.has(mark)) return 'copy'
    return own.has(asEqual(mark)) || own.has(markOfName(key, type)) ? 'equal' : 'target'
  }

  /** @param formers of all the keys, or of none @returns the keys that were to be new, but are there */
  async #copy(keys: readonly Bytes[], formers: ReadonlyMap<Bytes, Former>): Promise<Bytes[]> {
    const [seals, marks, gone, kept] = [new Seals(), new Map<Bytes, Mark>(), new Array<Bytes>(), new Array<Bytes>()]
    const free = new Set<Bytes>()
    await this.#copier.copy(this.#reader, keys, {
      writer: formers.size > 0 ? this.#writers.replacing : this.#writers.adding,
      prepare: (pieces) => this.#prepare(pieces, { seals, marks, formers, free }),
      record: (key, result) => {
        if (result.outcome === 'done') return this.#noteWritten(key, result, formers.get(key)?.mark, marks.get(key))
        if (result.outcome === 'gone') return void gone.push(key)
        if (result.kept !== undefined) kept.push(key)
        this.#fail(key, result.reason)
      },
    })
    await this.#drop(gone, formers)
    return kept
  }

  async #prepare(
    pieces: readonly Piece[],
    { seals, marks, formers, free }: Batch,
  ): Promise<readonly (Piece | undefined)[]> {
    const complete: Mark[] = []
    for (const piece of pieces) {
      const mark = seals.add(piece)
      if (isOpaque(piece)) complete.push(markOfName(piece.key, piece.type))
      if (hasIdmp(piece)) complete.push(markOfName(piece.key, WITH_IDMP))
      if (mark === undefined) continue
      complete.push(mark)
      if (formers.size > 0) marks.set(piece.key, mark)
    }
    this.#options.own.add(complete)
    if (formers.size === 0) return pieces
    const last = pieces.flatMap(({ key, hasMore }) => (hasMore || free.has(key) ? [] : [key]))
    for (const key of await this.#free(last, formers)) free.add(key)
    return pieces.map((piece) => (piece.hasMore || free.has(piece.key) ? piece : undefined))
  }

  /** Saves what must be saved. @returns the keys whose values may go now */
  async #free(keys: readonly Bytes[], formers: ReadonlyMap<Bytes, Former>): Promise<Set<Bytes>> {
    const options = this.#options
    const { copies = [], others = [] } = Object.groupBy(keys, (key) =>
      formers.get(key)!.origin === 'copy' ? 'copies' : 'others',
    )
    const isWhole = copies.length > 0 && (await options.isSourceWhole())
    const { replaceable = [], doubtful = [] } = Object.groupBy(copies, (key) =>
      isWhole && !this.#unsaved.has(key) ? 'replaceable' : 'doubtful',
    )
    const saved = [...(await options.save(doubtful, 'copy')), ...(await options.save(others, 'target'))]
    for (const key of saved) this.#unsaved.delete(key)
    const free = new Set([...replaceable, ...saved])
    for (const key of keys) if (!free.has(key)) this.#fail(key, bulkMessages.notSaved)
    return free
  }

  /** For keys that the source no longer has. */
  async #drop(keys: readonly Bytes[], formers: ReadonlyMap<Bytes, Former>): Promise<void> {
    for (const key of keys)
      for (const names of [this.failures, this.losses, this.streams, this.#writtenStreams]) names.delete(key)
    const copies = keys.filter((key) => (formers.get(key)?.origin ?? 'target') !== 'target')
    for (const key of await this.#unlink([...(await this.#free(copies, formers))])) {
      const { mark, expiresAtMs = Infinity } = formers.get(key)!
      this.#options.own.retire(mark)
      if (expiresAtMs > Date.now() + EXPIRY_TOLERANCE_MS) this.writeCount++
      this.addedCount--
    }
  }

  /** @returns those that are gone now */
  async #unlink(keys: readonly Bytes[]): Promise<Bytes[]> {
    const deliveries = await this.#senders[1].deliver(keys.map((key) => ({ key, commands: [['UNLINK', key]] })))
    return keys.filter((key, index) => {
      const { failure } = deliveries[index]!
      if (failure !== undefined) this.#fail(key, failure)
      return failure === undefined
    })
  }

  #noteWritten(
    key: Bytes,
    { written, losses = [] }: WriteResult,
    former: Mark | undefined,
    now: Mark | undefined,
  ): void {
    const isSame = former !== undefined && former[0] === now![0] && former[1] === now![1]
    if (!isSame || !this.losses.has(key)) this.writeCount++
    if (former === undefined) this.addedCount++
    else if (!isSame) this.#options.own.retire(former)
    this.#noteType(key, written!.type)
    if (written!.type === 'stream' && !this.#writtenStreams.has(key)) this.#writtenStreams.add(detached(key))
    if (this.failures.size > 0) this.failures.delete(key)
    const [loss] = losses.find(([finding, count]) => count > 0 && isGap(finding)) ?? []
    if (loss !== undefined) this.losses.set(detached(key), FINDING_TEXTS[loss])
    else if (this.losses.size > 0) this.losses.delete(key)
  }

  #noteType(key: Bytes, type: string): void {
    if (type === 'stream' && !this.streams.has(key)) this.streams.add(detached(key))
  }

  #fail(key: Bytes, reason: Message = ''): void {
    this.failures.set(detached(key), reason)
  }
}

function asEqual([first, second]: Mark): Mark {
  return [~first, second]
}

function hasIdmp({ value }: Piece): boolean {
  return value.form === 'stream' && (value.state?.idmp ?? value.state?.idmpIdCount) !== undefined
}
