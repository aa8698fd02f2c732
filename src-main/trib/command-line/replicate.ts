import { replicateNode } from '../subcommands/replicate.ts'
import { nodeOperand, UsageError } from './arguments.ts'
import * as option from './options.ts'
import type { Subcommand } from './subcommand.ts'

export const replicateCommand: Subcommand = {
  name: 'replicate',
  operands: 'host:port node_id primary_id',
  summary: 'Makes a node without slots the replica of a primary.',
  options: [option.ALLOW_EVICTION, ...option.CHANGE_OPTIONS],
  seed: 'first',
  async run(session) {
    const { operands } = session.args
    if (operands.length !== 3)
      throw new UsageError(
        'trib replicate needs a node of the cluster, the id of the new replica and the id of its primary',
      )
    await replicateNode({
      ...session.changeRequest(nodeOperand(operands[0]!)),
      nodeId: operands[1]!,
      primaryId: operands[2]!,
    })
    return 0
  },
}
