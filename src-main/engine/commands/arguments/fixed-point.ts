/** From this value on, toFixed uses an exponent. Such a double has no fraction. */
const LARGEST_FOR_TO_FIXED = 1e21

/** Formats a double like C's `%.<decimals>f`. */
export function fixedPoint(value: number, decimals: number): string {
  if (!Number.isFinite(value)) return value > 0 ? 'inf' : value < 0 ? '-inf' : 'nan'
  if (Math.abs(value) >= LARGEST_FOR_TO_FIXED) return `${BigInt(value)}.${'0'.repeat(decimals)}`
  const text = value.toFixed(decimals)
  return Object.is(value, -0) || (value < 0 && !text.startsWith('-')) ? `-${text.replace(/^-/, '')}` : text
}
