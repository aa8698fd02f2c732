import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes, replyItems, type RespValue } from '../../resp/reply-value.ts'
import { parseKeySpec, positionsOf, type KeySpec } from './key-spec.ts'

interface CommandEntry {
  readonly name: string
  /** The number of words, or the least number if it is negative. */
  readonly arity: number
  readonly flags: ReadonlySet<string>
  readonly firstKey: number
  readonly lastKey: number
  readonly step: number
  readonly keySpecs: readonly KeySpec[]
  readonly subcommands: ReadonlyMap<string, CommandEntry>
}

/** The server's own COMMAND table: names, flags and key positions. */
export class CommandTable {
  private readonly commands: ReadonlyMap<string, CommandEntry>
  /** Callers ask several things about one command, and pipes and the proxy about millions with the same name. */
  private lastName: Bytes | undefined
  private lastEntry: CommandEntry | undefined

  private constructor(commands: ReadonlyMap<string, CommandEntry>) {
    this.commands = commands
  }

  /** Reads the reply to COMMAND (2.8.13 to 8). An error reply gives an empty table. */
  static fromReply(reply: RespValue): CommandTable {
    return new CommandTable(entriesOf(reply))
  }

  get size(): number {
    return this.commands.size
  }

  /** Lower-case names of all commands. */
  names(): string[] {
    return [...this.commands.keys()]
  }

  /** As the server calls it, such as `config|set`; undefined for an unknown command. */
  nameOf(args: readonly Bytes[]): string | undefined {
    return this.find(args)?.name
  }

  /** The flags the server gives a command ("write", "readonly", "movablekeys"…); empty for an unknown command. */
  flagsOf(args: readonly Bytes[]): ReadonlySet<string> {
    return this.find(args)?.flags ?? new Set()
  }

  /** The keys of a command; undefined if the command is unknown or only COMMAND GETKEYS can tell. */
  keysOf(args: readonly Bytes[]): Bytes[] | undefined {
    return this.keyPositionsOf(args)?.map((at) => args[at]!)
  }

  /** The positions of the keys in `args`; undefined if the command is unknown or only COMMAND GETKEYS can tell. */
  keyPositionsOf(args: readonly Bytes[]): readonly number[] | undefined {
    const entry = this.find(args)
    return entry && positionsIn(entry, args)
  }

  /** Whether the server knows this command. */
  has(args: readonly Bytes[]): boolean {
    return this.find(args) !== undefined
  }

  /** Whether the command is one that has keys, even if none can be found in these arguments. */
  takesKeys(args: readonly Bytes[]): boolean {
    const entry = this.find(args)
    return entry !== undefined && (entry.keySpecs.length > 0 || entry.firstKey > 0 || entry.flags.has('movablekeys'))
  }

  /** Whether the server knows this command and its subcommand, and takes that many arguments for it. */
  accepts(args: readonly Bytes[]): boolean {
    const entry = this.find(args)
    if (entry === undefined || (entry.subcommands.size > 0 && args.length > 1)) return false
    return entry.arity < 0 ? args.length >= -entry.arity : args.length === entry.arity
  }

  private find(args: readonly Bytes[]): CommandEntry | undefined {
    if (args[0] !== this.lastName) this.lastEntry = this.commands.get(asciiLower((this.lastName = args[0])) ?? '')
    const entry = this.lastEntry
    return (
      (args.length > 1 && entry?.subcommands.size !== 0 ? entry?.subcommands.get(asciiLower(args[1]!)) : undefined) ??
      entry
    )
  }
}

function positionsIn(entry: CommandEntry, args: readonly Bytes[]): number[] | undefined {
  if (entry.keySpecs.length > 0) return specPositions(entry.keySpecs, args)
  if (entry.flags.has('movablekeys')) return undefined
  return classicPositions(entry, args.length)
}

function specPositions(specs: readonly KeySpec[], args: readonly Bytes[]): number[] | undefined {
  // Most commands have one, and a pipe asks for millions of them.
  if (specs.length === 1 && !specs[0]!.notKey && !specs[0]!.incomplete) return positionsOf(specs[0]!, args)
  const found = new Set<number>()
  for (const spec of specs) {
    if (spec.notKey) continue
    const positions = spec.incomplete ? undefined : positionsOf(spec, args)
    if (positions === undefined) return undefined
    for (const at of positions) found.add(at)
  }
  return [...found].sort((a, b) => a - b)
}

function classicPositions(entry: CommandEntry, count: number): number[] {
  if (entry.firstKey <= 0) return []
  const last = entry.lastKey < 0 ? count + entry.lastKey : entry.lastKey
  const positions: number[] = []
  for (let i = entry.firstKey; i <= last && i < count; i += Math.max(1, entry.step)) positions.push(i)
  return positions
}

function entriesOf(reply: RespValue | undefined): Map<string, CommandEntry> {
  const entries = new Map<string, CommandEntry>()
  for (const item of replyItems(reply) ?? []) {
    const entry = entryOf(replyItems(item) ?? [])
    if (entry) entries.set(entry.name.slice(entry.name.indexOf('|') + 1), entry)
  }
  return entries
}

function entryOf(fields: readonly RespValue[]): CommandEntry | undefined {
  const name = asciiLower(replyBytes(fields[0]))
  if (name === undefined) return undefined
  return {
    name,
    arity: positionOf(fields[1]),
    flags: new Set((replyItems(fields[2]) ?? []).map((flag) => replyBytes(flag) ?? '')),
    firstKey: positionOf(fields[3]),
    lastKey: positionOf(fields[4]),
    step: positionOf(fields[5]),
    keySpecs: (replyItems(fields[8]) ?? []).map(parseKeySpec),
    subcommands: entriesOf(fields[9]),
  }
}

function positionOf(value: RespValue | undefined): number {
  return value?.type === 'integer' ? Number(value.value) : 0
}
