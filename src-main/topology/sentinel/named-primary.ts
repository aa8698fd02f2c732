import { NodeConnection } from '../../client/node-connection.ts'
import type { NodeAccess } from '../../client/target.ts'
import { replyBytes, replyItems, type RespValue } from '../../resp/reply-value.ts'
import { sameAddress, type NodeAddress } from '../../shared/address.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { bytesFromText, textFromBytes } from '../../shared/text.ts'
import { fieldsOf } from '../ask.ts'
import { isJustStarted, ownRunId } from '../replication/run-id.ts'
import { addressOf } from '../replication/server-report.ts'
import { sentinelsIn } from './listed-addresses.ts'
import { type MemberEvidence, memberEvidence } from './member-evidence.ts'
import type { SentinelChoice } from './precedence.ts'
import { isWatchedBy } from './sentinel-hello.ts'
import { type OtherSentinel, type WatchedServer, watchedIn } from './sentinel-report.ts'

/** What one sentinel says of a group's primary. What the user may not ask for is empty. */
export interface NamedPrimary extends SentinelChoice {
  readonly group: string
  readonly sentinelId: string
  readonly listed: readonly OtherSentinel[]
  readonly members: readonly WatchedServer[]
  readonly listsReplicas: boolean
  /** The primary that it is replacing just now. */
  readonly replaced: NodeAddress | undefined
}

/** During a failover, only the last names the new primary. It comes last so that it is no older than the epoch. */
export function questionsAbout(group: string): Bytes[][] {
  const questions = ['SENTINELS', 'REPLICAS', 'SLAVES', 'MASTER', 'GET-MASTER-ADDR-BY-NAME']
  return [['SENTINEL', 'MYID'], ...questions.map((question) => ['SENTINEL', question, bytesFromText(group)])]
}

/** @returns undefined if the last reply is no address */
export function namedPrimaryIn(
  group: string,
  [id, others, replicas, slaves, master, named]: readonly RespValue[],
): NamedPrimary | undefined {
  const primary = addressIn(named)
  if (primary === undefined) return undefined
  const fields = fieldsOf(textsOf(master))
  const before = watchedIn(fields, undefined)
  // Redis 4 knows only the older word, and a user may have the right to either.
  const replicaRows = before && (replyItems(replicas) ?? replyItems(slaves))
  return {
    group,
    primary,
    configEpoch: Number(fields.get('config-epoch') ?? 0),
    sentinelId: replyBytes(id) ?? '',
    listed: sentinelsIn(others),
    members: [before, ...(replicaRows ?? []).map((row) => watchedIn(fieldsOf(textsOf(row)), before?.address))].filter(
      (member) => member !== undefined,
    ),
    listsReplicas: replicaRows !== undefined,
    replaced: fields.get('flags')?.includes('failover_in_progress') ? before?.address : undefined,
  }
}

/** A reply to SENTINEL GET-MASTER-ADDR-BY-NAME. */
export function addressIn(reply: RespValue | undefined): NodeAddress | undefined {
  const [host, port] = textsOf(reply)
  return addressOf(host, port)
}

function textsOf(reply: RespValue | undefined): string[] {
  return (replyItems(reply) ?? []).map((item) => textFromBytes(replyBytes(item) ?? ''))
}

/** Whether the server that answers from here at the primary's address, with this INFO, is the one that the sentinel means. */
export async function evidenceOn(
  { group, primary, sentinelId, listed, members, listsReplicas }: NamedPrimary,
  info: ReadonlyMap<string, string>,
  access: NodeAccess,
): Promise<MemberEvidence['verdict']> {
  if (members.length === 0) return undefined
  const { verdict, acceptsHello } = memberEvidence(
    members.find(({ address }) => sameAddress(address, primary))?.runId ?? '',
    listsReplicas ? members.filter(({ address }) => !sameAddress(address, primary)) : undefined,
    { runId: ownRunId(info), isJustStarted: isJustStarted(info) },
  )
  const sentinelIds = [sentinelId, ...listed.map((other) => other.sentinelId)]
  const open = (address: NodeAddress): Promise<NodeConnection> => NodeConnection.open({ ...access, address })
  return acceptsHello && (await isWatchedBy({ group, sentinelIds }, primary, { open })) ? 'same' : verdict
}
