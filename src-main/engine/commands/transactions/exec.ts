import { loggedDenial, lostRightText } from '../../acl/refusals.ts'
import type { Bytes } from '../../../shared/bytes.ts'
import { ReplyError } from '../../reply-error.ts'
import type { AnyCommand } from '../any-command.ts'
import type { CommandSpec } from '../command.ts'
import type { CommandContext } from '../context.ts'

export const execCommand: CommandSpec = {
  name: 'exec',
  arity: 1,
  flags: ['noscript', 'loading', 'stale', 'skip_slowlog'],
  acl: ['transaction'],
  doc: {
    summary: 'Runs the queued commands as one, unless a watched key has changed.',
    since: '1.2.0',
    group: 'transactions',
    complexity: 'Depends on commands in the transaction',
    syntax: '',
  },
  run(ctx) {
    const { client, node, reply } = ctx
    const { transaction } = client
    if (transaction === undefined) throw new ReplyError('ERR EXEC without MULTI')
    const isWatchDirty = client.isWatchDirty || hasWatchedKeyExpired(ctx)
    client.transaction = undefined
    node.watchedKeys.unwatch(client)
    if (transaction.aborted) throw new ReplyError('EXECABORT Transaction discarded because of previous errors.')
    if (isWatchDirty) return reply.nilArray()
    reply.array(transaction.queue.length)
    for (const { spec, args } of transaction.queue) executeQueued(ctx, spec, args)
    // Each command has already been sent to the replicas. Without this, EXEC would send the last one again.
    ctx.propagateAs = []
  },
}

/** Runs a queued command. Checks the user's rights again, because they may have changed since it was queued. */
function executeQueued({ client, node, reply }: CommandContext, spec: AnyCommand, args: readonly Bytes[]): void {
  const denial = loggedDenial(node, client, spec, args, 'multi')
  if (denial === undefined) return node.execute(client, spec, args)
  const text = lostRightText(denial)
  node.stats.countError(text)
  reply.error(text)
}

/** Whether a watched key has expired. Even if it hasn't been removed yet, that counts as a change (isWatchedKeyExpired). */
function hasWatchedKeyExpired(ctx: CommandContext): boolean {
  for (const [dbIndex, keys] of ctx.client.watched) {
    const db = ctx.node.databases[dbIndex]!
    for (const key of keys) if ((db.expiresAtMs(key) ?? Infinity) <= ctx.nowMs) return true
  }
  return false
}
