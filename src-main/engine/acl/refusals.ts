import type { Bytes } from '../../shared/bytes.ts'
import type { Client } from '../client/client.ts'
import { clientInfoLine } from '../client/client-info.ts'
import type { AnyCommand } from '../commands/any-command.ts'
import type { Config } from '../config/config.ts'
import type { Clock } from '../ports/clock.ts'
import type { Acl } from './acl.ts'
import type { AclEvent } from './acl-log.ts'
import { type Denial, denialOf } from './permission.ts'

/** What is needed of a node to log a refusal. */
export interface RefusingNode {
  readonly acl: Acl
  readonly clock: Clock
  readonly config: Config
}

/**
 * Why a client may not run a request; undefined if it may. A refusal is added to the ACL log.
 * @param asking the client to log: for a script's commands, the one that runs the script.
 */
export function loggedDenial(
  node: RefusingNode,
  client: Client,
  spec: AnyCommand,
  args: readonly Bytes[],
  context: AclEvent['context'],
  asking: Client = client,
): Denial | undefined {
  const denial = denialOf(client.user, spec, args)
  if (denial === undefined) return undefined
  const object = denial.reason === 'command' ? node.acl.commands.fullName(spec) : args[denial.at]!
  logEvent(node, asking, { reason: denial.reason, context, object, userName: client.user!.name })
  return denial
}

/** Logs a failed login. */
export function logFailedLogin(node: RefusingNode, client: Client, userName: Bytes, object: Bytes): void {
  logEvent(node, client, {
    reason: 'auth',
    context: client.transaction === undefined ? 'toplevel' : 'multi',
    object,
    userName,
  })
}

function logEvent(node: RefusingNode, client: Client, event: Omit<AclEvent, 'clientInfo'>): void {
  node.acl.log.add(
    { ...event, clientInfo: clientInfoLine(client, node) },
    node.clock.nowMs(),
    node.config.integer('acllog-max-len'),
  )
}

/** The error for a client's own request (processCommand). */
export function refusalText({ reason }: Denial, fullName: string): Bytes {
  switch (reason) {
    case 'command':
      return `NOPERM this user has no permissions to run the '${fullName}' command`
    case 'key':
      return 'NOPERM this user has no permissions to access one of the keys used as arguments'
    case 'channel':
      return 'NOPERM this user has no permissions to access one of the channels used as arguments'
  }
}

const LOST = {
  command: 'no permission to execute the command or subcommand',
  key: 'no permission to touch the specified keys',
  channel: 'no permission to access one of the channels used as arguments',
} as const

/** The error for a queued request whose user lost the right to it before EXEC (execCommand). */
export function lostRightText({ reason }: Denial): Bytes {
  return (
    'NOPERM ACLs rules changed between the moment the transaction was accumulated and the EXEC call. ' +
    `This command is no longer allowed for the following reason: ${LOST[reason]}`
  )
}

const IN_SCRIPT = {
  command: "can't run this command or subcommand",
  key: "can't access at least one of the keys mentioned in the command arguments",
  channel: "can't publish to the channel mentioned in the command",
} as const

/** The error for a script's command (scriptVerifyACL). */
export function scriptRefusalText({ reason }: Denial): Bytes {
  return `The user executing the script ${IN_SCRIPT[reason]}`
}
