import type { Bytes } from '../engine/bytes.ts'
import type { NetworkPath } from '../explorer/connect/network-path.ts'
import type { Greeting } from './greeting.ts'
import type { LinkPool } from './link-pool.ts'
import type { Recorder } from './report/recorder.ts'
import type { SlotMap } from './slot-map.ts'

/** What all sessions of a proxy share. */
export interface ProxyParts {
  readonly path: NetworkPath
  readonly map: SlotMap
  readonly pool: LinkPool
  readonly recorder: Recorder
  /** What every connection begins with. It has the proxy's login if that is lent. */
  readonly greeting: Greeting
  /** The error reply for a command that a read-only connection must not send; undefined if it may. */
  refusalOf(args: readonly Bytes[]): Bytes | undefined
}
