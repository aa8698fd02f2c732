import type { NodeTrouble } from '../../client/node-trouble.ts'
import type { Message } from '../../shared/message.ts'

/* Sentinels and what they say. Plain data: it goes to the renderer as it is. */

/** A primary that sentinels watch under one name, with these sentinels. */
export interface SentinelGroup {
  /** The name that clients ask for, `mymaster` for example. */
  readonly name: string
  /** The primary's node id, as the sentinel with the newest configuration says. */
  readonly primaryId: string
  /** The replica that a running failover has promoted. Sentinels send clients there before they call it the primary. */
  readonly promotedId?: string | undefined
  /** How many sentinels must agree that the primary is down. This and the times are 0 if the user may not ask for them. */
  readonly quorum: number
  readonly downAfterMs: number
  readonly failoverTimeoutMs: number
  /** The user may not ask for the primary's state or for the other sentinels, so a failover shows only once it has promoted a replica. */
  readonly isPartlyKnown?: true | undefined
  readonly sentinels: readonly Sentinel[]
}

/** One sentinel of a group. */
export interface Sentinel {
  /** Its own id, by which others vote for it; empty if nobody told it. */
  readonly sentinelId: string
  readonly host: string
  readonly port: number
  /** Undefined if it does not answer. */
  readonly opinion: SentinelOpinion | undefined
  /** Why it does not answer. */
  readonly reason: Message | undefined
  readonly trouble: NodeTrouble | undefined
}

/** What one sentinel believes of the primary. */
export interface SentinelOpinion {
  /** `host:port` */
  readonly primary: string
  /** SDOWN: it gets no answer from the primary. */
  readonly isSuspected: boolean
  /** ODOWN: enough sentinels say the same. */
  readonly isDown: boolean
  readonly isFailingOver: boolean
  /** `host:port` of the replica that its failover has promoted. */
  readonly promoted?: string | undefined
  readonly configEpoch: number
  /** How many other sentinels it knows. */
  readonly othersKnown: number
  /** Ids of the others that told it that the primary is down. */
  readonly agreeingIds: readonly string[]
}

/** A message of a sentinel's event channels. */
export interface SentinelEvent {
  /** The channel: `+sdown`, `+switch-master` and so on. */
  readonly name: string
  /** The name under which the primary is watched; undefined for events that name none, like a vote. */
  readonly group: string | undefined
  /** Whom it is about: `host:port`. For +switch-master the old primary. */
  readonly about: { readonly role: 'primary' | 'replica' | 'sentinel'; readonly address: string } | undefined
  /** +switch-master: `host:port` of the new primary. */
  readonly successor: string | undefined
  /** +vote-for-leader and +new-epoch. */
  readonly epoch: number | undefined
  /** +vote-for-leader: `host:port` of the sentinel that got the vote, or its id if its address is unknown. */
  readonly leader: string | undefined
  /** What else the message says, `#quorum 2/2` for example. */
  readonly detail: string
}
