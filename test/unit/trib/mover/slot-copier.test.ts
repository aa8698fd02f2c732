import { beforeEach, describe, expect, it } from 'vitest'
import { keySlot } from '../../../../src-main/shared/key-slot.ts'
import type { MoveMeter } from '../../../../src-main/trib/mover/move-meter.ts'
import { canCopySlots, SlotCopier } from '../../../../src-main/trib/mover/slot-copier.ts'
import { DataCluster } from './data/data-cluster.ts'
import type { DataServer } from './data/data-server.ts'
import { writeTexts } from './data/people.ts'
import { array, bulk, failed, integer } from './data/replies.ts'

/** More than are copied at the same time. */
const TAGS = Array.from({ length: 30 }, (_, i) => `user:${i}`)
const SLOTS = TAGS.map(keySlot)
const KEYS = 3

let cluster: DataCluster
let source: DataServer
let target: DataServer
let opened: Set<number>
/** What the meter was asked for, and told of. */
let metered: { readonly admitted: number[]; readonly moved: number[] }

beforeEach(() => {
  cluster = DataCluster.start(SLOTS)
  ;({ source, target } = cluster)
  opened = new Set()
  metered = { admitted: [], moved: [] }
  for (const tag of TAGS) writeTexts(source, tag, KEYS)
  for (const slot of SLOTS) target.importing.set(slot, source.nodeId)
})

async function copier(mostKeysPerSecond?: number): Promise<SlotCopier> {
  const meter = {
    mostKeysPerSecond,
    admit: async (count: number) => metered.admitted.push(count),
    keysMoved: (count: number) => metered.moved.push(count),
  }
  const ends = {
    ...(await cluster.ends()),
    clockDifferenceMs: 0,
    onEvent: () => undefined,
    guard: { confirm: async () => undefined, received: () => undefined },
    onUnanswered: () => undefined,
  }
  return new SlotCopier(ends, cluster.context({ meter: meter as unknown as MoveMeter }))
}

const withCount = (keyCount: number) => SLOTS.map((slot) => ({ slot, keyCount }))
const copy = async (slots = withCount(KEYS)): Promise<void> => (await copier()).copy(slots, opened)
const readSlots = (): number => source.heard.filter((command) => command.startsWith('CLUSTER GETKEYSINSLOT')).length

describe('slots are copied', () => {
  it('all of them, at the pace that the meter gives', async () => {
    await copy()
    expect([...opened].sort()).toEqual([...SLOTS].sort())
    expect([source.db.size, target.db.size]).toEqual([0, KEYS * SLOTS.length])
    expect(metered).toEqual({ admitted: SLOTS.map(() => KEYS), moved: SLOTS.map(() => KEYS) })
  })

  it('but for empty ones, those with very many keys, and those of which the target has some', async () => {
    const [empty, full, large, busy] = SLOTS as [number, number, number, number]
    target.run('SET', `{${TAGS[3]}}:of the target`, '1')
    await copy([
      { slot: empty, keyCount: 0 },
      { slot: full, keyCount: 5000 },
      { slot: large, keyCount: 25_001 },
      { slot: busy, keyCount: KEYS },
    ])
    expect([...opened]).toEqual([full])
    expect([...source.migrating.keys()]).toEqual([full])
    expect(target.keysIn(busy)).toHaveLength(1)
  })

  it('nobody is asked where none would be', async () => {
    await copy(withCount(0))
    expect([...source.heard, ...target.heard]).toEqual([])
  })

  it('although clients keep changing one', async () => {
    const [busy] = SLOTS as [number]
    const keys = writeTexts(source, TAGS[0]!, 9)
    let turn = 0
    source.when(
      new RegExp(`^EVAL[^]* ${busy} ${target.nodeId}`),
      () => void source.run('SET', keys[turn++]!, 'changed'),
      5,
    )
    await copy(SLOTS.map((slot) => ({ slot, keyCount: slot === busy ? keys.length : KEYS })))
    expect(opened).toEqual(new Set(SLOTS.slice(1)))
    expect([source.keysIn(busy).length, target.keysIn(busy).length]).toEqual([keys.length, 0])
  })
})

it.each([
  [3, 24],
  [1000, 6],
  [5000, 3],
])('of slots with %i keys, %i are under way at a time', async (keyCount, laneCount) => {
  let begunCount = 0
  source.when(/^EVAL/, () => void (begunCount = metered.admitted.length))
  await copy(withCount(keyCount))
  expect(begunCount).toBe(laneCount)
})

describe('crowded slots', () => {
  const CROWD = 6000
  const [ordinary] = SLOTS.slice(-1) as [number]
  const slots = SLOTS.map((slot) => ({ slot, keyCount: slot === ordinary ? KEYS : CROWD }))
  beforeEach(() => source.when(/^MEMORY USAGE/, () => integer(60), Infinity))

  it('are copied if they hold short strings', async () => {
    await copy(slots)
    expect(opened).toEqual(new Set(SLOTS))
  })

  it('are not copied if the throttle allows fewer keys in a second', async () => {
    await (await copier(KEYS)).copy(slots, opened)
    expect([[...opened], metered.admitted]).toEqual([[ordinary], [KEYS]])
  })

  it('are not copied where keys expire, and not tried again; other slots still are', async () => {
    source.run('EXPIRE', source.keysIn(ordinary)[0]!, '100')
    const one = await copier()
    await one.copy(slots.slice(0, -1), opened)
    await one.copy(slots, opened)
    expect([[...opened], metered.admitted, target.db.size]).toEqual([[ordinary], [CROWD, CROWD, CROWD, KEYS], KEYS])
  })
})

describe('no slot is copied from a source that', () => {
  it('is Valkey, which would end over a slot that is opened in a script', async () => {
    expect(await canCopySlots((await cluster.ends()).target)).toBe(true)
    source.facts = 'redis_version:7.2.4\r\nserver_name:valkey\r\nvalkey_version:8.0.1\r\n'
    expect(await canCopySlots((await cluster.ends()).source)).toBe(false)
    await copy()
    expect([opened.size, source.db.size]).toEqual([0, KEYS * SLOTS.length])
  })

  it('has several databases, of which a script would see one', async () => {
    source.when(/^CONFIG GET cluster-databases/, () => array(['cluster-databases', '16']))
    expect(await canCopySlots((await cluster.ends()).source)).toBe(false)
  })

  it.each([
    ['client-output-buffer-limit', 'normal 8388608 0 0 slave 0 0 0 pubsub 0 0 0'],
    ['maxmemory-clients', '4194304'],
    ['maxmemory-clients', '5%'],
  ])('closes connections whose replies pile up: %s %s', async (name, value) => {
    source.when(new RegExp(`^CONFIG GET ${name}$`), () => array([name, value]))
    await copy()
    expect([opened.size, readSlots()]).toEqual([0, 0])
  })

  it('refuses scripts: after the first slots it is not tried any more', async () => {
    source.when(/^EVAL/, () => failed('NOPERM this user has no permissions to run the EVAL command'), 99)
    const one = await copier()
    await one.copy(withCount(KEYS), opened)
    const asked = readSlots()
    expect(asked).toBeLessThan(SLOTS.length)
    await one.copy(withCount(KEYS), opened)
    expect(readSlots()).toBe(asked)
    expect(opened.size).toBe(0)
    expect([source.db.size, target.db.size]).toEqual([KEYS * SLOTS.length, 0])
  })
})

describe('a target that takes no keys', () => {
  it('for good, as its memory is full, is named with what to do; nothing is lost, and no more slots are tried', async () => {
    const refusal = "OOM command not allowed when used memory > 'maxmemory'."
    target.when(/^RESTORE/, () => failed(refusal), 99)
    await expect(copy()).rejects.toMatchObject({
      code: 'TARGET_REFUSES',
      lines: [
        `[ERR] Node 127.0.0.1:7002 does not take keys: ${refusal}`,
        '      Its memory is full: raise maxmemory or free some memory, then continue.',
      ],
    })
    expect(readSlots()).toBeLessThan(SLOTS.length)
    expect([source.db.size, target.db.size]).toEqual([KEYS * SLOTS.length, 0])
  })

  it('that could be taken back, as it forbids ASKING, gets no copy', async () => {
    target.when(/^ASKING/, () => failed('NOPERM this user has no permissions'), 99)
    await copy()
    expect([opened.size, readSlots()]).toEqual([0, 0])
  })

  it('unseen, as a client waits there, gets no copy', async () => {
    target.when(/^INFO clients/, () => bulk('# Clients\r\nblocked_clients:1\r\n'))
    await copy()
    expect([opened.size, readSlots()]).toEqual([0, 0])
  })

  it('for another reason has them by MIGRATE, which says more', async () => {
    target.when(/^RESTORE/, () => failed('NOPERM this user has no permissions'), 99)
    await copy()
    expect(opened.size).toBe(0)
    expect(readSlots()).toBeLessThan(SLOTS.length)
  })
})

it('a connection that is lost ends it, and those that were opened before are known', async () => {
  let evals = 0
  source.when(/^EVAL/, () => (++evals === 4 ? 'lost' : undefined), 99)
  await expect(copy()).rejects.toMatchObject({ reason: 'lost' })
  expect(opened.size).toBe(3)
  expect([...source.migrating.keys()].sort()).toEqual([...opened].sort())
})
