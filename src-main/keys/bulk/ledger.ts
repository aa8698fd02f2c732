import type { Bytes } from '../../shared/bytes.ts'
import { formatAddress } from '../../shared/address.ts'
import { exactText } from '../../shared/quoting/exact-text.ts'
import type { NodeLabel } from '../../topology/connections/connections-data.ts'
import { bulkMessages } from '../messages/bulk.ts'
import type { Outcome, Problem, Tally } from './bulk-data.ts'
import { KEY_CODE_BYTES, KeyCodes } from './key-codes.ts'
import type { Result } from './trouble.ts'

const OUTCOMES: readonly Outcome[] = ['done', 'gone', 'skipped', 'failed', 'unknown']
const LIMITS = { memoryBytes: 128 * 1024 * 1024, failures: 50_000, others: 10_000 }
const MAX_NAME_BYTES = 500
const TAKEN = -1

interface Row {
  readonly index: number
  readonly node: NodeLabel | undefined
  readonly tally: Record<Outcome, number>
}

/** A problem whose key is still bytes. */
export interface Entry extends Omit<Problem, 'key'> {
  readonly key: Bytes | undefined
}

/** Under what a key is counted: for a copy its name and node at the source, for an import its line. */
export interface Origin {
  readonly key: Bytes
  readonly line?: number | undefined
  readonly node: NodeLabel | undefined
}

export function shownName(key: Bytes): string {
  return key.length > MAX_NAME_BYTES ? `${exactText(key.slice(0, MAX_NAME_BYTES))}…` : exactText(key)
}

/** Counts what became of each key, node by node. A key that comes again, as with any SCAN or after a failover, is counted once. */
export class Ledger {
  /** Keys came that there was no room to remember, so some may be counted twice. */
  hasForgotten = false
  unlistedCount = 0
  readonly #limits: typeof LIMITS
  readonly #rows: Row[] = []
  readonly #rowByAddress = new Map<string, Row>()
  /** For each key, its row and its outcome in one number. */
  readonly #known = new KeyCodes()
  #knownBytes = 0
  /** By key or line. They are apart so that many skipped keys don't crowd out a failure. */
  readonly #failures = new Map<Bytes | number, Entry>()
  readonly #others = new Map<Bytes | number, Entry>()
  #listedBytes = 0

  constructor(limits = LIMITS) {
    this.#limits = limits
  }

  get rows(): readonly Row[] {
    return this.#rows
  }

  get total(): Tally {
    return Object.fromEntries(
      OUTCOMES.map((outcome) => [outcome, this.#rows.reduce((sum, { tally }) => sum + tally[outcome], 0)]),
    ) as Tally
  }

  get listedCount(): number {
    return this.#failures.size + this.#others.size
  }

  /** Failures first. */
  entries(from: number, count: number): Entry[] {
    return [...this.#failures.values(), ...this.#others.values()].slice(from, from + count)
  }

  /** Gives a node its row, also if it turns out to have no such keys. */
  rowOf(node: NodeLabel | undefined): Row {
    const address = node === undefined ? '' : formatAddress(node)
    if (!this.#rowByAddress.has(address)) {
      this.#rows.push({
        index: this.#rows.length,
        node,
        tally: { done: 0, gone: 0, skipped: 0, failed: 0, unknown: 0 },
      })
      this.#rowByAddress.set(address, this.#rows.at(-1)!)
    }
    return this.#rowByAddress.get(address)!
  }

  /** `taken` while the key is being worked on. */
  stateOf(key: Bytes): Outcome | 'taken' | undefined {
    const code = this.#known.get(key)
    return code === undefined ? undefined : code === TAKEN ? 'taken' : outcomeOf(code)
  }

  /** For work that must not be done twice. @returns false if the key is being worked on, or needs no second try */
  take(key: Bytes): boolean {
    const code = this.#known.get(key)
    if (code === undefined) this.#remember(key, TAKEN)
    return code === undefined || (code !== TAKEN && ['failed', 'unknown'].includes(outcomeOf(code)))
  }

  record(key: Bytes, node: NodeLabel | undefined, { outcome, reason = '' }: Result): void {
    const code = this.#known.get(key) ?? TAKEN
    if (code !== TAKEN) {
      const before = outcomeOf(code)
      // A later failure says nothing about what an earlier command did.
      if (before === 'done' || (before === 'unknown' && outcome !== 'done' && outcome !== 'gone')) return
      this.#rows[Math.floor(code / OUTCOMES.length)]!.tally[before]--
      if (before !== 'gone' && !this.#failures.delete(key) && !this.#others.delete(key)) this.unlistedCount--
    }
    const row = this.rowOf(node)
    row.tally[outcome]++
    this.#remember(key, row.index * OUTCOMES.length + OUTCOMES.indexOf(outcome))
    if (outcome !== 'done' && outcome !== 'gone') this.#list(key, { outcome, key, line: undefined, node, reason })
  }

  /** Each line of a file counts, also if another has the same key. */
  recordLine(
    line: number,
    key: Bytes | undefined,
    node: NodeLabel | undefined,
    { outcome, reason = '' }: Result,
  ): void {
    this.rowOf(node).tally[outcome]++
    if (outcome !== 'done' && outcome !== 'gone') this.#list(line, { outcome, key, line, node, reason })
  }

  /** Corrects what became of a key or line that was counted as done. */
  takeBack({ key, line, node }: Origin, result: Result): void {
    this.rowOf(node).tally.done--
    if (line !== undefined) return this.recordLine(line, key, node, result)
    this.#remember(key, TAKEN)
    this.record(key, node, result)
  }

  /** Lists a key that still matches after a delete, unless it is listed with a better reason. */
  recordLeft(key: Bytes, node: NodeLabel): void {
    const code = this.#known.get(key)
    if (
      this.#failures.has(key) ||
      this.#others.has(key) ||
      (code !== undefined && !['done', 'gone'].includes(outcomeOf(code)))
    )
      return
    const reason = code === undefined ? bulkMessages.missedByScan : bulkMessages.backAgain
    this.#list(key, { outcome: 'left', key, line: undefined, node, reason })
  }

  /** Frees the names. The counts and the list stay. */
  close(): void {
    this.#known.clear()
  }

  #remember(key: Bytes, code: number): void {
    if (this.#known.get(key) === undefined) {
      if (this.#knownBytes >= this.#limits.memoryBytes) return void (this.hasForgotten = true)
      this.#knownBytes += key.length + KEY_CODE_BYTES
    }
    this.#known.set(key, code)
  }

  #list(id: Bytes | number, entry: Entry): void {
    const [list, most] =
      entry.outcome === 'failed' || entry.outcome === 'unknown'
        ? [this.#failures, this.#limits.failures]
        : [this.#others, this.#limits.others]
    if (list.size >= most || this.#listedBytes >= this.#limits.memoryBytes / 8) return void this.unlistedCount++
    this.#listedBytes += entry.key?.length ?? 0
    list.set(id, entry)
  }
}

function outcomeOf(code: number): Outcome {
  return OUTCOMES[code % OUTCOMES.length]!
}
