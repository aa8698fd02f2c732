import { beforeEach, describe, expect, it } from 'vitest'
import { lackOfStep, performStep, undoStep } from '../../../../src-main/trib/steps/step-specs.ts'
import { ownerOf } from './paper/cluster-replies.ts'
import { PaperCluster } from './paper/paper-cluster.ts'
import type { PaperNode } from './paper/paper-node.ts'
import { useStillTime } from '../../../tools/support/still-time.ts'
import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'

beforeEach(() => useStillTime({ ageMs: 1_000_000 }))

/** Its primaries serve 0-2, 3-5 and 6-8. */
function threePrimaries(): readonly [PaperCluster, PaperNode, PaperNode, PaperNode] {
  const cluster = new PaperCluster(3)
  return [cluster, ...(cluster.nodes as [PaperNode, PaperNode, PaperNode])]
}

const keyOf = (slot: number): string => `{${tagOfSlot(slot)}}:1`
const VALKEY = 'redis_version:7.2.4\r\nserver_name:valkey\r\nvalkey_version:8.1.0'

describe('slots of a new cluster', () => {
  const step = ({ nodeId }: PaperNode) =>
    ({
      do: 'add-slots',
      nodeId,
      ranges: [
        [0, 1],
        [9, 10],
      ],
    }) as const

  it('are added where they are missing, and taken away where they were added', async () => {
    const [cluster, first] = threePrimaries()
    const context = cluster.context()
    expect(await lackOfStep(step(first), context)).toBe('127.0.0.1:7001 does not serve slot 9.')
    await performStep(step(first), context)
    expect([...first.slots]).toEqual([0, 1, 2, 9, 10])
    expect(await lackOfStep(step(first), context)).toBeUndefined()
    await performStep(step(first), context)
    first.slots.delete(10)
    await undoStep(step(first), context)
    expect([...first.slots]).toEqual([2])
    await undoStep(step(first), context)
    expect(first.heard).toEqual(['ADDSLOTS 9 10', 'DELSLOTS 0 1 9'])
  })
})

describe('a node that is made the owner of slots', () => {
  const own = ({ nodeId }: PaperNode, first = 3, last = 4) =>
    ({ do: 'set-owner', nodeId, ranges: [[first, last]] }) as const

  it('has them by its own word, and by that of all others', async () => {
    const [cluster, first, second, third] = threePrimaries()
    second.slots.delete(4)
    third.isDown = true
    first.migrating.set(0, third.nodeId)
    first.importing.set(3, third.nodeId)
    expect(await lackOfStep(own(first), cluster.context())).toBe('127.0.0.1:7001 does not serve slot 3.')
    await performStep(own(first), cluster.context())
    expect([[...first.slots], [...second.slots], first.epoch]).toEqual([[0, 1, 2, 3, 4], [5], 4])
    expect([[...first.migrating.keys()], [...first.importing.keys()]]).toEqual([[0], []])
    expect(await lackOfStep(own(first), cluster.context())).toBeUndefined()
  })

  it('announces anew what is its own already, and keeps its keys', async () => {
    const [cluster, first] = threePrimaries()
    first.keysIn().set(keyOf(0), 'value')
    first.migrating.set(0, cluster.nodes[1]!.nodeId)
    await performStep(own(first, 0, 2), cluster.context())
    expect([first.allKeys, first.migrating.size, first.epoch]).toEqual([[keyOf(0)], 0, 4])
    expect(first.heard).not.toContain('DELSLOTS 0')
  })

  it('takes none from a node that has keys of them, and would delete those', async () => {
    const [cluster, first, second] = threePrimaries()
    second.keysIn().set(keyOf(4), 'value')
    await expect(performStep(own(first), cluster.context())).rejects.toMatchObject({ code: 'NEEDS_FIX' })
    expect([second.allKeys, first.heard]).toEqual([[keyOf(4)], []])
  })

  it('is the replica that has taken its place', async () => {
    const [cluster, first, second] = threePrimaries()
    const context = cluster.context()
    first.slots.clear()
    first.primaryId = second.nodeId
    await performStep(own(first, 0, 0), context)
    expect([...second.slots]).toEqual([3, 4, 5, 0])
    expect(await lackOfStep(own(first, 0, 1), context)).toBe('127.0.0.1:7002 does not serve slot 1.')
  })

  /** Packets that others sent before take a slot away again. */
  const losing = (node: PaperNode, slot: number, times: number): void =>
    node.next(
      /CLUSTER NODES/,
      () => {
        if (times > 0 && node.slots.delete(slot)) {
          node.beliefs.set(slot, '')
          times--
        }
        return undefined
      },
      Infinity,
    )

  it('claims them again when it loses one at once, up to four times', async () => {
    const [cluster, first] = threePrimaries()
    losing(first, 4, 4)
    await performStep(own(first), cluster.context())
    expect(first.slots.has(4)).toBe(true)
  })

  it('is given up after that', async () => {
    const [cluster, first] = threePrimaries()
    losing(first, 4, 5)
    await expect(performStep(own(first), cluster.context())).rejects.toMatchObject({
      code: 'COMMAND_FAILED',
      lines: ['[ERR] Node 127.0.0.1:7001 did not take its slots: slot 4 went to another node at once'],
    })
  })

  it.each([
    ['the slots', /ADDSLOTS/],
    ['a transaction', /EXEC/],
  ])('says why it refuses %s', async (_, words) => {
    const [cluster, first] = threePrimaries()
    first.next(words, new Error('ERR no'), Infinity)
    await expect(performStep(own(first), cluster.context())).rejects.toMatchObject({
      lines: ['[ERR] Node 127.0.0.1:7001 did not take its slots: ERR no'],
    })
  })

  it('says why it does not close an open slot', async () => {
    const [cluster, first] = threePrimaries()
    first.next(/SETSLOT 4 STABLE/, new Error('ERR no'))
    await expect(performStep(own(first), cluster.context())).rejects.toMatchObject({
      code: 'COMMAND_FAILED',
      lines: ['[ERR] Node 127.0.0.1:7001 replied to CLUSTER SETSLOT STABLE: ERR no'],
    })
    expect(first.slots.has(3)).toBe(false)
  })
})

describe('a node that is told who serves slots', () => {
  const tell = ({ nodeId }: PaperNode, owner: PaperNode, first = 3, last = 4) =>
    ({ do: 'tell-owner', nodeId, ownerId: owner.nodeId, ranges: [[first, last]] }) as const
  const believed = (node: PaperNode, ...slots: readonly number[]): string[] => slots.map((slot) => ownerOf(node, slot))

  it('believes it', async () => {
    const [cluster, first, second, third] = threePrimaries()
    for (const slot of [3, 4, 5]) first.beliefs.set(slot, third.nodeId)
    await performStep(tell(first, second), cluster.context())
    expect(believed(first, 3, 4, 5)).toEqual([second.nodeId, second.nodeId, third.nodeId])
  })

  it('drops its own claim, keeps its keys, and never sees a slot without an owner', async () => {
    const [cluster, first, second] = threePrimaries()
    first.keysIn().set(keyOf(1), 'value')
    await performStep(tell(first, second, 0, 1), cluster.context())
    expect([believed(first, 0, 1, 2), first.allKeys]).toEqual([
      [second.nodeId, second.nodeId, first.nodeId],
      [keyOf(1)],
    ])
    expect(first.heard.slice(2)).toEqual(['MULTI', 'DELSLOTS 1', `SETSLOT 1 NODE ${second.nodeId}`, 'EXEC'])
  })

  it('does so without a transaction where that would end the server', async () => {
    const [cluster, first, second] = threePrimaries()
    first.info = VALKEY
    first.keysIn().set(keyOf(3), 'value')
    first.slots.add(3)
    await performStep(tell(first, second, 3, 3), cluster.context())
    expect([believed(first, 3), first.allKeys, first.isDown]).toEqual([[second.nodeId], [keyOf(3)], false])
  })

  it('gives its claims up only, where it would take the slots back from an owner that does not say so yet', async () => {
    const [cluster, first, second] = threePrimaries()
    first.info = VALKEY
    await performStep(tell(first, second, 2, 3), cluster.context())
    expect([[...first.slots], believed(first, 2), first.heard]).toEqual([[0, 1], [''], ['DELSLOTS 2']])
    await performStep(tell(first, second, 2, 3), cluster.context())
    expect(first.heard).toEqual(['DELSLOTS 2'])
  })

  it('may have become a replica just now, which needs no telling', async () => {
    const [cluster, first, second] = threePrimaries()
    first.next(/SETSLOT 3/, new Error('ERR Please use SETSLOT only with masters.'))
    await performStep(tell(first, second), cluster.context())
    expect(believed(first, 4)).toEqual([second.nodeId])
  })

  it('says what it does not believe', async () => {
    const [cluster, first, second] = threePrimaries()
    first.next(/SETSLOT 4/, new Error('ERR no'))
    await expect(performStep(tell(first, second), cluster.context())).rejects.toMatchObject({
      code: 'COMMAND_FAILED',
      lines: ['[ERR] Node 127.0.0.1:7001 replied to CLUSTER SETSLOT 4 NODE: ERR no'],
    })
  })

  it('says why it does not drop its claim', async () => {
    const [cluster, first, second] = threePrimaries()
    first.keysIn().set(keyOf(1), 'value')
    first.next(/EXEC/, new Error('EXECABORT no'))
    await expect(performStep(tell(first, second, 0, 1), cluster.context())).rejects.toMatchObject({
      code: 'COMMAND_FAILED',
      lines: ['[ERR] Node 127.0.0.1:7001 did not drop its claim to 1 slot(s): EXECABORT no'],
    })
  })
})
