import { type Bytes, detached } from '../../shared/bytes.ts'
import { commandText } from '../../client/commands/command-text.ts'
import type { NodeAddress } from '../../shared/address.ts'
import type { FindingCode, ProxyCounts } from './report-data.ts'

/** A client needs a moment to read the table, and commands that are under way get MOVED all the same. */
const STALE_AFTER_MS = 1000
/** By then it is known whether there was a failover. */
const SETTLED_AFTER_MS = 60_000

export type Counts = { -readonly [K in keyof ProxyCounts]: number }

export function noCounts(): Counts {
  return {
    commands: 0,
    moved: 0,
    ask: 0,
    staleMoved: 0,
    loops: 0,
    crossSlot: 0,
    crossSlotScripts: 0,
    crossSlotTransactions: 0,
    replicaReads: 0,
    replicaMoved: 0,
    errors: 0,
    connections: 0,
    shortConnections: 0,
    disconnected: 0,
    abandoned: 0,
    notAvailable: 0,
  }
}

export function addCounts(sum: Counts, more: ProxyCounts, factor = 1): void {
  for (const name of Object.keys(sum) as (keyof Counts)[]) sum[name] += factor * more[name]
}

/** What the connections of one client library have done. */
export class LibraryTally {
  readonly name: string
  counts = noCounts()
  readonly examples = new Map<FindingCode, string>()
  /** By second: what a failover may yet turn out to have caused. */
  readonly #recent = new Map<number, Counts>()
  #explained = noCounts()
  /** By slot: the last owner that a MOVED has named, and since when. */
  readonly #told = new Map<number, { readonly owner: string; readonly atMs: number }>()

  constructor(name: string) {
    this.name = name
  }

  noteExample(code: FindingCode, args: readonly Bytes[]): void {
    this.examples.set(code, detached(commandText(args)))
  }

  /** Counts something that a failover also causes. */
  countSymptom(name: keyof Counts, nowMs: number): void {
    const secondMs = Math.floor(nowMs / 1000) * 1000
    if (!this.#recent.has(secondMs)) this.#recent.set(secondMs, noCounts())
    this.#recent.get(secondMs)![name]++
    this.counts[name]++
  }

  settle(nowMs: number, isExplained: (atMs: number) => boolean): void {
    for (const [secondMs, counts] of this.#recent) {
      if (nowMs - secondMs < SETTLED_AFTER_MS) return
      if (isExplained(secondMs)) addCounts(this.#explained, counts)
      this.#recent.delete(secondMs)
    }
  }

  /** The counts without what followed from failovers. */
  ownCounts(isExplained: (atMs: number) => boolean): ProxyCounts {
    const own = { ...this.counts }
    addCounts(own, this.#explained, -1)
    for (const [secondMs, counts] of this.#recent) if (isExplained(secondMs)) addCounts(own, counts, -1)
    return own
  }

  /** Takes note of a MOVED. @returns whether the library should have known the owner when it sent the command */
  wasTold(slot: number, { host, port }: NodeAddress, sentAtMs: number): boolean {
    const owner = `${host}:${port}`
    const told = this.#told.get(slot)
    if (told?.owner === owner) return sentAtMs - told.atMs > STALE_AFTER_MS
    this.#told.set(slot, { owner, atMs: sentAtMs })
    return false
  }

  clear(): void {
    this.counts = noCounts()
    this.#explained = noCounts()
    this.#recent.clear()
    this.examples.clear()
    this.#told.clear()
  }
}
