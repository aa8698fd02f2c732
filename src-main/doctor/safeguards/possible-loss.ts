import { rangesOverlap } from '../../shared/slots.ts'
import { hasLaterDeletions, hasLiveLink } from '../../topology/replication/sync-loss.ts'
import type { Deployment, Shard } from '../deployment.ts'
import { numberAt } from '../fields.ts'
import type { Member } from '../member.ts'
import {
  copyAt,
  hadLinkToTheEnd,
  hasWritesOf,
  historyOf,
  holdsData,
  linkDownSeconds,
  loadedKeyCount,
  openSlotsOf,
} from '../rules/cluster/helpers/members.ts'
import { strangersIn, successions } from '../rules/membership/helpers/strangers.ts'
import { linkState, toldBy } from '../rules/replication/helpers/links.ts'
import { ROUNDING_S } from '../rules/replication/helpers/only-copy.ts'

/** A remedy makes `dropped` copy one of `kept`, which is not proven to have all their writes. */
export interface PossibleLoss {
  readonly kept: readonly Member[]
  readonly dropped: readonly Member[]
}

/** Compares the copies of a shard. Whatever is not known counts as a possible loss. */
export class Copies {
  readonly #deployment: Deployment
  readonly #serving: readonly Member[]
  /** For an id that is gone, the node that probably had it and runs without its nodes.conf. */
  #strangers: ReadonlyMap<Member, Member | undefined> | undefined

  constructor(deployment: Deployment) {
    this.#deployment = deployment
    this.#serving = deployment.shards
      .map(({ primary }) => primary)
      .filter((one) => one.server?.info && !one.flagged && one.slotRanges.length > 0)
  }

  /** A repair at either end can bring a link up: a password, a port, a certificate, free disk space. */
  lossAtSync({ primary, replicas }: Shard, touched: readonly Member[]): PossibleLoss {
    const ids = new Set(touched.map(({ id }) => id))
    const isUnlinked = (member: Member): boolean => {
      const state = linkState({ replica: toldBy(member), primary: toldBy(primary) })
      // In a sync that keeps failing, a replica still has its old keys.
      const mayHaveKeys = holdsData(member) !== false && member.server?.info?.get('loading') !== '1'
      const hasOldKeys = state === 'unknown' ? holdsData(member) === true : state !== 'up' && mayHaveKeys
      return member.role === 'primary' || state === 'down' || hasOldKeys
    }
    const dropped = replicas
      .filter(({ id, primaryId = '', isDown }) => !isDown && [primary.id, id, primaryId].some((one) => ids.has(one)))
      .filter((member) => isUnlinked(member) && !losesNothing(member, primary))
      // One that is being moved has the keys of its former primary.
      .filter(
        (member) =>
          member.role === 'primary' ||
          !this.#serving.some((other) => other !== primary && holdsData(member) && losesNothing(member, other)),
      )
    return { kept: [primary], dropped }
  }

  lossAtPromotion(shard: Shard, successors: readonly Member[]): PossibleLoss {
    const { primary } = shard
    const copies = successors.length === 0 ? [] : this.#copiesOf(shard)
    const mayLack = (one: Member, other: Member): boolean =>
      other.isDown
        ? !hadLinkToTheEnd(one, primary, this.#deployment.sentinels)
        : !mayReplace(one, other) || (other === primary && mayHaveLaterFiles(primary, one))
    const kept = successors.filter((one) => !mirrors(one, primary) && copies.some((other) => mayLack(one, other)))
    return { kept, dropped: copies.filter((other) => kept.some((one) => mayLack(one, other))) }
  }

  /** A replica takes over the slots of its own view. If it has missed a reshard, their present owners delete the keys. */
  displacedBy({ server, primaryId }: Member, { primary }: Shard): Member[] {
    const claimed = server?.view?.find(({ nodeId }) => nodeId === primaryId)?.slotRanges ?? []
    return this.#deployment.shards
      .map((shard) => shard.primary)
      .filter(({ id, slotRanges }) => id !== primaryId && id !== primary.id && rangesOverlap(slotRanges, claimed))
      .filter((owner) => !strangersIn(this.#deployment).includes(owner))
  }

  #copiesOf({ primary, replicas }: Shard): Member[] {
    const { kind, members } = this.#deployment
    const listed = [primary, ...replicas.filter((replica) => !mirrors(replica, primary))]
    if (kind === 'cluster') {
      this.#strangers ??= new Map(successions(this.#deployment).map(({ former, stranger }) => [former, stranger]))
      return listed.map((member) => this.#strangers!.get(member) ?? member)
    }
    // Nothing else ties a shard to a replica that was promoted by hand, or to a chain whose middle is down.
    const ids = new Set(listed.flatMap(historyOf))
    const related = [...members.values()].filter((member) => historyOf(member).some((id) => ids.has(id)))
    return [...new Set([...listed, ...related.filter((member) => !mirrors(member, primary))])]
  }
}

/** To replication, a key that is being moved is a deleted one, although its target may have lost it. */
function losesNothing(member: Member, primary: Member): boolean {
  const [own, theirs] = [copyAt(member.server), copyAt(primary.server)]
  const isDoubtful =
    own && theirs && (hasLaterDeletions(own, theirs) || (own.keyCount > 0 && openSlotsOf(primary).length > 0))
  return !isDoubtful && mayReplace(primary, member)
}

/** Offsets count only within one replication id, and where the key counts agree with them. A promotion or a restart can make them wrong. */
function mayReplace(kept: Member, dropped: Member): boolean {
  if (kept === dropped || holdsData(dropped) === false) return true
  return (
    hasWritesOf(kept, dropped) &&
    historyOf(kept)[0] === historyOf(dropped)[0] &&
    loadedKeyCount(kept)! >= loadedKeyCount(dropped)!
  )
}

function mirrors(member: Member, primary: Member): boolean {
  const { server, primaryId } = member
  return (
    !primary.isDown &&
    primaryId === primary.id &&
    hasLiveLink(server?.info, primary.server?.info) &&
    linkDownSeconds(member) === 0
  )
}

/** A primary that has started empty may have files that it did not load, from after the replica had lost its link. */
function mayHaveLaterFiles(primary: Member, replica: Member): boolean {
  const uptimeS = numberAt(primary.server?.info, 'uptime_in_seconds') ?? 0
  return loadedKeyCount(primary) === 0 && linkDownSeconds(replica) > uptimeS + ROUNDING_S
}
