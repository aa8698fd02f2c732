import { until } from '../../support/until.ts'
import { addressOf, type KindCluster, type Primary } from '../kind-cluster.ts'
import type { Operation } from '../operation.ts'
import { disagreement } from '../whole-cluster.ts'

/** Of a primary that is well, and of one that was killed and comes back later. */
export const failover: Operation = {
  name: 'failover',
  async run(cluster) {
    const well = await primaryWithReplica(cluster)
    await cluster.succeed('failover', '--yes', addressOf(well.replicas[0]!))
    await until('the former primary is a replica', async () => (await cluster.primaryIdOf(well.node)) !== undefined)
    const killed = await primaryWithReplica(cluster)
    await cluster.kill(killed.node)
    await cluster.succeed('failover', '--force', '--yes', addressOf(killed.replicas[0]!))
    await cluster.revive(killed.node)
  },
}

/** One whose replicas hold all it has. All nodes know of them: else they would not vote for one. */
async function primaryWithReplica(cluster: KindCluster): Promise<Primary> {
  return until('a primary with slots has a replica that follows', async () => {
    const complaint = (await disagreement([...cluster.members])) ?? (await cluster.replicaDifference())
    if (complaint !== undefined) throw new Error(JSON.stringify(complaint))
    return (await cluster.primaries()).find(({ replicas, slotCount }) => replicas.length > 0 && slotCount > 0)
  })
}
