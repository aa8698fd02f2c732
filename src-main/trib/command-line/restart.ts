import { restartNodes } from '../subcommands/restart.ts'
import { nodeOperand, UsageError } from './arguments.ts'
import * as option from './options.ts'
import type { Subcommand } from './subcommand.ts'

export const restartCommand: Subcommand = {
  name: 'restart',
  operands: 'host:port',
  summary: "Restarts all nodes one by one without a pause; says which, where it can't do it itself.",
  options: option.CHANGE_OPTIONS,
  seed: 'first',
  async run(session) {
    const [seed, ...more] = session.args.operands
    if (seed === undefined || more.length > 0) throw new UsageError('trib restart needs one node of the cluster')
    await restartNodes(session.changeRequest(nodeOperand(seed)))
    return 0
  },
}
