import type { SandboxDescription } from './data-folder.ts'
import type { SandboxEngine } from './engines.ts'
import { sandboxMessages } from './messages.ts'
import type { SandboxOptions } from './options.ts'
import { SandboxRefusal } from './refusal.ts'

/**
 * The options for a start on kept data: what they leave open is as it was.
 * @throws SandboxRefusal NAME_TAKEN if they ask for nodes that don't fit the data
 */
export function optionsOnKept(options: SandboxOptions, kept: SandboxDescription): SandboxOptions {
  const was = {
    mode: kept.mode ?? 'cluster',
    engine: kept.engine as SandboxEngine,
    masters: kept.masters,
    replicas: kept.replicas,
    chain: kept.chain ?? false,
    port: kept.firstPort ?? kept.ports[0],
  }
  const names = Object.keys(was) as (keyof typeof was)[]
  // The command that started empty nodes also starts the cluster that they have become.
  const asked = options.mode === kept.firstMode ? { ...options, mode: was.mode } : options
  // Servers behind a relay have written their hidden addresses into their files.
  if (names.every((name) => asked[name] === undefined || asked[name] === was[name]))
    return { ...options, ...was, relay: options.relay === true || kept.relay }
  const nodes = sandboxMessages.shape(kept.masters, kept.replicas)
  const where = `mode ${was.mode}, ${was.engine}, from port ${was.port}`
  throw new SandboxRefusal('NAME_TAKEN', sandboxMessages.keptWithOtherShape(kept.name, nodes, where))
}
