import { delNode } from '../subcommands/del-node.ts'
import { nodeOperand, UsageError } from './arguments.ts'
import * as option from './options.ts'
import type { Subcommand } from './subcommand.ts'

export const delNodeCommand: Subcommand = {
  name: 'del-node',
  operands: 'host:port node_id',
  summary: 'Removes a node without slots; its replicas go to the primary with the fewest.',
  options: [option.DRAIN, option.SHUTDOWN, ...option.MOVE_OPTIONS],
  seed: 'before-member',
  async run(session) {
    const { operands } = session.args
    if (operands.length !== 2)
      throw new UsageError('trib del-node needs a node of the cluster and the id of the node to remove')
    await delNode({
      ...session.changeRequest(nodeOperand(operands[0]!)),
      nodeId: operands[1]!,
      drain: session.has('drain'),
      shutdown: session.has('shutdown'),
    })
    return 0
  },
}
