import type { Bytes } from '../../shared/bytes.ts'
import type { CommandFacts } from '../command-facts.ts'
import { elementsOf } from '../reply-cutter.ts'
import { arrayReply, bulkReply, bytesOf, isError } from '../replies.ts'
import { type Forwarder, PRIMARIES_UNKNOWN, tableRefused } from './forwarder.ts'
import type { LongCursors } from './long-cursors.ts'

/* A cursor is a node's own cursor, then a mark of the list of primaries, then the node's place in that list. */
const PLACES = 1024n
const MARKS = 256n

/**
 * SCAN over one primary after the other. If the primaries have changed since the last call, it starts again: a cursor means nothing to
 * another node or to one that has restarted, and SCAN may return a key twice but must not leave one out.
 */
export async function scanCluster(command: CommandFacts, forwarder: Forwarder): Promise<Bytes> {
  const { map, cursors } = forwarder.parts
  // A node finds the right words for a cursor that is no number.
  if (!/^\d{1,20}$/.test(command.args[1]!)) return forwarder.ask(command)
  const cursor = cursors.restored(BigInt(command.args[1]!))
  const startedAtMs = performance.now()
  if (cursor === 0n) await map.refresh(0)
  for (;;) {
    while (map.isDoubtful) {
      if (map.refusal !== undefined) return tableRefused(map.refusal)
      if (!(await forwarder.mayRetry(startedAtMs))) return PRIMARIES_UNKNOWN
    }
    const { primaries } = map
    const mark = BigInt(map.primariesVersion) % MARKS
    const isValid = (cursor / PLACES) % MARKS === mark && cursor % PLACES < primaries.length
    const [place, own] = isValid ? [cursor % PLACES, cursor / PLACES / MARKS] : [0n, 0n]
    const node = primaries[Number(place)]!
    const request = await forwarder
      .request({ ...command, args: command.args.with(1, forwarder.lostNodes.has(node) ? '0' : String(own)) }, node)
      .attempt()
    if (request.reply !== undefined && !isError(request.reply)) forwarder.lostNodes.delete(node)
    if (request.reply !== undefined)
      return isError(request.reply)
        ? request.reply
        : withNextCursor(request.reply, place, mark, primaries.length, cursors)
    const hopeless = request.hopelessReply()
    if (hopeless !== undefined || !(await forwarder.mayRetry(startedAtMs))) return hopeless ?? request.lastReply()
  }
}

function withNextCursor(reply: Bytes, place: bigint, mark: bigint, primaryCount: number, cursors: LongCursors): Bytes {
  const [cursor, keys] = elementsOf(reply) as [Bytes, Bytes]
  const own = BigInt(bytesOf(cursor))
  const next = own === 0n ? place + 1n : place
  return arrayReply([
    bulkReply(next >= primaryCount ? '0' : String(cursors.shortened((own * MARKS + mark) * PLACES + next))),
    keys,
  ])
}
