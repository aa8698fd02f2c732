/* Formats durations, sizes and counts as short text. The numbers are measured, so any finite value must be readable. */

/** `0.42 ms`, `3 ms`, `12 ms`, `1.2 s`. */
export function formatDuration(durationMs: number): string {
  if (!Number.isFinite(durationMs)) return '–'
  if (durationMs < 10 && !Number.isInteger(durationMs)) return `${durationMs.toFixed(2)} ms`
  if (durationMs < 1000) return `${Math.round(durationMs)} ms`
  return `${(durationMs / 1000).toFixed(durationMs < 10_000 ? 1 : 0)} s`
}

/** Whole seconds that a server reports: `8 s`, `5 min`, `3 h`. */
export function formatSeconds(seconds: number): string {
  if (seconds < 120) return `${seconds} s`
  return seconds < 7200 ? `${Math.floor(seconds / 60)} min` : `${Math.floor(seconds / 3600)} h`
}

/** A stopwatch's reading: `2,517 ms`, `−40 ms`. */
export function formatMs(durationMs: number): string {
  return `${formatCount(Math.round(durationMs)).replace('-', '−')} ms`
}

const TIME_UNITS = [
  ['d', 86_400_000],
  ['h', 3_600_000],
  ['min', 60_000],
  ['s', 1000],
] as const

/** A time that somebody has chosen, in the largest unit that needs no rounding: `1,500 ms`, `90 s`, `2 d`. */
export function formatExactly(durationMs: number): string {
  const [unit, unitMs] = TIME_UNITS.find(([, each]) => durationMs >= each && durationMs % each === 0) ?? ['ms', 1]
  return `${formatCount(Math.round(durationMs / unitMs))} ${unit}`
}

const SIZE_UNITS = ['B', 'KB', 'MB', 'GB', 'TB'] as const

/** Bytes in units of 1024: `0 B`, `1.5 KB`. */
export function formatBytes(sizeBytes: number): string {
  let size = sizeBytes
  let unit = 0
  while (size >= 1024 && unit < SIZE_UNITS.length - 1) {
    size /= 1024
    unit += 1
  }
  return `${unit === 0 || size >= 100 ? Math.round(size) : size.toFixed(1)} ${SIZE_UNITS[unit]}`
}

/** Groups thousands with commas, in both languages: `16,384`. */
export function formatCount(count: number): string {
  return String(count).replace(/\B(?=(\d{3})+$)/g, ',')
}

/** The local time of day with milliseconds, in 24-hour format. */
export function formatClock(unixMs: number): string {
  const time = new Date(unixMs)
  const two = (value: number) => String(value).padStart(2, '0')
  return `${two(time.getHours())}:${two(time.getMinutes())}:${two(time.getSeconds())}.${String(time.getMilliseconds()).padStart(3, '0')}`
}

/** A share from 0 to 1 as `25%`, with a decimal where it is small: `0.4%`. */
export function formatShare(share: number): string {
  return `${(100 * share).toFixed(share > 0 && share < 0.0995 ? 1 : 0)}%`
}

/** Bytes in units of 1000, as trib prints them: `1.5 kB`. */
export function formatDecimalBytes(sizeBytes: number): string {
  if (sizeBytes >= 1e9) return `${(sizeBytes / 1e9).toFixed(1)} GB`
  if (sizeBytes >= 1e6) return `${(sizeBytes / 1e6).toFixed(1)} MB`
  return sizeBytes >= 1e3 ? `${(sizeBytes / 1e3).toFixed(1)} kB` : `${sizeBytes} B`
}
