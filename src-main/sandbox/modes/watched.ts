import { type RespValue, replyBytes, replyItems } from '../../resp/reply-value.ts'
import type { NodeConnection } from '../../client/node-connection.ts'
import { lookAt, serverViewOf, type ServerView } from './in-sync.ts'
import type { NodeIdentity, NodePlace, ReadyOptions } from './mode.ts'
import { untilSettled, type Look } from './settling.ts'

export interface WatchedGroup {
  readonly servers: readonly NodePlace[]
  readonly sentinels: readonly NodePlace[]
  /** The name by which the sentinels know the primary. */
  readonly name: string
}

/**
 * Waits until every replica follows the primary, and every sentinel sees the same primary, all replicas and enough sentinels to replace it.
 * @throws SandboxRefusal TIMEOUT, CANCELLED
 */
export function untilWatched(
  { servers, sentinels, name }: WatchedGroup,
  options: ReadyOptions,
): Promise<NodeIdentity[]> {
  return untilSettled([...servers, ...sentinels], options, async (connections) => {
    const serverViews = await Promise.all(connections.slice(0, servers.length).map(serverViewOf))
    const sentinelViews = await Promise.all(
      connections.slice(servers.length).map((connection) => sentinelViewOf(connection, name)),
    )
    return lookAtGroup(serverViews, sentinelViews)
  })
}

type Fields = ReadonlyMap<string, string>

/** What one sentinel says about the primary. */
interface SentinelView {
  readonly port: number
  readonly nodeId: string
  readonly primary: Fields
  readonly replicas: readonly Fields[]
  /** Why a failover would not be possible, in the sentinel's words. */
  readonly objection: string | undefined
}

async function sentinelViewOf(connection: NodeConnection, name: string): Promise<SentinelView> {
  // REPLICAS is unknown before Redis 5, and MYID before 6.2.
  const [primary, replicas, quorum, id] = await connection.pipeline([
    ['SENTINEL', 'MASTER', name],
    ['SENTINEL', 'SLAVES', name],
    ['SENTINEL', 'CKQUORUM', name],
    ['SENTINEL', 'MYID'],
  ])
  return {
    port: connection.address.port,
    nodeId: replyBytes(id) ?? '',
    primary: fieldsOf(primary),
    replicas: (replyItems(replicas) ?? []).map(fieldsOf),
    objection: quorum?.type === 'error' ? quorum.message : undefined,
  }
}

function fieldsOf(reply: RespValue | undefined): Fields {
  const words = (replyItems(reply) ?? []).map((word) => replyBytes(word) ?? '')
  return new Map(words.flatMap((word, index) => (index % 2 === 0 ? [[word, words[index + 1] ?? ''] as const] : [])))
}

function lookAtGroup(servers: readonly ServerView[], sentinels: readonly SentinelView[]): Look {
  const look = lookAt(servers)
  const doubts = sentinels.map((view) => doubtOf(view, servers, sentinels.length))
  return {
    ...look,
    identities: [
      ...look.identities,
      ...sentinels.map(({ port, nodeId }) => ({ port, nodeId, role: 'sentinel' as const })),
    ],
    doubt: look.doubt ?? doubts.find((doubt) => doubt !== undefined),
    sureNodes: look.sureNodes + doubts.filter((doubt) => doubt === undefined).length,
  }
}

function doubtOf(
  { port, primary, replicas, objection }: SentinelView,
  servers: readonly ServerView[],
  sentinelCount: number,
): string | undefined {
  if (objection !== undefined) return `sentinel ${port} says ${objection}`
  const primaryPort = Number(primary.get('port'))
  if (servers.find((server) => server.port === primaryPort)?.primaryPort !== undefined)
    return `sentinel ${port} takes replica ${primaryPort} for the primary`
  if (primary.get('flags') !== 'master') return `sentinel ${port} sees the primary as ${primary.get('flags')}`
  if (Number(primary.get('num-other-sentinels')) !== sentinelCount - 1)
    return `sentinel ${port} does not know all sentinels yet`
  const unseen = servers.find(
    (server) =>
      server.port !== primaryPort &&
      !replicas.some((replica) => Number(replica.get('port')) === server.port && isFit(replica)),
  )
  return unseen && `sentinel ${port} has not heard from replica ${unseen.port} yet`
}

/** Whether a sentinel could promote it. */
function isFit(replica: Fields): boolean {
  return (
    replica.get('flags') === 'slave' &&
    replica.get('role-reported') === 'slave' &&
    replica.get('master-link-status') === 'ok'
  )
}
