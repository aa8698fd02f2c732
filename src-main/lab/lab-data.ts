import type { NodeAddress } from '../shared/address.ts'

/* The results of the key-slot lab. Plain data: it goes to the renderer as it is. */

/** How one byte changes the checksum. */
export interface CrcStep {
  /** Offset in the key. */
  readonly at: number
  readonly byte: number
  readonly before: number
  readonly after: number
}

/** How a key gets its slot, byte by byte. */
export interface CrcWalk {
  readonly steps: readonly CrcStep[]
  /** Number of bytes hashed. A long key has more of them than steps. */
  readonly hashedBytes: number
  readonly crc16: number
  readonly slot: number
  readonly tagRule: TagRule
}

/** Which case of the hash tag rule applies to a key (Redis Cluster specification, "Hash tags"). */
export type TagRule = 'no-brace' | 'not-closed' | 'empty' | 'tag'

/** Names that hash to a given slot. */
export interface NamesForSlot {
  readonly slot: number
  /** Keys that begin with the given prefix. None if the prefix has a hash tag itself. */
  readonly keys: readonly string[]
  /** Short words that put any key into the slot when used as its hash tag. */
  readonly tags: readonly string[]
}

export interface SkewOfShard {
  /** The shard's letter; undefined for slots without an owner. */
  readonly shard: string | undefined
  readonly keyCount: number
  readonly slotCount: number
}

/** How a list of keys would spread over slots and shards, and which hash tags have the most keys. */
export interface TagSkew {
  readonly keyCount: number
  readonly slotCount: number
  /** Keys that have a hash tag. */
  readonly taggedCount: number
  readonly tagCount: number
  /** The tags with the most keys, most first. */
  readonly tags: readonly { readonly tag: string; readonly slot: number; readonly keyCount: number }[]
  /** The slots with the most keys, most first. */
  readonly slots: readonly { readonly slot: number; readonly keyCount: number; readonly shard: string | undefined }[]
  /** Empty without a cluster. */
  readonly shards: readonly SkewOfShard[]
  /** Keys in the fullest shard, divided by the mean. Without a cluster the same for the slots that have keys. 1 is perfectly even. */
  readonly imbalance: number
  /**
   * `one-tag`: a single tag has more than 1.5 times the fair share of a shard. `uneven`: the fullest shard has at least 1.5 times the
   * mean. `few`: too few keys to say.
   */
  readonly verdict: 'even' | 'uneven' | 'one-tag' | 'few'
}

/** One word of a command line. `slot` is set if it is a key. */
export interface CommandWord {
  readonly text: string
  readonly slot: number | undefined
}

/** Which words of a pasted command line are keys, and whether they share a slot. */
export interface CommandKeys {
  /** The first 200 words. `wordCount` counts them all. */
  readonly words: readonly CommandWord[]
  readonly wordCount: number
  /** The keys as one would type them, for looking them up. */
  readonly keys: readonly string[]
  readonly verdict: 'no-keys' | 'one-slot' | 'crossslot' | 'not-a-line' | 'unknown-command'
}

/** What slot table the lab's client starts with, mostly wrong on purpose. */
export type TableMaking =
  /** The cluster's current slot table. It goes stale once slots move. */
  | 'fresh'
  /** Each shard's slots are assigned to the next shard, as if the client had missed a large reshard. */
  | 'shifted'
  /** All slots are assigned to the first node, as for a client that knows a single address and nothing else. */
  | 'single'

/** Consecutive slots that a client assigns to the same node. */
export interface BelievedRange {
  readonly first: number
  readonly last: number
  readonly node: NodeAddress | undefined
  /** How many of them the node really owns, by the latest topology. */
  readonly rightCount: number
}

export interface BelievedTable {
  readonly making: TableMaking
  readonly ranges: readonly BelievedRange[]
  /** Number of slots that the client assigns to the wrong node. */
  readonly wrongCount: number
  readonly learnedCount: number
}

/** What can be done next with the slot that the lab is migrating. */
export type MigrationStep = 'open' | 'move-one' | 'move-all' | 'finish' | 'undo'

/** A command, and the node it was or will be sent to. */
export interface MigrationCommand {
  readonly node: NodeAddress
  readonly command: string
}

/** A slot that the user migrates step by step, to watch ASK redirects. */
export interface MigrationSnapshot {
  readonly slot: number
  readonly from: NodeAddress & { readonly nodeId: string; readonly shard: string }
  readonly to: NodeAddress & { readonly nodeId: string; readonly shard: string }
  /** planned: nothing done yet. open: migrating at the source, importing at the target. finished: the target owns it. undone: all is as before. */
  readonly phase: 'planned' | 'open' | 'finished' | 'undone'
  readonly keysAtSource: number
  readonly keysAtTarget: number
  /** The steps that are possible now, and the commands each would send. */
  readonly next: readonly { readonly step: MigrationStep; readonly commands: readonly MigrationCommand[] }[]
  /** All commands sent so far, oldest first. */
  readonly sent: readonly MigrationCommand[]
}
