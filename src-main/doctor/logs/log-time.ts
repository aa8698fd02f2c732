import { anyOf } from '../../shared/text-patterns.ts'

export interface LogTime {
  readonly atMs: number
  readonly hasYear: boolean
  readonly hasZone: boolean
}

/** A leap year, so that every date exists in it. */
export const ASSUMED_YEAR = 2000

const MONTHS = 'JanFebMarAprMayJunJulAugSepOctNovDec'
const SERVER_TIME = /(\d\d?) ([A-Z][a-z]{2}) (?:(\d{4}) )?(\d\d):(\d\d):(\d\d)(?:\.(\d{3}))?/
const SYSLOG_TIME = /([A-Z][a-z]{2}) {1,2}(\d\d?) (\d\d:\d\d:\d\d(?:\.\d{1,9})?)(?: (\d{4})(?=\]))?/
const ISO_TIME = /(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d(?:\.\d{1,9})?)(Z|[+-]\d\d:?\d\d)?/

/** The source of a pattern, without groups. */
export const ANY_TIME = anyOf(SERVER_TIME, SYSLOG_TIME, ISO_TIME, /\d{13}/).source.replaceAll(/\((?!\?)/g, '(?:')

/** The time that stands in the text. */
export function timeIn(text: string): LogTime | undefined {
  const time = serverTime(text) ?? isoTime(text) ?? syslogTime(text) ?? unixTime(text)
  return Number.isNaN(time?.atMs) ? undefined : time
}

let lastHour: { readonly text: string; readonly start: LogTime | undefined } | undefined

function startOfHour(text: string): LogTime | undefined {
  if (lastHour?.text !== text) lastHour = { text, start: timeIn(`${text}:00:00`) }
  return lastHour.start
}

/** The same for a text that is nothing but a time. Fast if it ends in `:MM:SS.mmm`, as it does by default. */
export function headerTime(text: string): LogTime | undefined {
  const at = text.length - ':MM:SS.mmm'.length
  if (text[at] !== ':' || text[at + 6] !== '.' || text.endsWith('Z')) return timeIn(text)
  const hour = startOfHour(text.slice(0, at))
  const sinceMs = digitsAt(text, at + 1, 2) * 60_000 + digitsAt(text, at + 4, 2) * 1000 + digitsAt(text, at + 7, 3)
  return hour && { atMs: hour.atMs + sinceMs, hasYear: hour.hasYear, hasZone: false }
}

function digitsAt(text: string, start: number, count: number): number {
  let value = 0
  for (let at = start; at < start + count; at++) value = value * 10 + text.charCodeAt(at) - 0x30
  return value
}

/** January is 1. */
export function monthName(month: number): string {
  return MONTHS.slice(3 * month - 3, 3 * month)
}

export function addYears(atMs: number, years: number): number {
  if (years === 0) return atMs
  const date = new Date(atMs)
  return date.setUTCFullYear(date.getUTCFullYear() + years)
}

function serverTime(text: string): LogTime | undefined {
  const match = SERVER_TIME.exec(text)
  if (match === null) return undefined
  const [, day, name, year, hours, minutes, seconds, ms = 0] = match
  const month = MONTHS.indexOf(name!) / 3
  if (month < 0) return undefined
  const atMs = Date.UTC(+(year ?? ASSUMED_YEAR), month, +day!, +hours!, +minutes!, +seconds!, +ms)
  return { atMs, hasYear: year !== undefined, hasZone: false }
}

function isoTime(text: string): LogTime | undefined {
  const [, date, clock, zone] = ISO_TIME.exec(text) ?? []
  if (date === undefined) return undefined
  return { atMs: Date.parse(`${date}T${clock}${zone ?? 'Z'}`), hasYear: true, hasZone: zone !== undefined }
}

function syslogTime(text: string): LogTime | undefined {
  const [, month, day, clock, year] = SYSLOG_TIME.exec(text) ?? []
  return month === undefined ? undefined : serverTime(`${day} ${month} ${year ? `${year} ` : ''}${clock}`)
}

function unixTime(text: string): LogTime | undefined {
  return /^\d{13}$/.test(text) ? { atMs: Number(text), hasYear: true, hasZone: true } : undefined
}
