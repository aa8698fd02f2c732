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

/** Every command of a sentinel. It has no keys. */
export const sentinelCommands: readonly CommandSpec[] = [
  ...allCommands.filter(({ name }) => SHARED.has(name)).map(withoutKeys),
  ...ownVersions,
  sentinelCommand,
]

/** CLIENT NO-TOUCH is about keys. */
function withoutKeys(spec: CommandSpec): CommandSpec {
  return spec.subcommands === undefined
    ? spec
    : { ...spec, subcommands: spec.subcommands.filter(({ name }) => name !== 'no-touch') }
}
