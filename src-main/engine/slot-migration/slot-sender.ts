import type { Bytes } from '../../shared/bytes.ts'
import { LongBytes } from '../long-bytes.ts'
import type { KeyEntry } from '../keyspace/key-slots.ts'
import type { Keyspace } from '../keyspace/keyspace.ts'
import { dumpPayloadBytes } from '../replication/rdb/dump-payload.ts'
import { slotsOf, type SlotRange } from '../../shared/slots.ts'

/** How many keys are written in one turn. Other clients wait a few milliseconds for that. */
const KEYS_PER_STEP = 500
/** This many empty slots cost a turn as much as one key. */
const SLOTS_PER_KEY = 16

/**
 * Sends slots as commands: first the keys of each slot as they are at one moment, and from then on every change. If a
 * slot is about to change while its keys are being written, the rest of them is written first. A slot that changes
 * before its turn comes is simply written later.
 */
export class SlotSender {
  private readonly db: Keyspace
  private readonly send: (bytes: Bytes) => void
  private readonly waiting: number[]
  private readonly sent = new Set<number>()
  private current: { readonly slot: number; readonly left: Iterator<KeyEntry> } | undefined
  keyCount = 0

  constructor(db: Keyspace, spans: readonly SlotRange[], send: (bytes: Bytes) => void) {
    this.db = db
    this.send = send
    this.waiting = slotsOf(spans).reverse()
  }

  /** Writes keys for one turn. @returns true once the keys of all slots have been written */
  step(): boolean {
    for (let work = 0; work < KEYS_PER_STEP;) {
      if (this.current === undefined && !this.begin()) return true
      const written = this.write(KEYS_PER_STEP - work)
      work += written + 1 / SLOTS_PER_KEY
    }
    return this.current === undefined && this.waiting.length === 0
  }

  /** A slot is about to change (Keyspace observer, beforeWrite). */
  beforeWrite(slot: number): void {
    if (this.current?.slot === slot) this.write(Infinity)
  }

  /** Passes on a command that changed a slot, if the other end already has the slot's keys. */
  changed(slot: number, args: readonly Bytes[]): void {
    if (this.sent.has(slot)) this.sendRequest(args)
  }

  private sendRequest(args: readonly Bytes[]): void {
    const request = new LongBytes()
    request.appendRequest(args)
    request.drain(this.send)
  }

  private begin(): boolean {
    const slot = this.waiting.pop()
    if (slot === undefined) return false
    this.current = { slot, left: this.db.slots.entriesIn(slot) }
    return true
  }

  private write(limit: number): number {
    const { slot, left } = this.current!
    const requests = new LongBytes()
    let count = 0
    for (; count < limit; count++) {
      const next = left.next()
      if (next.done === true) {
        this.current = undefined
        this.sent.add(slot)
        break
      }
      requests.appendRequest(restoreArguments(next.value))
    }
    this.keyCount += count
    requests.drain(this.send)
    return count
  }
}

/** The command that recreates a key, with its expiry. */
export function restoreArguments({ key, value, expiresAtMs }: KeyEntry): Bytes[] {
  const payload = dumpPayloadBytes(value)
  return expiresAtMs === undefined
    ? ['RESTORE', key, '0', payload, 'REPLACE']
    : ['RESTORE', key, String(expiresAtMs), payload, 'REPLACE', 'ABSTTL']
}
