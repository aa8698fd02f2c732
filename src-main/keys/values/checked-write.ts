import { replyBytes, replyItems, type RespValue } from '../../engine/resp/reply-value.ts'
import { ConnectFailure } from '../../explorer/connect-failure.ts'
import type { NodeConnection } from '../../explorer/node-connection.ts'
import { accepted, type Command, type KeyLine, lacksScripts, numberOf, ValueRefusal } from './key-line.ts'
import type { EditOutcome } from './value-data.ts'
import { LUA_VERSION, versionOf } from './version.ts'

/** A command whose reply must have this version. Of a list, the first item counts. */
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
}

const MOST_TRIES = 20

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
    if type(reply) == 'table' then reply = reply.ok or reply[1] end
    if type(reply) == 'number' then reply = string.format('%.0f', reply) end
    local denial, wanted = string.match(ARGV[number + 1], '^(!?)(.*)$')
    if ((reply and version(reply) or '') == wanted) == (denial == '!') then return number end
  end
end
return 0`

/** A script goes first: WATCH gives up whenever any member of the key is written, which on a busy key is always. @throws ValueRefusal */
export async function writeChecked(line: KeyLine, plan: CheckedWrite): Promise<EditOutcome> {
  const { checks, writes } = plan
  const commands = [...checks.map(({ command }) => command), ...writes].flatMap((command) => [String(command.length), ...command])
  const [sent] = await line.send([['EVAL', SCRIPT, '1', line.key, String(checks.length), ...checks.map(({ version, isDenied }) => (isDenied === true ? `!${version}` : version)), ...commands]])
  if (sent!.fate === 'lost') return 'unknown'
  if (lacksScripts(sent!.reply)) return writeWatched(line, plan)
  const failed = numberOf(accepted(sent!.reply))
  return failed === 0 ? 'done' : (checks[(failed ?? 0) - 1]?.otherwise ?? 'unknown')
}

async function writeWatched(line: KeyLine, plan: CheckedWrite): Promise<EditOutcome> {
  for (let tryCount = 0; tryCount < MOST_TRIES; tryCount++) {
    // This finds the node that has the key now.
    const [found] = await line.send([['TYPE', line.key]])
    accepted(found!.reply)
    const connection = await line.reach.open(found!.at!)
    try {
      const outcome = await tryWatched(connection, line, plan, found!.isAsked)
      if (outcome !== undefined) return outcome
    } finally {
      connection.close()
    }
  }
  throw new ValueRefusal('The key is written so often that no edit gets through. A user who may run scripts (EVAL) can edit it.')
}

/** @returns undefined if the key was written or has moved meanwhile, so that nothing has run */
async function tryWatched(connection: NodeConnection, { key }: KeyLine, { checks, writes }: CheckedWrite, isAsked: boolean): Promise<EditOutcome | undefined> {
  const asking = isAsked ? [['ASKING']] : []
  const looks = [['WATCH', key], ...checks.map(({ command }) => command)]
  const [watched, ...replies] = (await connection.pipeline(looks.flatMap((command) => [...asking, command]))).filter((_, at) => !isAsked || at % 2 === 1)
  if ([watched!, ...replies].some(isRedirect)) return undefined
  accepted(watched!)
  const failed = checks.find(({ version, isDenied = false }, at) => (versionOf(replyBytes(replyItems(accepted(replies[at]!))?.[0] ?? replies[at])) === version) === isDenied)
  if (failed !== undefined) return failed.otherwise
  // If MULTI were refused in the same pipeline, the writes would run unchecked. ASKING lasts until EXEC.
  accepted((await connection.pipeline([...asking, ['MULTI']])).at(-1)!)
  const queued = await connection.pipeline(writes)
  if (queued.some(isRedirect)) return undefined
  queued.forEach(accepted)
  try {
    const result = await connection.send(['EXEC'])
    if (result.type === 'nil' || isRedirect(result)) return undefined
    replyItems(accepted(result))?.forEach(accepted)
    return 'done'
  } catch (error) {
    if (error instanceof ConnectFailure) return 'unknown'
    throw error
  }
}

function isRedirect(reply: RespValue): boolean {
  return reply.type === 'error' && /^(MOVED|ASK) /.test(reply.message)
}

/** A single command that needs no check. @throws ValueRefusal */
export async function writeOnce(line: KeyLine, command: Command, outcomeOf: (reply: RespValue) => EditOutcome): Promise<EditOutcome> {
  const [sent] = await line.send([command])
  return sent!.fate === 'lost' ? 'unknown' : outcomeOf(sent!.reply)
}

export function replyIs(command: Command, reply: string | undefined, otherwise: EditOutcome): Check {
  return { command, version: versionOf(reply), otherwise }
}
