import type { Measure } from './metric-rounds.ts'
import { formatBytes, formatClock, formatCount, formatShare } from '../../../src-main/shared/format.ts'

export type ChartId =
  'ops' | 'memory' | 'clients' | 'hits' | 'lag' | 'cpu' | 'network' | 'evictions' | 'keys' | 'expiries'

export interface ChartKind extends Measure {
  readonly id: ChartId
  readonly unit: 'count' | 'bytes' | 'share'
  /** The axis goes at least this high, or a quiet node would look wild. */
  readonly leastTop: number
  format(value: number): string
}

export const CHARTS: readonly ChartKind[] = [
  { id: 'ops', unit: 'count', leastTop: 10, of: ({ opsPerS }) => opsPerS, format: formatRate },
  { id: 'memory', unit: 'bytes', leastTop: 1024, of: ({ usedBytes }) => usedBytes, format: formatBytes },
  { id: 'clients', unit: 'count', leastTop: 4, of: ({ clientCount }) => clientCount, format: formatCount },
  { id: 'hits', unit: 'share', leastTop: 1, of: ({ hitShare }) => hitShare, format: formatShare, isLowBad: true },
  { id: 'lag', unit: 'bytes', leastTop: 1024, of: ({ lagBytes }) => lagBytes, format: formatBytes },
  { id: 'cpu', unit: 'share', leastTop: 0.1, of: ({ cpuShare }) => cpuShare, format: formatShare },
  {
    id: 'network',
    unit: 'bytes',
    leastTop: 1024,
    of: ({ inBytesPerS, outBytesPerS }) =>
      inBytesPerS === undefined || outBytesPerS === undefined ? undefined : inBytesPerS + outBytesPerS,
    format: formatByteRate,
  },
  { id: 'evictions', unit: 'count', leastTop: 4, of: ({ evictionsPerS }) => evictionsPerS, format: formatRate },
  { id: 'keys', unit: 'count', leastTop: 4, of: ({ keyCount }) => keyCount, format: formatCount },
  { id: 'expiries', unit: 'count', leastTop: 4, of: ({ expiriesPerS }) => expiriesPerS, format: formatRate },
]

/** `0.5`, `12`, `1,200`. */
export function formatRate(perS: number): string {
  return perS > 0 && perS < 9.95 ? Math.max(0.1, perS).toFixed(1) : formatCount(Math.round(perS))
}

export function formatByteRate(bytesPerS: number): string {
  return `${formatBytes(bytesPerS)}/s`
}

/** `0.4 µs`, `35 µs`, `1.2 ms`, `3.5 s`. */
export function formatMicroseconds(durationUs: number): string {
  if (durationUs < 999.5) return `${formatRate(durationUs)} µs`
  return durationUs < 999_500 ? `${formatRate(durationUs / 1000)} ms` : `${formatRate(durationUs / 1_000_000)} s`
}

export function formatTimeOfDay(unixMs: number): string {
  return formatClock(unixMs).slice(0, 8)
}

/** Local time: `2026-03-01 14:05:09`. */
export function formatDateAndTime(unixMs: number): string {
  const time = new Date(unixMs)
  const two = (value: number): string => String(value).padStart(2, '0')
  return `${time.getFullYear()}-${two(time.getMonth() + 1)}-${two(time.getDate())} ${formatTimeOfDay(unixMs)}`
}

/** The date is left out if it is today's. */
export function formatMoment(unixMs: number, nowMs: number): string {
  return new Date(unixMs).toDateString() === new Date(nowMs).toDateString()
    ? formatTimeOfDay(unixMs)
    : formatDateAndTime(unixMs)
}

/** Short enough for an axis: `1.5 MB`, `20k`, `50%`. */
export function formatAxisValue(value: number, unit: ChartKind['unit']): string {
  if (unit === 'bytes') return formatBytes(value).replace('.0 ', ' ')
  if (unit === 'share') return `${Number((100 * value).toFixed(1))}%`
  const [divisor, suffix] = value >= 1e6 ? [1e6, 'M'] : value >= 1000 ? [1000, 'k'] : [1, '']
  return `${Number((value / divisor).toFixed(2))}${suffix}`
}
