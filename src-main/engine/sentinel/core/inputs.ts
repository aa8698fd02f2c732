import type { Bytes } from '../../../shared/bytes.ts'
import type { Random } from '../../ports/random.ts'
import type { RespValue } from '../../../resp/reply-value.ts'
import type { SentinelCommand } from './commands.ts'

/** The clock and random source of a step. `nowMs` is wall-clock time. */
export interface SentinelEnv {
  readonly nowMs: number
  readonly random: Random
}

/** Everything that can happen to a sentinel. */
export type SentinelInput =
  /** The configuration is loaded: choose an id if there is none, and say what is watched. */
  | { readonly kind: 'begin' }
  /** After `nextTickMs` each. */
  | { readonly kind: 'tick' }
  | { readonly kind: 'connected'; readonly connectionId: number; readonly localIp: Bytes }
  /** A connection failed or ended, but not by our `close`. */
  | { readonly kind: 'disconnected'; readonly connectionId: number }
  | { readonly kind: 'reply'; readonly connectionId: number; readonly reply: RespValue }
  | { readonly kind: 'name-resolved'; readonly hostname: Bytes; readonly ip: Bytes }
  | { readonly kind: 'script-started'; readonly scriptId: number; readonly pid: number }
  /** `signal` is its number, 0 if there was none. */
  | { readonly kind: 'script-ended'; readonly scriptId: number; readonly exitCode: number; readonly signal: number }
  /** Another sentinel sent its hello to us directly (PUBLISH). */
  | { readonly kind: 'hello'; readonly message: Bytes }
  | { readonly kind: 'command'; readonly command: SentinelCommand }
