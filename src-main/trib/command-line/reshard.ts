import { reshard } from '../subcommands/reshard.ts'
import { numberOption, seedOperand, slotRangesOption, UsageError } from './arguments.ts'
import * as option from './options.ts'
import type { Subcommand } from './subcommand.ts'

export const reshardCommand: Subcommand = {
  name: 'reshard',
  operands: 'host:port',
  summary: 'Moves slots to a primary: a number of them from some others, or those you name.',
  options: [option.FROM, option.TO, option.SLOTS, option.RANGES, ...option.MOVE_OPTIONS],
  seed: 'alone',
  async run(session) {
    const { options } = session.args
    const ranges = slotRangesOption(options, 'ranges')
    if (ranges !== undefined && (options.has('from') || options.has('slots')))
      throw new UsageError('--ranges names the slots: leave out --from and --slots')
    await reshard({
      ...session.changeRequest(seedOperand(session.args)),
      slotCount: numberOption(options, 'slots', 1, 16384),
      to: options.get('to'),
      from: options
        .get('from')
        ?.split(',')
        .filter((text) => text !== ''),
      ranges,
      ask: (question) => session.questions.ask(question),
    })
    return 0
  },
}
