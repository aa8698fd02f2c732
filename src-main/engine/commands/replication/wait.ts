import { ReplyError } from '../../reply-error.ts'
import { readMillisecondTimeout } from '../arguments/blocking-timeout.ts'
import { readInteger } from '../arguments/integer.ts'
import type { CommandSpec } from '../command.ts'
import { awaitConfirmation } from './helpers/waiting.ts'

export const waitCommand: CommandSpec = {
  name: 'wait',
  arity: 3,
  flags: ['blocking'],
  acl: ['connection'],
  tips: ['request_policy:all_shards', 'response_policy:agg_min'],
  doc: {
    summary: 'Waits until so many replicas have what this connection has written, and tells how many have.',
    since: '3.0.0',
    group: 'generic',
    complexity: 'O(1)',
    syntax: 'numreplicas timeout{integer}',
  },
  run(ctx, args) {
    const { replication } = ctx.node
    if (replication.role === 'replica') {
      throw new ReplyError(
        'ERR WAIT cannot be used with replica instances. Please also note that since Redis 4.0 if a replica is configured to be writable (which is not the default) writes to replicas are just local and are not propagated.',
      )
    }
    const wanted = readInteger(args[1]!)
    const count = (): number => replication.countAcknowledged(ctx.client.writeOffset)
    awaitConfirmation(ctx, {
      command: 'wait',
      timeoutMs: readMillisecondTimeout(args[2]!, ctx.nowMs),
      isEnough: () => count() >= wanted,
      answer: () => ctx.reply.integer(count()),
      watch: (check) => [replication.watchAcknowledgements(check)],
    })
  },
}
