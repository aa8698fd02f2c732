import { asciiLower } from '../../../shared/ascii.ts'
import { ReplyError } from '../../reply-error.ts'
import { obey, sentinelSubcommand } from './subcommand.ts'

const [AFTER_ELECTION, AFTER_PROMOTION] = ['crash-after-election', 'crash-after-promotion'] as const

export const simulateFailureCommand = sentinelSubcommand({
  name: 'simulate-failure',
  arity: -3,
  since: '3.2.0',
  syntax: '[crash-after-election{pure-token} | crash-after-promotion{pure-token} | help{pure-token}]{mode} [mode ...]',
  summary: 'Lets this sentinel crash in the middle of its next failover.',
  run(ctx, args) {
    const words = args.slice(2).map((word) => asciiLower(word))
    if (words.includes('help')) return ctx.reply.bulks([AFTER_ELECTION, AFTER_PROMOTION])
    if (words.some((word) => word !== AFTER_ELECTION && word !== AFTER_PROMOTION))
      throw new ReplyError('ERR Unknown failure simulation specified')
    const failures = { afterElection: words.includes(AFTER_ELECTION), afterPromotion: words.includes(AFTER_PROMOTION) }
    obey(ctx, { kind: 'simulate-failures', failures })
    for (const word of words)
      ctx.node.log('warning', `Failure simulation: this Sentinel will ${word.replaceAll('-', ' ')}`)
  },
})
