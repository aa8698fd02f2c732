/* What servers without cluster mode say of their replication. Plain data: it goes to the renderer as it is. */

/** One server's side of replication, from its INFO. Offsets count the bytes of the replication stream. */
export interface ReplicationFacts {
  /** The id of the data's history (`master_replid`). A primary and its replicas share it. */
  readonly historyId: string
  /** After a failover: the id under which the same history went before, and the first offset at which they differ. */
  readonly earlier: { readonly historyId: string; readonly untilOffset: number } | undefined
  /** Written by a primary, applied by a replica. */
  readonly offset: number
  /** Undefined as long as the server never had a replica. */
  readonly backlog: Backlog | undefined
  /** Resynchronisations with its replicas since the server started. */
  readonly resyncs: ResyncCounts
  /** Undefined for a primary. */
  readonly link: PrimaryLink | undefined
}

/** The newest part of the replication stream, kept for replicas that come back. */
export interface Backlog {
  readonly sizeBytes: number
  readonly heldBytes: number
  /** The offset of its oldest byte. */
  readonly firstOffset: number
}

export interface ResyncCounts {
  readonly full: number
  readonly partial: number
}

/** A replica's link to the server it copies. */
export interface PrimaryLink {
  /** connected: it follows the stream. sync: it copies all data. connecting: it is shaking hands. connect: it will try again. */
  readonly state: 'connected' | 'sync' | 'connecting' | 'connect'
  /** Seconds since the last byte came; undefined while there is no link. */
  readonly silentSeconds: number | undefined
  /** Seconds since the link broke; undefined while it works. */
  readonly downSeconds: number | undefined
  /** The part of a full copy that has arrived, from 0 to 1; undefined if the server does not tell its size. */
  readonly copied: number | undefined
  readonly isReadOnly: boolean
  /** What would happen if it came back now; undefined while it is connected, or if its primary does not answer. */
  readonly next: Resync | undefined
}

/** How a replica gets what it missed, and why. */
export interface Resync {
  readonly how: 'full' | 'partial'
  /**
   * backlog: what it missed is still in the backlog. failover: the same, under the history's earlier id. overrun: the backlog no longer
   * has it. history: its data is of another history. ahead: it has bytes that the primary never wrote. no-backlog: there is none.
   */
  readonly why: 'backlog' | 'failover' | 'overrun' | 'history' | 'ahead' | 'no-backlog'
  /** How many bytes it missed; undefined if its data is of another history. */
  readonly missedBytes: number | undefined
}
