import type { CommandSpec } from '../../commands/command.ts'
import { helpCommand } from '../../commands/help-command.ts'
import { ckquorumCommand } from './ckquorum.ts'
import { configCommand } from './config.ts'
import { debugCommand } from './debug.ts'
import { infoCacheCommand } from './info-cache.ts'
import { instanceCommands } from './instances.ts'
import { isMasterDownByAddrCommand } from './is-master-down-by-addr.ts'
import { monitorCommand } from './monitor.ts'
import { operationCommands } from './operations.ts'
import { pendingScriptsCommand } from './pending-scripts.ts'
import { setCommand } from './set.ts'
import { simulateFailureCommand } from './simulate-failure.ts'

const described: readonly CommandSpec[] = [
  ...instanceCommands,
  ...operationCommands,
  ckquorumCommand,
  configCommand,
  debugCommand,
  infoCacheCommand,
  isMasterDownByAddrCommand,
  monitorCommand,
  pendingScriptsCommand,
  setCommand,
  simulateFailureCommand,
].sort((one, other) => (one.name < other.name ? -1 : 1))

export const sentinelCommand: CommandSpec = {
  name: 'sentinel',
  arity: -2,
  flags: ['admin'],
  acl: [],
  doc: {
    summary: 'A container for what a sentinel shows and does.',
    since: '2.8.4',
    group: 'sentinel',
    complexity: 'Depends on subcommand.',
    syntax: '',
  },
  subcommands: [
    ...described,
    helpCommand({ container: 'sentinel', group: 'sentinel', since: '6.2.0', subcommands: described }),
  ],
}
