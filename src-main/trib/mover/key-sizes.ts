import type { Bytes } from '../../engine/bytes.ts'
import type { TribNode } from '../trib-node.ts'
import { PATIENT_MS } from './slot-commands.ts'

const BATCH = 500
/** A key that seems no larger has too few elements for a server to have left any out. */
const SURE_BYTES = 128
/** A server goes through this many elements in some tenths of a second. */
const MOST_SAMPLES = '1000000'
/** Keys that seem this large together are measured in one write, during which the server serves nobody else. */
const BYTES_AT_ONCE = 8_000_000

/**
 * Sizes of the keys by MEMORY USAGE, in their order. 0 if the server doesn't tell, as before 4.0. By default a server judges by five elements,
 * and may miss most of a key. So that estimate only decides how many keys are measured at a time.
 * @param isImporting their slot, so the node shows them only after ASKING
 * @throws ConnectFailure
 */
export async function keySizes(node: TribNode, keys: readonly Bytes[], isImporting = false): Promise<number[]> {
  const ask = async (some: readonly Bytes[], options: readonly string[]): Promise<number[]> => {
    const replies = await node.sendAll(some.flatMap((key) => [...(isImporting ? [['ASKING']] : []), ['MEMORY', 'USAGE', key, ...options]]), PATIENT_MS)
    return replies.filter((_, i) => !isImporting || i % 2 === 1).map((reply) => (reply.type === 'integer' ? Number(reply.value) : 0))
  }
  const sizes: number[] = []
  for (let at = 0; at < keys.length; at += BATCH) sizes.push(...(await ask(keys.slice(at, at + BATCH), [])))
  for (const positions of toMeasure(sizes)) {
    const measured = await ask(positions.map((at) => keys[at]!), ['SAMPLES', MOST_SAMPLES])
    for (const [i, at] of positions.entries()) sizes[at] = measured[i] || sizes[at]!
  }
  return sizes
}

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
