import { compareMessages } from '../../../keys/messages/compare.ts'
import { formatAddress } from '../../../shared/address.ts'
import type { Message } from '../../../shared/message.ts'
import type { ClusterConnections } from '../../../topology/connections/cluster-connections.ts'
import { replacedPrimaries } from '../../../topology/connections/replaced-primaries.ts'

export const FAILOVER_MS = 180_000
export const POLL_MS = 300

/** Takes a new snapshot. @returns why its primaries must not be used yet */
export async function whyOutdated(cluster: ClusterConnections): Promise<Message | undefined> {
  const [replaced] = await replacedPrimaries(cluster)
  return replaced && compareMessages.primaryReplaced(formatAddress(replaced))
}
