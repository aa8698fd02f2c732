import { asciiLower, asciiUpper } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { CommandTable } from '../../client/commands/command-table.ts'
import { isKnownToLook } from '../../client/commands/command-effect.ts'
import type { TerminalLink } from '../terminal-link.ts'

/** Commands that only make sense on one connection: they change its state, or never end. */
const OF_ONE_CONNECTION = new Set([
  'subscribe',
  'psubscribe',
  'ssubscribe',
  'unsubscribe',
  'punsubscribe',
  'sunsubscribe',
  'monitor',
  'multi',
  'exec',
  'discard',
  'watch',
  'unwatch',
  'select',
  'auth',
  'hello',
  'quit',
  'reset',
  'asking',
  'readonly',
  'readwrite',
  'sync',
  'psync',
])
/** The flags of these commands do not say what the script does. */
const SCRIPTS = new Set(['eval', 'evalsha', 'fcall'])
const TELLING_COMMANDS = new Set(['role', 'lastsave', 'info', 'dbsize'])

/** Why a command makes no sense for several nodes; undefined if it does. */
export function notForSeveral(args: readonly Bytes[]): string | undefined {
  const name = asciiLower(args[0]!)
  return OF_ONE_CONNECTION.has(name)
    ? `${asciiUpper(name)} is for a single connection. Send it to one node only.`
    : undefined
}

/**
 * Whether a command may change something, by the server's flags. An unknown command changes nothing. If the user may not run COMMAND,
 * every command may change something, except those known to only read.
 * @throws ConnectFailure
 */
export async function mayChange(link: TerminalLink, args: readonly Bytes[]): Promise<boolean> {
  const name = asciiLower(args[0]!)
  if (SCRIPTS.has(name)) return true
  if (TELLING_COMMANDS.has(name) || isKnownToLook(args)) return false
  const reply = await link.ask(['COMMAND', 'INFO', args[0]!])
  if (reply.type === 'error') return true
  const flags = CommandTable.fromReply(reply).flagsOf(args)
  return flags.has('write') || flags.has('admin')
}
