import { keySlot } from '../shared/key-slot.ts'

/** The smallest number whose decimal digits, as a hash tag, give this slot. */
export function tagOf(slot: number): string {
  for (let i = 0; ; i++) if (keySlot(String(i)) === slot) return String(i)
}
