import { formatAddress } from '../../../../shared/address.ts'
import { SLOT_COUNT } from '../../../../shared/key-slot.ts'
import { countSlots, normalRanges } from '../../../../shared/slots.ts'
import { ownLine } from '../../../cluster-members.ts'
import type { Deployment } from '../../../deployment.ts'
import { numberAt } from '../../../fields.ts'
import type { Member } from '../../../member.ts'
import { hasSlots, keyCountOf } from '../../cluster/helpers/members.ts'
import { hasNoAddress, isHandshake } from './bus.ts'

/** An id that is gone, and the lone node that probably had it. */
export interface Succession {
  readonly former: Member
  readonly stranger: Member | undefined
  /** Several pairings fit the evidence, so the stranger must not be given this id. */
  readonly isGuess: boolean
}

type Fit = (former: Member, stranger: Member) => boolean

/** The primaries whose address answers with another id, and the ids to which a lone node can be matched. */
export function successions(deployment: Deployment): Succession[] {
  const strangers = new Set(strangersIn(deployment).sort((a, b) => (keyCountOf(b) ?? 0) - (keyCountOf(a) ?? 0)))
  const gone = [...deployment.members.values()].filter(
    (member) => member.isDown && !member.server && !isHandshake(member),
  )
  const matches = new Map<Member, Succession>()
  const lone = [...strangers]
  // The keys of a primary's slots also fit each of its replicas.
  const hasOtherCopy = (former: Member, stranger: Member): boolean =>
    gone.some(({ primaryId }) => primaryId === former.id) ||
    lone.some((other) => other !== stranger && hasKeysOf(former, other))
  const match = (fits: Fit, isGuess = false): void => {
    for (const stranger of strangers) {
      const former = gone.find((each) => !matches.has(each) && fits(each, stranger))
      if (former === undefined) continue
      matches.set(former, {
        former,
        stranger,
        isGuess: isGuess || (hasSlots(stranger) && hasOtherCopy(former, stranger)),
      })
      strangers.delete(stranger)
    }
  }
  const addresses = new Map(gone.map((former) => [former, lastAddressOf(former, deployment)]))
  const hasSameAddress: Fit = (former, stranger) => addresses.get(former) === stranger.address
  // Keys come first, because pods swap addresses.
  match(hasKeysOf)
  match(hasSameAddress)
  const isOnlyPair = gone.length - matches.size === 1 && strangers.size === 1
  match(isInterchangeable, !isOnlyPair)
  if (isOnlyPair && gone.length === 1) match((former, stranger) => !(hasSlots(former) && hasSlots(stranger)))
  return gone
    .filter((former) => matches.has(former) || (hasSlots(former) && former.listings.every(hasNoAddress)))
    .map((former) => matches.get(former) ?? { former, stranger: undefined, isGuess: false })
}

/** The views drop an address that answers with another id, but a replica goes on replicating from it. */
export function lastAddressOf(former: Member, { shards }: Deployment): string | undefined {
  if (!former.listings.every(hasNoAddress)) return former.address
  const replicas = shards.find(({ primary }) => primary === former)?.replicas ?? []
  const info = replicas.map(({ server }) => server?.info).find((each) => numberAt(each, 'master_port'))
  return info && formatAddress({ host: info.get('master_host') ?? '', port: numberAt(info, 'master_port')! })
}

/** Nodes that know nobody, and have never been in a cluster under this id. */
export function strangersIn({ members }: Deployment): Member[] {
  return [...members.values()].filter(
    ({ server, listings, slotRanges, role }) =>
      server?.view?.length === 1 &&
      (numberAt(server.clusterInfo, 'cluster_known_nodes') ?? 1) === 1 &&
      role === 'primary' &&
      listings.length === 1 &&
      listings[0]!.line.configEpoch === '0' &&
      countSlots(slotRanges) < SLOT_COUNT,
  )
}

export function wasPinged({ server }: Member): boolean {
  return (numberAt(server?.clusterInfo, 'cluster_stats_messages_ping_received') ?? 0) > 0
}

/** A node that starts with keys and without nodes.conf claims the slots of those keys. */
export function hasKeysOf(former: Member, stranger: Member): boolean {
  if (!hasSlots(stranger)) return false
  const ranges = normalRanges([...former.slotRanges, ...importsOf(former).map(({ slot }) => [slot, slot] as const)])
  return stranger.slotRanges.every(([first, last]) => ranges.some(([from, to]) => from <= first && last <= to))
}

/** The open slots whose sources name this node as the target. */
function importsOf({ id, listings }: Member): { slot: number; sourceId: string }[] {
  return listings
    .flatMap(({ viewer }) => ownLine(viewer) ?? [])
    .flatMap(({ nodeId, migrating }) =>
      migrating.filter(({ toNodeId }) => toNodeId === id).map(({ slot }) => ({ slot, sourceId: nodeId })),
    )
}

function isInterchangeable(former: Member, stranger: Member): boolean {
  return former.listings.some(hasNoAddress) && !(hasSlots(former) && hasSlots(stranger))
}

/** As they stand in its own line of nodes.conf. */
export function importMarksOf(member: Member): string {
  return importsOf(member)
    .map(({ slot, sourceId }) => `[${slot}-<-${sourceId}]`)
    .join(' ')
}
