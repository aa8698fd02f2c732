import { infoFields } from '../../client/replies/info.ts'
import { serverFacts } from '../../client/server-facts.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { RespValue } from '../../resp/reply-value.ts'
import type { TribNode } from '../trib-node.ts'
import { sendToHolder } from './send-to-holder.ts'

const BATCH = 500
/** A key that seems no larger has too few elements for a server to have left any out. */
const SURE_BYTES = 128
/** A server goes through this many elements in some tenths of a second. */
const MAX_SAMPLES = '1000000'
/** Keys that seem this large together are measured in one write, during which the server serves nobody else. */
const BYTES_AT_ONCE = 8_000_000
const STRING_OVERHEAD_BYTES = 48
/** A string that takes no more, with its name and its header, is one allocation. */
const EMBEDDED_BYTES = 64
const HEADER_BYTES = 16

/**
 * Sizes of the keys by MEMORY USAGE, in their order. By default a server judges by five elements, and may miss most of a key. So that estimate
 * only decides how many keys are measured at a time. Where the command is forbidden, strings go by their length, and other keys count as 0.
 * @throws ConnectFailure
 */
export async function keySizes(node: TribNode, keys: readonly Bytes[]): Promise<number[]> {
  const ask = (some: readonly Bytes[], command: (key: Bytes) => Bytes[]): Promise<RespValue[]> =>
    sendToHolder(node, some.map(command))
  const sizes: number[] = []
  let isAllowed = true
  for (let at = 0; at < keys.length; at += BATCH) {
    const some = keys.slice(at, at + BATCH)
    const replies: RespValue[] = isAllowed ? await ask(some, (key) => ['MEMORY', 'USAGE', key]) : []
    isAllowed &&= !replies.some(isForbidden)
    if (isAllowed) sizes.push(...replies.map(numberIn))
    else
      sizes.push(
        ...(await ask(some, (key) => ['STRLEN', key])).map(
          (reply, i) => numberIn(reply) && numberIn(reply) + some[i]!.length + STRING_OVERHEAD_BYTES,
        ),
      )
  }
  for (const positions of isAllowed ? toMeasure(sizes) : []) {
    const measured = await ask(
      positions.map((at) => keys[at]!),
      (key) => ['MEMORY', 'USAGE', key, 'SAMPLES', MAX_SAMPLES],
    )
    for (const [i, at] of positions.entries()) sizes[at] = numberIn(measured[i]!) || sizes[at]!
  }
  return isAllowed && keys.length > 0 && (await serverFacts(node)).omitsNamesInSizes ? withNames(sizes, keys) : sizes
}

function withNames(sizes: readonly number[], keys: readonly Bytes[]): number[] {
  return sizes.map((size, i) => {
    const nameBytes = keys[i]!.length
    const mayIncludeName = size <= EMBEDDED_BYTES && size >= HEADER_BYTES + nameBytes
    return size === 0 || mayIncludeName ? size : size + nameBytes
  })
}

/** @throws ConnectFailure */
export async function mayMeasureKeys(node: TribNode): Promise<boolean> {
  return !isForbidden(await node.send(['MEMORY', 'USAGE', 'slotscope:probe']))
}

/** The size of all keys by a reply to INFO memory; Infinity if it doesn't say. Redis 8.0 reports a number near 2^64 for little data. */
export function datasetBytes(info: RespValue): number {
  const fields = infoFields(info)
  return Math.min(Number(fields.get('used_memory_dataset') ?? Infinity), Number(fields.get('used_memory') ?? Infinity))
}

const isForbidden = (reply: RespValue): boolean =>
  reply.type === 'error' && /permissions to run|unknown command/i.test(reply.message)
const numberIn = (reply: RespValue): number => (reply.type === 'integer' ? Number(reply.value) : 0)

/** The positions of the estimates that may be wrong, in groups. */
function toMeasure(estimates: readonly number[]): number[][] {
  const groups: number[][] = []
  let leftBytes = 0
  for (const [at, sizeBytes] of estimates.entries()) {
    if (sizeBytes <= SURE_BYTES) continue
    if (sizeBytes > leftBytes || groups.at(-1)!.length === BATCH) {
      groups.push([])
      leftBytes = BYTES_AT_ONCE
    }
    groups.at(-1)!.push(at)
    leftBytes -= sizeBytes
  }
  return groups
}
