import { createHash } from 'node:crypto'
import type { SandboxInfo } from '../contract/model.ts'
import { NO_FAULTS } from '../engine/faults/standing-faults.ts'
import { listSandboxes, nodesIn } from '../sandbox/data-folder.ts'
import type { SandboxDescription, SandboxListing } from '../sandbox/data-folder.ts'
import { SANDBOX_ENGINES } from '../sandbox/engines.ts'
import { barredFaultsOf } from '../sandbox/faults/barred.ts'

/** A sandbox that this process does not run: either another process does, or only its data is left. */
export interface OtherSandbox {
  readonly info: SandboxInfo
  readonly description: SandboxDescription
}

/** Finds the other sandboxes of this user by their data folders. Skips a sandbox that has not written its description yet. */
export function otherSandboxes(): OtherSandbox[] {
  return listSandboxes().flatMap(({ pid, description }: SandboxListing) => {
    if (pid === process.pid || description === undefined) return []
    return [{ info: infoOf(description, pid === undefined), description }]
  })
}

function infoOf(description: SandboxDescription, isKept: boolean): SandboxInfo {
  const { name } = description
  return {
    // A sandbox is identified by its name, but the name may be longer than an id can be.
    sandboxId: createHash('sha1').update(name).digest('hex'),
    origin: isKept ? 'kept' : 'shell',
    keepsData: description.keep,
    name,
    engine: SANDBOX_ENGINES.find((engine) => engine === description.engine) ?? 'embedded',
    mode: description.mode ?? 'cluster',
    status: isKept ? 'stopped' : description.control === undefined ? 'starting' : 'ready',
    reason: undefined,
    nodes: nodesIn(description).map((node) => (isKept ? { ...node, status: 'stopped', reason: undefined } : node)),
    faults: isKept ? NO_FAULTS : (description.faults ?? NO_FAULTS),
    barredFaults: barredFaultsOf(description),
    readyMs: undefined,
    connectionId: undefined,
  }
}
