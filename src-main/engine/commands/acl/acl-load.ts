import { readAclFile } from '../../acl/acl-file.ts'
import { closeConnectionsOf, closeSubscribersOf } from '../../acl/disconnections.ts'
import type { Bytes } from '../../../shared/bytes.ts'
import type { NodeServices } from '../../node-services.ts'
import { ReplyError } from '../../reply-error.ts'
import type { CommandSpec } from '../command.ts'

export const aclLoad: CommandSpec = {
  name: 'load',
  arity: 2,
  flags: ['admin', 'noscript', 'loading', 'stale'],
  acl: [],
  doc: {
    summary: 'Reads the users from the ACL file, all or none.',
    since: '6.0.0',
    group: 'server',
    complexity: 'O(N). Where N is the number of configured users.',
    syntax: '',
  },
  run({ client, node, reply }) {
    const { acl } = node
    const read = readAclFile(acl, node.disk, aclFileOf(node))
    if (!read.ok) throw new ReplyError(`ERR ${read.problems}`)
    const gone = acl.replaceAll(read.users, (before, after) => closeSubscribersOf(node, before, after, client))
    for (const user of gone) closeConnectionsOf(node, user, client)
    reply.ok()
  },
}

const NO_FILE =
  'ERR This Redis instance is not configured to use an ACL file. You may want to specify users via the ACL SETUSER command and then issue ' +
  'a CONFIG REWRITE (assuming you have a Redis configuration file set) in order to store users in the Redis configuration.'

/** The file that users are loaded from and saved to. @throws ReplyError if no `aclfile` is configured */
export function aclFileOf({ config }: NodeServices): Bytes {
  const path = config.get('aclfile')
  if (path === '') throw new ReplyError(NO_FILE)
  return path
}
