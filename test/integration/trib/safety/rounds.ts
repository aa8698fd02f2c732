/** The rounds of a test that is worth repeating: `SLOTSCOPE_ROUNDS=20` runs it twenty times in a row. */
export const ROUNDS: readonly number[] = Array.from(
  { length: Number(process.env['SLOTSCOPE_ROUNDS'] ?? 1) },
  (_, i) => i + 1,
)
