import { allCommands } from '../../commands/all-commands.ts'
import type { CommandSpec } from '../../commands/command.ts'
import { ownVersions } from './own-versions.ts'
import { sentinelCommand } from './sentinel.ts'

/** What a sentinel has in common with every other node (CMD_SENTINEL). */
const SHARED = new Set([
  'acl',
  'auth',
  'client',
  'command',
  'hello',
  'ping',
  'psubscribe',
  'punsubscribe',
  'shutdown',
  'subscribe',
  'unsubscribe',
])

/** Of CLIENT, a sentinel has what Redis 7.0's has. Tools count its commands. */
const LATER_SUBCOMMANDS = new Set(['no-touch', 'setinfo'])

/** Every command of a sentinel. It has no keys. */
export const sentinelCommands: readonly CommandSpec[] = [
  ...allCommands.filter(({ name }) => SHARED.has(name)).map(withoutLater),
  ...ownVersions,
  sentinelCommand,
]

function withoutLater(spec: CommandSpec): CommandSpec {
  return spec.name === 'client'
    ? { ...spec, subcommands: spec.subcommands!.filter(({ name }) => !LATER_SUBCOMMANDS.has(name)) }
    : spec
}
