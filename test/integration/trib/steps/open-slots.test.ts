import { beforeEach, describe, expect, it } from 'vitest'
import { keySlot } from '../../../../src-main/shared/key-slot.ts'
import { performStep, undoStep } from '../../../../src-main/trib/steps/step-specs.ts'
import { Seeded } from '../../../tools/fuzz/seeded.ts'
import { drawPeopleKeys } from '../../../tools/support/people-data/people-keys.ts'
import { PaperCluster } from '../../../unit/trib/steps/paper/paper-cluster.ts'
import type { PaperNode } from '../../../unit/trib/steps/paper/paper-node.ts'
import { useStillTime } from '../../../tools/support/still-time.ts'

beforeEach(() => useStillTime({ ageMs: 1_000_000 }))

/** Its primaries serve 0-2, 3-5 and 6-8. */
function threePrimaries(): readonly [PaperCluster, PaperNode, PaperNode, PaperNode] {
  const cluster = new PaperCluster(3)
  return [cluster, ...(cluster.nodes as [PaperNode, PaperNode, PaperNode])]
}

describe('opening a slot', () => {
  const open = (slot: number, node: PaperNode, state: 'migrating' | 'importing', peer: PaperNode) =>
    ({ do: 'open-slot', slot, nodeId: node.nodeId, state, peerId: peer.nodeId }) as const

  it('lets its owner send clients on, and is taken back', async () => {
    const [cluster, first, second] = threePrimaries()
    const step = open(0, first, 'migrating', second)
    await performStep(step, cluster.context())
    expect([...first.migrating]).toEqual([[0, second.nodeId]])
    await undoStep(step, cluster.context())
    expect(first.migrating.size).toBe(0)
  })

  it.each([3, 5])('lets another import it from its owner: slot %i', async (slot) => {
    const [cluster, first, second] = threePrimaries()
    await performStep(open(slot, first, 'importing', second), cluster.context())
    expect(first.heard).toEqual([`SETSLOT ${slot} IMPORTING ${second.nodeId}`])
    await undoStep(open(slot, first, 'importing', second), cluster.context())
    expect(first.importing.size).toBe(0)
  })

  it('waits until the importer has heard who the owner is', async () => {
    const [cluster, first, second] = threePrimaries()
    second.slots.add(20)
    first.beliefs.set(4, '')
    let looks = 0
    first.next(
      /CLUSTER NODES/,
      () => {
        if (++looks === 50) first.beliefs.clear()
        return undefined
      },
      50,
    )
    await performStep(open(4, first, 'importing', second), cluster.context())
    expect([looks, first.heard]).toEqual([50, [`SETSLOT 4 IMPORTING ${second.nodeId}`]])
  })

  it('tells the importer where gossip does not', async () => {
    const [cluster, first, second, third] = threePrimaries()
    first.beliefs.set(4, third.nodeId)
    const startedAt = performance.now()
    await performStep(open(4, first, 'importing', second), cluster.context())
    expect([first.beliefs.get(4), first.importing.get(4)]).toEqual([second.nodeId, second.nodeId])
    expect(performance.now() - startedAt).toBe(2000)
  })

  it('goes by who has taken the place of a primary', async () => {
    const [cluster, first, second, third] = threePrimaries()
    const context = cluster.context()
    second.slots.clear()
    second.primaryId = third.nodeId
    await performStep(open(0, first, 'migrating', second), context)
    expect(first.migrating.get(0)).toBe(third.nodeId)
  })

  it('says why it is refused', async () => {
    const [cluster, first, second] = threePrimaries()
    await expect(performStep(open(4, first, 'migrating', second), cluster.context())).rejects.toMatchObject({
      code: 'COMMAND_FAILED',
      lines: ["[ERR] Node 127.0.0.1:7001 replied to CLUSTER SETSLOT 4 MIGRATING: ERR I'm not the owner of hash slot 4"],
    })
  })
})

describe('closing a slot', () => {
  const close = { do: 'close-slot', slot: 0 } as const

  it.each(['migrating', 'importing'] as const)('that is %s is taken back by opening it again', async (state) => {
    const [cluster, first, second] = threePrimaries()
    const node = state === 'migrating' ? first : second
    node[state].set(0, first.nodeId)
    const step = { ...close, nodeId: node.nodeId, was: { state, peerId: first.nodeId } }
    await performStep(step, cluster.context())
    expect(node[state].size).toBe(0)
    await undoStep(step, cluster.context())
    expect([...node[state]]).toEqual([[0, first.nodeId]])
  })

  it('is nothing to take back where none was open', async () => {
    const [cluster, first] = threePrimaries()
    await undoStep({ ...close, nodeId: first.nodeId }, cluster.context())
    expect(first.heard).toEqual([])
  })

  it('is done where the node has become a replica, and refused otherwise in its words', async () => {
    const [cluster, first] = threePrimaries()
    const step = { ...close, nodeId: first.nodeId }
    first.next(/STABLE/, new Error('ERR Please use SETSLOT only with masters.'))
    await performStep(step, cluster.context())
    first.next(/STABLE/, new Error('ERR no'))
    await expect(performStep(step, cluster.context())).rejects.toMatchObject({
      code: 'COMMAND_FAILED',
      lines: ['[ERR] Node 127.0.0.1:7001 replied to CLUSTER SETSLOT 0 STABLE: ERR no'],
    })
  })
})

describe('keys in the wrong node', () => {
  it("go to their slot's owner, each with its value, and the rest stays", async () => {
    const [cluster, first, second] = threePrimaries()
    const names = drawPeopleKeys(new Seeded(4), {
      slots: [4, 5],
      databases: 1,
      hasFieldExpiry: false,
      nowMs: 0,
      keyCount: 60,
    }).map(({ name }) => name.toString('latin1'))
    const [strays, others] = [names.filter((name) => keySlot(name) === 4), names.filter((name) => keySlot(name) !== 4)]
    for (const name of names) first.keysIn().set(name, `value of ${name}`)
    first.importing.set(4, second.nodeId)
    await performStep(
      { do: 'gather-keys', slot: 4, sourceId: first.nodeId, targetId: second.nodeId },
      cluster.context(),
    )
    expect(strays.length).toBeGreaterThan(20)
    expect(second.keysIn()).toEqual(new Map(strays.map((name) => [name, `value of ${name}`])))
    expect(first.allKeys.toSorted()).toEqual(others.toSorted())
    expect(cluster.touched).toEqual([4])
    expect(cluster.events).toContainEqual({
      kind: 'slot-moved',
      slot: 4,
      source: '127.0.0.1:7001',
      target: '127.0.0.1:7002',
      keyCount: strays.length,
    })
  })
})
