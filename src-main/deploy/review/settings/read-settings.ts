import { posix } from 'node:path'
import { asciiLower, asciiTrim } from '../../../shared/ascii.ts'
import {
  allDirectives,
  currentSentinelOption,
  readCommandLine,
  refusedSentinelLine,
} from '../../../engine/check-config.ts'
import { splitInlineArguments } from '../../../shared/quoting/inline.ts'
import { bytesFromText, textFromBytes } from '../../../shared/text.ts'
import { isSyncUser } from '../../scripts/sync-user.ts'
import type { FileTree } from '../file-tree.ts'
import type { Findings } from '../findings.ts'
import { OpenedFiles, shownPath } from '../opened-files.ts'
import { isUnknown, PERHAPS, unknown } from '../unknown.ts'
import { reportRepeatedUsers, userLinesIn } from './acl-users.ts'
import { failsLater, type Line, type LineReader, NOT_KNOWN, refusalOf } from './check-line.ts'
import { isBefore, versionText } from './versions.ts'

const MAX_INCLUDES = 50
const ALIASES: ReadonlyMap<string, string> = new Map([
  ['primaryauth', 'masterauth'],
  ['primaryuser', 'masteruser'],
  ...allDirectives.flatMap(({ name, alias }) => (alias === undefined ? [] : [[alias, name] as const])),
])
/** That these are unknown is as it should be. The checks of logins say if it matters. */
const SECRET = /^(requirepass|masterauth|user|auth-pass|sentinel-pass|tls-(client-)?key-file-pass)$/

export interface Settings {
  /** By name. The last line wins, as in the server. */
  readonly directives: Map<string, readonly string[]>
  /** Each without the word `sentinel`. */
  readonly sentinelLines: readonly (readonly string[])[]
  /** The name and rules of each ACL user; undefined if the ACL file is not known. */
  readonly users: readonly (readonly string[])[] | undefined
  /** What included files and arguments set, such as `user` or `sentinel monitor`. A rewrite of the main file leaves those lines as they are. */
  readonly setOutside: ReadonlySet<string>
  readonly isSentinel: boolean
  /** False if a file or a line is missing. What the others don't say may be said there. */
  readonly isWhole: boolean
}

/** How a server is started. */
export interface Start extends LineReader {
  /** For findings about its arguments. */
  readonly name: string
  readonly args: readonly string[]
  readonly isSentinel: boolean
  readonly input: string
  readonly folder: string
  readonly files: FileTree
  readonly findings: Findings
}

/** Reads a server's arguments and files as the server would, and reports each line that it would refuse. */
export function readSettings(
  start: Start,
): Settings & { readonly configFile: string | undefined; readonly folder: string } {
  const commandLine = readCommandLine(start.args.map(bytesFromText))
  const configFile =
    commandLine.configFile === undefined
      ? undefined
      : posix.resolve(start.folder, textFromBytes(commandLine.configFile))
  const reader = new FileReader(start)
  if (configFile !== undefined) reader.file(configFile, true)
  if (commandLine.isFromStdin) reader.text(start.input, start.name, true)
  reader.text(textFromBytes(commandLine.lines), start.name, false)
  const isSentinel = start.isSentinel || commandLine.isSentinel
  const ofSentinel = reader.lines.filter(({ words }) => words[0] === 'sentinel' && words.length > 1)
  const others = reader.lines.filter(({ words }) => words[0] !== 'sentinel')
  const directives = checkedDirectives(others, start)
  const sentinelLines = checkedSentinelLines(ofSentinel, { ...start, isSentinel }, reader.isWhole)
  const aclFile = directives.get('aclfile')?.[0]
  const declared = others.filter(({ words }) => words[0] === 'user')
  const ofFile = aclFile
    ? userLinesIn(start.files.read(posix.resolve(reader.folder, aclFile)), aclFile, start)
    : undefined
  if (aclFile && declared[0]?.isCertain === true)
    start.findings.add(
      'refused-setting',
      [declared[0].source],
      `${placeOf(declared[0])}: users cannot be declared here and in an aclfile`,
    )
  checkedDirectives([...others.filter(({ words }) => words[0] === 'loadmodule'), ...(ofFile ?? [])], start)
  const userLines = aclFile ? ofFile : declared
  reportRepeatedUsers(userLines ?? [], start)
  const users = userLines?.map(({ words, isCertain }) => [...words.slice(1), ...(isCertain ? [] : [unknown('user')])])
  const setOutside = new Set(
    reader.lines
      .filter((line) => line.isCertain && !reader.mainLines.has(line))
      .map(({ words: [name = '', option] }) =>
        name === 'sentinel' ? `${name} ${asciiLower(option ?? '')}` : (ALIASES.get(name) ?? name),
      ),
  )
  return {
    directives,
    sentinelLines,
    users,
    setOutside,
    isSentinel,
    isWhole: reader.isWhole,
    configFile,
    folder: reader.folder,
  }
}

/** Says that a file is not there, or that it is not known. */
export function reportAbsent(
  path: string,
  { name, files, findings }: Pick<Start, 'name' | 'files' | 'findings'>,
): void {
  const { store, path: stored, mount } = files.locate(path)
  const isOfUser = store instanceof OpenedFiles
  if (isUnknown(path)) findings.addUnknown(name, shownPath(path), path)
  else if (files.has(path) === undefined) findings.add('missing-file', [name], isOfUser ? shownPath(stored) : path)
  else
    findings.add(
      isOfUser && mount?.target === path ? 'missing-mount' : 'no-such-file',
      [name],
      isOfUser ? shownPath(stored) : path,
    )
}

class FileReader {
  readonly lines: Line[] = []
  /** Those of them that stand in the configuration file itself. */
  readonly mainLines = new Set<Line>()
  isWhole = true
  folder: string
  readonly #start: Start
  #fileCount = 0

  constructor(start: Start) {
    this.#start = start
    this.folder = start.folder
  }

  file(path: string, isMain = false): void {
    const file = this.#start.files.read(path)
    if (
      file?.origin !== undefined &&
      (file.hasMark === true || (/\r[^\n]/.test(file.text) && !file.text.includes('\n')))
    )
      this.#start.findings.add('file-encoding', [file.origin])
    if (++this.#fileCount > MAX_INCLUDES) this.#start.findings.add('unread-part', [this.#start.name], 'include')
    else if (file === undefined) reportAbsent(path, this.#start)
    else return this.text(file.text, file.origin ?? shownPath(path), true, isMain)
    this.isWhole = false
  }

  text(text: string, source: string, hasLineNumbers: boolean, isMain = false): void {
    for (const [at, raw] of text.split(/\r\n|\r|\n/).entries()) {
      const line = asciiTrim(raw.replaceAll(PERHAPS, ''))
      if (line === '' || line.startsWith('#')) continue
      const [first, ...words] = splitInlineArguments(bytesFromText(line))?.map(textFromBytes) ?? []
      const where = hasLineNumbers ? `line ${at + 1}` : ''
      if (first === undefined) this.#unread('unreadable', source, `${where || 'arguments'}: unbalanced quotes`)
      else if (/[\u00a0\u3000]/.test(first + (words[0]?.[0] ?? ''))) this.#unread('odd-blank', source, at + 1)
      else
        this.#line(
          {
            words: [isUnknown(first) ? first : asciiLower(first), ...words],
            source,
            where,
            isCertain: !raw.includes(PERHAPS),
          },
          isMain,
        )
    }
  }

  #unread(code: 'unreadable' | 'odd-blank', source: string, detail: string | number): void {
    this.#start.findings.add(code, [source], detail)
    this.isWhole = false
  }

  #line(line: Line, isMain: boolean): void {
    const [name = '', value = ''] = line.words
    if (isUnknown(name)) {
      this.#start.findings.addUnknown(
        this.#start.name,
        line.source === this.#start.name ? 'arguments' : line.source,
        name,
      )
      this.isWhole = false
    } else if (name === 'include' && line.words.length === 2) {
      const path = posix.resolve(this.folder, value)
      const paths = /[*?[]/.test(value) ? this.#start.files.glob(path) : [path]
      for (const each of paths.length === 0 && this.#start.files.has(path) === undefined ? [path] : paths)
        this.file(each)
    } else {
      if (name === 'dir') this.folder = posix.resolve(this.folder, value)
      this.lines.push(line)
      if (isMain) this.mainLines.add(line)
    }
  }
}

function placeOf({ where, words }: Line, wordCount = 1): string {
  const name = words.slice(0, wordCount).join(' ').slice(0, 60)
  return where === '' ? `--${name}` : `${where}, ${name}`
}

/** The words of a line as the checks take them: unknown, if the line may not be there. */
function valuesOf(line: Line, name: string, { name: server, findings }: Start, from: number): string[] {
  const values = line.words.slice(from).map((word) => (line.isCertain ? word : PERHAPS + unknown(word)))
  if (values.some(isUnknown) && !SECRET.test(name) && !(name === 'masteruser' && isSyncUser(values[0])))
    findings.addUnknown(server, name, line.words.join(' '))
  return values
}

function checkedDirectives(lines: readonly Line[], start: Start): Settings['directives'] {
  const directives = new Map<string, readonly string[]>()
  const reader = { ...start, loadsModules: lines.some(({ words }) => words[0] === 'loadmodule') }
  for (const line of lines) {
    const [written = '', ...words] = line.words
    const name = ALIASES.get(written) ?? written
    const refusal = refusalOf(written, words, reader)
    if (refusal === NOT_KNOWN && /^(rename-command|loadmodule)$/.test(name))
      start.findings.add('unread-part', [line.source], `${name} ${words[0]}`)
    else if (refusal === NOT_KNOWN) start.findings.add('unknown-setting', [line.source], written)
    else if (refusal !== undefined)
      start.findings.add(
        failsLater(written, refusal, start.version) ? 'no-address' : 'refused-setting',
        [line.source],
        `${placeOf(line)}: ${refusal}`,
      )
    // The words before a comment say what was meant, which keeps one mistake from looking like several.
    const end = refusal === undefined ? -1 : line.words.findIndex((word) => word.startsWith('#'))
    const values = valuesOf(end === -1 ? line : { ...line, words: line.words.slice(0, end) }, name, start, 1)
    if (name === 'rename-command' && directives.has(`${name} ${asciiLower(words[0] ?? '')}`))
      start.findings.add('unread-part', [line.source], `${name} ${words[0]}`)
    if (name === 'rename-command') directives.set(`${name} ${asciiLower(words[0] ?? '')}`, values)
    else directives.set(name, /^(bind|replicaof)$/.test(name) ? values.flatMap((value) => value.split(' ')) : values)
  }
  if (/^no one$/i.test(directives.get('replicaof')?.join(' ') ?? '')) directives.delete('replicaof')
  return directives
}

function checkedSentinelLines(lines: readonly Line[], start: Start, isWhole: boolean): string[][] {
  const { findings, version } = start
  const refuse = (line: Line, reason: string): void =>
    findings.add(
      'refused-setting',
      [line.source],
      `${placeOf(line, 2)}: ${line.words.some((word) => word.startsWith('#')) ? 'a comment must have a line of its own' : reason.replace(/\.$/, '')}`,
    )
  if (!start.isSentinel) {
    if (lines.length > 0)
      refuse(lines[0]!, 'this is a setting of Sentinel, and the server is started without --sentinel')
    return []
  }
  const optionOf = (line: Line): string => currentSentinelOption(asciiLower(line.words[1]!))
  for (const line of lines) {
    const since = /^((resolve|announce)-hostnames|sentinel-(user|pass))$/.test(optionOf(line))
      ? 602
      : optionOf(line) === 'master-reboot-down-after-period'
        ? 700
        : 0
    if (isBefore(version, since)) refuse(line, `${versionText(version!)} has no such setting`)
  }
  // Whether names may be resolved depends on the version, and is checked with the addresses. An unknown value is given one that passes everywhere.
  const resolves = { words: ['resolve-hostnames', 'yes'], line: undefined }
  const known = lines
    .filter((line) => !line.words.some(isUnknown) || optionOf(line) === 'monitor')
    .map((line) => ({
      line,
      words: [optionOf(line), ...line.words.slice(2).map((word) => (isUnknown(word) ? '1' : bytesFromText(word)))],
    }))
  const refused = refusedSentinelLine([...known, resolves])
  const isSure = isWhole && lines.every((line) => line.isCertain && !isUnknown(line.words[2] ?? ''))
  if (refused?.line.line !== undefined && (isSure || !/No such master|Duplicate/i.test(refused.reason)))
    refuse(refused.line.line, refused.reason)
  return lines.map((line) => [optionOf(line), ...valuesOf(line, optionOf(line), start, 2)])
}
