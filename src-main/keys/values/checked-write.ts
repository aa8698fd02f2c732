import { isRedirect } from '../../client/classify-error.ts'
import { replyBytes, replyItems, type RespValue } from '../../resp/reply-value.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { ConnectFailure } from '../../client/connect-failure.ts'
import type { NodeConnection } from '../../client/node-connection.ts'
import { valueMessages } from '../messages/value.ts'
import { accepted, type Command, type KeyLine, lacksScripts, numberOf, ValueRefusal } from './key-line.ts'
import { isBarred, requireRights } from './rights.ts'
import { requireRoomForValue } from './room.ts'
import type { EditOutcome } from './value-data.ts'
import { LUA_VERSION, versionOf } from './version.ts'

/*
 * An edit is a list of checks and writes. A script runs it, and WATCH serves users without scripts. With neither, the
 * checks are sent again right before the write, which shows whether a client came between.
 */

/** A command whose reply must have this version. Of a list, the first item counts, at any depth. */
export interface Check {
  readonly command: Command
  readonly version: string
  /** The reply must have any other version. */
  readonly isDenied?: boolean
  readonly otherwise: EditOutcome
}

/** Writes that run only if all checks hold, with nothing between the two. Only the first write may be one that the server can refuse. */
export interface CheckedWrite {
  readonly checks: readonly Check[]
  readonly writes: readonly Command[]
  /** Runs instead of the writes, after the checks, for a user who may run neither scripts nor transactions. */
  readonly withoutTransaction?: () => Promise<EditOutcome>
}

const MAX_TRIES = 20
/** A command in the script is forbidden or renamed. Only outside of scripts do all servers say which. */
const BARRED_IN_SCRIPT =
  /Unknown (Redis )?command called|Invalid command passed|ACL failure in script|The user executing the script can't/
/** A full server takes these, but Redis 6.2 not in a transaction. */
const FREEING = /^(HDEL|SREM|ZREM|LREM|UNLINK|DEL)$/

/** ARGV: the number of checks, their versions (after a ! if denied), and then each command after its length. Gives the number of the check that failed, or 0. */
const SCRIPT = `${LUA_VERSION}
local checkCount, commands = tonumber(ARGV[1]), {}
local at = checkCount + 2
while at <= #ARGV do
  local last = at + tonumber(ARGV[at])
  local command = {unpack(ARGV, at + 1, last)}
  if redis.acl_check_cmd and not redis.acl_check_cmd(unpack(command)) then return redis.error_reply('NOPERM this user may not run ' .. command[1] .. ' on this key') end
  commands[#commands + 1] = command
  at = last + 1
end
for number, command in ipairs(commands) do
  local reply = redis.call(unpack(command))
  if number <= checkCount then
    while type(reply) == 'table' do reply = reply.ok or reply[1] end
    if type(reply) == 'number' then reply = string.format('%.0f', reply) end
    local denial, wanted = string.match(ARGV[number + 1], '^(!?)(.*)$')
    if ((reply and version(reply) or '') == wanted) == (denial == '!') then return number end
  end
end
return 0`

/** A script goes first: WATCH gives up whenever any member of the key is written, which on a busy key is always. @throws ValueRefusal */
export async function writeChecked(line: KeyLine, plan: CheckedWrite): Promise<EditOutcome> {
  const { checks, writes } = plan
  await requireRights(line, writes.slice(1))
  const stored = writes.filter(([name]) => !FREEING.test(name!)).flat()
  await requireRoomForValue(
    line,
    stored.reduce((sum, { length }) => sum + length, 0),
  )
  const commands = [...checks.map(({ command }) => command), ...writes].flatMap((command) => [
    String(command.length),
    ...command,
  ])
  const [sent] = await line.send([
    [
      'EVAL',
      SCRIPT,
      '1',
      line.key,
      String(checks.length),
      ...checks.map(({ version, isDenied }) => (isDenied === true ? `!${version}` : version)),
      ...commands,
    ],
  ])
  if (sent!.fate === 'lost') return 'unknown'
  if (lacksScripts(sent!.reply) || (sent!.reply.type === 'error' && BARRED_IN_SCRIPT.test(sent!.reply.message))) {
    const outcome = await writeWatched(line, plan)
    return outcome === 'no-transaction' ? writeUnwatched(line, plan) : outcome
  }
  const failed = numberOf(accepted(sent!.reply))
  return failed === 0 ? 'done' : (checks[(failed ?? 0) - 1]?.otherwise ?? 'unknown')
}

async function writeWatched(line: KeyLine, plan: CheckedWrite): Promise<EditOutcome | 'no-transaction'> {
  for (let tryCount = 0; tryCount < MAX_TRIES; tryCount++) {
    // This finds the node that has the key now.
    const [found] = await line.send([['TYPE', line.key]])
    accepted(found!.reply)
    const connection = await line.cluster.open(found!.at!)
    try {
      const outcome = await tryWatched(connection, line, plan, found!.isAsked)
      if (outcome !== undefined) return outcome
    } finally {
      connection.close()
    }
  }
  throw new ValueRefusal(valueMessages.writtenTooOften)
}

/** @returns undefined if the key was written or has moved meanwhile, so that nothing has run */
async function tryWatched(
  connection: NodeConnection,
  { key }: KeyLine,
  { checks, writes }: CheckedWrite,
  isAsked: boolean,
): Promise<EditOutcome | 'no-transaction' | undefined> {
  const asking = isAsked ? [['ASKING']] : []
  const looks = [['WATCH', key], ...checks.map(({ command }) => command)]
  const [watched, ...replies] = (await connection.pipeline(looks.flatMap((command) => [...asking, command]))).filter(
    (_, at) => !isAsked || at % 2 === 1,
  )
  if ([watched!, ...replies].some(isRedirectReply)) return undefined
  if (isBarred(watched!)) return 'no-transaction'
  accepted(watched!)
  const failed = failedCheck(checks, replies)
  if (failed !== undefined) return failed.otherwise
  // If MULTI were refused in the same pipeline, the writes would run unchecked. ASKING lasts until EXEC.
  const begun = (await connection.pipeline([...asking, ['MULTI']])).at(-1)!
  if (isBarred(begun)) return 'no-transaction'
  accepted(begun)
  const queued = await connection.pipeline(writes)
  if (queued.some(isRedirectReply)) return undefined
  if (
    queued.some((reply) => reply.type === 'error' && reply.message.startsWith('OOM ')) &&
    writes.every(([name]) => FREEING.test(name!))
  )
    return 'no-transaction'
  queued.forEach(accepted)
  try {
    const result = await connection.send(['EXEC'])
    if (result.type === 'nil' || isRedirectReply(result)) return undefined
    replyItems(accepted(result))?.forEach(accepted)
    return 'done'
  } catch (error) {
    if (error instanceof ConnectFailure) return 'unknown'
    throw error
  }
}

/** Nothing can keep another client from writing after the checks. So they are sent once more right before the write, which shows whether one did. */
async function writeUnwatched(
  line: KeyLine,
  { checks, writes: [first, ...rest], withoutTransaction }: CheckedWrite,
): Promise<EditOutcome> {
  const looks = checks.map(({ command }) => command)
  const failed = failedCheck(checks, await line.ask(...looks))
  if (failed !== undefined) return failed.otherwise
  if (withoutTransaction !== undefined) return withoutTransaction()
  if (first === undefined) return 'done'
  const sent = await line.send([...looks, first])
  const { fate, reply } = sent.pop()!
  if (fate === 'lost') return 'unknown'
  const replies = sent.map((each) => each.reply)
  const late = checks.find((check, at) => replies[at]!.type === 'error' || !holds(check, replies[at]!))
  // So answers a SET with NX or XX that has written nothing.
  if (accepted(reply).type === 'nil') return late?.otherwise ?? 'changed'
  // A key that another client has just made must not get the expiry that was meant for a new one.
  if (late !== undefined && rest[0]?.[0] === 'PEXPIRE') return 'raced'
  if ((await line.ask(...rest)).some(({ type }) => type === 'error')) return 'partial'
  return late === undefined ? 'done' : 'raced'
}

/** @throws ValueRefusal if a reply before the first failure is an error */
function failedCheck(checks: readonly Check[], replies: readonly RespValue[]): Check | undefined {
  return checks.find((check, at) => !holds(check, accepted(replies[at]!)))
}

function holds({ version, isDenied = false }: Check, reply: RespValue): boolean {
  return (versionOf(firstBytesOf(reply)) === version) !== isDenied
}

function firstBytesOf(reply: RespValue): Bytes | undefined {
  const first = replyItems(reply)?.[0]
  return first === undefined ? replyBytes(reply) : firstBytesOf(first)
}

function isRedirectReply(reply: RespValue): boolean {
  return reply.type === 'error' && isRedirect(reply.message)
}

/** A single command that needs no check: the first of several with the same effect that this user may run. @throws ValueRefusal */
export async function writeOnce<T>(
  line: KeyLine,
  [command, ...others]: readonly Command[],
  outcomeOf: (reply: RespValue) => T,
): Promise<T | 'unknown'> {
  const [sent] = await line.send([command!])
  if (isBarred(sent!.reply) && others.length > 0) return writeOnce(line, others, outcomeOf)
  return sent!.fate === 'lost' ? 'unknown' : outcomeOf(sent!.reply)
}

export function replyIs(command: Command, reply: string | undefined, otherwise: EditOutcome): Check {
  return { command, version: versionOf(reply), otherwise }
}

export function hasType(key: Bytes, type: string): Check {
  return replyIs(['TYPE', key], type, 'gone')
}

export function doneIfCounted(reply: RespValue): EditOutcome {
  return numberOf(accepted(reply)) === 0 ? 'gone' : 'done'
}
