import type { Bytes } from '../shared/bytes.ts'
import type { CommandTable } from '../client/commands/command-table.ts'
import { slotOfKeys } from '../client/redirect.ts'

/** What routing and the report need to know of a command. */
export interface CommandFacts {
  /** In lower case. */
  readonly name: string
  readonly args: readonly Bytes[]
  /** Empty if it has none, or if only the server can tell which they are. */
  readonly keys: readonly Bytes[]
  readonly slot: number | 'mixed' | undefined
  /** It has keys, whether or not they are known. */
  readonly hasKeys: boolean
  readonly isRead: boolean
  readonly mayBlock: boolean
}

/** Servers before 7.0 have no flag for that. */
const BLOCKING: ReadonlySet<string> = new Set([
  'blpop',
  'brpop',
  'brpoplpush',
  'blmove',
  'bzpopmin',
  'bzpopmax',
  'xread',
  'xreadgroup',
])
/** Their first argument is a key, and so is that after SORT's STORE. The table says only that there may be more. */
const FIRST_IS_KEY: ReadonlySet<string> = new Set(['sort', 'sort_ro', 'spublish'])
/** Where the number of keys stands, for servers before 7.0. */
const COUNTS_KEYS_AT: ReadonlyMap<string, number> = new Map([
  ['eval', 2],
  ['evalsha', 2],
])

export function factsOf(name: string, args: readonly Bytes[], table: CommandTable): CommandFacts {
  const flags = table.flagsOf(args)
  const found = FIRST_IS_KEY.has(name)
    ? args.filter((_, at) => at === 1 || (name === 'sort' && at > 2 && /^store$/i.test(args[at - 1]!)))
    : (table.keysOf(args) ?? countedKeys(name, args))
  const keys = found ?? []
  const hasKeys = keys.length > 0 || (found === undefined && table.has(args))
  return {
    name,
    args,
    keys,
    slot: slotOfKeys(keys),
    hasKeys,
    isRead: flags.has('readonly'),
    mayBlock: flags.has('blocking') || BLOCKING.has(name),
  }
}

function countedKeys(name: string, args: readonly Bytes[]): Bytes[] | undefined {
  const at = COUNTS_KEYS_AT.get(name)
  return at === undefined ? undefined : args.slice(at + 1, at + 1 + Math.max(0, Number(args[at]) || 0))
}
