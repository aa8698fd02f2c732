import { cluster } from './cluster.ts'
import { empty } from './empty.ts'
import type { SandboxMode } from './mode.ts'
import { replication } from './replication.ts'
import { sentinel } from './sentinel.ts'

/** What a sandbox's nodes can form, by the name that `--mode` takes. */
export const SANDBOX_MODES = { cluster, replication, sentinel, empty } as const satisfies Record<string, SandboxMode>

export type SandboxModeName = keyof typeof SANDBOX_MODES

/** The name by which the mode's sentinels know the primary; undefined if it has none. */
export function primaryNameOf(name: SandboxModeName): string | undefined {
  const mode: SandboxMode = SANDBOX_MODES[name]
  return mode.primaryName
}
