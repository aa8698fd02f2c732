import { afterEach, describe, expect } from 'vitest'
import type { Finished } from '../../tools/support/program.ts'
import { type TestNode, untilClusterOk } from '../../tools/support/redis-nodes.ts'
import type { ServerKind } from '../../tools/support/server-kinds.ts'
import { variants } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { itOn } from './on-kinds.ts'
import { tagsOf } from './safe-moves/key-ledger.ts'
import { TribCluster } from './trib-cluster.ts'

const KINDS: readonly ServerKind[] = ['redis-server', 'valkey-9']

/** Its keys are in slot 0. */
const TAG = `{${tagsOf(1)[0]!}}`

let cluster: TribCluster
afterEach(() => cluster.stop())

const remove = (id: string, ...options: string[]): Promise<Finished> =>
  cluster.trib('del-node', ...options, '--yes', cluster.address(0), id)

describe('a node that would take keys with it', () => {
  itOn(
    variants(KINDS, 'valkey-9'),
    'stays until its keys are with the node that serves their slot (%s)',
    async (kind) => {
      cluster = await TribCluster.start(kind, { primaries: 3, spare: 1 })
      expect((await cluster.trib('add-node', '--yes', cluster.address(3), cluster.address(0))).code).toBe(0)
      const [owner, leaving] = [cluster.nodes[0]!, cluster.nodes[3]!]
      await untilClusterOk([leaving])
      await owner.call('set', `${TAG}a`, 'owner')
      await leaving.call('cluster', 'setslot', 0, 'importing', cluster.ids[0]!)
      await leaving.callAsking('set', `${TAG}b`, 'stray')
      await leaving.call('cluster', 'setslot', 0, 'stable')
      for (const options of [[], ['--shutdown']]) {
        const refused = await remove(cluster.ids[3]!, ...options)
        expect(refused.code).toBe(1)
        expect(refused.stdout + refused.stderr).toContain('has 1 key(s) that would be lost')
        expect(await owner.text('cluster', 'nodes')).toContain(cluster.ids[3])
      }
      expect((await cluster.trib('fix', '--yes', cluster.address(0))).code).toBe(0)
      expect((await remove(cluster.ids[3]!)).code).toBe(0)
      expect([await owner.text('get', `${TAG}a`), await owner.text('get', `${TAG}b`)]).toEqual(['owner', 'stray'])
    },
  )

  itOn(
    variants(KINDS, 'redis-server'),
    'stays while it is the only one that has the keys of a lost primary (%s)',
    async (kind) => {
      cluster = await TribCluster.start(kind, {
        primaries: 3,
        replicas: 1,
        extra: ['--cluster-replica-no-failover', 'yes'],
      })
      const [seed, lost] = [cluster.nodes[0]!, cluster.nodes[2]!]
      const keyCount = await fill(lost)
      const replicaAt = await replicaOf(seed, cluster.ids[2]!)
      const replica = cluster.nodes[replicaAt]!
      await until('the replica has the keys', async () => (await replica.text('dbsize')) === String(keyCount))
      await lost.crash()
      await until('the primary counts as lost', async () =>
        new RegExp(`^${cluster.ids[2]!} \\S+ master\\S*,fail[, ]`, 'm').test(await seed.text('cluster', 'nodes')),
      )
      const refused = await remove(cluster.ids[replicaAt]!)
      expect(refused.code).toBe(1)
      expect(refused.stdout + refused.stderr).toContain('they may be the only copies')
      expect(await replica.text('dbsize')).toBe(String(keyCount))
    },
  )
})

/** Writes keys of the slots that the node serves. @returns how many it has */
async function fill(node: TestNode): Promise<number> {
  await Promise.allSettled(Array.from({ length: 100 }, (_, i) => node.call('set', `key:${i}`, 'value')))
  return Number(await node.text('dbsize'))
}

async function replicaOf(node: TestNode, primaryId: string): Promise<number> {
  const nodes = await node.text('cluster', 'nodes')
  return cluster.ids.findIndex((id) => new RegExp(`^${id} \\S+ slave\\S* ${primaryId} `, 'm').test(nodes))
}
