import type { Bytes } from '../../shared/bytes.ts'

export interface TrackingOptions {
  /** Id of the client that is told instead; 0 for the client itself. */
  readonly redirectTo: number
  /** The client is told of every change under its prefixes, whether it read the key or not. */
  readonly isBroadcast: boolean
  /** Only keys of the command after CLIENT CACHING YES are tracked. */
  readonly isOptIn: boolean
  /** All keys are tracked except those of the command after CLIENT CACHING NO. */
  readonly isOptOut: boolean
  /** The client is not told of its own changes. */
  readonly skipsOwnChanges: boolean
}

/** How one client tracks keys (CLIENT TRACKING ON). */
export interface TrackingState extends TrackingOptions {
  /** Only for a broadcasting client. The empty prefix stands for all keys. */
  readonly prefixes: Set<Bytes>
  /** CLIENT CACHING was sent. It applies to the next command or transaction. */
  isCachingGiven: boolean
  /** The client redirected to is gone. */
  isRedirectBroken: boolean
}
