import { forgetNode } from '../subcommands/forget.ts'
import { nodeOperand, UsageError } from './arguments.ts'
import * as option from './options.ts'
import type { Subcommand } from './subcommand.ts'

export const forgetCommand: Subcommand = {
  name: 'forget',
  operands: 'host:port node_id',
  summary: 'Makes all members forget a node that is gone.',
  options: option.CHANGE_OPTIONS,
  seed: 'first',
  async run(session) {
    const { operands } = session.args
    if (operands.length !== 2)
      throw new UsageError('trib forget needs a node of the cluster and the id of the node to forget')
    await forgetNode({ ...session.changeRequest(nodeOperand(operands[0]!)), nodeId: operands[1]! })
    return 0
  },
}
