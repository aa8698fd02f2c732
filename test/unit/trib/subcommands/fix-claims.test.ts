import { beforeEach, describe, expect, it } from 'vitest'
import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'
import { useStillTime } from '../../../tools/support/still-time.ts'
import { healthyCluster, trib } from '../command-line/paper-trib.ts'
import { clusterReply } from '../steps/paper/cluster-replies.ts'
import type { PaperNode } from '../steps/paper/paper-node.ts'

let first: PaperNode
let second: PaperNode
let fix: () => ReturnType<typeof trib>
beforeEach(() => {
  useStillTime()
  const cluster = healthyCluster([0, 8192])
  ;[first, second] = cluster.nodes as [PaperNode, PaperNode]
  fix = () => trib(cluster, 'fix --yes 127.0.0.1:7001')
})

/** Lets both nodes claim the slot, each with a key of its own. Returns the keys. */
function contest(slot: number): string[] {
  first.slots.add(slot)
  second.slots.add(slot)
  const keys = [1, 2].map((number) => `{${tagOfSlot(slot)}}:${number}`)
  first.keysIn().set(keys[0]!, 'v')
  second.keysIn().set(keys[1]!, 'v')
  return keys
}

describe('fix, when nodes claim the same slots', () => {
  it('keeps the keys of all of them, though one repair raises an epoch before the next', async () => {
    const keys = [...contest(8), ...contest(9)]
    const { exitCode } = await fix()
    expect([exitCode, keys.filter((key) => first.keysIn().has(key))]).toEqual([0, keys])
  })

  it('keeps their keys while another slot has no owner', async () => {
    first.slots.delete(5)
    const keys = contest(8)
    const { exitCode } = await fix()
    expect([exitCode, keys.filter((key) => first.keysIn().has(key))]).toEqual([0, keys])
  })

  it('stops if a node does not give up its claim, because later repairs would cost it its keys', async () => {
    const keys = contest(8)
    first.migrating.set(5, second.nodeId)
    second.importing.set(5, first.nodeId)
    for (const node of [first, second]) node.next(/^CLUSTER (SETSLOT 8|DELSLOTS)/, new Error('ERR not now'), Infinity)
    // The new owner of a slot that it was importing takes a new epoch.
    second.next(new RegExp(`^CLUSTER SETSLOT 5 NODE ${second.nodeId}`), () => {
      clusterReply(second, ['BUMPEPOCH'])
      return undefined
    })
    const { exitCode } = await fix()
    expect([exitCode, first.keysIn().has(keys[0]!), second.keysIn().has(keys[1]!)]).toEqual([1, true, true])
    expect([first.migrating.size, second.importing.size]).toEqual([1, 1])
  })
})
