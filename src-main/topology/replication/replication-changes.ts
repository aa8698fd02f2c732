import type { NodeName, TopologyChange } from '../topology-change.ts'
import type { Topology, TopologyNode } from '../topology.ts'
import type { ReplicationFacts, Resync } from './replication-data.ts'
import { resyncOf } from './resync.ts'

type NameOf = (nodeId: string) => NodeName
type NodesById = ReadonlyMap<string, TopologyNode>

/** Links that broke or came back between two topologies, and how replicas got what they missed. Nothing for clusters. */
export function replicationChanges(before: Topology, after: Topology, nameOf: NameOf): TopologyChange[] {
  const old = new Map(before.nodes.map((node) => [node.nodeId, node]))
  const now = new Map(after.nodes.map((node) => [node.nodeId, node]))
  return [
    ...after.nodes.flatMap((node) => [
      ...linkChange(old.get(node.nodeId), node, nameOf),
      ...returnOf(node, old, now, nameOf),
    ]),
    ...after.nodes.flatMap((node) => blinksAt(node, old, now, nameOf)),
  ]
}

function linkChange(before: TopologyNode | undefined, node: TopologyNode, nameOf: NameOf): TopologyChange[] {
  const [was, is] = [before?.replication?.link, node.replication?.link]
  if (was === undefined || is === undefined || isUp(was) === isUp(is)) return []
  return [
    {
      kind: isUp(is) ? 'linked' : 'unlinked',
      node: nameOf(node.nodeId),
      primary: node.primaryId === undefined ? undefined : nameOf(node.primaryId),
    },
  ]
}

/** A replica that follows its primary again, or another one. */
function returnOf(node: TopologyNode, old: NodesById, now: NodesById, nameOf: NameOf): TopologyChange[] {
  const [before, source] = [old.get(node.nodeId), node.primaryId === undefined ? undefined : now.get(node.primaryId)]
  const [missed, is] = [before?.replication, node.replication]
  const wasThere = isUp(missed?.link) && before?.primaryId === node.primaryId
  if (missed === undefined || source?.replication === undefined || !isUp(is?.link) || wasThere) return []
  const how = isCopiedAnew(missed, is!) ? 'full' : 'partial'
  // The backlog may have moved on since the last look, so its present state comes first.
  const known = [source.replication, old.get(source.nodeId)?.replication].flatMap((facts) =>
    facts === undefined ? [] : [resyncOf(missed, facts)],
  )
  const reason = known.find((each) => each.how === how)
  return [
    {
      kind: 'resynced',
      how,
      why: reason?.why,
      missedBytes: reason?.missedBytes,
      replica: nameOf(node.nodeId),
      primary: nameOf(source.nodeId),
    },
  ]
}

/** A full copy starts the replica's own backlog anew, after everything that it had before. */
function isCopiedAnew(before: ReplicationFacts, { backlog, historyId }: ReplicationFacts): boolean {
  return backlog === undefined ? historyId !== before.historyId : backlog.firstOffset > before.offset
}

/** Links that broke and came back between two looks. Only the counters of their source tell it, and they name no replica. */
function blinksAt(source: TopologyNode, old: NodesById, now: NodesById, nameOf: NameOf): TopologyChange[] {
  const [was, is] = [old.get(source.nodeId)?.replication?.resyncs, source.replication?.resyncs]
  const replicas = [...now.values()].filter(({ primaryId }) => primaryId === source.nodeId)
  // Those that were apart are told of when they are back.
  const areAllThere = replicas.every(
    ({ nodeId, replication }) =>
      isUp(replication?.link) &&
      isUp(old.get(nodeId)?.replication?.link) &&
      old.get(nodeId)?.primaryId === source.nodeId,
  )
  if (was === undefined || is === undefined || !areAllThere) return []
  const replica = replicas.length === 1 ? nameOf(replicas[0]!.nodeId) : undefined
  return (['full', 'partial'] as const satisfies readonly Resync['how'][])
    .filter((how) => is[how] > was[how])
    .map((how) => ({
      kind: 'resynced',
      how,
      why: undefined,
      missedBytes: undefined,
      replica,
      primary: nameOf(source.nodeId),
    }))
}

function isUp(link: ReplicationFacts['link']): boolean {
  return link?.state === 'connected'
}
