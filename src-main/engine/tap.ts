import type { Bytes } from '../shared/bytes.ts'
import type { Client } from './client/client.ts'

/** What an observer of a node can listen to. A missing method costs one comparison. */
export interface DispatchTap {
  /** A command was served. `microseconds` is how long it ran. */
  served?(client: Client, args: readonly Bytes[], microseconds: number): void
  /** A client was redirected. `message` is the text of the MOVED, ASK, TRYAGAIN, CROSSSLOT or CLUSTERDOWN error. */
  redirected?(client: Client, args: readonly Bytes[], message: string): void
}
