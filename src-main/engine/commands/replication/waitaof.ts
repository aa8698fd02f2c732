import type { Bytes } from '../../../shared/bytes.ts'
import { ReplyError } from '../../reply-error.ts'
import { readInteger, readPositive } from '../arguments/integer.ts'
import type { CommandSpec } from '../command.ts'
import type { CommandContext } from '../context.ts'
import { readWaitMs, sendAway } from './helpers/waiting.ts'

const CHECK_PERIOD_MS = 20

export const waitaofCommand: CommandSpec = {
  name: 'waitaof',
  arity: 4,
  flags: ['blocking'],
  acl: ['connection'],
  tips: ['request_policy:all_shards', 'response_policy:agg_min'],
  doc: {
    summary: 'Waits until what was written before is on the disk, here and at so many replicas, and tells where it is.',
    since: '7.2.0',
    group: 'generic',
    complexity: 'O(1)',
    syntax: 'numlocal numreplicas timeout{integer}',
  },
  run(ctx, args) {
    const { client, node, reply } = ctx
    const wanted = [readLocal(args[1]!), readPositive(args[2]!)] as const
    const timeoutMs = readWaitMs(args[3]!)
    if (node.replication.role === 'replica')
      throw new ReplyError(
        'ERR WAITAOF cannot be used with replica instances. Please also note that writes to replicas are just local and are not propagated.',
      )
    if (wanted[0] > 0 && node.appendOnlyFile.state === 'off')
      throw new ReplyError('ERR WAITAOF cannot be used when numlocal is set but appendonly is disabled.')
    const count = counterOf(ctx)
    const isEnough = (): boolean => count().every((found, at) => found >= wanted[at]!)
    const answer = (): void => {
      reply.array(2)
      for (const found of count()) reply.integer(found)
    }
    // In a transaction WAITAOF doesn't wait, because all replies are sent together.
    if (isEnough() || client.lastCommand !== 'waitaof') return answer()
    node.replication.requestAcknowledgement()
    waitFor(ctx, isEnough, timeoutMs, answer)
  },
}

/** Returns a function that counts where everything written up to now is on disk: on this node (0 or 1), and on replicas. */
function counterOf({
  node: { appendOnlyFile, replication },
}: CommandContext): () => readonly [local: number, replicas: number] {
  const { offset } = replication
  const isSynced = appendOnlyFile.syncMark()
  return () => [isSynced?.() === true ? 1 : 0, replication.countSynced(offset)]
}

function waitFor(
  { client, node, reply }: CommandContext,
  isEnough: () => boolean,
  timeoutMs: number,
  answer: () => void,
): void {
  const resume = client.suspend()
  const endsAtMs = timeoutMs === 0 ? Infinity : node.clock.monotonicMs() + timeoutMs
  const stop = node.clock.setInterval(() => {
    const isGone = node.clients.get(client.id) === undefined
    const isReplica = node.replication.role === 'replica'
    if (!isGone && !isReplica && node.clock.monotonicMs() < endsAtMs && !isEnough()) return
    stop()
    if (isGone) return
    if (isReplica) sendAway(client, reply)
    else answer()
    resume()
    client.scheduleFlush()
  }, CHECK_PERIOD_MS)
}

function readLocal(text: Bytes): number {
  const value = readInteger(text)
  if (value !== 0 && value !== 1) throw new ReplyError('ERR value is out of range, value must between 0 and 1')
  return value
}
