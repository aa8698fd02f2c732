import type { Message } from '../../shared/message.ts'
import type { NodeLabel } from '../../topology/connections/connections-data.ts'
import type { WalkProgress } from '../walk/walk-data.ts'

interface Row {
  /** The part of the name that the folders above don't show, cut if it is long. */
  readonly label: string
  /** As `exactText` writes it; undefined if it is too long to be sent back. A folder's ends with the separator. */
  readonly name: string | undefined
  /** How many folders it is in. */
  readonly depth: number
}

export interface KeyRow extends Row {
  readonly kind: 'key'
  /** Undefined without cluster mode. */
  readonly slot: number | undefined
  readonly owner: NodeLabel | undefined
}

export interface FolderRow extends Row {
  readonly kind: 'folder'
  readonly isOpen: boolean
  /** Of the keys found so far, also in its folders. */
  readonly keyCount: number
  /** Matches its keys and no others. */
  readonly pattern: string | undefined
}

export type KeyMeasure = 'size' | 'expiry'

export interface RankingProgress {
  readonly by: KeyMeasure
  readonly isMeasuring: boolean
  /** Keys that the servers didn't measure. They come last. */
  readonly unknownCount: number
}

/** A list of keys as it is now, with some of its rows. */
export interface KeyListView {
  /** `paused`: by the user, or after the first keys. `full`: it can hold no more. `ended`: `progress` says how. */
  readonly state: 'scanning' | 'paused' | 'full' | 'ended'
  readonly keyCount: number
  readonly rowCount: number
  /** The index of the first of `rows`. */
  readonly first: number
  readonly rows: readonly (KeyRow | FolderRow)[]
  /** Undefined if one name was looked up, which needs no scan. */
  readonly progress: WalkProgress | undefined
  /** When the scan began whose keys these are. */
  readonly scannedAtMs: number
  /** Undefined while the keys are sorted by name. */
  readonly ranking?: RankingProgress | undefined
  /** A key whose name is the very text of the pattern, such as `a[b]`, and the pattern that matches only that key, unless it is too long. */
  readonly exactName?: { readonly name: string; readonly pattern: string | undefined } | undefined
}

/** A field is undefined if the server didn't tell. */
export interface KeyFacts {
  readonly name: string
  /** `none` if the key is gone. */
  readonly type: string | undefined
  /** -1 if it doesn't expire. */
  readonly ttlMs: number | undefined
  readonly sizeBytes: number | undefined
  readonly failure: Message | undefined
}
