import { accessIn } from './access/access.ts'
import { defaultPassword } from './access/users.ts'
import { readTls, type SandboxTls, tlsFilesIn } from './access/tls-files.ts'
import type { StandingFaults } from './faults/fault-data.ts'
import { primaryNameOf } from './modes/modes.ts'
import type { Sandbox } from './sandbox.ts'
import type { SandboxNode } from './snapshot.ts'

export interface Address {
  readonly host: string
  readonly port: number
}

/** What a program needs to know of a running sandbox. */
export interface SandboxFacts {
  readonly name: string
  /** The addresses of all servers as they are now, in the form that cluster clients take their seeds. Nodes that have not joined are left out. */
  readonly addresses: Address[]
  /** The addresses of the sentinels, as clients take them; empty in other modes. */
  readonly sentinels: Address[]
  /** The name by which the sentinels know the primary; undefined in other modes. */
  readonly primaryName: string | undefined
  /** What clients need for TLS, as ioredis takes it; undefined without TLS. */
  readonly tls: SandboxTls | undefined
  /** The default user's password that it was given, now or when its kept data were made. */
  readonly password: string | undefined
  /** The current state of the nodes. */
  readonly nodes: readonly SandboxNode[]
  /** What is wrong with links, disks and clocks now. */
  readonly faults: StandingFaults
}

/** The facts of a sandbox that is ready. They follow its changes. */
export function factsOf(sandbox: Sandbox): SandboxFacts {
  const { name, mode } = sandbox.snapshot
  const { tls, users, password = defaultPassword(users?.lines ?? []) } = accessIn(sandbox.folder!)
  const addressesOf = (isSentinel: boolean): Address[] =>
    sandbox.snapshot.nodes
      .filter(({ role, membership }) => membership === 'member' && (role === 'sentinel') === isSentinel)
      .map(({ host, port }) => ({ host, port }))
  return {
    name,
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
  }
}
