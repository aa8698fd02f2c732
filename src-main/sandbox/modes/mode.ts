import type { Credentials, TlsSettings } from '../../client/credentials.ts'
import type { NodeAddress } from '../../shared/address.ts'
import type { NodeHost } from '../hosts/node-host.ts'

/** What a mode needs to know of the sandbox. */
export interface ModePlan {
  readonly masters: number
  /** Of each primary. */
  readonly replicas: number
  /** Each replica copies from the one before it, and only the first from the primary. */
  readonly chain: boolean
  readonly nodeTimeoutMs: number
}

export type NodeRole = 'primary' | 'replica' | 'sentinel'

/** Who a node has become. */
export interface NodeIdentity {
  readonly port: number
  readonly nodeId: string
  readonly role: NodeRole
}

/** A node as a mode reaches it. */
export interface NodePlace extends NodeAddress, Credentials {
  readonly tls?: TlsSettings | undefined
}

export interface ReadyOptions {
  readonly timeoutMs: number
  readonly signal: AbortSignal
  /** Nodes that start on kept data can have been left in a state that never settles. Then they are ready as they are when the time is over. */
  readonly mayStayInDoubt?: boolean
  /** Called with the number of nodes that have no doubt left. */
  readonly onAgreed?: ((nodes: number) => void) | undefined
}

export type Setting = readonly [name: string, value: string]

/**
 * A configuration file of a node's own. The node rewrites it when its role changes (CONFIG REWRITE, sentinelFlushConfig), and so it starts
 * again in the role it had last.
 */
export interface ConfigFile {
  readonly kind: 'server' | 'sentinel'
  /** Beyond those that all servers share. */
  readonly settings: readonly Setting[]
}

/** Which numbers of nodes a mode takes. */
export interface Amount {
  readonly least: number
  readonly most: number
  readonly usual: number
}

/** What the nodes of a sandbox form together. */
export interface SandboxMode {
  readonly masters: Amount
  /** Of each primary. */
  readonly replicas: Amount
  /** How many sentinels it has beside its servers. They have the last ports. */
  readonly sentinels: number
  /** The nodes run in cluster mode, so each needs a second port for the cluster bus. */
  readonly hasBus?: boolean
  /** The options that not every mode has. */
  readonly takes: readonly ('chain' | 'nodeTimeoutMs' | 'atomicSlotMigration')[]
  /** redis.conf settings of every server, beyond those that all sandboxes share. */
  settings(plan: ModePlan): readonly Setting[]
  /** The configuration files of new nodes, in the order of their ports. Undefined if the nodes need none. */
  files?(nodes: readonly NodeAddress[], plan: ModePlan): readonly ConfigFile[]
  /** The name by which the sentinels know the primary. */
  readonly primaryName?: string
  /** Joins nodes that have just been started on empty folders. Needn't wait until they are ready. Undefined if they know each other already, or are to stay apart. */
  form?(host: NodeHost, nodes: readonly NodePlace[], plan: ModePlan, signal: AbortSignal): Promise<void>
  /** Waits until the nodes can be used, and could take over from each other. @throws SandboxRefusal TIMEOUT, CANCELLED */
  untilReady(nodes: readonly NodePlace[], options: ReadyOptions): Promise<NodeIdentity[]>
}
