import { resolve } from 'node:path'
import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { GlobPattern } from '../commands/arguments/glob-pattern.ts'
import type { ConfigFiles } from '../ports/config-files.ts'
import type { Disk } from '../ports/disk.ts'
import { ReplyError } from '../reply-error.ts'
import { splitInlineArguments } from '../../shared/quoting/inline.ts'
import { readCommandLine } from './command-line.ts'
import { fatalConfigError } from './config-error.ts'
import { type ConfigLine, type LinePlace, readConfigFile, readConfigText } from './config-file.ts'
import { type Directive, DirectiveError } from './directive.ts'
import { allDirectives } from './directives.ts'
import { NEWER_NAMES, OTHER_SENTINEL_NAMES, skippedAs } from './other-versions.ts'
import { plainText } from './plain-text.ts'
import { type RewrittenDirective, rewriteConfigText } from './rewrite.ts'
import { WITHOUT_EFFECT } from './without-effect.ts'

/** Called with a new value. May throw {@link DirectiveError} to refuse it; CONFIG SET then restores all old values. */
export type ConfigListener = (value: Bytes) => void

/** Checks the words of a `user` line, given the lines before it. Throws {@link DirectiveError} to refuse it. */
export type UserCheck = (config: Config, words: readonly Bytes[], earlier: readonly (readonly Bytes[])[]) => void

/** A setting whose fields always have the current value. */
export interface LiveSetting {
  readonly value: Bytes
  /** The value of an integer, a size (in bytes) or a yes/no setting (1/0); NaN for others. */
  readonly number: number
}

interface Setting extends LiveSetting {
  readonly directive: Directive
  value: Bytes
  number: number
  readonly listeners: Set<ConfigListener>
}

/** Conditions under which CONFIG SET refuses some directives. */
export interface ConfigSetConditions {
  /** The dataset is being loaded. */
  readonly isLoading?: boolean
  /** The client is on this machine, so `enable-protected-configs local` allows it. */
  readonly isLocalClient?: boolean
}

/** A `sentinel` line, without that word. */
export interface SentinelConfigLine {
  readonly words: readonly Bytes[]
  readonly place: LinePlace
}

/** What a sentinel has instead of the usual defaults (initSentinelConfig). */
const SENTINEL_DEFAULTS = { port: '26379', 'protected-mode': 'no' }

/** All settings of a node. Later sources win: defaults, file, standard input, command line, CONFIG SET. */
export class Config {
  /** The file the node was started with, which CONFIG REWRITE updates. */
  configFile: Bytes | undefined
  isSentinel = false
  /** `sentinel …` lines, in order, for sentinel mode. */
  readonly sentinelLines: SentinelConfigLine[] = []
  /** `rename-command` lines: the command, and its new name or "" to remove it. */
  readonly renamedCommands: { readonly from: Bytes; readonly to: Bytes }[] = []
  /** `user …` lines: name and rules. */
  readonly userLines: (readonly Bytes[])[] = []
  /** The names of the settings that were given at the start and change nothing in this node. */
  readonly withoutEffect = new Set<string>()
  private readonly settings = new Map<string, Setting>()
  private readonly files: ConfigFiles | undefined
  private readonly checkUser: UserCheck | undefined

  private constructor(files: ConfigFiles | undefined, checkUser?: UserCheck) {
    this.files = files
    this.checkUser = checkUser
    for (const directive of allDirectives) this.addSetting(directive)
    this.put(this.setting('dir'), files?.folder ?? '')
  }

  /**
   * Reads the configuration that redis-server's arguments (without the program's name) ask for.
   * @param checkUser checks each `user` line while it is read, so that an error can name the line.
   * @throws ConfigError (config-error.ts) with the text redis-server prints before it exits.
   */
  static parse(argv: readonly Bytes[], files: ConfigFiles, checkUser?: UserCheck): Config {
    const config = new Config(files, checkUser)
    const line = readCommandLine(argv)
    // Made absolute first, because `dir` changes what a relative path means (getAbsolutePath in main).
    config.configFile =
      line.configFile === undefined || files.folder === undefined
        ? line.configFile
        : resolve(files.folder, line.configFile)
    config.isSentinel = line.isSentinel
    if (line.isSentinel) for (const [name, value] of Object.entries(SENTINEL_DEFAULTS)) config.note(name, value)
    let text = line.configFile === undefined ? '' : readConfigFile(line.configFile, files)
    if (line.isFromStdin) text += plainText(files.stdin())
    config.load(`${text}\n${line.lines}`, files)
    return config
  }

  /** The defaults plus the given settings, for nodes created in-process and for tests. */
  static of(values: Readonly<Record<string, Bytes>> = {}): Config {
    const config = new Config(undefined)
    for (const [name, value] of Object.entries(values)) config.change(config.setting(name), config.wordsOf(name, value))
    return config
  }

  /** The whole value; {@link entries} gives what CONFIG GET shows. Throws for an unknown name, which is a programming error. */
  get(name: string): Bytes {
    return this.setting(name).value
  }

  boolean(name: string): boolean {
    return this.setting(name).number === 1
  }

  integer(name: string): number {
    return this.setting(name).number
  }

  /** A size in bytes; negative for a percentage of `maxmemory` (maxmemory-clients). */
  memoryBytes(name: string): number {
    return this.setting(name).number
  }

  /** A setting to keep and read whenever needed. Saves the lookup by name where every command needs it. */
  live(name: string): LiveSetting {
    return this.setting(name)
  }

  has(name: string): boolean {
    return this.settings.has(asciiLower(name))
  }

  /** Whether SLOWLOG, MONITOR and logs must hide the value. */
  isSensitive(name: string): boolean {
    return this.settings.get(asciiLower(name))?.directive.sensitive === true
  }

  /** Records a value that the node itself changed, even an immutable one, as REPLICAOF does. CONFIG GET and REWRITE then show it. */
  note(name: string, value: Bytes): void {
    this.put(this.setting(name), value)
  }

  /** Calls `listener` after each later change of a setting. The returned function removes it. */
  onChange(name: string, listener: ConfigListener): () => void {
    const { listeners } = this.setting(name)
    listeners.add(listener)
    return () => listeners.delete(listener)
  }

  /** The names and values that match a glob pattern (CONFIG GET). Hidden directives only match their exact name. */
  entries(pattern: Bytes): { name: string; value: Bytes }[] {
    if (!/[*?[]/.test(pattern)) {
      const setting = this.settings.get(asciiLower(pattern))
      return setting ? [{ name: pattern, value: shownValue(setting) }] : []
    }
    const glob = new GlobPattern(pattern, true)
    return [...this.settings]
      .filter(([name, { directive }]) => directive.hidden !== true && glob.matches(name))
      .map(([name, setting]) => ({ name, value: shownValue(setting) }))
  }

  /**
   * CONFIG SET: sets all pairs or none. Listeners run once all values are set. If one refuses, all old values are restored.
   * @throws ReplyError in Redis's words (configSetCommand).
   */
  set(pairs: readonly (readonly [name: Bytes, value: Bytes])[], conditions: ConfigSetConditions = {}): void {
    const changes = this.resolve(pairs, conditions)
    const before = changes.map(({ setting }) => setting.value)
    for (const { setting, name, value } of changes) {
      try {
        this.change(setting, this.wordsOf(name, value))
      } catch (error) {
        this.restore(changes, before)
        throw setFailure(setting.directive.name, error)
      }
    }
    this.notify(changes, before)
  }

  /**
   * CONFIG REWRITE: updates the configuration file, keeping its comments and order. With `isComplete`, it also writes settings that have
   * their default value.
   * @param userLines the `user` lines for the file; none if users are kept in an ACL file.
   * @param sentinel the `sentinel` lines, each under its first two words. Without them, those lines stay as they are.
   * @throws ReplyError if there is no configuration file or it can't be written.
   */
  rewrite(
    disk: Disk,
    userLines: readonly Bytes[],
    {
      isComplete = false,
      sentinel = [],
    }: { readonly isComplete?: boolean; readonly sentinel?: readonly RewrittenDirective[] } = {},
  ): void {
    if (this.configFile === undefined) throw new ReplyError('ERR The server is running without a config file')
    try {
      const directives = [...this.rewritten(userLines, isComplete), ...sentinel]
      const text = rewriteConfigText(plainText(disk.read(this.configFile) ?? ''), directives, (first, words) =>
        this.rewrittenName(first, words),
      )
      disk.writeAtomic(this.configFile, text, { fsync: true })
    } catch (error) {
      throw new ReplyError(`ERR Rewriting config file: ${error instanceof Error ? error.message : String(error)}`)
    }
  }

  private rewrittenName(first: string, words: readonly Bytes[]): string | undefined {
    if (first === 'user') return 'user'
    if (first !== 'sentinel' || !this.isSentinel)
      return this.settings.get(NEWER_NAMES.get(first) ?? first)?.directive.name
    const option = asciiLower(words[1] ?? '')
    return `sentinel ${OTHER_SENTINEL_NAMES.get(option) ?? option}`
  }

  private *rewritten(
    userLines: readonly Bytes[],
    isComplete: boolean,
  ): Iterable<{ name: string; lines: ReturnType<Directive['rewrite']> }> {
    for (const directive of allDirectives) {
      // In a cluster, nodes.conf says which primary to replicate (rewriteConfigReplicaOfOption).
      if (directive.name === 'replicaof' && this.boolean('cluster-enabled')) continue
      // A sentinel has no dataset to save (rewriteConfigSaveOption).
      const lines = directive.name === 'save' && this.isSentinel ? [] : directive.rewrite(this.get(directive.name))
      yield { name: directive.name, lines: isComplete ? lines.map(({ line }) => ({ line, isForced: true })) : lines }
    }
    yield { name: 'user', lines: userLines.map((line) => ({ line, isForced: true })) }
  }

  private addSetting(directive: Directive): void {
    const setting: Setting = { directive, value: '', number: NaN, listeners: new Set() }
    this.put(setting, directive.defaultValue)
    this.settings.set(directive.name, setting)
    if (directive.alias !== undefined) this.settings.set(directive.alias, setting)
  }

  private setting(name: string): Setting {
    const setting = this.settings.get(name)
    if (setting === undefined) throw new Error(`There is no directive named ${name}.`)
    return setting
  }

  private put(setting: Setting, value: Bytes): void {
    setting.value = value
    setting.number = setting.directive.toNumber?.(value) ?? NaN
  }

  private load(text: Bytes, files: ConfigFiles): void {
    const seen = new Set<Directive>()
    readConfigText(text, files, (line) => this.applyLine(line, seen))
    if (this.boolean('cluster-enabled') && this.get('replicaof') !== '')
      throw fatalConfigError('replicaof directive not allowed in cluster mode')
  }

  private applyLine({ name, words, place }: ConfigLine, seen: Set<Directive>): void {
    const setting = this.settings.get(NEWER_NAMES.get(name) ?? name)
    if (setting === undefined)
      return name === 'sentinel' ? this.applySentinelLine({ words, place }) : this.applySpecialLine(name, words)
    const { directive } = setting
    if (!directive.multi && words.length !== 1) throw new DirectiveError('wrong number of arguments')
    // `--bind "127.0.0.1 ::1"` passes several values as one word.
    const several = directive.multi && words.length === 1 && words[0] !== '' ? splitInlineArguments(words[0]!) : words
    if (several === undefined) throw new DirectiveError('Unbalanced quotes in configuration line')
    this.change(setting, several, { isFromFile: true, isFirstLine: !seen.has(directive) })
    seen.add(directive)
    if (WITHOUT_EFFECT.has(directive.name)) this.withoutEffect.add(name)
  }

  private applySpecialLine(name: string, words: readonly Bytes[]): void {
    const skipped = skippedAs(name, words)
    if (skipped !== undefined) this.withoutEffect.add(skipped)
    else if (name === 'rename-command' && words.length === 2)
      this.renamedCommands.push({ from: words[0]!, to: words[1]! })
    else if (name === 'user' && words.length >= 1) this.addUserLine(words)
    else if (name === 'loadmodule' && words.length >= 1)
      throw new DirectiveError(`Modules cannot be loaded by this server: ${words[0]}`)
    else throw new DirectiveError('Bad directive or wrong number of arguments')
  }

  private addUserLine(words: readonly Bytes[]): void {
    this.checkUser?.(this, words, this.userLines)
    this.userLines.push(words)
  }

  private applySentinelLine(line: SentinelConfigLine): void {
    if (line.words.length === 0) return
    if (!this.isSentinel) throw new DirectiveError('sentinel directive while not in sentinel mode')
    const option = line.words[0]!
    this.sentinelLines.push({
      ...line,
      words: line.words.with(0, OTHER_SENTINEL_NAMES.get(asciiLower(option)) ?? option),
    })
  }

  private change(
    setting: Setting,
    words: readonly Bytes[],
    from: { isFromFile: boolean; isFirstLine: boolean } = { isFromFile: false, isFirstLine: false },
  ): void {
    const value = setting.directive.parse(words, { previous: setting.value, ...from })
    this.put(setting, setting.directive.name === 'dir' ? this.enterFolder(setting.value, value) : value)
  }

  private enterFolder(from: Bytes, to: Bytes): Bytes {
    try {
      return this.files?.enterFolder?.(from, to) ?? to
    } catch (error) {
      throw new DirectiveError(error instanceof Error ? error.message : String(error))
    }
  }

  private wordsOf(name: string, value: Bytes): readonly Bytes[] {
    return this.settings.get(asciiLower(name))?.directive.multi ? value.split(' ') : [value]
  }

  private resolve(
    pairs: readonly (readonly [Bytes, Bytes])[],
    conditions: ConfigSetConditions,
  ): { setting: Setting; name: string; value: Bytes }[] {
    const changes = new Map<Setting, { setting: Setting; name: string; value: Bytes }>()
    for (const [name, value] of pairs) {
      const setting = this.settings.get(asciiLower(name))
      if (setting === undefined)
        throw new ReplyError(`ERR Unknown option or number of arguments for CONFIG SET - '${name}'`)
      const { directive } = setting
      if (directive.immutable) throw setFailure(name, "can't set immutable config")
      if (directive.protected && !this.allowsProtected('enable-protected-configs', conditions.isLocalClient))
        throw setFailure(name, "can't set protected config")
      if (conditions.isLoading && directive.deniedWhileLoading)
        throw new ReplyError('LOADING Redis is loading the dataset in memory')
      if (changes.has(setting)) throw setFailure(name, 'duplicate parameter')
      changes.set(setting, { setting, name, value })
    }
    return [...changes.values()]
  }

  /** Whether `enable-debug-command` or a similar directive allows a client: yes, or local and the client is (allowProtectedAction). */
  allowsProtected(
    directive: 'enable-protected-configs' | 'enable-debug-command' | 'enable-module-command',
    isLocalClient = false,
  ): boolean {
    const value = this.get(directive)
    return value === 'yes' || (value === 'local' && isLocalClient)
  }

  private restore(changes: readonly { setting: Setting }[], before: readonly Bytes[]): void {
    changes.forEach(({ setting }, index) => this.put(setting, before[index]!))
  }

  private notify(changes: readonly { setting: Setting }[], before: readonly Bytes[]): void {
    const changed = changes.filter(({ setting }, index) => setting.value !== before[index])
    const told: { setting: Setting; listener: ConfigListener }[] = []
    for (const { setting } of changed) {
      for (const listener of setting.listeners) {
        told.push({ setting, listener })
        try {
          listener(setting.value)
        } catch (error) {
          this.restore(changes, before)
          for (const { setting: back, listener: again } of told.slice(0, -1)) again(back.value)
          throw setFailure(setting.directive.name, error)
        }
      }
    }
  }
}

function shownValue({ directive, value }: Setting): Bytes {
  return directive.shown?.(value) ?? value
}

function setFailure(name: string, reason: unknown): ReplyError {
  const text = reason instanceof Error ? reason.message : String(reason)
  return new ReplyError(`ERR CONFIG SET failed (possibly related to argument '${name}') - ${text}`)
}
