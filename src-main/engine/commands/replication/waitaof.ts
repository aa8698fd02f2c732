import type { Bytes } from '../../../shared/bytes.ts'
import { ReplyError } from '../../reply-error.ts'
import { readMillisecondTimeout } from '../arguments/blocking-timeout.ts'
import { readInteger, readPositive } from '../arguments/integer.ts'
import type { CommandSpec } from '../command.ts'
import type { CommandContext } from '../context.ts'
import { awaitConfirmation } from './helpers/waiting.ts'

const CHECK_PERIOD_MS = 20

export const waitaofCommand: CommandSpec = {
  name: 'waitaof',
  arity: 4,
  flags: ['blocking'],
  acl: ['connection'],
  tips: ['request_policy:all_shards', 'response_policy:agg_min'],
  doc: {
    summary:
      'Waits until the writes of this connection are on the disk, here and at so many replicas, and tells where they are.',
    since: '7.2.0',
    group: 'generic',
    complexity: 'O(1)',
    syntax: 'numlocal numreplicas timeout{integer}',
  },
  run(ctx, args) {
    const { node, reply } = ctx
    const wanted = [readLocal(args[1]!), readPositive(args[2]!)] as const
    const timeoutMs = readMillisecondTimeout(args[3]!, ctx.nowMs)
    if (node.replication.role === 'replica')
      throw new ReplyError(
        'ERR WAITAOF cannot be used with replica instances. Please also note that writes to replicas are just local and are not propagated.',
      )
    const lacksFile = (): boolean => wanted[0] > 0 && node.appendOnlyFile.state === 'off'
    const count = counterOf(ctx)
    awaitConfirmation(ctx, {
      command: 'waitaof',
      timeoutMs,
      isEnough: () => lacksFile() || count().every((found, at) => found >= wanted[at]!),
      answer() {
        if (lacksFile())
          throw new ReplyError('ERR WAITAOF cannot be used when numlocal is set but appendonly is disabled.')
        reply.array(2)
        for (const found of count()) reply.integer(found)
      },
      watch: (check) => [node.replication.watchAcknowledgements(check), node.clock.setInterval(check, CHECK_PERIOD_MS)],
    })
  },
}

/** Returns a function that counts where the client's writes are on disk: on this node (0 or 1), and on replicas. */
function counterOf({
  client,
  node: { appendOnlyFile, replication },
}: CommandContext): () => readonly [local: number, replicas: number] {
  // The file that got the client's last write may have been replaced before it was synced.
  const isAllOnDisk = appendOnlyFile.syncMark()
  const isOnDisk = (): boolean =>
    appendOnlyFile.state === 'on' && (client.isWriteOnDisk?.() !== false || isAllOnDisk?.() === true)
  return () => [isOnDisk() ? 1 : 0, replication.countSynced(client.writeOffset)]
}

function readLocal(text: Bytes): number {
  const value = readInteger(text)
  if (value !== 0 && value !== 1) throw new ReplyError('ERR value is out of range, value must between 0 and 1')
  return value
}
