import { ReplyError } from '../../reply-error.ts'
import { quorumState } from '../core/describe.ts'
import { primaryNamed, sentinelSubcommand } from './subcommand.ts'

export const ckquorumCommand = sentinelSubcommand({
  name: 'ckquorum',
  arity: 3,
  since: '2.8.4',
  syntax: 'master-name',
  summary: 'Tells whether enough sentinels can be reached to agree on a failover and to authorise it.',
  run(ctx, args) {
    const { usable, hasQuorum, hasMajority } = quorumState(primaryNamed(ctx, args[2]!))
    if (hasQuorum && hasMajority)
      return ctx.reply.simple(`OK ${usable} usable Sentinels. Quorum and failover authorization can be reached`)
    const lacking = [
      ...(hasQuorum ? [] : ['Not enough available Sentinels to reach the specified quorum for this master']),
      ...(hasMajority ? [] : ['Not enough available Sentinels to reach the majority and authorize a failover']),
    ]
    throw new ReplyError(`NOQUORUM ${usable} usable Sentinels. ${lacking.join('. ')}`)
  },
})
