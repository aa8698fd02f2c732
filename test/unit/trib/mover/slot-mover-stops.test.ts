import { describe, expect, it } from 'vitest'
import { moveSlots } from '../../../../src-main/trib/mover/move-slots.ts'
import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'
import { ModelCluster } from './model/model-cluster.ts'
import { failed, LOST, SILENCE } from './model/reply.ts'

const SLOTS = [1, 2, 3]
const FULL = failed("OOM command not allowed when used memory > 'maxmemory'.")
const BY_MIGRATE = { batchKeys: 100 }
/** What the journal is told last when a move has cleared up after itself. */
const CLEARED = { slots: [] }

const start = (slots: readonly number[] = SLOTS): ModelCluster => ModelCluster.start([...slots, 100])

/** Who serves each slot, as both ends say, and which slots are open at either. */
function slotsOf(
  { source, target }: ModelCluster,
  slots: readonly number[] = SLOTS,
): Record<'atSource' | 'atTarget' | 'open', number[]> {
  return {
    atSource: slots.filter((slot) => source.slots.owns(slot)),
    atTarget: slots.filter((slot) => target.slots.owns(slot)),
    open: [...new Set([...source.slots.migrating.keys(), ...target.slots.importing.keys()])].sort((a, b) => a - b),
  }
}

describe('a move that is stopped', () => {
  it('ends where no slot is open, and leaves the rest as it was', async () => {
    const slots = Array.from({ length: 70 }, (_, slot) => slot)
    const cluster = start(slots)
    const keys = cluster.fill([3, 68])
    cluster.target.when(/SETSLOT 65 IMPORTING/, () => void cluster.stop.abort())
    expect(await cluster.refusal(slots)).toMatchObject({
      code: 'CANCELLED',
      lines: ['*** Stopped at a safe point: no slot is open.'],
    })
    expect(slotsOf(cluster, slots)).toEqual({ atSource: slots.slice(64), atTarget: slots.slice(0, 64), open: [] })
    expect(new Map([...cluster.target.keys(), ...cluster.source.keys()])).toEqual(keys)
    expect(cluster.source.keysIn(68)).toHaveLength(keys.size / 2)
    expect(cluster.touched.filter(({ copies }) => copies === undefined).map((one) => one.slots)).toEqual([
      slots.slice(0, 64),
      slots.slice(64),
    ])
  })

  it('closes the slots of which no key has moved yet', async () => {
    const cluster = start()
    const keys = cluster.fill(SLOTS)
    cluster.target.when(/SETSLOT 2 IMPORTING/, () => void cluster.stop.abort())
    expect(await cluster.refusal(SLOTS)).toMatchObject({
      code: 'CANCELLED',
      lines: ['*** Stopped at a safe point: no slot is open.'],
    })
    expect(slotsOf(cluster)).toEqual({ atSource: SLOTS, atTarget: [], open: [] })
    expect(cluster.source.keys()).toEqual(keys)
  })

  it('names a slot that was half moved before, and still is', async () => {
    const cluster = start()
    cluster.fill(SLOTS)
    cluster.open([2])
    cluster.stop.abort()
    expect((await cluster.refusal(SLOTS)).lines).toEqual([
      '*** Stopped with 1 slot(s) still open from 127.0.0.1:7000 to 127.0.0.1:7001: 2. Clients reach all their keys. Resume or roll back to close them.',
    ])
  })
})

describe('a key that would stop its node for too long', () => {
  /** A quarter of 15 s, at 50 MB a ms. */
  const LIMIT = 187_500_000

  function startWithBigKey(database = 0): ModelCluster {
    const cluster = start()
    for (const { settings } of cluster.servers) settings.set('cluster-databases', '16')
    cluster.fill([1, 2])
    cluster.source.keys(database).set(`{${tagOfSlot(2)}}:big`, 'big')
    cluster.source.sizes.set(`{${tagOfSlot(2)}}:big`, LIMIT + 1)
    return cluster
  }

  it('is found if it has come to an empty slot since the move began', async () => {
    const cluster = start()
    const key = `{${tagOfSlot(2)}}:big`
    const move = { sourceId: cluster.source.nodeId, targetId: cluster.target.nodeId, slots: SLOTS }
    const context = cluster.context(BY_MIGRATE)
    const touch = () => [cluster.source.keys().set(key, 'big'), cluster.source.sizes.set(key, LIMIT + 1)]
    await expect(moveSlots(move, { ...context, touch })).rejects.toMatchObject({ code: 'BIG_KEYS' })
  })

  it.each([0, 4])('is named before any slot is opened, in database %i', async (database) => {
    const cluster = startWithBigKey(database)
    const refusal = await cluster.refusal(SLOTS, BY_MIGRATE)
    expect(refusal).toMatchObject({
      code: 'BIG_KEYS',
      lines: [
        `[ERR] Key "{${tagOfSlot(2)}}:big" (slot 2, at 127.0.0.1:7000) takes 188 MB: moving it will stop both nodes for about 3.8 s, longer than a quarter of the node timeout.`,
        '      None of these slots was moved. --move-big-keys moves them anyway, and raises the node timeout meanwhile.',
      ],
    })
    expect(cluster.target.heard.filter((command) => command.includes('SETSLOT'))).toEqual([])
    expect(cluster.touched).toHaveLength(1)
  })

  it('goes all the same where that was asked for', async () => {
    const cluster = startWithBigKey()
    await cluster.move(SLOTS, { moveBigKeys: true })
    expect(cluster.target.keys().has(`{${tagOfSlot(2)}}:big`)).toBe(true)
    expect(slotsOf(cluster)).toEqual({ atSource: [], atTarget: SLOTS, open: [] })
  })

  it('is not looked for where a node holds less than that in all', async () => {
    const cluster = start()
    cluster.fill([1])
    await cluster.move(SLOTS)
    expect(cluster.source.heard.filter((command) => command.startsWith('MEMORY'))).toEqual([])
  })
})

describe('a target whose memory is full', () => {
  const REFUSAL = {
    code: 'TARGET_REFUSES',
    lines: [
      "[ERR] Node 127.0.0.1:7001 does not take keys: OOM command not allowed when used memory > 'maxmemory'.",
      '      Its memory is full: raise maxmemory or free some memory, then continue.',
    ],
  }

  it('says so before the source sends clients to it', async () => {
    const cluster = start()
    const keys = cluster.fill(SLOTS)
    cluster.target.when(/RESTORE-ASKING slotscope:probe/, () => FULL)
    expect(await cluster.refusal(SLOTS, BY_MIGRATE)).toMatchObject(REFUSAL)
    expect(slotsOf(cluster)).toEqual({ atSource: SLOTS, atTarget: [], open: [] })
    expect(cluster.source.keys()).toEqual(keys)
    expect(cluster.touched.map((one) => one.slots)).toEqual([SLOTS, SLOTS])
  })

  it('keeps slots open that were half moved before: clients are sent there for their keys', async () => {
    const cluster = start()
    cluster.fill(SLOTS)
    cluster.open([2])
    cluster.target.when(/RESTORE-ASKING slotscope:probe/, () => FULL)
    expect(await cluster.refusal(SLOTS, BY_MIGRATE)).toMatchObject(REFUSAL)
    expect(slotsOf(cluster)).toEqual({ atSource: SLOTS, atTarget: [], open: [2] })
    expect([...cluster.target.slots.importing.keys()]).toEqual([2])
  })

  it('is not tried with a key if the keys that were counted have expired since', async () => {
    const cluster = start()
    cluster.fill([2])
    cluster.target.when(/SETSLOT 3 IMPORTING/, () => void cluster.source.keys().clear())
    await cluster.move(SLOTS, BY_MIGRATE)
    expect(cluster.source.heardOf(/^DUMP/)).toEqual([])
    expect(slotsOf(cluster)).toEqual({ atSource: [], atTarget: SLOTS, open: [] })
  })

  it('is given the slots that it has got whole, and no others', async () => {
    const cluster = start()
    const keys = cluster.fill(SLOTS)
    cluster.target.when(new RegExp(`RESTORE-ASKING \\{${tagOfSlot(3)}\\}`), () => FULL)
    expect(await cluster.refusal(SLOTS)).toMatchObject(REFUSAL)
    expect(slotsOf(cluster)).toEqual({ atSource: [3], atTarget: [1, 2], open: [] })
    expect(cluster.source.keys().size).toBe(cluster.source.keysIn(3).length)
    expect(new Map([...cluster.target.keys(), ...cluster.source.keys()])).toEqual(keys)
    expect(
      cluster.events.flatMap((event) => (event.kind === 'slot-moved' ? [[event.slot, event.keyCount]] : [])),
    ).toEqual([
      [1, keys.size / 3],
      [2, keys.size / 3],
    ])
  })
})

describe('a node that refuses the change of a slot', () => {
  it('stops that slot alone where it is the source, and the others arrive', async () => {
    const cluster = start()
    const keys = cluster.fill(SLOTS)
    cluster.source.when(/SETSLOT 2 MIGRATING/, () => failed("ERR I'm not the owner of hash slot 2"))
    expect(await cluster.refusal(SLOTS, BY_MIGRATE)).toMatchObject({
      code: 'MOVE_FAILED',
      lines: ["[ERR] Node 127.0.0.1:7000 refused the change of slot 2: ERR I'm not the owner of hash slot 2"],
    })
    expect(slotsOf(cluster)).toEqual({ atSource: [2], atTarget: [1, 3], open: [] })
    expect(cluster.source.keys().size).toBe(keys.size / 3)
    expect(cluster.touched.at(-1)).toEqual(CLEARED)
  })

  it('leaves the slot open at the target if that has a key of it, which would be forgotten otherwise', async () => {
    const cluster = start()
    cluster.target.keys().set(`{${tagOfSlot(2)}}:stray`, 'value')
    cluster.source.when(/SETSLOT \d+ MIGRATING/, () => failed('ERR no'), 3)
    expect((await cluster.refusal(SLOTS, BY_MIGRATE)).lines).toEqual([
      '[ERR] Node 127.0.0.1:7000 refused the change of slot 1: ERR no',
    ])
    expect(slotsOf(cluster)).toEqual({ atSource: SLOTS, atTarget: [], open: [2] })
  })

  it('leaves no slot open that the target had set before', async () => {
    const cluster = start()
    cluster.target.when(/SETSLOT 3 IMPORTING/, () => failed('ERR not now'))
    expect(await cluster.refusal(SLOTS)).toMatchObject({ code: 'MOVE_FAILED' })
    expect(slotsOf(cluster)).toEqual({ atSource: SLOTS, atTarget: [], open: [] })
  })

  it('closes neither a half-moved slot, whose keys clients must find at the target, nor the one that was refused', async () => {
    const cluster = start()
    cluster.open([2])
    cluster.target.when(/SETSLOT 3 IMPORTING/, () => failed('ERR not now'))
    await cluster.refusal(SLOTS)
    expect(cluster.target.heard.filter((command) => command.endsWith('STABLE'))).toEqual(['CLUSTER SETSLOT 1 STABLE'])
  })

  it.each(['IMPORTING', 'NODE'])('is named when it is the target that does not set %s', async (state) => {
    const cluster = start()
    cluster.target.when(new RegExp(`SETSLOT 3 ${state}`), () => failed('ERR not now'))
    expect(await cluster.refusal(SLOTS)).toMatchObject({
      code: 'MOVE_FAILED',
      lines: ['[ERR] Node 127.0.0.1:7001 refused the change of slot 3: ERR not now'],
    })
    expect(cluster.source.slots.owns(3)).toBe(true)
  })

  it('is told of while the next slots are on their way already', async () => {
    const slots = Array.from({ length: 70 }, (_, slot) => slot)
    const cluster = start(slots)
    cluster.target.when(/SETSLOT 3 NODE/, () => failed('ERR not now'))
    expect((await cluster.refusal(slots)).lines).toEqual([
      '[ERR] Node 127.0.0.1:7001 refused the change of slot 3: ERR not now',
    ])
    expect(slotsOf(cluster, slots.slice(64))).toEqual({
      atSource: slots.slice(64),
      atTarget: [],
      open: slotsOf(cluster, []).open.filter((slot) => slot < 64),
    })
  })
})

describe('a source that is lost', () => {
  it('while it hands a copied slot over has the keys alone again, and the journal says where nobody knows', async () => {
    const cluster = start()
    const keys = cluster.fill([2])
    cluster.source.when(/^EVAL/, () => LOST)
    await expect(cluster.move(SLOTS)).rejects.toMatchObject({ reason: 'lost' })
    expect(cluster.source.keys()).toEqual(keys)
    expect(cluster.target.keys()).toEqual(new Map())
    const copies = {
      copiesAt: cluster.target.nodeId,
      ownerRun: '1',
      ownerEpoch: expect.stringMatching(/^\d+$/) as string,
    }
    expect(cluster.touched).toEqual([
      { slots: SLOTS },
      { slots: SLOTS, copies },
      { slots: SLOTS, copies: { ...copies, unanswered: [[2, 2]] } },
      CLEARED,
    ])
  })

  it('while it sends a key has it no longer, if the target has it', async () => {
    const cluster = start()
    const keys = cluster.fill([2])
    const { source, target } = cluster
    const [key] = source.keysIn(2)
    source.when(/^MIGRATE/, () => {
      target.keys().set(key!, keys.get(key!)!)
      return LOST
    })
    await expect(cluster.move(SLOTS, BY_MIGRATE)).rejects.toMatchObject({ reason: 'lost' })
    expect(target.keys()).toEqual(new Map([[key, keys.get(key!)]]))
    expect(source.keys().size).toBe(keys.size - 1)
    expect(JSON.stringify(cluster.touched)).not.toContain('unanswered')
    await cluster.move(SLOTS, BY_MIGRATE)
    expect(target.keys()).toEqual(keys)
    expect(slotsOf(cluster)).toEqual({ atSource: [], atTarget: SLOTS, open: [] })
  })
})

describe('a key with another value at the target', () => {
  it('stops the move, and both values stay', async () => {
    const cluster = start()
    const key = `{${tagOfSlot(2)}}:key`
    cluster.source.keys().set(key, 'of the source')
    cluster.target.keys().set(key, 'of the target')
    expect(await cluster.refusal(SLOTS)).toMatchObject({ code: 'BUSY_KEYS' })
    expect([cluster.source.keys().get(key), cluster.target.keys().get(key)]).toEqual(['of the source', 'of the target'])
    expect(cluster.touched).not.toContainEqual(CLEARED)
  })
})

it('a move that backs out closes only slots that it opened in vain', async () => {
  const cluster = start()
  cluster.fill([2, 3])
  cluster.target.slots.owners.set(1, cluster.target.nodeId)
  cluster.target.when(new RegExp(`RESTORE-ASKING \\{${tagOfSlot(3)}\\}`), () => FULL)
  await cluster.refusal(SLOTS)
  expect(cluster.target.heardOf(/STABLE/)).toEqual(['CLUSTER SETSLOT 3 STABLE'])
})

it('slots without an answer are journalled as ranges, in whichever order they went', async () => {
  const cluster = start()
  cluster.fill(SLOTS)
  cluster.source.when(/^EVAL/, () => SILENCE, 2)
  cluster.source.when(/^EVAL/, () => LOST)
  await cluster.refusal([3, 1, 2])
  expect([cluster.touched[2]!.copies, cluster.target.keys().size]).toMatchObject([{ unanswered: [[1, 3]] }, 0])
})

it('a move that is stopped tells of a failure in its last slots, and not of a safe point', async () => {
  const slots = Array.from({ length: 70 }, (_, slot) => slot)
  const cluster = start(slots)
  cluster.target.when(/SETSLOT 65 IMPORTING/, () => void cluster.stop.abort())
  cluster.target.when(/SETSLOT 3 NODE/, () => failed('ERR not now'))
  expect(await cluster.refusal(slots)).toMatchObject({ code: 'MOVE_FAILED' })
})
