import { randomUUID } from 'node:crypto'
import type { RespValue } from '../../resp/reply-value.ts'
import { accepted, type Command, type KeyLine } from './key-line.ts'

/*
 * ACL DRYRUN is for administrators. But a server checks a user's rights before it reads a command's arguments, so a form of the command that can
 * change nothing tells whether the real one would be let through.
 */

/** UNLINK doesn't hold the server up, but may be renamed or forbidden where DEL is not. */
export const DELETIONS = ['UNLINK', 'DEL'] as const

/** Whether this user may not run the command, or the server doesn't have it. */
export function isBarred(reply: RespValue): boolean {
  return reply.type === 'error' && /^(NOPERM|ERR unknown command)/.test(reply.message)
}

/** For the writes that follow another one. @throws ValueRefusal if one of them would be refused */
export async function requireRights(line: KeyLine, writes: readonly Command[]): Promise<void> {
  if (writes.length > 0) (await line.ask(...writes.map(harmlessForm))).filter(isBarred).forEach(accepted)
}

function harmlessForm([name, key]: Command): Command {
  const absent = randomUUID()
  if (name === 'SREM' || name === 'ZREM') return [name, key!, absent]
  if (name === 'PEXPIRE' || name === 'PEXPIREAT') return [name, key!, 'no-number']
  if (name === 'LREM') return [name, key!, 'no-number', absent]
  if (name === 'LSET') return [name, key!, 'no-number', absent]
  if (name === 'HPEXPIREAT') return [name, key!, 'no-number', 'FIELDS', '1', absent]
  throw new Error(`${name} has no harmless form`)
}

/** The command with which this user can delete the key. Nothing is deleted. @throws ValueRefusal, ConnectFailure */
export async function deletionOf(line: KeyLine): Promise<Command> {
  const { key, cluster } = line
  // A key that is renamed to itself stays as it is, but must be one that the user may write.
  const [renamed] = await line.send([['RENAMENX', key, key]])
  if (renamed!.fate !== 'answered' || isAboutKey(renamed!.reply)) accepted(renamed!.reply)
  // No redirect is followed: it only comes once this node has let the command through.
  const replies = await (
    await cluster.sharedTo(renamed!.at!)
  ).pipeline(DELETIONS.map((name) => [name, key + randomUUID()]))
  const name = DELETIONS.find((_, at) => !isBarred(replies[at]!) || isAboutKey(replies[at]!))
  if (name === undefined) accepted(replies.at(-1)!)
  return [name!, key]
}

function isAboutKey(reply: RespValue): boolean {
  return reply.type === 'error' && /^NOPERM .*permissions to access/.test(reply.message)
}
