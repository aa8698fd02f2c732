import type { SandboxTls } from './sandbox/access/tls-files.ts'
import { type Address, factsOf, type SandboxFacts } from './sandbox/facts.ts'
import { type FaultCalls, faultCalls, type LinkOptions, type Ports } from './sandbox/faults/fault-calls.ts'
import type { StandingFaults } from './sandbox/faults/fault-data.ts'
import { Sandbox } from './sandbox/sandbox.ts'
import { besideTests, type SandboxOptions } from './sandbox/options.ts'
import type { SandboxNode, SandboxSnapshot } from './sandbox/snapshot.ts'

export { SandboxRefusal } from './sandbox/refusal.ts'
export type { SandboxRefusalCode } from './sandbox/refusal.ts'
export type { SandboxEngine } from './sandbox/engines.ts'
export type {
  Address,
  FaultCalls,
  LinkOptions,
  Ports,
  SandboxNode,
  SandboxOptions,
  SandboxSnapshot,
  SandboxTls,
  StandingFaults,
}

/** Nodes that run for tests. `await using` stops them at the end of the block. */
export interface RunningSandbox extends SandboxFacts, FaultCalls, AsyncDisposable {
  /** Time from the call until all nodes agreed. */
  readonly readyMs: number
  /** Starts empty nodes beside those of a cluster. They wait until something lets them join: `slotscope trib grow`, or CLUSTER MEET. */
  addNodes(count?: number): Promise<readonly Address[]>
  /** Ends a node that has not joined or has left the cluster, and deletes its data. Refused if it has keys that the cluster lacks. */
  removeNode(port: number): Promise<void>
  /** Stops every node and deletes the data. Idempotent. */
  stop(): Promise<void>
}

/**
 * Starts a real cluster on this machine, by default with three primaries and one replica each, or what `mode` says. Resolves when all nodes
 * agree, and a replica could take over at once. @throws SandboxRefusal, whose code says why the nodes cannot start
 */
export async function startSandbox(options: SandboxOptions = {}): Promise<RunningSandbox> {
  const sandbox = new Sandbox(besideTests(options))
  const { readyMs = 0 } = await sandbox.start()
  return Object.assign(
    factsOf(sandbox),
    faultCalls((fault) => sandbox.inject(fault)),
    {
      readyMs,
      addNodes: (count?: number) => sandbox.addNodes(count),
      removeNode: (port: number) => sandbox.remove(port),
      stop: () => sandbox.stop(),
      [Symbol.asyncDispose]: () => sandbox.stop(),
    },
  )
}
