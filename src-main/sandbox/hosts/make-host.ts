import { findOnPath } from '../engines.ts'
import { sandboxMessages } from '../messages.ts'
import { SANDBOX_MODES } from '../modes/modes.ts'
import type { SandboxPlan } from '../options.ts'
import { SandboxRefusal } from '../refusal.ts'
import { EmbeddedHost } from './embedded-host.ts'
import type { NodeEndListener, NodeHost } from './node-host.ts'
import { ProcessHost } from './process-host.ts'
import { RelayedHost } from './relayed-host.ts'

/** A host for nodes of that engine. @throws SandboxRefusal ENGINE_MISSING */
export function makeHost({ engine, threads, relay, mode }: SandboxPlan, onEnd: NodeEndListener): NodeHost {
  if (engine === 'embedded') return new EmbeddedHost(threads, onEnd)
  const program = findOnPath(engine)
  if (program === undefined) {
    throw new SandboxRefusal('ENGINE_MISSING', sandboxMessages.notOnPath(engine))
  }
  return relay ? new RelayedHost(program, SANDBOX_MODES[mode].hasBus === true, onEnd) : new ProcessHost(program, onEnd)
}
