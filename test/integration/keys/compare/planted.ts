type Line = string

/** Keys that are written alike to both sides, and what is then done to the target. */
const KINDS: readonly (readonly [name: string, found: string, both: readonly Line[], target: readonly Line[]])[] = [
  ['byte', 'value', ['SET K abcdefghijklmnopqrstuvwxyzabcdefghijklmnopqrstuvwxyz'], ['SETRANGE K 30 X']],
  ['member', 'value', ['SADD K a b c'], ['SREM K b', 'SADD K d']],
  ['score', 'value', ['ZADD K 0.1 a 2 b'], ['ZADD K 0.10000000000000002 a']],
  ['expiry', 'expiry', ['SET K v EX 100000'], ['EXPIRE K 90000']],
  [
    'pending',
    'value',
    ['XADD K 1-1 f v', 'XADD K 2-1 f v', 'XGROUP CREATE K g 2-1', 'XCLAIM K g ann 0 1-1 2-1 FORCE JUSTID RETRYCOUNT 1'],
    ['XACK K g 1-1'],
  ],
  ['type', 'type', ['RPUSH K a'], ['DEL K', 'SADD K a']],
  ['order', 'value', ['RPUSH K a b'], ['LPOP K', 'RPUSH K a']],
  ['field', 'value', ['HSET K a bc'], ['DEL K', 'HSET K ab c']],
  ['lost', 'missing', ['SET K v'], ['DEL K']],
  ['new', 'extra', [], ['SET K v']],
]

/** Ten kinds of differences, each so often. */
export function planted(eachCount: number): { both: string[][]; target: string[][]; listed: string[] } {
  const keys = KINDS.flatMap((kind) =>
    Array.from({ length: eachCount }, (_, at) => [`${kind[0]}:${at}`, kind] as const),
  )
  const commands = (column: 2 | 3): string[][] =>
    keys.flatMap(([key, kind]) =>
      kind[column].map((line) => line.split(' ').map((word) => (word === 'K' ? key : word))),
    )
  return { both: commands(2), target: commands(3), listed: keys.map(([key, kind]) => `${kind[1]} ${key}`).sort() }
}
