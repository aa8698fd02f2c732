import { NO_RUN_ID, runIdEvidence } from '../replication/run-id.ts'
import type { WatchedServer } from './sentinel-report.ts'

export interface MemberEvidence {
  /** Undefined if the user lacks the rights to tell. */
  readonly verdict: ReturnType<typeof runIdEvidence>
  /** Whether a hello of the sentinels at this server would prove it all the same. */
  readonly acceptsHello: boolean
}

/**
 * Whether a server is the member of a group for which a sentinel gives this run id. Hellos reach every member, so they count only if it
 * can't be one of the others.
 * @param others undefined if the user may not list them
 */
export function memberEvidence(
  toldRunId: string | undefined,
  others: readonly WatchedServer[] | undefined,
  own: { readonly runId: string | undefined; readonly isJustStarted?: boolean | undefined },
): MemberEvidence {
  const verdict = runIdEvidence(toldRunId, own.runId)
  if (verdict === 'same' || verdict === undefined) return { verdict, acceptsHello: false }
  if (own.runId !== NO_RUN_ID && others?.some(({ runId }) => runId === own.runId))
    return { verdict: 'other', acceptsHello: false }
  const mayBeOutdated = verdict === 'unproven' || own.isJustStarted === true
  return {
    verdict,
    acceptsHello: mayBeOutdated && others?.some(({ runId, isLost }) => runId === '' && !isLost) === false,
  }
}
