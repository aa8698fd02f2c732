import { checkCluster } from '../subcommands/check.ts'
import { createCluster } from '../subcommands/create.ts'
import { nodeOperand, UsageError } from './arguments.ts'
import * as option from './options.ts'
import type { Subcommand } from './subcommand.ts'

export const createCommand: Subcommand = {
  name: 'create',
  operands: 'host1:port1 ... hostN:portN',
  summary: 'Makes a cluster of empty nodes.',
  options: [option.REPLICAS, option.WAIT, ...option.CHANGE_OPTIONS],
  async run(session) {
    const { operands, options } = session.args
    if (operands.length === 0) throw new UsageError('trib create needs the addresses of the nodes')
    const replicas = options.get('replicas') ?? '0'
    if (!/^\d{1,4}$/.test(replicas)) throw new UsageError(`Invalid number of replicas '${replicas}'`)
    const nodes = operands.map(nodeOperand)
    await createCluster({
      ...session.changeRequest(nodes[0]!),
      nodes,
      replicas: Number(replicas),
      waitForOk: session.has('wait'),
    })
    if (session.has('dry-run')) return 0
    const { findings } = await checkCluster({
      seed: nodes[0]!,
      ...session.access,
      onEvent: session.onEvent,
      isNew: true,
    })
    return findings.length === 0 ? 0 : 1
  },
}
