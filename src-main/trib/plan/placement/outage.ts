import { least } from '../../../shared/extremes.ts'
import { survives, type FailureDomain, type Placed, type PlacedNode, type PlacedShard } from './layout.ts'

/** Who authorizes a failover: the primaries with slots, or the sentinels. Those that are down count in the total. */
export interface Votes {
  readonly total: number
  readonly needed: number
  readonly left: number
}

export function majorityOf(total: number): number {
  return Math.floor(total / 2) + 1
}

/** Each sentinel has a quorum of its own, and any that is left can lead the failover. */
export function votesWithout(domain: FailureDomain, voters: readonly (Placed & { readonly quorum?: number })[]): Votes {
  const left = voters.filter((voter) => survives(voter, domain))
  const quorums = (left.length > 0 ? left : voters).map((voter) => voter.quorum ?? 0)
  const quorum = quorums.length === 0 ? 0 : least(quorums)
  return { total: voters.length, needed: Math.max(quorum, majorityOf(voters.length)), left: left.length }
}

export function areEnough({ left, needed }: Votes): boolean {
  return left >= needed
}

/** Who serves the shard once the domain has failed, given enough votes. A primary that is down already has found no successor. */
export function primaryWithout<N extends PlacedNode>(
  domain: FailureDomain,
  { primary, replicas }: PlacedShard<N>,
): N | undefined {
  if (survives(primary, domain)) return primary
  return primary.isDown ? undefined : replicas.find((replica) => replica.canTakeOver && survives(replica, domain))
}

/** The shard's running copies, if all are in the domain. */
export function lastCopiesIn<N extends PlacedNode>(domain: FailureDomain, { primary, replicas }: PlacedShard<N>): N[] {
  const copies = [primary, ...replicas].filter(({ hasData, isDown }) => hasData && !isDown)
  return copies.some((copy) => survives(copy, domain)) ? [] : copies
}
