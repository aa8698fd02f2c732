import { replyBytes } from '../../resp/reply-value.ts'
import { textFromBytes } from '../../shared/text.ts'
import { askClusterNodes } from '../../client/replies/nodes-substitute.ts'
import { parseClusterNodes } from '../../client/replies/nodes.ts'
import type { NodeAddress } from '../../shared/address.ts'
import { preferredEndpointType, withPreferredEndpoints } from '../../client/replies/preferred-endpoints.ts'
import { ToolFailure, type ToolRun } from './tool.ts'
import { ownersAtOneAddress, recogniseService } from '../../client/service/recognise.ts'
import { askSharding, shardingOf } from '../../client/service/sharding.ts'
import { type SlotRange, uncoveredRanges } from '../../shared/slots.ts'
import type { Service } from '../../shared/service/service-data.ts'

export const NODES_AT_ONCE = 32

/** The nodes that a tool works on. */
export interface ToolNodes {
  /** The primaries of a cluster, that of the named node's shard first. Otherwise the named node. */
  readonly addresses: readonly NodeAddress[]
  /** Changes when slots change hands; undefined if this is one node by itself. */
  readonly layout: string | undefined
  /** The slots that the named node knows no owner of. */
  readonly unserved?: readonly SlotRange[]
  readonly service?: Service | undefined
}

/** @throws ToolFailure if it is a cluster whose nodes can't be listed: a part must not pass for the whole. ConnectFailure */
export async function toolNodes({ client, options }: ToolRun): Promise<ToolNodes> {
  const seed = client.current
  const alone = { addresses: [seed], layout: undefined }
  const connection = await client.currentConnection()
  if (options.thisNodeOnly) {
    // A replica in a cluster shows its keys only after this. Other servers refuse it, which does no harm.
    await connection.send(['READONLY'])
    return alone
  }
  const service = await recogniseService((args) => connection.send(args), seed, [])
  if (service?.isCluster === false) return { ...alone, service }
  const sharding = service === undefined ? await askSharding((args) => connection.send(args)) : 'sharded'
  if (sharding === 'unsharded') return alone
  const nodes = await askClusterNodes((args) => connection.send(args), seed)
  if (nodes.type === 'error') {
    if (sharding === 'unknown' && shardingOf({ refusal: nodes.message }) === 'unsharded') return alone
    throw unlisted(nodes.message)
  }
  const listed = parseClusterNodes(textFromBytes(replyBytes(nodes) ?? ''))
  const lines = withPreferredEndpoints(
    listed,
    preferredEndpointType(await connection.send(['CLUSTER', 'SLOTS']), listed),
    seed,
  )
  const myself = lines.find(({ flags }) => flags.has('myself'))
  // A primary without slots has keys while it imports its first slot. One that has failed was replaced.
  const primaries = lines.filter(
    ({ role, slotRanges, flags }) =>
      role === 'primary' &&
      (slotRanges.length > 0 || !['fail', 'fail?', 'noaddr', 'handshake'].some((flag) => flags.has(flag))),
  )
  const rankOf = ({ nodeId, slotRanges }: (typeof lines)[number]): number =>
    nodeId === (myself?.primaryId ?? myself?.nodeId) ? -1 : (slotRanges[0]?.[0] ?? Number.MAX_SAFE_INTEGER)
  if (primaries.length === 0) throw unlisted('CLUSTER NODES names no primary')
  primaries.sort((a, b) => rankOf(a) - rankOf(b))
  if (ownersAtOneAddress(lines).length > 1)
    throw new ToolFailure(
      'The cluster lists all its primaries at one address, so they cannot be told apart.\n--this-node uses only the node that answers there.',
    )
  return {
    // A service's name leads to another node with each connection.
    addresses: primaries.map((line) => (line === myself && service?.layout !== 'nodes' ? seed : line.address)),
    unserved: uncoveredRanges(primaries.flatMap(({ slotRanges }) => slotRanges)),
    layout: primaries.map(({ slotRanges }) => slotRanges.join()).join(' '),
  }
}

function unlisted(why: string): ToolFailure {
  return new ToolFailure(`Cannot list the nodes of the cluster: ${why}\n--this-node uses only the node that you named.`)
}
