import { fix, needsRepair } from '../subcommands/fix.ts'
import { nodeOperand, seedOperand } from './arguments.ts'
import * as option from './options.ts'
import type { Subcommand } from './subcommand.ts'

/** The exit code is 1 if something is still broken. */
export const fixCommand: Subcommand = {
  name: 'fix',
  operands: 'host:port',
  summary: 'Repairs what check finds, and explains each repair first.',
  options: [
    option.OWNERS,
    option.UNREACHABLE,
    option.LOOK_AT,
    option.ACCEPT_LOSS,
    option.SKIP_BACKUP,
    ...option.MOVE_OPTIONS,
  ],
  seed: 'alone',
  async run(session) {
    const { findings, refusals } = await fix({
      ...session.changeRequest(seedOperand(session.args)),
      searchMultipleOwners: session.has('search-multiple-owners'),
      ask: session.isInteractive ? (question) => session.questions.ask(question) : undefined,
      withUnreachable: session.has('fix-with-unreachable-masters'),
      acceptsLoss: session.has('accept-data-loss'),
      skipsBackup: session.has('skip-backup'),
      lookAt: session.args.options
        .get('look-at')
        ?.match(/[^, \n]+/g)
        ?.map(nodeOperand),
    })
    const isLeft = findings.some(needsRepair)
    return refusals.length === 0 && (!isLeft || session.has('dry-run')) ? 0 : 1
  },
}
