import { SLOT_COUNT } from '../../../../src-main/shared/key-slot.ts'
import { hasFunctions, isLoadable } from '../../support/kind-data.ts'
import { loadLibrary } from '../../support/people-data/libraries.ts'
import { untilClusterOk } from '../../support/redis-nodes.ts'
import { until } from '../../support/until.ts'
import { Complained, Refused } from '../complaint.ts'
import { OWN_LIBRARY } from '../kept-keys.ts'
import { addressOf, type Primary } from '../kind-cluster.ts'
import type { Operation } from '../operation.ts'
import { disagreement } from '../whole-cluster.ts'
import { restoreBackupOf } from './data.ts'
import { fullestSlots, leaveHalfMoved, openSlot } from './fix.ts'
import { leave } from './membership.ts'

/* Operations on a cluster whose first primary is of another kind than the rest. In each, data goes from the one kind to the other only. */

const WEIGHT = 0.8
const LIBRARY = 'restored'

export const rebalance: Operation = {
  name: 'rebalance',
  async run(cluster) {
    const [{ id }] = (await cluster.primaries()) as [Primary]
    await cluster.succeed('rebalance', '--weight', `${id}=${WEIGHT}`, '--yes', cluster.seed)
    const { slotCount } = (await cluster.primaries()).find((primary) => primary.id === id)!
    if (Math.abs(slotCount - (SLOT_COUNT * WEIGHT) / (WEIGHT + 2)) > 2)
      throw new Complained(`${slotCount} slots at a weight of ${WEIGHT}`)
  },
}

export const drain: Operation = {
  name: 'drain',
  async run(cluster) {
    const [{ node, id }] = (await cluster.primaries()) as [Primary]
    await leave(cluster, node, id)
  },
}

/** A slot that somebody's own script left half moved, or open where the target did not take the first key. */
export const fix: Operation = {
  name: 'fix',
  async run(cluster) {
    const [source, target] = (await cluster.primaries()) as [Primary, Primary]
    const [slot] = (await fullestSlots(source)) as [number]
    await (isLoadable(cluster.versions) ? leaveHalfMoved : openSlot)(slot, source, target)
    await cluster.succeed('fix', '--yes', cluster.seed).catch(async (error: unknown) => {
      if (error instanceof Refused)
        for (const { node } of [source, target]) await node.call('cluster', 'setslot', slot, 'stable')
      throw error
    })
  },
}

/** The replica is attached by hand, for trib may refuse to add one that will never hold its primary's data. */
export const failover: Operation = {
  name: 'failover',
  async run(cluster) {
    const [{ node, id }] = (await cluster.primaries()) as [Primary]
    const replica = await cluster.startNode()
    for (const { port } of cluster.members) await replica.call('cluster', 'meet', '127.0.0.1', port)
    cluster.members.add(replica)
    await until('it is a replica', () => replica.text('cluster', 'replicate', id))
    await until('all know of it', async () => (await disagreement([...cluster.members])) === undefined)
    if (isLoadable(cluster.versions))
      await until('it has synced', async () =>
        (await replica.text('info', 'replication')).includes('master_link_status:up'),
      )
    await cluster.succeed('failover', '--yes', addressOf(replica))
    await until('the former primary is a replica', async () => (await cluster.primaryIdOf(node)) !== undefined)
    // It has only what its former primary could have.
    if (!hasFunctions(node.kind)) await loadLibrary([replica], OWN_LIBRARY)
  },
}

/** Of another cluster, which is one node of the first primary's kind. */
export const backupAndRestore: Operation = {
  name: 'backup and restore',
  async run(cluster, keys) {
    const other = await cluster.startNode(cluster.versions.from)
    await other.call('cluster', 'addslots', ...Array.from({ length: SLOT_COUNT }, (_, slot) => slot))
    await untilClusterOk([other])
    await loadLibrary([other], LIBRARY)
    const saved = await keys.fillStandalone(other)
    await restoreBackupOf(cluster, addressOf(other))
    keys.add(saved)
    if (hasFunctions(other.kind)) keys.addLibrary(LIBRARY)
  },
}
