import { NodeConnection } from '../../client/node-connection.ts'
import type { NodeAccess } from '../../client/target.ts'
import type { NodeAddress } from '../../shared/address.ts'
import { isJustStarted, ownRunId, runIdEvidence } from '../replication/run-id.ts'
import { isWatchedBy, type Watchers } from './sentinel-hello.ts'

/** What a sentinel says of the primary that it names. */
export interface NamedPrimary extends Watchers {
  readonly primary: NodeAddress
  /** Empty if it has not read it yet; undefined if the user may not ask. */
  readonly runId: string | undefined
}

/**
 * Whether the server that answers from here at the primary's address, with this INFO, is the one that the sentinel means.
 * @returns undefined if the user lacks the rights to tell
 */
export async function evidenceOn(
  named: NamedPrimary,
  info: ReadonlyMap<string, string>,
  access: NodeAccess,
): Promise<ReturnType<typeof runIdEvidence>> {
  const evidence = runIdEvidence(named.runId, ownRunId(info))
  const isOpen = evidence === 'unproven' || (evidence === 'other' && isJustStarted(info))
  const open = (address: NodeAddress): Promise<NodeConnection> => NodeConnection.open({ ...access, address })
  return isOpen && (await isWatchedBy(named, named.primary, { open })) ? 'same' : evidence
}
