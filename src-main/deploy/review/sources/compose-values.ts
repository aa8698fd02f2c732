import { asciiTrim } from '../../../shared/ascii.ts'
import type { Publication } from '../deployment.ts'
import { filled, unsetVariable } from '../unknown.ts'

/* The ways in which the Compose Specification lets one write the same thing. */

export type Fields = Readonly<Record<string, unknown>>

const MAX_PORTS_IN_RANGE = 2000

export function fieldsOf(value: unknown): Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Fields) : {}
}

export function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : []
}

export function textOf(value: unknown): string {
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? String(value) : ''
}

/** What lies at a path of keys, like `spec.template`. */
export function at(value: unknown, path: string): unknown {
  return path.split('.').reduce((inner, key) => fieldsOf(inner)[key], value)
}

/** The lines of a `.env` file. */
export function variablesOf(text: string): Map<string, string> {
  const variables = new Map<string, string>()
  for (const [, name, written] of text
    .split(/\r\n|\r|\n/)
    .map((line) => /^[ \t]*(?:export )?([\w.-]+)[ \t]*[=:](.*)$/.exec(line))
    .filter((line) => line !== null)) {
    const value = asciiTrim(written!).replace(/^(["'])(.*)\1(?:[ \t]+#.*)?$|[ \t]+#.*$/, '$2')
    variables.set(
      name!,
      asciiTrim(written!).startsWith("'") ? value : interpolated(value, variables, unsetVariable).slice(0, 100_000),
    )
  }
  return variables
}

/**
 * Replaces `$NAME`, `${NAME}`, `${NAME:-default}` and the like.
 * @param unset gives what stands for a variable that has neither a value nor a default, and is not demanded with `?`
 */
export function interpolated(
  text: string,
  variables: ReadonlyMap<string, string>,
  unset: (name: string) => string,
): string {
  return text.replace(
    /\$(?:\$|([A-Za-z_]\w*)|\{(\w+)(?:(:?)([-?+])((?:\$\{[^{}]*\}|[^{}])*))?\})/g,
    (whole, bare?: string, braced?: string, colon?: string, sign?: string, other?: string) => {
      if (whole === '$$') return '$'
      const name = (bare ?? braced)!
      const set = colon === ':' ? variables.get(name) || undefined : variables.get(name)
      if (sign === '+') return set === undefined ? '' : interpolated(other!, variables, unset)
      return (
        set ??
        (sign === '-'
          ? interpolated(other!, variables, unset)
          : sign === '?'
            ? filled(unsetVariable(name))
            : unset(name))
      )
    },
  )
}

/** The same in all texts of a value. */
export function withVariables(
  value: unknown,
  variables: ReadonlyMap<string, string>,
  unset: (name: string) => string,
): unknown {
  if (Array.isArray(value)) return value.map((item) => withVariables(item, variables, unset))
  if (typeof value === 'object' && value !== null)
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, withVariables(item, variables, unset)]))
  return typeof value === 'string' ? interpolated(value, variables, unset) : value
}

/** `environment` as a map, or as a list of `NAME=value`. A name without a value takes it from `outer`, if that has one. */
export function environmentOf(value: unknown, outer: ReadonlyMap<string, string>): Map<string, string> {
  const listed = listOf(value)
    .map((item) => /^([^=]*)(?:=([^]*))?$/.exec(textOf(item))!)
    .map(([, name, text]) => [name!, text] as const)
  const mapped = Object.entries(fieldsOf(value)).map(
    ([name, item]) => [name, item === null ? undefined : textOf(item)] as const,
  )
  return new Map(
    [...listed, ...mapped].flatMap(([name, text]) =>
      (text ?? outer.get(name)) === undefined ? [] : [[name, text ?? outer.get(name)!] as const],
    ),
  )
}

/** The words of a command, which is a list or a text; undefined if none is given. */
export function wordsOf(command: unknown): string[] | undefined {
  return command === undefined || command === null
    ? undefined
    : Array.isArray(command)
      ? command.map(textOf)
      : shellWords(textOf(command))
}

/** Splits at blanks outside quotes, as Docker does: without a shell, so that `&&` and `$` mean nothing. */
export function shellWords(line: string): string[] {
  const words = line.match(/(?:"(?:[^"\\]|\\[^])*"|'[^']*'|\\[^]|[^ \t-\r"'\\])+/g) ?? []
  const unquoted = (_: string, double?: string, single?: string, escaped?: string): string =>
    double?.replace(/\\([$`"\\\n])/g, (_whole, char: string) => (char === '\n' ? '' : char)) ?? single ?? escaped!
  return words
    .filter((word) => !/^\\[ \n]$/.test(word))
    .map((word) => word.replace(/"((?:[^"\\]|\\[^])*)"|'([^']*)'|\\([^])/g, unquoted))
}

/** An entry of `ports`: `7000`, `7000:6379`, `127.0.0.1:7000-7005:7000-7005/tcp`, or the long form. undefined if it is none of these. */
export function publicationsOf(entry: unknown): Publication[] | undefined {
  const long = fieldsOf(entry)
  if (long['protocol'] === 'udp' || textOf(entry).endsWith('/udp')) return []
  const written =
    long['target'] === undefined
      ? textOf(entry)
      : [long['host_ip'], long['published'], long['target']].map(textOf).join(':')
  const [, hostIp = '', published = '', target] = /^(?:(?:(.*):)?([\d-]*):)?(\d[\d-]*)(?:\/tcp)?$/.exec(written) ?? []
  if (target === undefined) return undefined
  const [first = 0, last = first] = target.split('-').map(Number)
  const [lowest = 0, highest = lowest] = published.split('-').map(Number)
  // Of a range of the host's ports for one port of the container, Docker takes any that is free.
  const firstOnHost = first === last && highest > lowest ? 0 : lowest
  const length = Math.min(MAX_PORTS_IN_RANGE, Math.max(0, last - first + 1))
  return Array.from({ length }, (_, index) => ({
    hostIp: hostIp === '0.0.0.0' ? '' : hostIp,
    hostPort: firstOnHost && firstOnHost + index,
    port: first + index,
    isInRange: length > 1,
  }))
}

/** An entry of `volumes`, short or long. The source is empty for a volume without a name. */
export function volumeOf(entry: unknown): {
  readonly source: string
  readonly target: string
  readonly isReadOnly: boolean
} {
  const long = fieldsOf(entry)
  const [, source = '', target = '', mode = ''] = /^(?:((?:[A-Za-z]:[\\/])?[^:]+):)?([^:]+)(?::(.*))?$/.exec(
    textOf(entry),
  ) ?? ['', textOf(long['source']), textOf(long['target'])]
  return { source, target, isReadOnly: long['read_only'] === true || mode.split(',').includes('ro') }
}

/** A service with what an override file or `extends` adds: mappings are merged, lists joined, and commands replaced. */
export function merged(base: unknown, over: unknown, key = ''): unknown {
  if (key === 'environment')
    return Object.fromEntries([...environmentOf(base, new Map()), ...environmentOf(over, new Map())])
  if (Array.isArray(base) && Array.isArray(over))
    return /^(command|entrypoint|test)$/.test(key) ? over : [...new Set([...over, ...base])]
  if (fieldsOf(base) !== base || fieldsOf(over) !== over) return over
  return {
    ...fieldsOf(base),
    ...Object.fromEntries(
      Object.entries(fieldsOf(over)).map(([name, value]) => [
        name,
        name in fieldsOf(base) ? merged(fieldsOf(base)[name], value, name) : value,
      ]),
    ),
  }
}
