import { addNode } from '../subcommands/add-node.ts'
import { nodeOperand, UsageError } from './arguments.ts'
import * as option from './options.ts'
import type { Subcommand } from './subcommand.ts'

export const addNodeCommand: Subcommand = {
  name: 'add-node',
  operands: 'new_host:new_port existing_host:existing_port',
  summary: 'Takes an empty node into the cluster.',
  options: [option.SLAVE, option.MASTER_ID, ...option.CHANGE_OPTIONS],
  seed: 'last',
  async run(session) {
    const { operands, options } = session.args
    if (operands.length !== 2) throw new UsageError('trib add-node needs the new node and a node of the cluster')
    const asReplica = session.has('slave') || session.has('master-id')
    await addNode({
      ...session.changeRequest(nodeOperand(operands[1]!)),
      confirm: undefined,
      newcomer: nodeOperand(operands[0]!),
      asReplica,
      primary: options.get('master-id'),
    })
    return 0
  },
}
