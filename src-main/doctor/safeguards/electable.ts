import type { Deployment, Shard } from '../deployment.ts'
import { numberAt } from '../fields.ts'
import type { Member } from '../member.ts'
import { hasFailoverOff } from '../placement.ts'
import { addressIn } from '../replication-members.ts'
import { isWorking } from '../rules/cluster/helpers/members.ts'
import { isDown, obstacleOf } from '../rules/sentinel/helpers/rows.ts'

interface Candidate {
  readonly member: Member
  readonly priority: number
  readonly offset: number
  /** Every sentinel would accept it now. */
  readonly isEligible: boolean
}

/** The replicas that the servers may promote, once whatever blocks the failover is repaired. */
export function electableIn({ replicas }: Shard, { kind, sentinels }: Deployment): Member[] {
  const running = replicas.filter((replica) => !replica.isDown)
  // A lower offset only delays a replica's first attempt. Whether it is too stale depends on settings that may be unknown, or be changed next.
  if (kind === 'cluster') return running.filter((replica) => !hasFailoverOff(replica))
  if (kind !== 'sentinel') return []
  const candidates = running
    .filter(({ primaryId }) => !running.some(({ id }) => id === primaryId))
    .map((replica) => candidateOf(replica, sentinels))
    .filter(({ priority }) => priority > 0)
  const [first] = candidates.filter(({ isEligible }) => isEligible).sort(bySentinels)
  return candidates.filter((each) => !first || bySentinels(each, first) <= 0).map(({ member }) => member)
}

/** As compareSlavesForPromotion in sentinel.c, which compares offsets of whatever history. */
function bySentinels(a: Candidate, b: Candidate): number {
  return a.priority - b.priority || b.offset - a.offset
}

function candidateOf(member: Member, sentinels: Deployment['sentinels']): Candidate {
  const addresses = [member.address, ...(member.server?.aliases ?? [])]
  const listed = sentinels
    .flatMap(({ groups }) => groups ?? [])
    .flatMap(({ primary, replicas }) =>
      replicas.filter((row) => addresses.includes(addressIn(row))).map((row) => ({ primary, row })),
    )
  // Sentinels take up to 10 s to learn that a priority is 0.
  const valuesOf = (field: string): number[] =>
    [
      numberAt(member.server?.info, field),
      ...listed.map(({ row }) => (isDown(row) ? undefined : numberAt(row, field.replaceAll('_', '-')))),
    ].filter((value) => value !== undefined)
  const priorities = valuesOf('slave_priority')
  const isAccepted = listed.length > 0 && listed.every(({ primary, row }) => !obstacleOf(row, primary))
  return {
    member,
    priority: priorities.find(Boolean) ?? priorities[0] ?? 100,
    offset: valuesOf('slave_repl_offset')[0] ?? 0,
    isEligible: isAccepted && isWorking(member) && !priorities.includes(0),
  }
}

/** Sentinels may promote a replica with `replica-announced no`, but only count it in their lists. */
export function hasUnlistedCandidates({ sentinels }: Deployment): boolean {
  return sentinels
    .flatMap(({ groups }) => groups ?? [])
    .some(({ primary, replicas }) => isDown(primary) && (numberAt(primary, 'num-slaves') ?? 0) > replicas.length)
}
