import type { Bytes } from '../shared/bytes.ts'
import type { NetworkPath } from '../client/transport/network-path.ts'
import type { Greeting } from './greeting.ts'
import type { Recorder } from './report/recorder.ts'
import type { KnownScripts } from './single/known-scripts.ts'
import type { LibraryChanges } from './single/library-changes.ts'
import type { LongCursors } from './single/long-cursors.ts'
import type { WriteOrder } from './single/write-order.ts'
import type { SlotMap } from './slot-map.ts'

/** What all sessions of a proxy share. */
export interface ProxyParts {
  readonly path: NetworkPath
  readonly map: SlotMap
  readonly recorder: Recorder
  readonly scripts: KnownScripts
  readonly cursors: LongCursors
  readonly writeOrder: WriteOrder
  readonly libraryChanges: LibraryChanges
  /** A pipeline keeps its order only for each key. */
  readonly hasParallelPipelines: boolean
  /** What every connection begins with. It has the proxy's login if that is lent. */
  readonly greeting: Greeting
  /** The error reply for a command that a read-only connection must not send; undefined if it may. */
  refusalOf(args: readonly Bytes[]): Bytes | undefined
}
