import { describe, expect, it } from 'vitest'
import { requestBytes } from '../../../../src-main/resp/request-bytes.ts'
import { SentSummary } from '../../../../src-main/trib/operation/sent-summary.ts'
import { migrateCommand } from '../../../../src-main/trib/mover/migrate-command.ts'

function linesFor(...writes: readonly (readonly (readonly string[])[])[]): string[] {
  const summary = new SentSummary()
  for (const commands of writes) summary.add('a:1', commands)
  return summary.take()
}

describe('what an operation sent', () => {
  it('names slots by ranges, apart by what becomes of them', () => {
    const setSlots = (state: readonly string[], ...slots: readonly number[]): string[][] =>
      slots.map((slot) => ['CLUSTER', 'SETSLOT', String(slot), ...state])
    expect(
      linesFor(setSlots(['IMPORTING', 'x'], 7, 5, 6), setSlots(['IMPORTING', 'x'], 8, 12), setSlots(['NODE', 'x'], 5)),
    ).toEqual(['a:1> CLUSTER SETSLOT 5-8,12 IMPORTING x', 'a:1> CLUSTER SETSLOT 5 NODE x'])
  })

  it('leaves out what only looks', () => {
    expect(
      linesFor(
        [
          ['CLUSTER', 'NODES'],
          ['CLUSTER', 'INFO'],
        ],
        [['MGET', 'a', 'b']],
        [['ASKING'], ['EXISTS', 'a']],
        [['CONFIG', 'GET', 'maxmemory']],
      ),
    ).toEqual([])
  })

  it('counts keys, and names neither them nor their values nor passwords', () => {
    const migrate = migrateCommand({
      target: { host: 'b', port: 2 },
      keys: ['secret:1', 'secret:2'],
      timeoutMs: 5,
      credentials: { username: undefined, password: 'open sesame' },
    })
    const lines = linesFor(
      [migrate],
      [migrate],
      [['ASKING'], ['DEL', 'secret:3']],
      [['CONFIG', 'SET', 'masterauth', 'open sesame']],
    )
    expect(lines).toEqual(['a:1> MIGRATE: 4 keys', 'a:1> DEL: 1 key', 'a:1> CONFIG SET masterauth (hidden)'])
  })

  it('counts commands that are encoded already', () => {
    const summary = new SentSummary()
    const encoded = requestBytes(['RESTORE-ASKING', 'k', '0', 'value'])
    for (const form of [encoded, Buffer.from(encoded, 'latin1')])
      expect(summary.add('a:1', { encoded: form, count: 3 })).toBe(true)
    expect(summary.add('a:1', { encoded: requestBytes(['DUMP', 'k']), count: 1 })).toBe(false)
    expect(summary.add('a:1', { encoded: requestBytes(['CLUSTER', 'GETKEYSINSLOT', '1', '5']), count: 1 })).toBe(false)
    expect(summary.add('a:1', { encoded: '', count: 0 })).toBe(false)
    expect(summary.add('a:1', { encoded: requestBytes(['MGET', ...'abcdefghijkl']), count: 1 })).toBe(false)
    expect([summary.take(), summary.take()]).toEqual([['a:1> RESTORE-ASKING: 6 keys'], []])
  })

  it.each([
    [[['MIGRATE', 'b', '2', 'key', '0', '5']], 'MIGRATE: 1 key'],
    [[['RESTORE', 'KEYS', '0', 'value']], 'RESTORE: 1 key'],
    [[['EVAL', 'x']], 'EVAL: the script that hands slots over, once'],
    [
      [
        ['EVAL', 'x'],
        ['EVAL', 'y'],
      ],
      'EVAL: the script that hands slots over, 2 times',
    ],
    [[['EVALSHA', 'x']], 'EVALSHA: the script that places and drops copies, for 1 key'],
    [
      [
        ['EVALSHA', 'x'],
        ['EVALSHA', 'x'],
      ],
      'EVALSHA: the script that places and drops copies, for 2 keys',
    ],
    [[['SCRIPT', 'LOAD', 'a long text']], 'SCRIPT LOAD'],
    [
      [
        ['CLUSTER', 'NODES'],
        ['CLUSTER', 'BUMPEPOCH'],
        ['CLUSTER', 'INFO'],
      ],
      'CLUSTER BUMPEPOCH',
    ],
    [
      [
        ['DUMP', 'setslot'],
        ['DEL', 'setslot'],
      ],
      'DEL: 1 key',
    ],
  ])('sums up %j', (commands, line) => expect(linesFor(commands)).toEqual([`a:1> ${line}`]))

  it('says whether any command of a write changes something', () => {
    expect([[['DEL', 'a'], ['PING']], [['PING']]].map((commands) => new SentSummary().add('a:1', commands))).toEqual([
      true,
      false,
    ])
  })

  it('has one line for what was sent several times', () =>
    expect(linesFor([['CLUSTER', 'BUMPEPOCH']], [['CLUSTER', 'BUMPEPOCH']])).toEqual([
      'a:1> CLUSTER BUMPEPOCH (2 times)',
    ]))
})
