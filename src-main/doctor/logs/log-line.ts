import { stripVTControlCharacters } from 'node:util'
import { asciiTrim } from '../../shared/ascii.ts'
import { anyOf } from '../../shared/text-patterns.ts'
import type { LogRole } from './log-data.ts'
import { ANY_TIME, headerTime, type LogTime, monthName, timeIn } from './log-time.ts'
import { memoized } from './memoized.ts'

export interface LogLine {
  /** The name that a tool has put in front, or empty. */
  readonly source: string
  /** `1:M 01 Mar 2026 12:00:00.000 * `. Undefined if only the message can tell whether this is a log line. */
  readonly header: string | undefined
  readonly pid?: string | undefined
  readonly role?: LogRole | undefined
  readonly isWarning?: boolean
  readonly time: LogTime | undefined
  readonly message: string
}

/** A server cuts its messages at 1,024 bytes. The limit also bounds the work of every pattern. */
const MAX_LINE_CHARS = 1536
const MAX_NAME_CHARS = 120

const ROLES = new Map<string | undefined, LogRole>([
  ['M', 'primary'],
  ['master', 'primary'],
  ['primary', 'primary'],
  ['S', 'replica'],
  ['replica', 'replica'],
  ['X', 'sentinel'],
  ['sentinel', 'sentinel'],
  ['C', 'child'],
  ['RDB/AOF', 'child'],
])

const HEADER = new RegExp(String.raw`(?:(\d{1,7}):([MSCX])|\[(\d{1,7})\]) (${ANY_TIME}) \\?([-.*#])(?: +|$)`)
/** klog's time in place of the server's own. */
const KLOG_HEADER = /^(?:\d+ +)?[IWEF](\d\d)(\d\d) (\d\d:\d\d:\d\d\.\d{3})\d* .{0,60}?\b(\d{1,7}):([MSCX]) /
const SIGNAL_HEADER = /\[?\d{1,7}(?::signal-handler| \| signal handler\]) \(\d{1,11}\) /
const LOGFMT = /pid=(\d{1,7}) role=([\w/]+) timestamp="([^"]*)" level=(\w+) message="([^"]*)/
const JSON_TEXT = /"(?:log|message|MESSAGE|msg)": ?"((?:[^"\\]|\\.)*)/
const JSON_HEADER = [/"pid": ?"?(\d{1,7})/, /"role": ?"([^"]*)/, /"time(?:stamp)?": ?"?([^",}]*)/, /"level": ?"(\w+)/]
const SYSLOG = new RegExp(String.raw`^(?:${ANY_TIME}) [^ ]+ (?:kernel|(?:redis|valkey)[\w.-]*)(?:\[\d+\])?: `)
const BARE_PREFIX = new RegExp(
  String.raw`^(?:[\w.-]+ +\| +)?(?:\[[^\]]{1,120}\] ){0,2}(?:(?:${ANY_TIME}|\d\d:\d\d:\d\d\.\d{3}) )?(?:kernel: )?(?:\\?[*#] )?`,
)
/** How a report cites a message: as an item of a list, in bold or italics, in quotes. */
const CITATION = /^(?:\d{1,2}\. |[-*] )?(?:\*\*|_)?(?:["'“`] ?)?/
/** Times, klog's header, the stream of a container runtime, a pid, a level, and grep's line number. */
const NOT_A_NAME = anyOf(
  /[IWEF]\d{4} [\d:.]+ +\d+ [\w.-]+:\d+\]/g,
  new RegExp(`(?:(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun) )?(?:${ANY_TIME})`),
  /(?:[\d/]{8,10} )?\d\d:\d\d:\d\d[\d.,]*|std(?:out|err)(?: [FP])?|\[ *\d+(?:\.\d+)?\]|\bpod\//,
  /\b(?:INFO|WARN|WARNING|ERROR|DEBUG)\b|(?:^|(?<=\.log):)\d+:$|^\d+\t/,
)

const nameIn = memoized(parseName)

/** Takes a line apart, in whichever form a server wrote it and a tool wrapped it. */
export function parseLogLine(raw: string): LogLine {
  // A slice would keep the whole line that it was cut from in memory. The blank makes V8 copy it.
  const cut = raw.length > MAX_LINE_CHARS ? ` ${raw.slice(0, MAX_LINE_CHARS)}` : raw
  const plain = asciiTrim(cut.includes('\x1b') ? stripVTControlCharacters(cut) : cut)
  const line = plain[0] === '>' || plain[0] === '`' ? plain.replace(/^[> `]+/, '') : plain
  return (
    fromJson(line) ??
    fromLegacy(line) ??
    fromKlog(line) ??
    fromLogfmt(line) ??
    fromSignalHandler(line) ??
    withoutHeader(line.replace(CITATION, ''))
  )
}

function fromLegacy(line: string): LogLine | undefined {
  const match = HEADER.exec(line)
  if (match === null) return undefined
  return {
    source: match.index === 0 ? '' : nameIn(line.slice(0, match.index)),
    header: match[0],
    pid: match[1] ?? match[3],
    role: ROLES.get(match[2]),
    isWarning: match[5] === '#',
    time: headerTime(match[4]!),
    message: line.slice(match.index + match[0].length),
  }
}

function fromKlog(line: string): LogLine | undefined {
  const match = KLOG_HEADER.exec(line)
  if (match === null) return undefined
  const [header, month, day, clock, pid, role] = match
  return structured('', [pid, role, `${day} ${monthName(Number(month))} ${clock}`, '', line.slice(header.length)])
}

/** Its time is UTC, where the lines around it have local time. So it is not used. */
function fromSignalHandler(line: string): LogLine | undefined {
  const match = SIGNAL_HEADER.exec(line)
  if (match === null) return undefined
  const message = line.slice(match.index + match[0].length)
  return { source: nameIn(line.slice(0, match.index)), header: match[0], time: undefined, message }
}

function fromLogfmt(line: string): LogLine | undefined {
  const match = LOGFMT.exec(line)
  return match === null ? undefined : structured(nameIn(line.slice(0, match.index)), match.slice(1))
}

/** Valkey's own JSON, or a line inside that of Docker or journald. JSON.parse would refuse a line that was cut off. */
function fromJson(line: string): LogLine | undefined {
  const start = line.indexOf('{"')
  const escaped = start === -1 ? undefined : JSON_TEXT.exec(line)?.[1]
  if (escaped === undefined) return undefined
  const text = escaped.replaceAll(/\\(u[\da-fA-F]{4}|.)/g, (_, code: string) => unescaped(code))
  const source = nameIn(line.slice(0, start))
  const [pid, role, time, level] = JSON_HEADER.map((field) => field.exec(line)?.[1])
  if (ROLES.has(role)) return structured(source, [pid, role, time, level, text])
  const inner = parseLogLine(text)
  return { ...inner, source: source || inner.source }
}

function unescaped(code: string): string {
  if (code.length > 1) return String.fromCharCode(parseInt(code.slice(1), 16))
  return 'nrt'.includes(code) ? ' ' : code
}

function structured(source: string, [pid, role, stamp = '', level, message = '']: (string | undefined)[]): LogLine {
  const time = timeIn(stamp)
  return {
    source,
    header: time ? `${stamp} ` : '',
    pid,
    role: ROLES.get(role),
    isWarning: level === 'warning',
    time,
    message,
  }
}

function withoutHeader(line: string): LogLine {
  const syslog = SYSLOG.exec(line)?.[0] ?? ''
  const prefix = syslog + BARE_PREFIX.exec(line.slice(syslog.length))![0]
  return {
    source: nameIn(prefix),
    header: syslog === '' ? undefined : '',
    time: prefix === '' ? undefined : timeIn(prefix),
    message: line.slice(prefix.length),
  }
}

function parseName(prefix: string): string {
  if (prefix === '') return ''
  const words = prefix.replace(NOT_A_NAME, ' ').match(/[\p{L}\d](?:[\p{L}\w.:/@-]*[\p{L}\d])?/gu) ?? []
  return words.slice(0, 2).join(' ').slice(0, MAX_NAME_CHARS)
}
