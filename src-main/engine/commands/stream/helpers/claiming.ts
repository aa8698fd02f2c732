import type { Bytes } from '../../../../shared/bytes.ts'
import type { Consumer, ConsumerGroup, PendingEntry } from '../../../keyspace/types/stream/consumer-group.ts'
import { idText } from '../../../keyspace/types/stream/stream-id.ts'
import type { StreamValue } from '../../../keyspace/types/stream-value.ts'
import { addUint64, type WideInteger } from '../../../keyspace/wide-integer.ts'
import type { ReplyWriter } from '../../../../resp/reply-writer.ts'
import type { CommandContext } from '../../context.ts'
import { consumerSeen, createConsumer } from './consumers.ts'
import { claimAsReplicated } from './replicated-form.ts'
import { replyEntryOf } from './replying.ts'

/** An XCLAIM or XAUTOCLAIM in progress: who claims from which group, and what replicas must be told. */
export class Claim {
  private readonly ctx: CommandContext
  private readonly key: Bytes
  private readonly stream: StreamValue
  private readonly group: ConsumerGroup
  /** The claiming consumer. It is created even if it gets no entry. */
  readonly consumer: Consumer
  readonly propagated: (readonly Bytes[])[] = []

  constructor(
    ctx: CommandContext,
    target: { key: Bytes; stream: StreamValue; group: ConsumerGroup; consumerName: Bytes },
  ) {
    this.ctx = ctx
    this.key = target.key
    this.stream = target.stream
    this.group = target.group
    const { key, group, consumerName } = target
    this.consumer = consumerSeen(ctx, group, consumerName) ?? createConsumer(ctx, key, group, consumerName)
  }

  /** Removes a pending entry that no longer exists in the stream. Replicas get the claim, and then notice it themselves. */
  drop(entry: PendingEntry, id = idText(entry.id)): void {
    this.tell(entry, id)
    this.group.acknowledge(entry.id)
  }

  /** Moves a pending entry to the claiming consumer. Without a `deliveryCount`, the count rises by one, unless only ids are requested. */
  take(
    entry: PendingEntry,
    how: { deliveredAtMs: number; deliveryCount?: WideInteger | undefined; isIdOnly: boolean },
    reply: ReplyWriter,
    id = idText(entry.id),
  ): void {
    this.group.assign(entry, this.consumer)
    this.consumer.activeAtMs = this.ctx.nowMs
    entry.deliveredAtMs = how.deliveredAtMs
    if (how.deliveryCount !== undefined) entry.deliveryCount = how.deliveryCount
    else if (!how.isIdOnly) entry.deliveryCount = addUint64(entry.deliveryCount, 1)
    if (how.isIdOnly) reply.bulk(idText(entry.id))
    else replyEntryOf(reply, this.stream, entry.id)
    this.tell(entry, id)
  }

  private tell(entry: PendingEntry, id: Bytes): void {
    this.propagated.push(claimAsReplicated(this.key, this.group, entry, id))
    this.ctx.db.noted()
  }
}
