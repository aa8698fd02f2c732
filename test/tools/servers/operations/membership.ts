import { Complained } from '../complaint.ts'
import { OWN_LIBRARY } from '../kept-keys.ts'
import { addressOf, type KindCluster } from '../kind-cluster.ts'
import type { Operation } from '../operation.ts'
import { isMixed } from '../../support/kind-data.ts'
import { missingLibraries } from '../../support/people-data/libraries.ts'
import type { TestNode } from '../../support/redis-nodes.ts'
import { until } from '../../support/until.ts'
import { smallest } from './choice.ts'

/** Few enough to take no time, and some of them with keys. */
const FIRST_SLOTS = 50

export const create: Operation = {
  name: 'create',
  async run(cluster) {
    if (!cluster.isCreated) await cluster.create()
    const shape = (await cluster.primaries())
      .map(({ slotCount, replicas }) => `${slotCount} slots and ${replicas.length} replica`)
      .join(', ')
    const even = [5461, 5462, 5461]
      .map((count) => `${count} slots and ${isMixed(cluster.versions) ? 0 : 1} replica`)
      .join(', ')
    if (shape !== even) throw new Complained('slots or replicas uneven', `The primaries have ${shape}.`)
  },
}

/** A primary, and a replica of it. */
export const add: Operation = {
  name: 'add',
  async run(cluster) {
    const [primary, replica] = [await cluster.startNode(), await cluster.startNode()]
    await join(cluster, primary)
    const id = await primary.text('cluster', 'myid')
    await join(cluster, replica, '--slave', '--master-id', id)
    await until('the added replica follows the added primary', async () => (await cluster.primaryIdOf(replica)) === id)
    if ((await missingLibraries(primary, [OWN_LIBRARY])).length > 0)
      throw new Complained('the new primary lacks functions')
  },
}

/** A node that was drained and removed a moment ago comes back, and is given slots. */
export const addAgain: Operation = {
  name: 're-add',
  async run(cluster) {
    const { node, id } = smallest(await cluster.primaries())
    await leave(cluster, node, id)
    await join(cluster, node)
    const [source] = await cluster.primaries()
    await cluster.succeed(
      'reshard',
      '--from',
      source!.id,
      '--to',
      await node.text('cluster', 'myid'),
      '--slots',
      String(FIRST_SLOTS),
      '--yes',
      cluster.seed,
    )
  },
}

async function join(cluster: KindCluster, node: TestNode, ...options: readonly string[]): Promise<void> {
  await cluster.succeed('add-node', '--yes', ...options, addressOf(node), cluster.seed)
  cluster.members.add(node)
}

/** Drained and removed. */
export async function leave(cluster: KindCluster, node: TestNode, id: string): Promise<void> {
  const other = [...cluster.members].find((member) => member !== node)!
  await cluster.succeed('del-node', '--drain', '--yes', addressOf(other), id)
  cluster.members.delete(node)
}
