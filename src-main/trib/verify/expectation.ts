import type { Bytes } from '../../shared/bytes.ts'
import type { SampledKey } from '../key-sample.ts'
import type { TribNode } from '../trib-node.ts'

/** Keys that are to arrive in the cluster, as a reading of their own has found them. */
export interface ComingKeys {
  readonly keyCount: number
  /** By slot, without keys that may expire meanwhile. */
  readonly lastingCounts: ReadonlyMap<number, number>
  /** Some of each type, spread evenly. */
  readonly sample: readonly SampledKey[]
}

/** What a restore or an import is about to bring. */
export interface Expectation {
  /** Reads the files or the source. */
  readonly read: () => Promise<ComingKeys>
  /** Whether this key is overwritten if the cluster has it. */
  readonly replaces: (key: Bytes) => boolean
  /** The names of the function libraries that every primary must have. */
  readonly libraries: readonly Bytes[]
  /** Whether values were written by commands. The nodes count some of those as removals, which then explain no missing key. */
  readonly usesCommands?: (() => boolean) | undefined
  /** The server that they come from. Its clients may remove keys before their turn. */
  readonly source?: TribNode | undefined
}
