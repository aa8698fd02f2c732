import type { CommandSpec } from '../command.ts'

export const configRewrite: CommandSpec = {
  name: 'rewrite',
  arity: 2,
  flags: ['admin', 'noscript', 'loading', 'stale'],
  acl: [],
  tips: ['request_policy:all_nodes', 'response_policy:all_succeeded'],
  doc: {
    summary: 'Writes the settings now in force to the configuration file.',
    since: '2.8.0',
    group: 'server',
    complexity: 'O(1)',
    syntax: '',
  },
  run(ctx) {
    const { node, reply } = ctx
    // If there is an ACL file, users are saved only there (rewriteConfigUserOption).
    node.config.rewrite(node.disk, node.config.get('aclfile') === '' ? node.acl.lines() : [])
    node.log('notice', 'CONFIG REWRITE executed with success.')
    reply.ok()
  },
}
