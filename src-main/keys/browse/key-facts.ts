import { errorReplyText } from '../../client/local-error.ts'
import { replyBytes, type RespValue } from '../../resp/reply-value.ts'
import { displayText } from '../../shared/quoting/display-text.ts'
import { bytesFromExact } from '../../shared/quoting/exact-text.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import { sendRouted } from '../../topology/connections/routed.ts'
import type { KeyFacts } from './browse-data.ts'

const MAX_TYPE_CHARS = 40
const MAX_FAILURE_CHARS = 300

/** Type, expiry and size of some keys. None of these commands counts as a use of the key, so looking changes nothing about eviction. */
export async function factsOfKeys(cluster: ClusterConnections, names: readonly string[]): Promise<KeyFacts[]> {
  const commands = names
    .map(bytesFromExact)
    .flatMap((key) => [['TYPE'], ['PTTL'], ['MEMORY', 'USAGE']].map((words) => ({ key, args: [...words, key] })))
  const replies = (await sendRouted(cluster, commands)).map(({ reply }) => reply)
  return names.map((name, index) => {
    const [type, ttl, size] = replies.slice(3 * index, 3 * index + 3) as [RespValue, RespValue, RespValue]
    const typeName = replyBytes(type)
    return {
      name,
      type: typeName === undefined ? undefined : displayText(typeName, MAX_TYPE_CHARS).text,
      ttlMs: numberOf(ttl),
      sizeBytes: numberOf(size),
      failure: type.type === 'error' ? errorReplyText(type, MAX_FAILURE_CHARS) : undefined,
    }
  })
}

function numberOf(reply: RespValue): number | undefined {
  return reply.type === 'integer' ? Number(reply.value) : undefined
}
