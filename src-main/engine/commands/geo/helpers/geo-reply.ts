import type { Point } from '../../../keyspace/geo/cells.ts'
import type { ReplyWriter } from '../../../../resp/reply-writer.ts'

const DECIMALS_SCALE = 10000

export function replyPoint(reply: ReplyWriter, { longitude, latitude }: Point): void {
  reply.array(2)
  reply.double(longitude)
  reply.double(latitude)
}

/** Replies with a distance with four decimals. A tie is rounded to the even digit (fixedpoint_d2string). */
export function replyDistance(reply: ReplyWriter, distance: number): void {
  const scaled = BigInt(halfEven(distance * DECIMALS_SCALE))
  const digits = String(scaled < 0n ? -scaled : scaled).padStart(5, '0')
  reply.bulk(`${scaled < 0n ? '-' : ''}${digits.slice(0, -4)}.${digits.slice(-4)}`)
}

function halfEven(value: number): number {
  const down = Math.floor(value)
  const rest = value - down
  if (rest !== 0.5) return rest < 0.5 ? down : down + 1
  return down % 2 === 0 ? down : down + 1
}
