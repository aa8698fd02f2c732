import { expect, it } from 'vitest'
import { surplusKeyCount } from '../../../../src-main/topology/replication/key-gap.ts'
import { fields } from '../../../tools/support/snapshots.ts'

const sample = (offset: number, keyCount: number, flushCount: number) =>
  fields({
    role: 'master',
    master_replid: 'a'.repeat(40),
    master_repl_offset: offset,
    db0: `keys=${keyCount}`,
    cmdstat_flushall: `calls=${flushCount}`,
  })

it.each([
  ['before both samples', sample(10, 100, 1), 99],
  ['between them', sample(10, 100, 0), 0],
  ['before a sample that the other has not reached', sample(21, 100, 1), 0],
  ['at an unknown time', undefined, 0],
])('counts missing keys beside a FLUSHALL %s', (_, earlier, count) => {
  expect(surplusKeyCount(sample(20, 100, 0), sample(27, 0, 1), [undefined, earlier])).toBe(count)
})
