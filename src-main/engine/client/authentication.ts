import { logFailedLogin } from '../acl/refusals.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { NodeServices } from '../node-services.ts'
import { ReplyError } from '../reply-error.ts'
import type { Client } from './client.ts'

/**
 * Logs a client in as a user (ACLAuthenticateUser).
 * @param command the command the client used, for the ACL log.
 * @throws ReplyError for a wrong name or password, or a disabled user.
 */
export function authenticate(client: Client, node: NodeServices, name: Bytes, password: Bytes, command: Bytes): void {
  const user = node.acl.user(name)
  if (user?.accepts(password) !== true) {
    logFailedLogin(node, client, name, command)
    throw new ReplyError('WRONGPASS invalid username-password pair or user is disabled.')
  }
  client.user = user
  client.isAuthenticated = true
}

/** Gives a client a new connection's rights: the default user's, and authenticated only if no password is required (clientSetDefaultAuth). */
export function deauthenticate(client: Client, { acl }: NodeServices): void {
  client.user = acl.defaultUser
  client.isAuthenticated = !acl.asksForPassword
}
