import { rebalance, type RebalanceRequest } from '../subcommands/rebalance.ts'
import { decimalOption, seedOperand, UsageError } from './arguments.ts'
import * as option from './options.ts'
import type { Subcommand } from './subcommand.ts'

const MEASURES: readonly string[] = ['slots', 'keys', 'memory', 'cpu']

/** Does not ask for confirmation, as redis-trib and redis-cli do not either. */
export const rebalanceCommand: Subcommand = {
  name: 'rebalance',
  operands: 'host:port',
  summary: 'Balances slots by weight, or by measured keys, memory or processor time.',
  options: [
    option.WEIGHT,
    option.AUTO_WEIGHTS,
    option.USE_EMPTY,
    option.SIMULATE,
    option.THRESHOLD,
    option.BY,
    ...option.MOVE_OPTIONS,
  ],
  seed: 'alone',
  async run(session) {
    const { options } = session.args
    const by = options.get('by') ?? 'slots'
    if (!MEASURES.includes(by)) throw new UsageError(`Invalid value '${by}' for --by: give ${MEASURES.join(', ')}`)
    await rebalance({
      ...session.changeRequest(seedOperand(session.args)),
      confirm: undefined,
      weights: options
        .get('weight')
        ?.split(/[\n,]/)
        .filter((text) => text !== ''),
      useEmptyMasters: session.has('use-empty-masters'),
      thresholdPercent: decimalOption(options, 'threshold'),
      isSimulation: session.has('simulate'),
      by: by as RebalanceRequest['by'],
    })
    return 0
  },
}
