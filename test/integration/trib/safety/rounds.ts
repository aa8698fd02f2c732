import { amount } from '../../../tools/support/tier.ts'

/** The rounds of a test that is worth repeating. */
export const ROUNDS: readonly number[] = Array.from({ length: amount('SLOTSCOPE_ROUNDS', 1, 20) }, (_, i) => i + 1)
