import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { CommandTable } from '../../client/commands/command-table.ts'
import { type KeySpec, positionsOf } from '../../client/commands/key-spec.ts'

/** MONITOR also shows each command that a script runs, and those are the uses. */
const SCRIPT = /^(eval|evalsha|fcall)(_ro)?$/

const spec = (begin: KeySpec['begin'], find: KeySpec['find']): KeySpec => ({
  begin,
  find,
  incomplete: false,
  notKey: false,
})
const ONE = { type: 'range', lastKey: 0, step: 1, limit: 0 } as const
const at = (index: number): KeySpec => spec({ type: 'index', index }, ONE)
const after = (keyword: string, startFrom: number): KeySpec => spec({ type: 'keyword', keyword, startFrom }, ONE)
const counted = (index: number): KeySpec =>
  spec({ type: 'index', index }, { type: 'keynum', keyNumIndex: 0, firstKey: 1, step: 1 })
const streams = (startFrom: number): KeySpec =>
  spec({ type: 'keyword', keyword: 'streams', startFrom }, { type: 'range', lastKey: -1, step: 1, limit: 2 })

/** For commands whose keys COMMAND doesn't tell: all of these before Redis 7.0, and some of them since. */
const OWN_SPECS = new Map<string, readonly KeySpec[]>([
  ['xread', [streams(1)]],
  ['xreadgroup', [streams(4)]],
  ...['zunion', 'zinter', 'zdiff'].flatMap((name): [string, KeySpec[]][] => [
    [name, [counted(1)]],
    [`${name}store`, [at(1), counted(2)]],
  ]),
  ['sort', [at(1), after('store', 2)]],
  ['sort_ro', [at(1)]],
  ['georadius', [at(1), after('store', 6), after('storedist', 6)]],
  ['georadiusbymember', [at(1), after('store', 5), after('storedist', 5)]],
  ['memory', [after('usage', 1)]],
])

/** Where a line of MONITOR has the keys that it uses. */
export function usedKeyPositions(table: CommandTable, args: readonly Bytes[]): readonly number[] {
  const name = asciiLower(args[0]!)
  if (SCRIPT.test(name)) return []
  return table.keyPositionsOf(args) ?? OWN_SPECS.get(name)?.flatMap((each) => positionsOf(each, args) ?? []) ?? []
}
