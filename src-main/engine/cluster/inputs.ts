import type { Bytes } from '../../shared/bytes.ts'
import type { Random } from '../ports/random.ts'
import type { AdminCommand } from './admin/command.ts'
import type { ClusterConfig } from './config.ts'

/** The clock and random source of a step. `nowMs` is wall-clock time. */
export interface ClusterEnv {
  readonly nowMs: number
  readonly random: Random
}

/** Everything that can happen to the cluster core of a node. */
export type ClusterInput =
  /** Every 100 ms. */
  | { readonly kind: 'cron' }
  /** A dialled connection is open. */
  | { readonly kind: 'link-up'; readonly linkId: number; readonly localIp: string }
  /** A peer connected to us; the adapter chooses a negative id. */
  | { readonly kind: 'link-accepted'; readonly linkId: number; readonly localIp: string; readonly remoteIp: string }
  /** A connection failed, ended, or was cut because too much data waited to be sent. */
  | { readonly kind: 'link-down'; readonly linkId: number; readonly why: 'refused' | 'ended' | 'buffer-limit' }
  | { readonly kind: 'packet'; readonly linkId: number; readonly bytes: Bytes }
  /** `isFollowed`: more admin commands may come this turn, so the work that is put off to the end of a step waits for `turn-over`. */
  | { readonly kind: 'admin'; readonly command: AdminCommand; readonly isFollowed?: boolean }
  | { readonly kind: 'turn-over' }
  | { readonly kind: 'config'; readonly config: ClusterConfig }
  /** PUBLISH or SPUBLISH was called on this node. */
  | { readonly kind: 'publish'; readonly channel: Bytes; readonly message: Bytes; readonly sharded: boolean }
  /** A replica has applied more of its primary's stream. Only needed while `manualFailoverPending` is true. */
  | { readonly kind: 'replication-progress' }
  /** The keys were loaded from disk at start. */
  | { readonly kind: 'data-loaded' }
  /** The node is about to stop: save what is still unsaved. */
  | { readonly kind: 'stopping' }
