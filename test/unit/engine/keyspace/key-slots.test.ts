import { expect, it, vi } from 'vitest'
import { keySlot } from '../../../../src-main/shared/key-slot.ts'
import { KeySlots } from '../../../../src-main/engine/keyspace/key-slots.ts'
import { KeyTable } from '../../../../src-main/engine/keyspace/key-table.ts'

/** A node serves some 2000 short SETs before others have their turn; this is a tenth of that, and of the keys of a large database. */
const KEYS_A_TURN = 200

it('few tables grow in one turn, though all fill alike', () => {
  const resize = vi.spyOn(KeyTable.prototype as unknown as { resize(cellCount: number): void }, 'resize')
  const slots = new KeySlots()
  const put = (first: number, count: number): void => {
    for (let i = first; i < first + count; i++) slots.put(keySlot(`key:${i}`), `key:${i}`, 'v')
  }
  put(0, 20_000)
  let most = 0
  for (let first = 20_000; first < 42_000; first += KEYS_A_TURN) {
    resize.mockClear()
    put(first, KEYS_A_TURN)
    most = Math.max(most, resize.mock.calls.length)
  }
  resize.mockRestore()
  expect(most).toBeGreaterThan(0)
  expect(most).toBeLessThan(8)
})
