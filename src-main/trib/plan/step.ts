import type { SlotRange } from '../../shared/slots.ts'

/**
 * The small steps that an operation is made of. Each is plain data, so that it can be journalled before it is performed, repeated after a
 * crash (every step allows that), and undone. How each is performed, checked and undone is in `steps/`.
 */
export type Step =
  | MoveSlotsStep
  | GatherKeysStep
  | SettleKeyStep
  | AddSlotsStep
  | SetOwnerStep
  | TellOwnerStep
  | OpenSlotStep
  | CloseSlotStep
  | SetEpochStep
  | FreshNodesStep
  | MeetStep
  | RejoinStep
  | JoinedStep
  | AgreedStep
  | SyncedStep
  | ReplicateStep
  | ForgetStep
  | ResetStep
  | ShutdownStep
  | CopyFunctionsStep
  | NodeTimeoutStep
  | ImportKeysStep
  | ImportLiveStep
  | ImportClusterStep
  | RestoreKeysStep
  | FailoverStep
  | RestartStep

export type StepKind = Step['do']
export type StepOf<K extends StepKind> = Extract<Step, { readonly do: K }>

/** Moves slots with all their keys from one primary to another. */
export interface MoveSlotsStep {
  readonly do: 'move-slots'
  readonly sourceId: string
  readonly targetId: string
  readonly ranges: readonly SlotRange[]
}

/** Moves the keys of one slot to its owner, from a node that should not have them. Who serves the slot doesn't change. */
export interface GatherKeysStep {
  readonly do: 'gather-keys'
  readonly slot: number
  readonly sourceId: string
  readonly targetId: string
}

/** For a key that two nodes have with different values: one of the values stays, as the user has decided. */
export interface SettleKeyStep {
  readonly do: 'settle-key'
  /** In base64. */
  readonly key: string
  readonly database: number
  /** Has the key, but doesn't serve its slot. */
  readonly holderId: string
  readonly ownerId: string
  readonly keeps: 'owner' | 'stray'
}

/** ADDSLOTS at an empty node of a new cluster. */
export interface AddSlotsStep {
  readonly do: 'add-slots'
  readonly nodeId: string
  readonly ranges: readonly SlotRange[]
}

/** Makes a node claim slots, with a new configEpoch that makes all others accept the claim. */
export interface SetOwnerStep {
  readonly do: 'set-owner'
  readonly nodeId: string
  readonly ranges: readonly SlotRange[]
}

/** SETSLOT NODE at one node that doesn't know, or doesn't believe, who serves the slots. */
export interface TellOwnerStep {
  readonly do: 'tell-owner'
  readonly nodeId: string
  readonly ownerId: string
  readonly ranges: readonly SlotRange[]
}

export interface OpenSlotStep {
  readonly do: 'open-slot'
  readonly slot: number
  readonly nodeId: string
  readonly state: 'migrating' | 'importing'
  readonly peerId: string
}

/** SETSLOT STABLE. Undoing it opens the slot again as `was` says. */
export interface CloseSlotStep {
  readonly do: 'close-slot'
  readonly slot: number
  readonly nodeId: string
  readonly was?: { readonly state: 'migrating' | 'importing'; readonly peerId: string } | undefined
}

export interface SetEpochStep {
  readonly do: 'set-epoch'
  readonly epochs: readonly { readonly nodeId: string; readonly configEpoch: number }[]
}

/** The nodes of a new cluster. They are empty when it begins, and undoing this step empties them again. */
export interface FreshNodesStep {
  readonly do: 'fresh-nodes'
  readonly nodeIds: readonly string[]
}

/** All nodes in the list meet each other. With `newcomerIds`, the others are members already, and only pairs with a newcomer meet. */
export interface MeetStep {
  readonly do: 'meet'
  readonly nodeIds: readonly string[]
  readonly newcomerIds?: readonly string[] | undefined
}

/** These members have new addresses. Each node that has lost one of them meets it there. */
export interface RejoinStep {
  readonly do: 'rejoin'
  readonly nodeIds: readonly string[]
  /** These have `cluster-replica-no-failover no`. It is `yes` during the step. */
  readonly electableIds?: readonly string[]
  /** These have `cluster-allow-reads-when-down no`. It is `yes` while their keys are compared. */
  readonly comparedIds?: readonly string[]
  /** The nodes whose data the user has given up. A loss that arises after the plan is still refused. */
  readonly acceptedLossIds?: readonly string[]
  /** What a replica has and its primary lacks is saved before they meet. */
  readonly savesDropped?: boolean
}

/** Waits until each node of the list knows all others. */
export interface JoinedStep {
  readonly do: 'joined'
  readonly nodeIds: readonly string[]
}

/** Waits until all nodes of the list agree on the slots and see each other's roles. */
export interface AgreedStep {
  readonly do: 'agreed'
  readonly nodes: readonly { readonly nodeId: string; readonly primaryId: string | null }[]
  /** Wait also until each says cluster_state:ok. */
  readonly waitForOk: boolean
}

/** Waits until the nodes see each other in these roles, and each replica has its primary's data. */
export interface SyncedStep {
  readonly do: 'synced'
  readonly nodes: AgreedStep['nodes']
}

export interface ReplicateStep {
  readonly do: 'replicate'
  readonly nodeId: string
  readonly primaryId: string
  /** The primary that it replicated before; null if it was a primary itself. */
  readonly previousId: string | null
  /** It belongs to a new cluster, which is undone as a whole. So this step has nothing to undo. */
  readonly isFresh?: boolean | undefined
  /** The operation is not done until the replica has its primary's data. */
  readonly waitsForSync?: boolean | undefined
}

/** Whether the step takes a replica from one primary to another. */
export function movesReplica(step: Step): step is ReplicateStep & { readonly previousId: string } {
  return step.do === 'replicate' && step.previousId !== null && step.primaryId !== step.previousId
}

/** All members forget a node. */
export interface ForgetStep {
  readonly do: 'forget'
  readonly nodeId: string
  /** Other nodes that leave with it. They are not told, because a replica can't forget its primary. */
  readonly leavingIds?: readonly string[] | undefined
}

/** CLUSTER RESET SOFT. A replica loses its data with it. */
export interface ResetStep {
  readonly do: 'reset'
  readonly nodeId: string
}

/** SHUTDOWN NOSAVE at a node that everybody has forgotten. */
export interface ShutdownStep {
  readonly do: 'shutdown'
  readonly nodeId: string
}

export interface CopyFunctionsStep {
  readonly do: 'copy-functions'
  readonly sourceId: string
  readonly targetId: string
}

/** CONFIG SET cluster-node-timeout at every node. `previous` has each node's old value. */
export interface NodeTimeoutStep {
  readonly do: 'node-timeout'
  readonly timeoutMs: number
  readonly previous: readonly { readonly nodeId: string; readonly timeoutMs: number }[]
}

export interface ImportKeysStep {
  readonly do: 'import-keys'
  readonly host: string
  readonly port: number
  readonly db: number
  readonly copy: boolean
  readonly replace: boolean
  /** A file that says which keys have been moved, so that a rollback can bring them back. Older plans lack it. */
  readonly movedKeysPath?: string | undefined
  /** The server's replicas when the plan was made, if it had any. Older plans lack them. */
  readonly replicas?: readonly { readonly host: string; readonly port: number }[] | undefined
}

/** Where a live import copies from. */
export interface SourcePlace {
  /** The primary when the plan was made. */
  readonly host: string
  readonly port: number
  readonly db: number
  /** The server's replicas when the plan was made, if it had any. Older plans lack them. */
  readonly replicas?: readonly { readonly host: string; readonly port: number }[] | undefined
  /** Who is asked for the primary after a failover. */
  readonly sentinels?:
    | { readonly name: string; readonly addresses: readonly { readonly host: string; readonly port: number }[] }
    | undefined
}

/** Copies all keys of a server that clients go on writing to, follows their changes, and switches over when the user says so. */
export interface ImportLiveStep {
  readonly do: 'import-live'
  readonly source: SourcePlace
  readonly replace: boolean
  /** A file that says which copies are this import's own, and what it has changed at the source. It stays after the end, for a rollback. */
  readonly recordPath: string
}

/** Copies the keys of another cluster, once or until the user switches over, and compares them. Once also those of a server that can't send them itself. */
export interface ImportClusterStep {
  readonly do: 'import-cluster'
  /** The node that the user has named, and then all nodes with their ids. */
  readonly nodes: readonly { readonly nodeId?: string; readonly host: string; readonly port: number }[]
  readonly db: number
  /** Empty for all keys. */
  readonly pattern: string
  readonly isLive: boolean
  readonly replace: boolean
  /** About how many keys it had when the plan was made. */
  readonly keyCount: number
  /** How many keys each shard had then. */
  readonly shards?: readonly { readonly slotRanges: readonly SlotRange[]; readonly keyCount: number }[]
  /** In the names under which large values are built. */
  readonly draftId: string
  /** As for a live import. The marks of the values that it has written are in a file beside it. */
  readonly recordPath: string
}

/** Writes the keys of a backup to the owners of their slots. */
export interface RestoreKeysStep {
  readonly do: 'restore-keys'
  readonly folder: string
  readonly replace: boolean
  readonly renewsTtl: boolean
  readonly isPartial: boolean
  /** How many keys the files had when the plan was made, expired ones included. */
  readonly keyCount: number
  /** When the newest of them had been written, in Unix milliseconds. Older plans lack it. */
  readonly writtenAtMs?: number | undefined
  /** Whether the cluster can't load some of the dumps. */
  readonly usesCommands?: boolean | undefined
  /** How many streams lose pending entries, since they go by commands. */
  readonly lossyStreamCount?: number | undefined
}

export interface FailoverStep {
  readonly do: 'failover'
  readonly nodeId: string
  readonly mode: 'plain' | 'force' | 'takeover'
  /** The other modes are refused if the primary serves clients when their turn comes. */
  readonly onlyIfDown?: boolean | undefined
  /** The `run_id` of each replica that `fix` has compared. Its choice, and the loss that the user accepted, hold only for those. */
  readonly ratedRunIds?: readonly string[] | undefined
  readonly primaryId: string
}

/** A node ends and starts again, by the hand of whoever runs it. */
export interface RestartStep {
  readonly do: 'restart'
  readonly nodeId: string
  /** The `run_id` that it had when the plan was made. With another one it has been restarted. */
  readonly runId: string
  /** Its ACL users then, if it told them. */
  readonly userNames?: readonly string[] | undefined
}
