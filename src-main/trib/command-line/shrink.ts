import { shrink } from '../subcommands/shrink.ts'
import { nodeOperand, UsageError } from './arguments.ts'
import * as option from './options.ts'
import type { Subcommand } from './subcommand.ts'

export const shrinkCommand: Subcommand = {
  name: 'shrink',
  operands: 'host:port node_id ...',
  summary: 'Drains primaries, gives their replicas new primaries, and removes them.',
  options: [option.SHUTDOWN, ...option.MOVE_OPTIONS],
  seed: 'before-member',
  async run(session) {
    const [seed, ...nodeIds] = session.args.operands
    if (seed === undefined || nodeIds.length === 0)
      throw new UsageError('trib shrink needs a node of the cluster and the ids of the nodes to remove')
    await shrink({ ...session.changeRequest(nodeOperand(seed)), nodeIds, shutdown: session.has('shutdown') })
    return 0
  },
}
