import { Keyspace } from '../../../../src-main/engine/keyspace/keyspace.ts'
import type { Clock } from '../../../../src-main/engine/ports/clock.ts'

export const NOW_MS = 1_700_000_000_000

/** Time stands still until the test sets it. */
export class StillClock implements Clock {
  private atMs = NOW_MS

  /** Lets so much time go by. */
  pass(ms: number): void {
    this.atMs += ms
  }

  nowMs(): number {
    return this.atMs
  }

  monotonicMs(): number {
    return this.atMs
  }

  setTimeout(): never {
    throw new Error('a database asked for a timer')
  }

  setInterval(): never {
    throw new Error('a database asked for a timer')
  }
}

/** A database, and all that it tells of itself, in order. */
export interface Watched {
  readonly db: Keyspace
  readonly clock: StillClock
  readonly told: string[]
}

export function watchedKeyspace(): Watched {
  const clock = new StillClock()
  const told: string[] = []
  const db: Keyspace = new Keyspace(clock, {
    // What is in the slot by now is what a snapshot under way would write out.
    beforeWrite: (slot) =>
      told.push(
        `about to change: ${[...db.slots.entriesIn(slot)].map(({ key, value, expiresAtMs }) => `${key}=${String(value)}${expiresAtMs === undefined ? '' : ' that expires'}`).join(', ')}`,
      ),
    changed: (key) => told.push(`changed ${key}`),
    noted: () => told.push('noted'),
    expired: (key) => told.push(`expired ${key}`),
    fieldsExpired: (key, fields) => told.push(`fields of ${key} expired: ${fields.join(', ')}`),
    event: (kind, event, key) => told.push(`event ${event} (${kind}) ${key}`),
  })
  return { db, clock, told }
}

/** A database that nobody watches. For thousands of keys in one slot, telling what is in it before each change takes long. */
export function quietKeyspace(): Omit<Watched, 'told'> {
  const clock = new StillClock()
  return { db: new Keyspace(clock, { expired: () => undefined }), clock }
}
