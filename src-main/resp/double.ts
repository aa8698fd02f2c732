import { grisuDigits } from './grisu.ts'

/** Up to here, Redis prints a whole number with all its digits (double2ll: LLONG_MAX / 2). */
const LARGEST_WHOLE = 2 ** 62

/** A double as Redis prints it in replies (d2string): 19.99, 3, 1e+30, "inf", "-inf" or "nan". It reads back as the same double. */
export function formatDouble(value: number): string {
  if (Object.is(value, -0)) return '-0'
  if (Number.isSafeInteger(value)) return String(value)
  return Number.isInteger(value) && Math.abs(value) <= LARGEST_WHOLE ? String(BigInt(value)) : shortDouble(value)
}

/** A double with few digits, in plain or exponent form. Unlike {@link formatDouble}, it shortens large whole numbers, too (fpconv_dtoa). */
export function shortDouble(value: number): string {
  if (Number.isNaN(value)) return 'nan'
  if (value < 0 || Object.is(value, -0)) return `-${shortDouble(-value)}`
  if (value === 0) return '0'
  if (value === Infinity) return 'inf'
  const { digits, scale } = grisuDigits(value)
  const exponent = scale + digits.length - 1
  if (scale >= 0 && exponent < digits.length + 7) return digits + '0'.repeat(scale)
  if (scale < 0 && (scale > -7 || Math.abs(exponent) < 4))
    return exponent < 0 ? `0.${'0'.repeat(-exponent - 1)}${digits}` : `${digits.slice(0, scale)}.${digits.slice(scale)}`
  const mantissa = digits.length === 1 ? digits : `${digits[0]!}.${digits.slice(1)}`
  return `${mantissa}e${exponent < 0 ? '-' : '+'}${Math.abs(exponent)}`
}
