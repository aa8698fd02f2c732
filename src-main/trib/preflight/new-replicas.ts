import type { ClusterView } from '../cluster-view.ts'
import { refuseMissingDatabases } from '../databases.ts'
import type { OperationPlan } from '../plan/operation-plan.ts'
import { connectAll, type TribAccess } from '../trib-node.ts'
import { refuseReplicaWithoutModules } from './module-keys.ts'
import { areAlike, loadsAtReplica, payloadsOf } from './readable.ts'

/**
 * Asks whether the nodes that get another primary can hold its data. A replica that lacks one of its databases shuts down during the sync.
 * @returns warnings
 * @throws TribRefusal, ConnectFailure
 */
export async function preflightNewReplicas({ steps, nodes }: OperationPlan, view: ClusterView, access: TribAccess): Promise<string[]> {
  const members = new Map(view.loaded.map(({ myself, node }) => [myself.nodeId, node]))
  const changes = steps.flatMap((step) => (step.do === 'replicate' && step.primaryId !== step.previousId && members.has(step.primaryId) ? [step] : []))
  const joining = nodes.filter(({ nodeId }) => !members.has(nodeId) && changes.some((step) => step.nodeId === nodeId))
  const newcomers = await connectAll(joining.map(({ host, port }) => ({ host, port })), access)
  try {
    const warnings: string[] = []
    for (const { nodeId, primaryId } of changes) {
      const [replica, primary] = [members.get(nodeId) ?? newcomers[joining.findIndex((node) => node.nodeId === nodeId)]!, members.get(primaryId)!]
      await refuseMissingDatabases(primary, replica)
      await refuseReplicaWithoutModules(replica, primary, 'choose another primary')
      if ((await areAlike(replica, primary)) || (await loadsAtReplica(replica, await payloadsOf(primary, new Map())))) continue
      warnings.push(`Replica ${replica.name} is older than ${primary.name}, and will not be able to sync with it until it is updated.`)
    }
    return warnings
  } finally {
    for (const node of newcomers) node.close()
  }
}
