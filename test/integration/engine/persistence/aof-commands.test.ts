import { describe, expect, it } from 'vitest'
import { commandsOf } from '../../../../src-main/engine/persistence/aof-commands.ts'
import { readRdb } from '../../../../src-main/engine/replication/rdb/rdb-reader.ts'
import { snapshotNow } from '../../../../src-main/engine/replication/snapshot.ts'
import { Seeded } from '../../../tools/fuzz/seeded.ts'
import { drawPeopleKeys } from '../../../tools/support/people-data/people-keys.ts'
import { EmbeddedExecutor } from '../../../unit/engine/commands/differential/embedded-executor.ts'
import { DATASET } from '../replication/rdb/dataset.ts'
import { STREAM_DATASET } from '../replication/rdb/stream-dataset.ts'

const NOW_MS = 1_700_000_000_000
/** Redis's own limit: a command with more elements would hold up a server that loads it. */
const MAX_ELEMENTS = 64

type Words = readonly (string | number | Buffer)[]

function executorWith(commands: Iterable<Words>): EmbeddedExecutor {
  const executor = new EmbeddedExecutor()
  executor.clock.set(NOW_MS)
  for (const words of commands) {
    const reply = executor.run(
      words.map((word) => (Buffer.isBuffer(word) ? word.latin1Slice() : Buffer.from(String(word)).latin1Slice())),
    )
    if (reply.startsWith('-')) throw new Error(`${words.join(' ').slice(0, 100)}: ${reply}`)
  }
  return executor
}

/** What the first database holds, in the replies that clients get. */
function contentOf(executor: EmbeddedExecutor): Record<string, string> {
  const read: Readonly<Record<string, (key: string) => readonly string[][]>> = {
    string: (key) => [['GET', key]],
    list: (key) => [['LRANGE', key, '0', '-1']],
    set: (key) => [['SORT', key, 'ALPHA']],
    zset: (key) => [['ZRANGE', key, '0', '-1', 'WITHSCORES']],
    hash: (key) => [
      ['HGETALL', key],
      ['HPEXPIRETIME', key, 'FIELDS', '3', 'token', 'name', 'seen'],
    ],
    stream: (key) => [
      ['XRANGE', key, '-', '+'],
      ['XINFO', 'STREAM', key, 'FULL', 'COUNT', '0'],
    ],
  }
  return Object.fromEntries(
    [...executor.db.slots.entries()].map(({ key }) => {
      const type = executor.run(['TYPE', key]).slice(1, -2)
      return [
        key,
        [['PEXPIRETIME', key], ...read[type]!(key)]
          .map((words) => executor.run(words).replace(/radix-tree-\w+\r\n:\d+/g, ''))
          .join(''),
      ]
    }),
  )
}

/** The commands that a rewrite makes of what a node holds. */
const rewritten = (executor: EmbeddedExecutor): (readonly string[])[] =>
  [...readRdb(Buffer.from(snapshotNow({ databases: [executor.db], auxiliary: [] }), 'latin1'))].flatMap((item) => [
    ...commandsOf(item),
  ])
const asBytes = (commands: readonly (readonly string[])[]): Words[] =>
  commands.map((words) => words.map((word) => Buffer.from(word, 'latin1')))

describe('a dataset as commands', () => {
  it.each<[string, Iterable<Words>]>([
    ['values at every limit of an encoding', DATASET],
    ['streams, their groups and what is pending', STREAM_DATASET],
    [
      'data as people have it',
      drawPeopleKeys(new Seeded(4), {
        slots: [1, 2, 3],
        databases: 1,
        hasFieldExpiry: true,
        nowMs: NOW_MS,
        keyCount: 300,
      }).flatMap(({ commands }) => commands),
    ],
  ])('brings back %s', (_, commands) => {
    const before = executorWith(commands)
    const made = rewritten(before)
    expect(contentOf(executorWith(asBytes(made)))).toEqual(contentOf(before))
  })

  it.each([
    ['RPUSH', 1, (index: number) => [`${index}`]],
    ['SADD', 1, (index: number) => [`m${index}`]],
    ['HMSET', 2, (index: number) => [`f${index}`, 'x']],
    ['ZADD', 2, (index: number) => [`${index}`, `m${index}`]],
  ])('has no more than 64 elements in a %s', (name, words, elementOf) => {
    const lengthsOf = (count: number): number[] =>
      rewritten(
        executorWith([[name, 'key', ...Array.from({ length: count }, (_, index) => elementOf(index)).flat()]]),
      ).map((command) => (command.length - 2) / words)
    expect([lengthsOf(1), lengthsOf(MAX_ELEMENTS), lengthsOf(150)]).toEqual([[1], [64], [64, 64, 22]])
  })

  it('says what a function, an expiry and the expiry of a field are', () => {
    expect([...commandsOf({ kind: 'function', source: '#!lua name=lib' })]).toEqual([
      ['FUNCTION', 'LOAD', '#!lua name=lib'],
    ])
    expect([...commandsOf({ kind: 'auxiliary', name: 'ctime', text: '1' })]).toEqual([])
    const executor = executorWith([
      ['SET', 'a', '1', 'PXAT', NOW_MS + 5],
      ['HSET', 'h', 'f', '1'],
      ['HPEXPIREAT', 'h', NOW_MS + 6, 'FIELDS', 1, 'f'],
    ])
    expect(rewritten(executor).sort()).toEqual([
      ['HMSET', 'h', 'f', '1'],
      ['HPEXPIREAT', 'h', `${NOW_MS + 6}`, 'FIELDS', '1', 'f'],
      ['PEXPIREAT', 'a', `${NOW_MS + 5}`],
      ['SET', 'a', '1'],
    ])
  })
})
