import { carryOut, withLoadedCluster, type ChangeOutcome, type ChangeRequest } from '../change/change.ts'
import { preflightMessages } from '../messages/preflight.ts'
import { stepMessages } from '../messages/step.ts'
import { tribMessages } from '../messages/trib.ts'
import { chooseNode } from '../node-choice.ts'
import { majorityOf } from '../plan/placement/outage.ts'
import type { FailoverStep } from '../plan/step.ts'
import { refuseWorseCopy } from '../preflight/better-copies.ts'
import { refuseServingPrimary } from '../preflight/serving-primary.ts'
import { TribRefusal } from '../refusal.ts'
import { refuseUnfitSuccessor } from '../steps/failover.ts'
import type { TribNode } from '../trib-node.ts'

export interface FailoverRequest extends ChangeRequest {
  /** The replica that becomes the primary; if absent, the seed itself. */
  readonly nodeId?: string | undefined
  readonly mode: FailoverStep['mode']
  readonly onlyIfDown?: boolean | undefined
}

/** Makes a replica the primary of its shard and waits until it is. @throws TribRefusal */
export function failOver(request: FailoverRequest): Promise<ChangeOutcome> {
  return withLoadedCluster(request, async (view) => {
    const chosen = request.nodeId === undefined ? view.loaded[0]! : await chooseNode(view, request.nodeId)
    const { node, myself } = chosen
    if (myself.primaryId === undefined) throw new TribRefusal('BAD_ARGUMENT', [tribMessages.isPrimary(node.name)])
    const primary = view.loaded.find((one) => one.myself.nodeId === myself.primaryId)
    if (primary === undefined && request.mode === 'plain')
      throw new TribRefusal('UNREACHABLE', [preflightMessages.primaryUnreachable(node.name)])
    const onlyIfDown = request.onlyIfDown === true && request.mode !== 'plain'
    if (onlyIfDown) await refuseServingPrimary(node, request)
    if (request.mode === 'force') await refuseLostElection(node)
    // The step checks this when its turn comes. A dry run has none, and a refusal here leaves no unfinished operation.
    await refuseUnfitSuccessor(node, primary?.node, request.mode, {
      access: request,
      onEvent: withoutWarnings(request),
      signal: request.signal,
      ...(request.settings && { settings: request.settings }),
    })
    if (onlyIfDown) await refuseWorseCopy(node, request)
    request.onEvent({ kind: 'step', text: `Failing over to ${node.name}` })
    const outcome = await carryOut(
      view,
      {
        kind: 'failover',
        steps: [
          {
            do: 'failover',
            nodeId: myself.nodeId,
            mode: request.mode,
            primaryId: myself.primaryId,
            ...(onlyIfDown && { onlyIfDown }),
          },
        ],
      },
      request,
    )
    if (outcome === 'done') request.onEvent({ kind: 'ok', text: `Node ${node.name} is a master now.` })
    return outcome
  })
}

/** A primary that is back votes although it is still flagged, so the open ping decides. */
async function refuseLostElection(replica: TribNode): Promise<void> {
  const voters = (await replica.view()).lines.filter(({ slotRanges }) => slotRanges.length > 0)
  const reached = voters.filter(
    ({ flags, pingSentAtMs }) =>
      !flags.has('noaddr') && !(pingSentAtMs > 0 && (flags.has('fail') || flags.has('fail?'))),
  )
  if (voters.length > 0 && reached.length < majorityOf(voters.length))
    throw new TribRefusal('UNREACHABLE', [stepMessages.tooFewVoters(replica.name, reached.length, voters.length)])
}

/** The step would repeat them. */
function withoutWarnings({ onEvent, isDryRun }: FailoverRequest): FailoverRequest['onEvent'] {
  return (event) => {
    if (event.kind !== 'warning' || isDryRun === true) onEvent(event)
  }
}
