import { grow } from '../subcommands/grow.ts'
import { nodeOperand, numberOption, UsageError } from './arguments.ts'
import * as option from './options.ts'
import type { Subcommand } from './subcommand.ts'

export const growCommand: Subcommand = {
  name: 'grow',
  operands: 'existing_host:existing_port new_host:new_port ...',
  summary: 'Adds nodes, makes some replicas, and moves an even share of slots to the new primaries.',
  options: [option.REPLICAS, ...option.MOVE_OPTIONS],
  seed: 'before-member',
  async run(session) {
    const { operands, options } = session.args
    const [seed, ...newcomers] = operands
    if (seed === undefined || newcomers.length === 0)
      throw new UsageError('trib grow needs a node of the cluster and the new nodes')
    await grow({
      ...session.changeRequest(nodeOperand(seed)),
      newcomers: newcomers.map(nodeOperand),
      replicas: numberOption(options, 'replicas', 0, 100) ?? 0,
    })
    return 0
  },
}
