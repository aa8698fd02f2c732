import { asciiTrim } from '../../engine/ascii.ts'
import type { Publication } from './node-setup.ts'

/* The ways in which the Compose Specification lets one write the same thing. */

export type Fields = Readonly<Record<string, unknown>>

/** Stands for the value of a variable that is not set. */
export const UNSET = '<unset>'
const MOST_PORTS_IN_RANGE = 2000

export function fieldsOf(value: unknown): Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Fields) : {}
}

export function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : []
}

export function textOf(value: unknown): string {
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? String(value) : ''
}

/** The lines of a `.env` file. */
export function variablesOf(text: string): Map<string, string> {
  const lines = text.split(/\r\n|\r|\n/).map((line) => /^[ \t]*(?:export )?([\w.-]+)[ \t]*=(.*)$/.exec(line)).filter((line) => line !== null)
  return new Map(lines.map(([, name, value]) => [name!, asciiTrim(value!).replace(/^(["'])(.*)\1$|[ \t]+#.*$/, '$2')]))
}

/** Replaces `$NAME`, `${NAME}`, `${NAME:-default}` and the like in all texts of a value. */
export function withVariables(value: unknown, variables: ReadonlyMap<string, string>, onUnset: (name: string) => void): unknown {
  if (Array.isArray(value)) return value.map((item) => withVariables(item, variables, onUnset))
  if (typeof value === 'object' && value !== null) return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, withVariables(item, variables, onUnset)]))
  if (typeof value !== 'string') return value
  return value.replace(/\$(?:\$|(\w+)|\{(\w+)(?:(:?)([-?+])([^}]*))?\})/g, (whole, bare?: string, braced?: string, colon?: string, sign?: string, other?: string) => {
    if (whole === '$$') return '$'
    const name = (bare ?? braced)!
    const set = colon === ':' ? variables.get(name) || undefined : variables.get(name)
    if (sign === '+') return set === undefined ? '' : other!
    if (set === undefined && sign !== '-') onUnset(name)
    return set ?? (sign === '-' ? other! : UNSET)
  })
}

/** `environment` as a map, or as a list of `NAME=value`. */
export function environmentOf(value: unknown): Map<string, string> {
  return Array.isArray(value) ? variablesOf(value.map(textOf).join('\n')) : new Map(Object.entries(fieldsOf(value)).map(([name, item]) => [name, textOf(item)]))
}

/** The words of a command. Those that it gives to `sh -c` are split, too. */
export function wordsOf(command: unknown): string[] {
  const words = Array.isArray(command) ? command.map(textOf) : shellWords(textOf(command))
  const script = words.findIndex((word, at) => /^-[a-z]*c$/.test(word) && /(^|\/)(ba|a|da)?sh$/.test(words[at - 1] ?? ''))
  return script === -1 ? words : shellWords(words[script + 1] ?? '')
}

export function shellWords(line: string): string[] {
  const words = line.replace(/\\\r?\n/g, ' ').match(/(?:"[^"]*"|'[^']*'|[^ \t-\r"';&|]+)+|[;&|]+/g) ?? []
  return words.map((word) => word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'))
}

/** `ports`: `7000`, `7000:6379`, `127.0.0.1:7000-7005:7000-7005/tcp`, or the long form. A host port of 0 is one that Docker chooses. */
export function publicationsOf(ports: unknown): Publication[] {
  return listOf(ports).flatMap((entry) => {
    const long = fieldsOf(entry)
    const short = /^(?:(.*):)?([\d-]*):([\d-]+)(?:\/tcp)?$|^()()([\d-]+)(?:\/tcp)?$/.exec(textOf(entry))
    if (short === null && (long['target'] === undefined || long['protocol'] === 'udp')) return []
    const [hostIp = '', published = '', target = ''] = short === null ? [long['host_ip'], long['published'], long['target']].map(textOf) : [short[1], short[2], short[3] ?? short[6]]
    const [first = 0, last = first] = target.split('-').map(Number)
    const firstOnHost = Number(published.split('-')[0])
    return Array.from({ length: Math.min(MOST_PORTS_IN_RANGE, Math.max(0, last - first + 1)) }, (_, at) => ({ hostIp: hostIp === '0.0.0.0' ? '' : hostIp, hostPort: firstOnHost && firstOnHost + at, port: first + at }))
  })
}

/** `volumes`, short or long. */
export function mountsOf(volumes: unknown): { readonly source: string; readonly target: string }[] {
  return listOf(volumes).map((entry) => {
    const [, source = '', target = ''] = /^((?:[A-Za-z]:[\\/])?[^:]+):([^:]+)/.exec(textOf(entry)) ?? ['', textOf(fieldsOf(entry)['source']), textOf(fieldsOf(entry)['target'])]
    return { source, target: target.replace(/\/$/, '') }
  }).filter(({ source, target }) => source !== '' && target !== '')
}
