import { describe, expect, it } from 'vitest'
import type { ClusterClient } from '../../../src-main/client/router/cluster-client.ts'
import type { NodeAddress } from '../../../src-main/shared/address.ts'
import { SlotMigration } from '../../../src-main/lab/slot-migration.ts'
import type { Topology, TopologyNode } from '../../../src-main/topology/topology.ts'
import { nodeId, sampleTopology } from '../../unit/renderer/topology-samples.ts'
import { PEOPLE_NAMES } from '../client/people-names.ts'

/** Nodes that agree to everything, and have the given keys in any slot. */
function agreeing(keys: readonly string[] = []): { client: ClusterClient; sent: (readonly string[])[] } {
  const sent: (readonly string[])[] = []
  const left = [...keys]
  const sendTo = async (node: NodeAddress, args: readonly string[]): Promise<unknown> => {
    if (args[0] !== 'CLUSTER' && args[0] !== 'MIGRATE')
      return { type: 'error', message: `ERR unknown command '${args[0]}'` }
    if (args[1] === 'COUNTKEYSINSLOT') return { type: 'integer', value: BigInt(left.length) }
    if (args[1] === 'GETKEYSINSLOT')
      return { type: 'array', items: left.splice(0, Number(args[3])).map((bytes) => ({ type: 'bulk', bytes })) }
    sent.push([`${node.host}:${node.port}`, ...args])
    return { type: 'simple', text: 'OK' }
  }
  return { client: { sendTo } as unknown as ClusterClient, sent }
}
const withNodes = (change: (node: TopologyNode, place: number) => TopologyNode): Topology => {
  const known = sampleTopology(3, 0)
  return { ...known, nodes: known.nodes.map(change) }
}

describe('a slot that may be put on its way', () => {
  const split: Topology = {
    ...sampleTopology(2, 0),
    shards: sampleTopology(2, 0).shards.map((shard, i) => ({
      ...shard,
      slotRanges:
        i === 0
          ? [
              [5, 9],
              [20, 20],
            ]
          : [[10, 19]],
    })),
  }
  const ownerOf = (slot: number): string => {
    for (const target of [0, 1]) {
      try {
        new SlotMigration(slot, nodeId(target), agreeing().client, () => split)
      } catch (error) {
        if (/owns slot/.test((error as Error).message)) return 'AB'[target]!
        return (error as Error).message
      }
    }
    return 'both'
  }

  it.each([
    [4, 'nobody serves slot 4'],
    [5, 'A'],
    [9, 'A'],
    [10, 'B'],
    [19, 'B'],
    [20, 'A'],
    [21, 'nobody serves slot 21'],
  ])('belongs to the shard in whose ranges it is: %i', (slot, owner) => {
    expect(ownerOf(slot)).toBe(owner)
  })

  it('is not held up by another one that is open', async () => {
    const busy = withNodes((node) => ({
      ...node,
      migrating: [{ slot: 43, toNodeId: nodeId(2) }],
      importing: [{ slot: 44, fromNodeId: nodeId(2) }],
    }))
    const migration = new SlotMigration(42, nodeId(1), agreeing().client, () => busy)
    expect(await migration.take('open')).toMatchObject({ phase: 'open' })
  })

  it('ends at its new home, and says what it is that cannot be done after that', async () => {
    const migration = new SlotMigration(42, nodeId(1), agreeing(PEOPLE_NAMES).client, () => sampleTopology(3, 0))
    await migration.take('open')
    expect(await migration.take('move-one')).toMatchObject({ keysAtSource: PEOPLE_NAMES.length - 1 })
    expect(await migration.take('finish')).toMatchObject({ phase: 'finished', keysAtSource: 0 })
    await expect(migration.take('undo')).rejects.toMatchObject({
      name: 'MigrationRefusal',
      message: 'this step is not possible while the slot is finished',
    })
  })
})

describe('nodes that are known by name', () => {
  const named = withNodes((node, place) => ({ ...node, host: `redis-${place}.test`, ip: `224.0.0.${place + 1}` }))

  it('are sent keys at their IP address, since MIGRATE may not know names, and are shown by name', async () => {
    const { client, sent } = agreeing(PEOPLE_NAMES)
    const migration = new SlotMigration(42, nodeId(1), client, () => named)
    const { next } = await migration.take('open')
    expect(next.find(({ step }) => step === 'move-all')!.commands).toEqual([
      { node: { host: 'redis-0.test', port: 7000 }, command: 'MIGRATE 224.0.0.2 7001 "" 0 5000 KEYS …' },
    ])
    await migration.take('move-all')
    expect(sent.at(-1)).toEqual([
      'redis-0.test:7000',
      'MIGRATE',
      '224.0.0.2',
      '7001',
      '',
      '0',
      '5000',
      'KEYS',
      ...PEOPLE_NAMES,
    ])
  })
})
