/*
 * Grisu2 (F. Loitsch, Printing floating-point numbers quickly and accurately with integers, 2010). JavaScript always finds the shortest
 * digits. Grisu2 gives longer or other ones for about one double in a thousand, and those are what Redis replies.
 */

/** `digits` × 10^`scale`. */
export interface Decimal {
  readonly digits: string
  readonly scale: number
}

/** 10^`decimal` ≈ `fraction` × 2^`binary`, with 64 bits of fraction. */
interface Power {
  readonly decimal: number
  readonly fraction: bigint
  readonly binary: number
}

const FIRST_POWER = -348
const POWER_STEP = 8
const POWER_COUNT = 87
/** The range of binary exponents in which the whole part of a scaled number fits into 32 bits. */
const LEAST_EXPONENT = -60
const MOST_EXPONENT = -32
const HIDDEN_BIT = 1n << 52n
const HALF_OF_64_BITS = 1n << 63n

const powers: Power[] = []
const view = new DataView(new ArrayBuffer(8))

/** The digits of a positive, finite double. */
export function grisuDigits(value: number): Decimal {
  view.setFloat64(0, value)
  const stored = view.getBigUint64(0) & (HIDDEN_BIT - 1n)
  const biased = view.getUint16(0) >> 4
  const fraction = biased === 0 ? stored : stored + HIDDEN_BIT
  const shift = biased === 0 ? 64 - bitCount(fraction) : 11
  const exponent = Math.max(biased, 1) - 1075 - shift
  const exact = fraction << BigInt(shift)
  const halfGap = 1n << BigInt(shift - 1)
  const power = powerFor(exponent)
  const scaled = (part: bigint): bigint => (part * power.fraction + HALF_OF_64_BITS) >> 64n
  // Below a power of two, doubles are twice as dense. Each bound is moved inwards by the error of the multiplication.
  const lower = scaled(exact - (fraction === HIDDEN_BIT ? halfGap >> 1n : halfGap)) + 1n
  const upper = scaled(exact + halfGap) - 1n
  const { digits, scale } = digitsBetween(lower, scaled(exact), upper, BigInt(-(exponent + power.binary + 64)))
  return { digits, scale: scale - power.decimal }
}

/** Takes digits of `upper` until they are above `lower`. All three numbers have `point` bits after the binary point. */
function digitsBetween(lower: bigint, exact: bigint, upper: bigint, point: bigint): Decimal {
  let range = upper - lower
  let distance = upper - exact
  let rest = upper
  let taken = 0n
  let scale = String(upper >> point).length
  let unit = (10n ** BigInt(scale)) << point
  do {
    if (--scale >= 0) unit /= 10n
    else [rest, range, distance] = [rest * 10n, range * 10n, distance * 10n]
    taken = taken * 10n + rest / unit
    rest %= unit
  } while (scale >= 0 ? rest > range : rest >= range)
  // Lowers the last digit while that comes closer to the exact value.
  while (
    rest < distance &&
    range - rest >= unit &&
    (rest + unit < distance || distance - rest > rest + unit - distance)
  ) {
    taken--
    rest += unit
  }
  return { digits: String(taken), scale }
}

function powerFor(exponent: number): Power {
  let index = Math.trunc((Math.trunc(-(exponent + POWER_COUNT) * Math.LOG10E * Math.LN2) - FIRST_POWER) / POWER_STEP)
  for (;;) {
    const power = (powers[index] ??= powerOfTen(FIRST_POWER + index * POWER_STEP))
    const scaledExponent = exponent + power.binary + 64
    if (scaledExponent >= LEAST_EXPONENT && scaledExponent <= MOST_EXPONENT) return power
    index += scaledExponent < LEAST_EXPONENT ? 1 : -1
  }
}

function powerOfTen(decimal: number): Power {
  const whole = 10n ** BigInt(Math.abs(decimal))
  const point = bitCount(whole) + 128
  const wide = decimal >= 0 ? whole << BigInt(point) : (1n << BigInt(point)) / whole
  const excess = bitCount(wide) - 64
  return { decimal, fraction: ((wide >> BigInt(excess - 1)) + 1n) >> 1n, binary: excess - point }
}

function bitCount(value: bigint): number {
  return value.toString(2).length
}
