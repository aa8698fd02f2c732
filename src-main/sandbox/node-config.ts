import type { NodeAddress } from '../shared/address.ts'
import { portSettings, provideUsersFile, sentinelLogins, serverLogins } from './access/node-access.ts'
import type { Setting } from './modes/mode.ts'
import { primaryNameOf, SANDBOX_MODES } from './modes/modes.ts'
import { configFileIn, isSentinelFolder, writeConfigFile, writeLoginsFile } from './node-files.ts'
import type { SandboxPlan } from './options.ts'

/**
 * redis.conf settings of a sandbox's servers; the host adds `dir`. A real server gets only settings that every version with cluster mode
 * (3.0 and later) knows, because it won't start with one it doesn't know. Those for TLS and users come only if they are asked for.
 */
export function serverSettings({ host, port }: NodeAddress, plan: SandboxPlan): Setting[] {
  return [
    ...portSettings(port, plan.access),
    ['bind', host],
    // Only sandboxes whose data are kept write to disk. With `save`, a clean stop saves them if at least one key has changed.
    ['appendonly', plan.appendOnly ? 'yes' : 'no'],
    ['save', plan.keep ? '3600 1' : ''],
    // By default a primary waits 5 s for more replicas before it syncs the first one. Without its data a replica can't take over.
    ['repl-diskless-sync-delay', '0'],
    ...SANDBOX_MODES[plan.mode].settings(plan),
    ...engineSettings(plan),
  ]
}

function engineSettings({ engine, mode, atomicSlotMigration }: SandboxPlan): Setting[] {
  if (engine !== 'embedded') return [['daemonize', 'no']]
  return SANDBOX_MODES[mode].takes.includes('atomicSlotMigration')
    ? [['atomic-slot-migration', atomicSlotMigration]]
    : []
}

/** A new node's settings as command-line arguments. */
export function nodeArguments(address: NodeAddress, plan: SandboxPlan): string[] {
  return serverSettings(address, plan).flatMap(([name, value]) => [`--${name}`, value])
}

/** Gives each new node its configuration file, if it needs one in this mode. */
export function writeConfigFiles(
  nodes: readonly NodeAddress[],
  plan: SandboxPlan,
  folderOf: (port: number) => string,
): void {
  const files = SANDBOX_MODES[plan.mode].files?.(nodes, plan) ?? []
  files.forEach(({ kind, settings }, index) => {
    const node = nodes[index]!
    const shared: readonly Setting[] =
      kind === 'server' ? serverSettings(node, plan) : [...portSettings(node.port, plan.access), ['bind', node.host]]
    const logins =
      kind === 'server' ? serverLogins(plan.access) : sentinelLogins(plan.access, primaryNameOf(plan.mode)!)
    writeConfigFile(folderOf(node.port), kind, [...shared, ...settings, ...logins])
  })
}

/** Makes a node's folder ready for its start, the first or a later one. @returns the arguments to start it with */
export function prepareStart(address: NodeAddress, plan: SandboxPlan, folder: string): string[] {
  provideUsersFile(folder, plan.access)
  const file = configFileIn(folder)
  if (file !== undefined) return isSentinelFolder(folder) ? [file, '--sentinel'] : [file]
  const logins = serverLogins(plan.access)
  return [...(logins.length === 0 ? [] : [writeLoginsFile(folder, logins)]), ...nodeArguments(address, plan)]
}
