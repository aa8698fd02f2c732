import type { ClusterNodeLine } from '../../client/replies/nodes.ts'

/** Whether a replica's own view has that node in another shard. A replica syncs from whatever answers at its primary's old address. */
export function isOfOtherShard(nodeId: string, view: readonly ClusterNodeLine[]): boolean {
  const primaryId = view.find(({ flags }) => flags.has('myself'))?.primaryId
  const line = view.find((each) => each.nodeId === nodeId)
  const shardId = line?.slotRanges.length ? nodeId : line?.primaryId
  return primaryId !== undefined && shardId !== undefined && shardId !== primaryId && nodeId !== primaryId
}
