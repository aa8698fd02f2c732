import { replyBytes, replyItems, type RespValue } from '../../../src-main/resp/reply-value.ts'
import type { NodePlace } from '../../../src-main/sandbox/modes/mode.ts'
import { withNode } from '../../../src-main/sandbox/connect.ts'

/** What a node of this machine answers over a new connection, as words. If there is no answer: "failed", and why. */
export function askAt(place: Omit<NodePlace, 'host'>, ...args: (string | number)[]): Promise<string> {
  return withNode({ host: '127.0.0.1', ...place }, (connection) => connection.send(args.map(String))).then(
    wordsOf,
    (failure: unknown) => `failed: ${String(failure)}`,
  )
}

function wordsOf(reply: RespValue): string {
  return reply.type === 'error'
    ? reply.message
    : (replyItems(reply)?.map(wordsOf).join(' ') ?? replyBytes(reply) ?? reply.type)
}
