import { asciiLower } from '../../../shared/ascii.ts'
import { isAclCategory, isCommand, isSkipped, refusalOfLine } from '../../../engine/check-config.ts'
import { quoted } from '../../../shared/quoting/quoted.ts'
import { bytesFromText } from '../../../shared/text.ts'
import { isUnknown } from '../unknown.ts'
import {
  isBefore,
  lacksSetting,
  NEWEST,
  refusalOfSkipped,
  type ServerVersion,
  takesNewerValue,
  versionText,
} from './versions.ts'

export interface Line {
  readonly words: readonly string[]
  /** The file or service, and the line in it. */
  readonly source: string
  readonly where: string
  readonly isCertain: boolean
}

export interface LineReader {
  readonly version: ServerVersion | undefined
  /** Whether its image brings modules. */
  readonly hasModules: boolean
  /** Whether any line loads one. */
  readonly loadsModules?: boolean
  /** The parser's answers so far. Nodes mostly share their lines. */
  readonly answers: Map<string, string | undefined>
}

/** A line that can be neither accepted nor refused. */
export const NOT_KNOWN = Symbol('not known')
const UNKNOWN_NAME = 'Bad directive or wrong number of arguments'
const OF_A_MODULE = /^[\w-]+\.[\w.-]+$|^(search|ts|bf|cf|json)-[\w-]+$/
const ADDRESS = /^(bind|cluster-announce-ip|(replica|slave)-announce-ip|replicaof|slaveof)$/

/** Why the server would refuse a line; undefined if it takes it. Of a line with an unknown value, only the name is checked. */
export function refusalOf(
  name: string,
  words: readonly string[],
  reader: LineReader,
): string | typeof NOT_KNOWN | undefined {
  const { version } = reader
  if (name === 'loadmodule' && words.length > 0) return reader.hasModules ? undefined : NOT_KNOWN
  // What Sentinel, replicas and cluster tools do without these commands is not looked at.
  if (name === 'rename-command' && /^(cluster|psync|replconf|info|ping|replicaof|slaveof)$/i.test(words[0] ?? ''))
    return NOT_KNOWN
  // A command that is not known here is misspelt, or one of a newer server or a module.
  if (
    name === 'rename-command' &&
    words.length === 2 &&
    !words.some(isUnknown) &&
    (!isCommand(words[0]!) || isCommand(words[1]!))
  )
    return NOT_KNOWN
  const reason = parsersRefusal(name, words, reader)
  // This one is only a setting of `slotscope node`.
  if (reason === UNKNOWN_NAME || name === 'atomic-slot-migration') return unknownName(name, words, reader)
  if (version !== undefined && lacksSetting(version, name)) return `${versionText(version)} has no such setting`
  if (
    words.some(isUnknown) ||
    takesNewerValue(version, [name, ...words].join(' ')) ||
    (name === 'save' && isBefore(version, 700))
  )
    return undefined
  if (name === 'user' && reason !== undefined)
    return /Unknown command/i.test(reason) || words.some((word) => /^(db=|alldbs|resetdbs)/.test(word))
      ? NOT_KNOWN
      : 'a rule is not valid'
  if (name === 'user') return refusalOfRights(words.slice(1), reader)
  const refusal = reason ?? (isSkipped(name) ? refusalOfSkipped(name, words) : refusalOfAddress(name, words, version))
  if (refusal !== undefined && words.some((word) => word.startsWith('#')))
    return 'a comment must have a line of its own'
  return refusal !== undefined && isNewerThanKnown(version) ? NOT_KNOWN : refusal
}

/** The parser lets unknown names pass, for a module may bring them. The server stops once the modules are loaded. */
function refusalOfRights(
  rules: readonly string[],
  { version, hasModules, loadsModules = false }: LineReader,
): string | typeof NOT_KNOWN | undefined {
  const names = rules
    .flatMap((rule) => (rule.startsWith('(') ? rule.split(' ') : rule))
    .flatMap((rule) => /^\(?[+-]([^|)]+)/.exec(asciiLower(rule))?.[1] ?? [])
  const odd = names.find((name) => !(name.startsWith('@') ? isAclCategory(name.slice(1)) : isCommand(name)))
  if (odd === undefined) return undefined
  return odd.startsWith('@') && version !== undefined && !hasModules && !loadsModules && !isNewerThanKnown(version)
    ? `there is no category ${odd}`
    : NOT_KNOWN
}

function parsersRefusal(name: string, words: readonly string[], { answers }: LineReader): string | undefined {
  const line = [name, ...words].map((word) => quoted(bytesFromText(word))).join(' ')
  if (!answers.has(line)) answers.set(line, refusalOfLine(line))
  return answers.get(line)
}

function isNewerThanKnown(version: ServerVersion | undefined): boolean {
  return version !== undefined && version.number > NEWEST[version.server]
}

function unknownName(
  name: string,
  words: readonly string[],
  { version, hasModules, loadsModules = false }: LineReader,
): string | typeof NOT_KNOWN {
  if (/^(rename-command|user|include|loadmodule)$/.test(name) || isSkipped(name))
    return words.some(isUnknown) ? NOT_KNOWN : 'wrong number of arguments'
  const mayBeOfModule = OF_A_MODULE.test(name) && (hasModules || loadsModules || version === undefined)
  return mayBeOfModule || isNewerThanKnown(version) ? NOT_KNOWN : 'there is no such setting'
}

function checksAddress(name: string, version: ServerVersion | undefined): boolean {
  return name === 'cluster-announce-ip' && version?.server === 'redis' && !isBefore(version, 808)
}

/** Whether the server may start in spite of this refusal, and fail only when the address is used. */
export function failsLater(name: string, refusal: string, version: ServerVersion | undefined): boolean {
  return refusal.endsWith(' is no address') && name !== 'bind' && !checksAddress(name, version)
}

/** The parser takes any text for an address. The server fails later, or since Redis 8.8 at once. */
function refusalOfAddress(
  name: string,
  words: readonly string[],
  version: ServerVersion | undefined,
): string | undefined {
  if (!ADDRESS.test(name)) return undefined
  const hosts = name === 'bind' ? words.flatMap((word) => word.split(' ')) : words.slice(0, 1)
  const odd = hosts.find(
    (host) =>
      !/^[-\w.:*%]*$/.test(host) || /^[\w.-]+:\d+$/.test(host) || (checksAddress(name, version) && host.includes('_')),
  )
  return odd === undefined ? undefined : `${odd} is no address`
}
