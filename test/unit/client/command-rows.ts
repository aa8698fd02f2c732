import type { Said } from './memory-nodes.ts'

type Row = readonly [name: string, flags: readonly string[], first: number, last: number, step: number]

const ROWS: readonly Row[] = [
  ['get', ['readonly'], 1, 1, 1],
  ['set', ['write'], 1, 1, 1],
  ['mget', ['readonly'], 1, -1, 1],
  ['mset', ['write'], 1, -1, 2],
  ['incr', ['write'], 1, 1, 1],
  ['eval', ['movablekeys'], 0, 0, 0],
  ['ping', [], 0, 0, 0],
  ['multi', [], 0, 0, 0],
  ['exec', [], 0, 0, 0],
  ['discard', [], 0, 0, 0],
  ['flushall', ['write'], 0, 0, 0],
  ['bgsave', ['admin'], 0, 0, 0],
]

/** What a server before 7.0 answers to COMMAND. */
export const COMMAND_ROWS: Said = ROWS.map(([name, flags, first, last, step]) => [
  name,
  2,
  flags.map((flag) => ({ status: flag })),
  first,
  last,
  step,
])
