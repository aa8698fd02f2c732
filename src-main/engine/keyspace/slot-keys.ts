import type { Bytes } from '../../shared/bytes.ts'

/** The keys of one slot: a Set of keys, or a Map whose values don't matter here. */
export interface SlotKeys {
  readonly size: number
  keys(): IterableIterator<Bytes>
}
