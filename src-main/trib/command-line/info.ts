import { clusterInfo } from '../subcommands/info.ts'
import { seedOperand } from './arguments.ts'
import type { Subcommand } from './subcommand.ts'

export const infoCommand: Subcommand = {
  name: 'info',
  operands: 'host:port',
  summary: 'Keys, slots and replicas of every primary.',
  options: [],
  seed: 'alone',
  async run(session) {
    const { findings } = await clusterInfo({
      seed: seedOperand(session.args),
      ...session.access,
      onEvent: session.onEvent,
    })
    return findings.length === 0 ? 0 : 1
  },
}
