import type { Bytes } from '../../../shared/bytes.ts'
import { announce } from './events.ts'
import { followEpoch } from './hello.ts'
import type { Primary } from './instance.ts'
import type { Step } from './step.ts'

/** Sentinels start a failover at different moments, up to this far apart, so that one of them gets the votes. */
export const DESYNC_MS = 1000

/** The sentinel that was voted for, and the epoch of that vote. An empty leader is no vote. */
export interface Vote {
  readonly leader: Bytes
  readonly epoch: bigint
}

/** Gives our vote for an epoch, or repeats the one already given. It is saved before anybody hears of it (sentinelVoteLeader). */
export function vote(step: Step, primary: Primary, epoch: bigint, candidate: Bytes): Vote {
  const { state, nowMs, random } = step
  followEpoch(step, primary, epoch)
  if (primary.leaderEpoch < epoch && state.currentEpoch <= epoch) {
    primary.leader = candidate
    primary.leaderEpoch = state.currentEpoch
    step.save()
    announce(step, 'warning', '+vote-for-leader', primary, `${candidate} ${primary.leaderEpoch}`)
    // Who votes for another gives it time to do the failover.
    if (candidate !== state.myId) primary.failover.startedMs = nowMs + random.below(DESYNC_MS)
  }
  return { leader: primary.leader, epoch: primary.leaderEpoch }
}

/**
 * The sentinel that a majority of all known ones, and at least the quorum, has voted for; undefined if there is none yet. If we have not voted, we
 * vote for the one with the most votes, or else for ourselves (sentinelGetLeader).
 */
export function electedLeader(step: Step, primary: Primary, epoch: bigint): Bytes | undefined {
  const votes = new Map<Bytes, number>()
  const count = (leader: Bytes): void => void votes.set(leader, (votes.get(leader) ?? 0) + 1)
  for (const { leader, leaderEpoch } of primary.sentinels.values())
    if (leader !== '' && leaderEpoch === epoch) count(leader)
  const own = vote(step, primary, epoch, mostVoted(votes)?.[0] ?? step.state.myId)
  if (own.leader !== '' && own.epoch === epoch) count(own.leader)
  const majority = Math.floor((primary.sentinels.size + 1) / 2) + 1
  const [leader, most] = mostVoted(votes) ?? ['', 0]
  return most >= Math.max(majority, primary.quorum) ? leader : undefined
}

function mostVoted(votes: ReadonlyMap<Bytes, number>): readonly [Bytes, number] | undefined {
  let best: readonly [Bytes, number] | undefined
  for (const entry of votes) if (best === undefined || entry[1] > best[1]) best = entry
  return best
}
