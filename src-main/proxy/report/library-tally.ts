import type { Bytes } from '../../engine/bytes.ts'
import { commandText } from '../../explorer/command-text.ts'
import type { NodeAddress } from '../../explorer/hop-trace.ts'
import type { FindingCode, ProxyCounts } from './report-data.ts'

/** A client needs a moment to read the table, and commands that are under way get MOVED all the same. */
const STALE_AFTER_MS = 1000

export type Counts = { -readonly [K in keyof ProxyCounts]: number }

export function noCounts(): Counts {
  return { commands: 0, moved: 0, ask: 0, staleMoved: 0, loops: 0, crossSlot: 0, replicaReads: 0, replicaMoved: 0, errors: 0, connections: 0, shortConnections: 0 }
}

/** What the connections of one client library have done. */
export class LibraryTally {
  readonly name: string
  counts = noCounts()
  readonly examples = new Map<FindingCode, string>()
  /** By slot: the last owner that a MOVED has named, and since when. */
  readonly #told = new Map<number, { readonly owner: string; readonly atMs: number }>()

  constructor(name: string) {
    this.name = name
  }

  noteExample(code: FindingCode, args: readonly Bytes[]): void {
    this.examples.set(code, commandText(args))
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
    this.examples.clear()
    this.#told.clear()
  }
}
