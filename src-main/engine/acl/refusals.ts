import type { NodeStats } from '../stats.ts'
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
  readonly stats: NodeStats
}

/** A denial with the names that its error shows. */
export interface NamedDenial extends Denial {
  readonly userName: Bytes
  /** The command, key or channel. */
  readonly object: Bytes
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
): NamedDenial | undefined {
  const denial = denialOf(client.user, spec, args)
  if (denial === undefined) return undefined
  const object = denial.reason === 'command' ? node.acl.commands.fullName(spec) : args[denial.at]!
  const userName = client.user!.name
  logEvent(node, asking, { reason: denial.reason, context, object, userName })
  return { ...denial, userName, object }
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
  node.stats.denials[event.reason]++
  node.acl.log.add(
    { ...event, clientInfo: clientInfoLine(client, node) },
    node.clock.nowMs(),
    node.config.integer('acllog-max-len'),
  )
}

/** What a user may not do, with the name of the command, key or channel (getAclErrorMessage). */
export function denialText({ reason, userName, object }: NamedDenial): Bytes {
  const action = reason === 'command' ? 'run' : 'access'
  return `User ${userName} has no permissions to ${action} the '${object}' ${reason}`
}

/** Errors name no key or channel. */
function shortDenialText(denial: NamedDenial): Bytes {
  return denial.reason === 'command' ? denialText(denial) : `No permissions to access a ${denial.reason}`
}

/** The error for a client's own request (processCommand). */
export function refusalText(denial: NamedDenial): Bytes {
  return `NOPERM ${shortDenialText(denial)}`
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

/** The error for a script's command (scriptVerifyACL). */
export function scriptRefusalText(denial: NamedDenial): Bytes {
  return `ACL failure in script: ${shortDenialText(denial)}`
}
