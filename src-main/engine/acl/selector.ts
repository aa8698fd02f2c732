import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { GlobPattern } from '../commands/arguments/glob-pattern.ts'
import type { AnyCommand } from '../commands/any-command.ts'

/** What a pattern allows with the keys it matches. Bits that can be combined. */
export const READ_KEYS = 1
export const WRITE_KEYS = 2

export interface KeyPattern {
  readonly text: Bytes
  /** READ_KEYS, WRITE_KEYS or both. */
  readonly access: number
  readonly glob: GlobPattern
}

export interface ChannelPattern {
  readonly text: Bytes
  readonly glob: GlobPattern
}

/**
 * One set of permissions for commands, keys and channels. A user has a root selector and may have more; a single selector must
 * allow the whole request (aclSelector).
 */
export class Selector {
  allKeys = false
  allChannels: boolean
  /** `+@all` was applied and nothing was taken away since. */
  allCommands = false
  /** `+@all` came after the last `-@all`, so commands of later versions are allowed too. Decides how the rules are written down. */
  allowsFutureCommands = false
  /** The rules about commands since the last `+@all` or `-@all`, in lower case, without those that a later one has replaced. */
  commandRules: readonly Bytes[] = []
  readonly allowed = new Set<AnyCommand>()
  /** For commands that are not allowed in general: the first arguments with which they are (`+select|0`). */
  readonly firstArguments = new Map<AnyCommand, readonly Bytes[]>()
  keyPatterns: readonly KeyPattern[] = []
  channelPatterns: readonly ChannelPattern[] = []

  /** Starts with nothing allowed, except all channels if `allChannels` (see `acl-pubsub-default`). */
  constructor(allChannels: boolean) {
    this.allChannels = allChannels
  }

  /** True if no request can be refused. */
  get allowsAll(): boolean {
    return this.allCommands && this.allKeys && this.allChannels
  }

  clone(): Selector {
    const copy = new Selector(this.allChannels)
    Object.assign(copy, {
      allKeys: this.allKeys,
      allCommands: this.allCommands,
      allowsFutureCommands: this.allowsFutureCommands,
      commandRules: this.commandRules,
      keyPatterns: this.keyPatterns,
      channelPatterns: this.channelPatterns,
    })
    for (const spec of this.allowed) copy.allowed.add(spec)
    for (const [spec, words] of this.firstArguments) copy.firstArguments.set(spec, words)
    return copy
  }

  allowEverything(commands: Iterable<AnyCommand>): void {
    for (const spec of commands) this.allowed.add(spec)
    this.allCommands = true
    this.allowsFutureCommands = true
    this.commandRules = []
    this.firstArguments.clear()
  }

  forbidEverything(): void {
    this.allowed.clear()
    this.allCommands = false
    this.allowsFutureCommands = false
    this.commandRules = []
    this.firstArguments.clear()
  }

  /** Allows or forbids a command and all its subcommands (ACLChangeSelectorPerm). */
  change(spec: AnyCommand, isAllowed: boolean): void {
    this.firstArguments.delete(spec)
    for (const each of [spec, ...(spec.subcommands ?? [])]) {
      if (isAllowed) this.allowed.add(each)
      else this.allowed.delete(each)
    }
    if (!isAllowed) this.allCommands = false
  }

  /** Notes a rule that was applied. It replaces earlier ones about the same command or category, and about its subcommands (ACLUpdateCommandRules). */
  noteCommandRule(rule: Bytes): void {
    const name = asciiLower(rule.slice(1))
    const kept = this.commandRules.filter((known) => known.slice(1) !== name && !known.startsWith(`${name}|`, 1))
    this.commandRules = [...kept, asciiLower(rule)]
  }

  allowFirstArgument(spec: AnyCommand, word: Bytes): void {
    const words = this.firstArguments.get(spec) ?? []
    if (!words.some((known) => asciiLower(known) === asciiLower(word))) this.firstArguments.set(spec, [...words, word])
  }

  /** Adds a key pattern. If the pattern is already there, adds to what it allows. */
  addKeyPattern(text: Bytes, access: number): void {
    const known = this.keyPatterns.find((pattern) => pattern.text === text)
    if (known === undefined) this.keyPatterns = [...this.keyPatterns, { text, access, glob: new GlobPattern(text) }]
    else
      this.keyPatterns = this.keyPatterns.map((pattern) =>
        pattern === known ? { ...known, access: known.access | access } : pattern,
      )
  }

  addChannelPattern(text: Bytes): void {
    if (this.channelPatterns.some((pattern) => pattern.text === text)) return
    this.channelPatterns = [...this.channelPatterns, { text, glob: new GlobPattern(text) }]
  }
}
