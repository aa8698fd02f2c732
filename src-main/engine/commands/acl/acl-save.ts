import { writeAclFile } from '../../acl/acl-file.ts'
import { ReplyError } from '../../reply-error.ts'
import type { CommandSpec } from '../command.ts'
import { aclFileOf } from './acl-load.ts'

export const aclSave: CommandSpec = {
  name: 'save',
  arity: 2,
  flags: ['admin', 'noscript', 'loading', 'stale'],
  acl: [],
  tips: ['request_policy:all_nodes', 'response_policy:all_succeeded'],
  doc: {
    summary: 'Writes the users to the ACL file.',
    since: '6.0.0',
    group: 'server',
    complexity: 'O(N). Where N is the number of configured users.',
    syntax: '',
  },
  run({ node, reply }) {
    const path = aclFileOf(node)
    try {
      writeAclFile(node.acl, node.disk, path)
    } catch (error) {
      node.log('warning', `Writing ACL file for ACL SAVE: ${error instanceof Error ? error.message : String(error)}`)
      throw new ReplyError(
        'ERR There was an error trying to save the ACLs. Please check the server logs for more information',
      )
    }
    reply.ok()
  },
}
