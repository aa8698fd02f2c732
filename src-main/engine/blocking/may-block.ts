import type { Client } from '../client/client.ts'

const BLOCKING_COMMANDS: ReadonlySet<string> = new Set([
  'blpop',
  'brpop',
  'blmove',
  'blmpop',
  'brpoplpush',
  'bzpopmin',
  'bzpopmax',
  'bzmpop',
  'xread',
  'xreadgroup',
])

/**
 * Whether a client's command may block. Nothing may happen between two commands of a transaction or script, and the primary's stream must
 * not stop. There `lastCommand` is never a blocking one, and blocking commands time out at once (CLIENT_DENY_BLOCKING).
 */
export function mayBlock(client: Client): boolean {
  return BLOCKING_COMMANDS.has(client.lastCommand)
}
