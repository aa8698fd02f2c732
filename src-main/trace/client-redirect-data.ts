import type { HopReply } from '../client/router/hop-trace.ts'
import type { NodeAddress } from '../shared/address.ts'

/** A redirect or refusal that a node sent to any of its clients. Plain data: it goes to the renderer as it is. */
export interface ClientRedirect {
  /** Counts up within a cluster. */
  readonly id: number
  readonly atMs: number
  /** The node that sent the redirect. */
  readonly node: NodeAddress
  readonly client: RedirectedClient
  /** Escaped for display, shortened, passwords left out. */
  readonly command: string
  /** The slot that the redirect names; undefined for CROSSSLOT, TRYAGAIN and CLUSTERDOWN, which name none. */
  readonly slot: number | undefined
  readonly reply: HopReply
}

/** The client that got the redirect, as CLIENT LIST shows it. */
export interface RedirectedClient {
  readonly id: number
  /** Set by CLIENT SETNAME; empty if the client has set none. */
  readonly name: string
  readonly address: string
  /** Set by CLIENT SETINFO LIB-NAME; empty if the client has set none. */
  readonly library: string
  readonly user: string
}

/** The redirects that one application got, over all its connections. */
export interface RedirectedApplication {
  /** Its client name, or else its library, or else the host it connects from. */
  readonly label: string
  readonly connections: number
  readonly moved: number
  readonly ask: number
  /** CROSSSLOT, TRYAGAIN and CLUSTERDOWN. */
  readonly refused: number
  /** MOVED answers that repeat what the application already got: it does not update its slot table. */
  readonly repeated: number
  readonly lastAtMs: number
}

export interface ClientRedirectTotals {
  readonly redirects: number
  readonly moved: number
  readonly ask: number
  readonly refused: number
  /** Redirects that came too fast to be recorded. */
  readonly dropped: number
  /** Most redirects first. */
  readonly applications: readonly RedirectedApplication[]
}
