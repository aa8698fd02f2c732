import { setNodeTimeout } from '../subcommands/set-timeout.ts'
import { nodeOperand, UsageError } from './arguments.ts'
import type { Subcommand } from './subcommand.ts'

export const setTimeoutCommand: Subcommand = {
  name: 'set-timeout',
  operands: 'host:port milliseconds',
  summary: 'Sets cluster-node-timeout everywhere.',
  options: [],
  seed: 'first',
  async run(session) {
    const { operands } = session.args
    const [seed, timeout] = operands
    if (operands.length !== 2 || !/^\d{1,9}$/.test(timeout!))
      throw new UsageError('trib set-timeout needs a node and milliseconds')
    const { errorCount } = await setNodeTimeout({
      seed: nodeOperand(seed!),
      timeoutMs: Number(timeout),
      ...session.access,
      onEvent: session.onEvent,
    })
    return errorCount === 0 ? 0 : 1
  },
}
