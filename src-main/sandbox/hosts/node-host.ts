import type { SendBusReport } from '../../engine/bus-batches.ts'
import type { FoundingMember } from '../../engine/cluster/admin/command.ts'
import type { SendRedirects } from '../../engine/redirect-batches.ts'
import type { Message } from '../../shared/message.ts'
import type { StandingFaults } from '../faults/fault-data.ts'

/** What a host needs to know to run a node. */
export interface NodeSpec {
  readonly host: string
  readonly port: number
  /** The node's own folder. It exists already. */
  readonly folder: string
  /** Arguments as for redis-server, without a config file and without `dir`. */
  readonly argv: readonly string[]
}

/** How a node ended that its host had not been asked to end. */
export interface NodeEnd {
  /** crashed: the node failed, or its thread or process did. stopped: somebody told it to shut down. */
  readonly status: 'crashed' | 'stopped'
  readonly reason: Message
}

/**
 * Runs the nodes of one sandbox, addressed by their client ports. Every promise settles within a time limit; failures are SandboxRefusals.
 * If a node ends by itself, the others go on, and the listener passed to the host's constructor is called.
 */
export interface NodeHost {
  /** Resolves once the node accepts connections. */
  start(spec: NodeSpec): Promise<void>
  /**
   * Joins all new nodes of this host into one cluster; `plan` can look up their ids. The nodes connect to each other only afterwards.
   * Undefined if the host can't do this.
   */
  readonly found?: (plan: (nodeIdOf: (port: number) => string) => readonly FoundingMember[]) => Promise<void>
  /** Shuts the node down cleanly; does nothing if it isn't running. A node that has data to save needs a longer `timeoutMs` than the default. */
  stop(port: number, timeoutMs?: number): Promise<void>
  /** Like kill -9: sockets drop, nothing is saved. */
  kill(port: number): Promise<void>
  /** Freezes the node: its sockets stay open and nothing answers. */
  pause(port: number): Promise<void>
  resume(port: number): Promise<void>
  /** These faults stand from now on, as far as the host has them (`barredFaultsOf`). Undefined if it has none. */
  readonly impose?: (faults: StandingFaults) => Promise<void>
  /** Reports which clients the nodes redirect, by client port; `undefined` ends the reports. Undefined if the host can't do this. */
  readonly observe?: (listener: SendRedirects | undefined) => void
  /** The same for what the nodes hear on the cluster bus. */
  readonly observeBus?: (listener: SendBusReport | undefined) => void
  /** Stops every node and frees threads and processes. Idempotent. */
  close(): Promise<void>
}

export type NodeEndListener = (port: number, end: NodeEnd) => void
