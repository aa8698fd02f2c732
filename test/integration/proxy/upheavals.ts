import { expect } from 'vitest'
import type { TestNode } from '../../tools/support/redis-nodes.ts'
import { byTier } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import type { TribCluster } from '../trib/trib-cluster.ts'

/* What happens to a cluster of three primaries with a replica each while applications use it. */

/** The lowest slots go from the first primary to the second, in small steps, so that clients meet ASK and TRYAGAIN. */
export async function reshard(cluster: TribCluster): Promise<void> {
  const { code, stdout, stderr } = await cluster.trib(
    'reshard',
    '--from',
    cluster.ids[0]!,
    '--to',
    cluster.ids[1]!,
    '--slots',
    byTier('300', '1500'),
    '--pipeline',
    '2',
    '--yes',
    cluster.address(2),
  )
  expect(code, stdout + stderr).toBe(0)
}

async function replicaOf(cluster: TribCluster, index: number): Promise<TestNode> {
  const port = /port=(\d+),state=online/.exec(await cluster.nodes[index]!.text('info', 'replication'))![1]
  return cluster.nodes.find((node) => node.port === Number(port))!
}

function untilPrimary(node: TestNode): Promise<unknown> {
  return until(
    'the replica has taken over',
    async () =>
      (await node.text('info', 'replication')).includes('role:master') &&
      (await node.text('cluster', 'info')).includes('cluster_state:ok'),
    60_000,
  )
}

/** A primary hands over to its replica. */
export async function handOver(cluster: TribCluster, index: number): Promise<void> {
  const replica = await replicaOf(cluster, index)
  await replica.call('cluster', 'failover')
  await untilPrimary(replica)
}

/** A primary ends, and the others elect its replica. It lets the replica catch up first: after kill -9, the cluster itself may lose writes. */
export async function losePrimary(cluster: TribCluster, index: number): Promise<void> {
  const replica = await replicaOf(cluster, index)
  await cluster.nodes[index]!.stop()
  await untilPrimary(replica)
}
