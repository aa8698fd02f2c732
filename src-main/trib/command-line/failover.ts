import { failOver } from '../subcommands/failover.ts'
import { nodeOperand, UsageError } from './arguments.ts'
import * as option from './options.ts'
import type { Subcommand } from './subcommand.ts'

export const failoverCommand: Subcommand = {
  name: 'failover',
  operands: 'host:port [node_id]',
  summary: 'Makes a replica the primary: the node named, or the one addressed.',
  options: [option.FORCE, option.TAKEOVER, option.ONLY_IF_DOWN, option.ALLOW_EVICTION, ...option.CHANGE_OPTIONS],
  seed: 'first',
  async run(session) {
    const { operands } = session.args
    const [seed, nodeId] = operands
    if (seed === undefined || operands.length > 2)
      throw new UsageError('trib failover needs the replica, or a node of the cluster and the id of the replica')
    const mode = session.has('takeover') ? 'takeover' : session.has('force') ? 'force' : 'plain'
    const onlyIfDown = session.has('only-if-down')
    if (onlyIfDown && mode === 'plain') throw new UsageError('--only-if-down needs --force or --takeover')
    await failOver({ ...session.changeRequest(nodeOperand(seed)), nodeId, mode, onlyIfDown })
    return 0
  },
}
