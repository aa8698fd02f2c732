import { mayBlock } from '../../../blocking/may-block.ts'
import type { Bytes } from '../../../../shared/bytes.ts'
import type { CommandContext } from '../../context.ts'
import { existingList, type ListEnd } from './list-key.ts'
import { moveElement } from './moving.ts'

export interface BlockingMove {
  readonly from: Bytes
  readonly to: Bytes
  readonly fromEnd: ListEnd
  readonly toEnd: ListEnd
  readonly timeoutMs: number
  /** What replicas get instead: a command that doesn't block. */
  readonly propagateAs: readonly Bytes[]
}

/** Runs BLMOVE or BRPOPLPUSH (blmoveGenericCommand). A target of another type gives an error, even if the client has been waiting. */
export function moveOrWait(ctx: CommandContext, move: BlockingMove): void {
  if (existingList(ctx.db, move.from) !== undefined) {
    moveElement(ctx, move.from, move.to, move.fromEnd, move.toEnd)
    ctx.propagateAs = [move.propagateAs]
  } else if (mayBlock(ctx.client))
    ctx.node.blockedClients.block(ctx.client, { type: 'list', keys: [move.from], timeoutMs: move.timeoutMs })
  else ctx.reply.nil()
}
