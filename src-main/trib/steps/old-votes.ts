import { nodeTimeoutMsOf } from '../node-settings.ts'
import type { OperationContext } from '../operation/operation-context.ts'
import { waitFor } from '../operation/wait-joined.ts'
import { serverFacts } from '../../client/server-facts.ts'
import { stepMessages } from '../messages/step.ts'
import { linkAgeMsAfter } from '../replica-link.ts'
import type { TribNode } from '../trib-node.ts'

/** Servers count a shorter node timeout as this in an election. */
const MIN_NODE_TIMEOUT_MS = 1000
/** CLIENT LIST gives ages in whole seconds. */
const ROUNDING_MS = 1000
const RESETS_VOTES = /^Valkey (?!7\.|8\.0\.)/

/**
 * For two node timeouts after an election, a replica of Redis counts those votes again: it takes writes under its old epoch, and drops them
 * (redis#8753). For two more it stands in no election, and CLUSTER FAILOVER would only pause its primary's writes.
 * @throws TribRefusal CANCELLED, ConnectFailure
 */
export async function waitOutOldVotes(
  replica: TribNode,
  context: Pick<OperationContext, 'onEvent' | 'signal'>,
): Promise<void> {
  const ageMs = await leastVoteAgeMs(replica)
  const timeoutMs = ageMs === undefined ? undefined : await nodeTimeoutMsOf(replica)
  if (ageMs === undefined || timeoutMs === undefined) return
  const validMs = 2 * Math.max(timeoutMs, MIN_NODE_TIMEOUT_MS)
  if (ageMs > validMs + ROUNDING_MS) return
  const endsAtMs = performance.now() + 2 * validMs + ROUNDING_MS - ageMs
  const reason = stepMessages.recentElection(replica.name)
  await waitFor(context, () => Promise.resolve(performance.now() < endsAtMs ? reason : undefined), Infinity)
}

/** Its link to its primary is younger than the last election that it won. Undefined if it keeps no votes, or doesn't tell. */
async function leastVoteAgeMs(replica: TribNode): Promise<number | undefined> {
  const { isOurs, release } = await serverFacts(replica)
  if (isOurs || RESETS_VOTES.test(release ?? '')) return undefined
  return linkAgeMsAfter('auth-ack', replica)
}
