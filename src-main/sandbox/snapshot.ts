import type { CodedMessage } from '../shared/message.ts'
import type { SandboxEngine } from './engines.ts'
import type { BarredFaults, StandingFaults } from './faults/fault-data.ts'
import type { NodeRole } from './modes/mode.ts'
import type { SandboxModeName } from './modes/modes.ts'

/**
 * How a node stands to the cluster. waiting: it was started empty and has not joined yet. left: it was a member, and the others have
 * forgotten it. Nodes of other modes are always members.
 */
export type Membership = 'member' | 'waiting' | 'left'

/** The current state of a sandbox node, as plain data. */
export interface SandboxNode {
  /** Empty until the node has reported it. */
  readonly nodeId: string
  readonly host: string
  readonly port: number
  readonly role: NodeRole
  readonly membership: Membership
  readonly status: 'starting' | 'running' | 'paused' | 'stopped' | 'crashed'
  /** Why it crashed or stopped, in words. */
  readonly reason: string | undefined
}

/** The current state of a sandbox, as plain data. */
export interface SandboxSnapshot {
  readonly sandboxId: string
  readonly name: string
  readonly engine: SandboxEngine
  readonly mode: SandboxModeName
  readonly status: 'starting' | 'ready' | 'stopping' | 'stopped' | 'failed'
  readonly reason: string | undefined
  /** The reason with its code, for other languages. */
  readonly reasonText?: CodedMessage
  readonly nodes: readonly SandboxNode[]
  readonly faults: StandingFaults
  /** The faults that it can't have, each with the reason. */
  readonly barredFaults: BarredFaults
  /** Milliseconds from the call of `start` until the sandbox was ready. */
  readonly readyMs: number | undefined
}

/** Steps of a start, in order. */
export type SandboxStep = 'ports' | 'nodes' | 'create' | 'agree' | 'ready'

export interface SandboxStepProgress {
  readonly sandboxId: string
  readonly step: SandboxStep
  readonly done: number
  readonly total: number
}
