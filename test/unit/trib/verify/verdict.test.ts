import { describe, expect, it } from 'vitest'
import { keySlot } from '../../../../src-main/shared/key-slot.ts'
import type { SampledKey } from '../../../../src-main/trib/key-sample.ts'
import { readingOf } from '../../../../src-main/trib/verify/activity.ts'
import { firstReading, withReading, type NodeActivity } from '../../../../src-main/trib/verify/activity-log.ts'
import type { NodeSnapshot, Snapshot } from '../../../../src-main/trib/verify/snapshot.ts'
import { judge, unexplainedChanges, type Evidence } from '../../../../src-main/trib/verify/verdict.ts'

const NOW_MS = 1_000_000
const SLOT = keySlot('b')
const KEY: SampledKey = { database: 0, key: '{b}1', type: 'hash' }
const GONE: SampledKey = { ...KEY, type: 'none' }

function snapshot(counts: Record<number, number>, node: Partial<NodeSnapshot> = {}): Snapshot {
  return {
    nodes: [
      {
        nodeId: 'a',
        name: 'a:1',
        keyCount: 0,
        servesSlots: true,
        strayCount: 0,
        hiddenCount: 0,
        libraries: [],
        ...node,
      },
    ],
    counts: Object.entries(counts).map(([slot, count]) => [Number(slot), count]),
    sharedSlots: [],
    sample: [],
  }
}

/** A primary whose INFO was this at the snapshot, and is that now. */
function counted(
  now: string,
  {
    earlier = '',
    isAfterCrash = false,
    ...more
  }: { earlier?: string; isAfterCrash?: boolean } & Partial<NodeActivity> = {},
): NodeActivity[] {
  const read = (fields: string, atMs: number) =>
    readingOf(`run_id:1\nrole:master\n${fields.replaceAll(' ', '\n')}`, atMs)
  return [
    withReading({ ...firstReading('a:1', read(earlier, NOW_MS - 1000)), ...more }, read(now, NOW_MS), isAfterCrash),
  ]
}

const BEFORE = snapshot({ [SLOT]: 100, 7: 100 })
const outcomeOf = (evidence: Partial<Evidence>): string =>
  judge({ before: BEFORE, after: BEFORE, found: [], activity: counted(''), nowMs: NOW_MS, ...evidence }).outcome

describe('slots that have shrunk by three keys each', () => {
  const after = snapshot({ [SLOT]: 97, 7: 97, 8: 500 })

  it.each([
    ['nothing was counted, whatever other slots have gained', counted(''), 'failed'],
    ['six keys expired', counted('expired_keys:6'), 'verified'],
    ['a module removed six elements', counted('cmdstat_VREM:calls=6'), 'verified'],
    ['five keys expired', counted('expired_keys:5'), 'failed'],
    ['six keys had expired before', counted('expired_keys:6', { earlier: 'expired_keys:6' }), 'failed'],
    ['clients popped four times and deleted twice', counted('cmdstat_lpop:calls=4 cmdstat_unlink:calls=2'), 'verified'],
    ['clients only wrote', counted('cmdstat_set:calls=900 cmdstat_hset:calls=900'), 'failed'],
    ['two DEL may have named three keys each', counted('cmdstat_del:calls=2'), 'unsure'],
    ['one DEL, which reaches one slot', counted('cmdstat_del:calls=1'), 'failed'],
    ['each DEL was trib’s own', counted('cmdstat_del:calls=6', { ownDeletes: 6 }), 'failed'],
    ['nobody knows whose each DEL was', counted('cmdstat_del:calls=6', { isAfterCrash: true }), 'unsure'],
    ['clients set expiries, which may have passed', counted('cmdstat_pexpireat:calls=6'), 'unsure'],
    [
      'an atomic migration set them',
      counted('cmdstat_pexpireat:calls=6 cmdstat_cluster|syncslots:calls=3', { isTarget: true }),
      'failed',
    ],
    [
      'clients deleted plenty, but the node dropped what it was sent',
      counted('cmdstat_del:calls=900 unexpected_error_replies:1'),
      'failed',
    ],
    ['the node was flushed', counted('cmdstat_flushall:calls=1'), 'failed'],
    ['the node restarted, and clients never deleted', counted('run_id:2'), 'failed'],
    [
      'the node restarted, and clients used to delete',
      counted('run_id:2', { earlier: 'cmdstat_del:calls=6000' }),
      'unsure',
    ],
    ['this user may not read INFO', [], 'unsure'],
  ])('when %s', (_, activity, outcome) => expect(outcomeOf({ after, activity })).toBe(outcome))

  it('are named', () => {
    expect(judge({ before: BEFORE, after, found: [], activity: counted(''), nowMs: NOW_MS })).toMatchObject({
      fewerCount: 6,
      slots: [7, SLOT],
    })
  })
})

it.each([
  ['hash', 'unsure'],
  ['string', 'failed'],
])('hashes with expiring fields explain only missing hashes: %s', (type, outcome) => {
  const before = { ...BEFORE, sample: [{ ...KEY, type }] }
  const activity = counted('db0:keys=900,expires=0,subexpiry=500 cmdstat_hexpire:calls=500')
  expect(outcomeOf({ before, after: snapshot({ [SLOT]: 99, 7: 100 }), found: [GONE], activity })).toBe(outcome)
})

it.each([
  [60, 'unsure'],
  [20, 'failed'],
])('renewed expiries explain a quarter of the keys at most: %i of 100 left in a slot', (leftCount, outcome) => {
  expect(
    outcomeOf({ after: snapshot({ [SLOT]: leftCount, 7: 100 }), activity: counted('cmdstat_expire:calls=2000') }),
  ).toBe(outcome)
})

it('a target that refused commands of an atomic migration fails, although no key is missing', () => {
  expect(
    outcomeOf({
      activity: counted('cmdstat_cluster|syncslots:calls=3 unexpected_error_replies:1', { isTarget: true }),
    }),
  ).toBe('failed')
})

it('deleting commands prove little after a restart, unless the operation has asked for that', () => {
  const activity = counted('run_id:2 cmdstat_del:calls=5000')
  expect([
    outcomeOf({ after: snapshot({ [SLOT]: 90, 7: 100 }), activity }),
    outcomeOf({ after: snapshot({ 7: 100 }), activity }),
  ]).toEqual(['unsure', 'failed'])
  const planned = (counts: Record<number, number>, nodes: NodeActivity[]) =>
    outcomeOf({ after: snapshot(counts), activity: nodes, changesPrimaries: true })
  const handedOver = counted('run_id:2 role:slave cmdstat_del:calls=5000')
  expect([planned({ [SLOT]: 90, 7: 100 }, handedOver), planned({ 7: 100 }, handedOver)]).toEqual(['verified', 'unsure'])
  // A primary that comes back with its slots was not restarted by the plan.
  expect([planned({ [SLOT]: 90, 7: 100 }, activity), planned({ 7: 100 }, activity)]).toEqual(['unsure', 'failed'])
})

it('half of the keys are too many to go without counters', () => {
  expect(outcomeOf({ after: snapshot({ 7: 100 }), activity: [] })).toBe('failed')
})

it('keys that a server drops unseen may have been due only if it has fewer with an expiry', () => {
  const [after, earlier] = [snapshot({ [SLOT]: 98, 7: 100 }), 'db0:keys=200,expires=50']
  expect(
    [48, 50].map((count) => outcomeOf({ after, activity: counted(`db0:keys=198,expires=${count}`, { earlier }) })),
  ).toEqual(['unsure', 'failed'])
})

describe('a key of the sample', () => {
  const sampled = (key: SampledKey, found: SampledKey | undefined, activity = counted('')): string =>
    outcomeOf({ before: { ...BEFORE, sample: [key] }, found: [found], activity })

  it('is missed although a new key makes up the count', () => expect(sampled(KEY, GONE)).toBe('failed'))
  it('has not expired just because others have', () =>
    expect(sampled(KEY, GONE, counted('expired_keys:9'))).toBe('failed'))
  it('may go when its time has come', () => expect(sampled({ ...KEY, endsAtMs: NOW_MS - 1 }, GONE)).toBe('verified'))

  it.each([
    [{ type: 'string' }, 'failed'],
    [{ endsAtMs: undefined }, 'failed'],
    [{ endsAtMs: 9 * NOW_MS }, 'failed'],
    [{ endsAtMs: 2 * NOW_MS + 500 }, 'verified'],
  ])('keeps its type and expiry unless clients write: %o', (change, outcome) => {
    const key = { ...KEY, endsAtMs: 2 * NOW_MS }
    expect([
      sampled(key, { ...key, ...change }),
      sampled(key, { ...key, ...change }, counted('cmdstat_set:calls=1')),
    ]).toEqual([outcome, 'verified'])
  })

  const MANY = Array.from({ length: 40 }, (_, i) => ({ ...KEY, key: `{b}${i}` }))

  it.each([
    [4, 'verified'],
    [5, 'unsure'],
  ])('is excused by other keys that were written and expired only if few are gone: %i', (count, outcome) => {
    expect(
      outcomeOf({
        before: { ...BEFORE, sample: MANY },
        found: MANY.map((key, i) => (i < count ? GONE : key)),
        activity: counted('cmdstat_set:calls=900 expired_keys:900'),
      }),
    ).toBe(outcome)
  })

  it('is compared although an atomic migration has written', () => {
    const sample = MANY.map((key) => ({ ...key, endsAtMs: 9 * NOW_MS }))
    const changedCount = (activity: NodeActivity[]): number =>
      unexplainedChanges({ before: { ...BEFORE, sample }, after: BEFORE, found: MANY, activity, nowMs: NOW_MS }).length
    expect(
      [
        counted('cmdstat_set:calls=900 cmdstat_cluster|syncslots:calls=3', { isTarget: true }),
        counted('cmdstat_set:calls=900'),
      ].map(changedCount),
    ).toEqual([40, 0])
  })

  it('is not excused outright if all of its type are gone', () => {
    const sample = [1, 2, 3, 4, 5].map((i) => ({ ...KEY, key: `{b}${i}` }))
    expect(
      outcomeOf({
        before: { ...BEFORE, sample },
        found: sample.map(() => GONE),
        activity: counted('cmdstat_del:calls=900'),
      }),
    ).toBe('unsure')
  })
})

it('no key may be left out of the clients’ reach, and after fix none may stay there', () => {
  const strays = snapshot({ [SLOT]: 100, 7: 100 }, { strayCount: 2 })
  expect([
    outcomeOf({ after: strays }),
    outcomeOf({ before: strays, after: strays }),
    outcomeOf({ before: strays, after: strays, strays: 'none' }),
  ]).toEqual(['failed', 'verified', 'failed'])
})

it('a function library stays unless somebody deletes it', () => {
  const before = snapshot({}, { libraries: ['one'] })
  expect(
    [counted(''), counted('cmdstat_function|delete:calls=1')].map((activity) => outcomeOf({ before, activity })),
  ).toEqual(['failed', 'verified'])
})

it('a node that has left the cluster may drop a library that another has', () => {
  const before = snapshot({}, { libraries: ['one'] })
  const nodes = [
    { ...before.nodes[0]!, servesSlots: false, libraries: [] },
    { ...before.nodes[0]!, nodeId: 'b' },
  ]
  expect([nodes, nodes.slice(0, 1)].map((left) => outcomeOf({ before, after: { ...before, nodes: left } }))).toEqual([
    'verified',
    'failed',
  ])
})

it('evictions after a failover do not count again as the old primary’s deletions', () => {
  const [old] = counted('role:slave cmdstat_del:calls=3')
  const [promoted] = counted('evicted_keys:3', { earlier: 'role:slave' })
  expect(
    [3, 6].map((count) => outcomeOf({ after: snapshot({ [SLOT]: 100 - count, 7: 100 }), activity: [old!, promoted!] })),
  ).toEqual(['verified', 'failed'])
})

it('a few DEL commands do not excuse half of the keys of a node that has restarted', () => {
  const after = snapshot({ 7: 100 })
  expect(
    ['', 'run_id:2'].map((restart) => outcomeOf({ after, activity: counted(`${restart} cmdstat_del:calls=2`) })),
  ).toEqual(['unsure', 'failed'])
})
