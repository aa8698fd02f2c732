import { asciiLower, asciiUpper } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { fatalConfigError } from '../config/config-error.ts'
import { ReplyError } from '../reply-error.ts'
import type { AnyCommand, KeySpec } from './any-command.ts'
import { commandFacts } from './command-facts.ts'
import { FoundCommand } from './found-command.ts'

/** Clients normally use one or two spellings of a name, all upper or all lower case. Beyond this many spellings, lookups take the slower way. */
const MAX_WRITTEN_NAMES = 1024

/** All commands of a node, by name. Dispatch knows their `Context` and runs them; all others only look them up. */
export class CommandTable<Context = never> {
  private readonly byName = new Map<string, AnyCommand<Context>>()
  private readonly found = new Map<AnyCommand, FoundCommand<Context>>()
  /** Commands without subcommands, by the spelling that clients have used. Nearly every request needs only this lookup. */
  private readonly plainByWrittenName = new Map<Bytes, FoundCommand<Context>>()
  private readonly subcommandsOf = new Map<AnyCommand, Map<string, AnyCommand<Context>>>()
  private readonly hidden: ReadonlySet<string>

  /**
   * @param renames from `rename-command`; an empty `to` removes the command
   * @param hidden full names of subcommands that this node doesn't offer
   * @throws ConfigError if a command to be renamed doesn't exist, or the new name is taken
   */
  constructor(
    specs: Iterable<AnyCommand<Context>>,
    renames: readonly { readonly from: Bytes; readonly to: Bytes }[] = [],
    hidden: ReadonlySet<string> = new Set(),
  ) {
    this.hidden = hidden
    for (const spec of specs) this.add(spec)
    for (const { from, to } of renames) this.rename(asciiLower(from), asciiLower(to))
  }

  /** A top-level command. `name` must be in lower case. */
  get(name: string): AnyCommand<Context> | undefined {
    return this.byName.get(name)
  }

  all(): readonly AnyCommand<Context>[] {
    return [...this.byName.values()]
  }

  /** The name with its container, if any: "get", "cluster|nodes". */
  fullName(spec: AnyCommand): string {
    return this.found.get(spec)?.fullName ?? spec.name
  }

  /** The subcommands that this node offers; empty if the command has none. */
  subcommands(container: AnyCommand): readonly AnyCommand<Context>[] {
    return [...(this.subcommandsOf.get(container)?.values() ?? [])]
  }

  subcommand(container: AnyCommand, name: string): AnyCommand<Context> | undefined {
    return this.subcommandsOf.get(container)?.get(asciiLower(name))
  }

  /**
   * Finds the command for a request and checks the number of arguments.
   * @throws ReplyError with Redis's wording for an unknown command or subcommand and for a wrong number of arguments (processCommand, rejectCommand)
   */
  lookup(args: readonly Bytes[]): FoundCommand<Context> {
    const name = args[0]!
    const plain = this.plainByWrittenName.get(name)
    if (plain !== undefined && plain.hasArity(args.length)) return plain
    const top = this.byName.get(name) ?? this.byName.get(asciiLower(name))
    if (top === undefined) throw unknownCommand(args)
    const spec = top.subcommands === undefined ? top : this.lookupSubcommand(top, args)
    const found = this.found.get(spec)!
    if (!found.hasArity(args.length))
      throw new ReplyError(`ERR wrong number of arguments for '${found.fullName}' command`)
    if (top.subcommands === undefined && this.plainByWrittenName.size < MAX_WRITTEN_NAMES)
      this.plainByWrittenName.set(name, found)
    return found
  }

  /** Finds the command for a request without checking the number of arguments; undefined if it is unknown. */
  find(args: readonly Bytes[]): FoundCommand<Context> | undefined {
    const top = this.byName.get(asciiLower(args[0]!))
    if (top === undefined) return undefined
    const spec = top.subcommands === undefined ? top : this.subcommand(top, args[1] ?? '')
    return spec && this.found.get(spec)
  }

  /** The entry of a command that was looked up before. */
  foundOf(spec: AnyCommand): FoundCommand<Context> {
    return this.found.get(spec)!
  }

  /** The name of a request for logs, even if it is incomplete, and whether it reads or writes keys. An unknown command is shown as it was sent. */
  describe(args: readonly Bytes[]): { readonly name: string; readonly touchesKeys: boolean } {
    const top = this.byName.get(asciiLower(args[0]!))
    if (top === undefined) return { name: args[0]!.slice(0, 128), touchesKeys: false }
    const spec = this.subcommand(top, args[1] ?? '') ?? top
    return {
      name: this.fullName(spec),
      touchesKeys: spec.flags.some((flag) => flag === 'readonly' || flag === 'write' || flag === 'may_replicate'),
    }
  }

  private lookupSubcommand(container: AnyCommand<Context>, args: readonly Bytes[]): AnyCommand<Context> {
    if (args.length === 1) {
      if (container.run !== undefined) return container
      throw new ReplyError(`ERR wrong number of arguments for '${container.name}' command`)
    }
    const spec = this.subcommandsOf.get(container)!.get(asciiLower(args[1]!))
    if (spec !== undefined) return spec
    throw new ReplyError(`ERR unknown subcommand '${args[1]!.slice(0, 128)}'. Try ${asciiUpper(container.name)} HELP.`)
  }

  private rename(from: string, to: string): void {
    const spec = this.byName.get(from)
    if (spec === undefined) throw fatalConfigError('No such command in rename-command')
    if (this.byName.has(to)) throw fatalConfigError('Target command name already exists')
    this.byName.delete(from)
    if (to !== '') this.byName.set(to, spec)
  }

  private add(spec: AnyCommand<Context>): void {
    if (this.byName.has(spec.name)) throw new Error(`Two commands are named ${spec.name}.`)
    this.byName.set(spec.name, spec)
    this.found.set(spec, new FoundCommand(spec, spec.name))
    if (spec.subcommands === undefined) return
    const subcommands = new Map<string, AnyCommand<Context>>()
    for (const sub of spec.subcommands) {
      if (this.hidden.has(`${spec.name}|${sub.name}`)) continue
      subcommands.set(sub.name, sub)
      // Inside MULTI, CLUSTER RESET is queued, but RESET is not.
      this.found.set(
        sub,
        new FoundCommand(sub, `${spec.name}|${sub.name}`, { ...commandFacts(sub), isNeverQueued: false }),
      )
    }
    this.subcommandsOf.set(spec, subcommands)
  }

  /**
   * The indexes of a request's keys among `args`; empty for a command without keys.
   * With `withChannels`, shard channels are included. They are routed like keys (getNodeByQuery), but COMMAND GETKEYS doesn't list them.
   * @throws ReplyError if the request is too malformed for the command's own `findKeys`
   */
  keyIndexes(spec: AnyCommand, args: readonly Bytes[], withChannels = false): number[] {
    if (spec.findKeys !== undefined) return spec.findKeys(args)
    if (spec.keys === undefined) return []
    const indexes: number[] = []
    try {
      for (const keySpec of spec.keys)
        if (withChannels || !keySpec.flags.includes('not_key')) collectKeys(keySpec, args, indexes)
    } catch (error) {
      // A malformed request counts as having no keys. The command itself then refuses it (getKeysUsingKeySpecs).
      if (error instanceof ReplyError) return []
      throw error
    }
    return indexes
  }
}

/** Quotes at most 128 bytes of the name and of the arguments, like Redis (processCommand). */
function unknownCommand(args: readonly Bytes[]): ReplyError {
  let shown = ''
  for (let i = 1; i < args.length && shown.length < 128; i++) shown += `'${args[i]!.slice(0, 128 - shown.length)}' `
  return new ReplyError(`ERR unknown command '${args[0]!.slice(0, 128)}', with args beginning with: ${shown}`)
}

/** Adds the indexes of the keys that a key spec describes. @throws ReplyError if the number of keys in the request is invalid */
export function collectKeys(keySpec: KeySpec, args: readonly Bytes[], into: number[]): void {
  const begin =
    'index' in keySpec.begin
      ? keySpec.begin.index
      : 'keyword' in keySpec.begin
        ? keywordIndex(keySpec.begin, args)
        : undefined
  if (begin === undefined || begin >= args.length) return
  const { find } = keySpec
  if ('unknown' in find) return
  if ('keyNumIndex' in find) {
    const count = Number(args[begin + find.keyNumIndex])
    const first = begin + find.firstKey
    const last = first + (count - 1) * find.step
    if (!Number.isSafeInteger(count) || count < 1 || last >= args.length)
      throw new ReplyError('ERR Invalid arguments specified for command')
    for (let i = first; i <= last; i += find.step) into.push(i)
    return
  }
  const last = find.lastKey >= 0 ? begin + find.lastKey : lastOfAll(args.length, begin, find.lastKey, find.limit)
  for (let i = begin; i <= last && i < args.length; i += find.step) into.push(i)
}

/**
 * The index of the last key. A negative `lastKey` counts from the end. With a `limit` of 2, only the first half of the arguments are keys (XREAD).
 */
function lastOfAll(count: number, begin: number, lastKey: number, limit: number): number {
  if (limit <= 1) return count + lastKey
  return begin + Math.floor((count - begin) / limit) + lastKey
}

function keywordIndex(
  begin: { readonly keyword: string; readonly startFrom: number },
  args: readonly Bytes[],
): number | undefined {
  const step = begin.startFrom > 0 ? 1 : -1
  const start = begin.startFrom > 0 ? begin.startFrom : args.length + begin.startFrom
  for (let i = start; i > 0 && i < args.length; i += step) if (asciiUpper(args[i]!) === begin.keyword) return i + 1
  return undefined
}
