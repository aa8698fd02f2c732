import { describe, expect, it } from 'vitest'
import type { NodeLabel } from '../../../src-main/topology/connections/connections-data.ts'
import type { Outcome } from '../../../src-main/keys/bulk/bulk-data.ts'
import { Ledger } from '../../../src-main/keys/bulk/ledger.ts'

const node = (port: number): NodeLabel => ({
  nodeId: String(port),
  host: '127.0.0.1',
  port,
  role: 'primary',
  shard: 'A',
  colorIndex: 0,
})
const NONE = { done: 0, gone: 0, skipped: 0, failed: 0, unknown: 0 }

describe('the ledger of a job', () => {
  it.each<[Outcome, Outcome, Outcome]>([
    ['done', 'gone', 'done'],
    ['done', 'done', 'done'],
    ['unknown', 'failed', 'unknown'],
    ['unknown', 'skipped', 'unknown'],
    ['unknown', 'done', 'done'],
    ['failed', 'done', 'done'],
    ['failed', 'unknown', 'unknown'],
  ])('counts a key that was %s and then %s once, as %s', (first, second, counted) => {
    const ledger = new Ledger()
    ledger.record('k', node(1), { outcome: first })
    ledger.record('k', node(2), { outcome: second })
    expect([ledger.total, ledger.entries(0, 9).map(({ outcome }) => outcome), ledger.unlistedCount]).toEqual([
      { ...NONE, [counted]: 1 },
      counted === 'done' ? [] : [counted],
      0,
    ])
  })

  it('hands out a key again only if it has failed', () => {
    const ledger = new Ledger()
    expect(['a', 'a', 'b'].map((key) => ledger.take(key))).toEqual([true, false, true])
    ledger.record('a', node(1), { outcome: 'done' })
    ledger.record('b', node(1), { outcome: 'failed' })
    expect(['a', 'b'].map((key) => ledger.take(key))).toEqual([false, true])
  })

  it('goes on counting beyond its limits, and says so', () => {
    const ledger = new Ledger({ memoryBytes: 200, failures: 2, others: 1 })
    for (const key of 'abcde') ledger.record(key, node(1), { outcome: 'skipped' })
    for (const key of 'vwxyz') ledger.record(key, node(1), { outcome: 'failed' })
    expect([
      ledger.total,
      ledger.entries(0, 9).map(({ key }) => key),
      ledger.unlistedCount,
      ledger.hasForgotten,
    ]).toEqual([{ ...NONE, skipped: 5, failed: 5 }, ['v', 'w', 'a'], 7, true])
  })
})
