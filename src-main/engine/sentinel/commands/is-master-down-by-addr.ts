import { readInteger, readWideInteger } from '../../commands/arguments/integer.ts'
import { accepted, sentinelOf, sentinelSubcommand } from './subcommand.ts'

export const isMasterDownByAddrCommand = sentinelSubcommand({
  name: 'is-master-down-by-addr',
  arity: 6,
  since: '2.8.4',
  syntax: 'ip port current-epoch{integer} runid',
  complexity: 'O(1)',
  summary: 'Tells another sentinel whether this one finds a primary down, and whom it votes for.',
  run(ctx, args) {
    const [host, port, epoch, candidate] = [args[2]!, readInteger(args[3]!), readWideInteger(args[4]!), args[5]!]
    const reply = accepted(
      sentinelOf(ctx).command({ kind: 'is-primary-down', host, port, epoch: BigInt(epoch), candidate }),
    )
    if (reply.kind !== 'primary-state') throw new Error(`A sentinel answered ${reply.kind}.`)
    ctx.reply.array(3)
    ctx.reply.integer(reply.isDown ? 1 : 0)
    ctx.reply.bulk(reply.leader || '*')
    ctx.reply.integer(reply.epoch)
  },
})
