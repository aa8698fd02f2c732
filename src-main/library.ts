import { accessIn } from './sandbox/access/access.ts'
import { readTls, type SandboxTls, tlsFilesIn } from './sandbox/access/tls-files.ts'
import { type FaultCalls, faultCalls, type LinkOptions, type Ports } from './sandbox/faults/fault-calls.ts'
import type { StandingFaults } from './sandbox/faults/fault-data.ts'
import { Sandbox } from './sandbox/sandbox.ts'
import { primaryNameOf } from './sandbox/modes/modes.ts'
import type { SandboxOptions } from './sandbox/options.ts'
import type { SandboxNode, SandboxSnapshot } from './sandbox/snapshot.ts'

export { SandboxRefusal } from './sandbox/refusal.ts'
export type { SandboxRefusalCode } from './sandbox/refusal.ts'
export type { SandboxEngine } from './sandbox/engines.ts'
export type { FaultCalls, LinkOptions, Ports, SandboxNode, SandboxOptions, SandboxSnapshot, SandboxTls, StandingFaults }

export interface Address {
  readonly host: string
  readonly port: number
}

/** Nodes that run for tests. `await using` stops them at the end of the block. */
export interface RunningSandbox extends FaultCalls, AsyncDisposable {
  readonly name: string
  /** Time from the call until all nodes agreed. */
  readonly readyMs: number
  /** The addresses of all servers as they are now, in the form that cluster clients take their seeds. Nodes that have not joined are left out. */
  readonly addresses: readonly Address[]
  /** The addresses of the sentinels, as clients take them; empty in other modes. */
  readonly sentinels: readonly Address[]
  /** The name by which the sentinels know the primary; undefined in other modes. */
  readonly primaryName: string | undefined
  /** What clients need for TLS, as ioredis takes it; undefined without TLS. */
  readonly tls: SandboxTls | undefined
  /** The password that it was given, now or when its kept data were made. */
  readonly password: string | undefined
  /** The current state of the nodes. */
  readonly nodes: readonly SandboxNode[]
  /** What is wrong with links, disks and clocks now. */
  readonly faults: StandingFaults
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
  const sandbox = new Sandbox(options)
  const { name, mode, readyMs = 0 } = await sandbox.start()
  const { tls, password } = accessIn(sandbox.folder!)
  const addressesOf = (isSentinel: boolean): Address[] => sandbox.snapshot.nodes.filter(({ role, membership }) => membership === 'member' && (role === 'sentinel') === isSentinel).map(({ host, port }) => ({ host, port }))
  return {
    name,
    readyMs,
    get addresses() {
      return addressesOf(false)
    },
    sentinels: addressesOf(true),
    primaryName: primaryNameOf(mode),
    tls: tls ? readTls(tlsFilesIn(sandbox.folder!)) : undefined,
    password,
    get nodes() {
      return sandbox.snapshot.nodes
    },
    get faults() {
      return sandbox.snapshot.faults
    },
    addNodes: (count) => sandbox.addNodes(count),
    removeNode: (port) => sandbox.remove(port),
    ...faultCalls((fault) => sandbox.inject(fault)),
    stop: () => sandbox.stop(),
    [Symbol.asyncDispose]: () => sandbox.stop(),
  }
}
