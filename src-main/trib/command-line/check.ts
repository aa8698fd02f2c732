import { checkCluster } from '../subcommands/check.ts'
import { seedOperand } from './arguments.ts'
import * as option from './options.ts'
import type { Subcommand } from './subcommand.ts'

/** The exit code is 1 if anything was found, so that scripts can tell. redis-trib's check always exits with 0. */
export const checkCommand: Subcommand = {
  name: 'check',
  operands: 'host:port',
  summary: 'Lists everything that is wrong with a cluster, and what its nodes disagree about.',
  options: [option.OWNERS],
  seed: 'alone',
  async run(session) {
    const searchMultipleOwners = session.has('search-multiple-owners')
    const { findings } = await checkCluster({
      seed: seedOperand(session.args),
      ...session.access,
      onEvent: session.onEvent,
      searchMultipleOwners,
    })
    return findings.length === 0 ? 0 : 1
  },
}
