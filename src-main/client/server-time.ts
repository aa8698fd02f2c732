import { replyBytes, replyItems, type RespValue } from '../resp/reply-value.ts'

/** Of a reply to TIME. */
export function unixTimeMs(reply: RespValue): number | undefined {
  const [seconds, micros] = (replyItems(reply) ?? []).map((item) => Number(replyBytes(item)))
  return seconds === undefined || micros === undefined ? undefined : seconds * 1000 + micros / 1000
}
