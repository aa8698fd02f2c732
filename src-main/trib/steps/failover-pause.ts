import { serverFacts } from '../../client/server-facts.ts'
import { stepMessages } from '../messages/step.ts'
import type { OperationContext } from '../operation/operation-context.ts'
import { waitFor } from '../operation/wait-joined.ts'
import { linkAgeMsAfter } from '../replica-link.ts'
import type { TribNode } from '../trib-node.ts'

/** Twice CLUSTER_MF_TIMEOUT, and a second because ages are whole seconds. */
const PAUSE_MS = 11_000

/**
 * On Redis 6.2 the write pause of a manual failover outlasts it. The former primary then has its link, but applies nothing that comes over it.
 * @throws TribRefusal CANCELLED, ConnectFailure
 */
export async function waitOutFailoverPause(
  replica: TribNode,
  context: Pick<OperationContext, 'onEvent' | 'signal'>,
): Promise<void> {
  if ((await serverFacts(replica)).release?.startsWith('Redis 6.2.') !== true) return
  const endsAtMs = performance.now() + PAUSE_MS - ((await linkAgeMsAfter('mfstart', replica)) ?? PAUSE_MS)
  const reason = stepMessages.stillPaused(replica.name)
  await waitFor(context, () => Promise.resolve(performance.now() < endsAtMs ? reason : undefined), Infinity)
}
