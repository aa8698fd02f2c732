import { onTestFinished } from 'vitest'
import { keySlot } from '../../../../src-main/shared/key-slot.ts'
import type { ServerKind, TestNode } from '../../../tools/support/redis-nodes.ts'
import { TribCluster } from '../trib-cluster.ts'

/** Three primaries, which end with the test. */
export async function threePrimaries(
  kinds: ServerKind | readonly ServerKind[],
  spare = 0,
  extra: readonly string[] = [],
) {
  const cluster = await TribCluster.start(kinds, { primaries: 3, spare, extra })
  onTestFinished(() => cluster.stop())
  return { cluster, source: cluster.nodes[0]!, target: cluster.nodes[1]! }
}

/** Names of keys in the slots from 0 to below `slotCount`. */
export function namesIn(slotCount: number, count: number, prefix = 'key'): string[] {
  const names: string[] = []
  for (let i = 0; names.length < count; i++) if (keySlot(`${prefix}:${i}`) < slotCount) names.push(`${prefix}:${i}`)
  return names
}

/** Strings, hashes, lists and sorted sets in turn. Every tenth key lives for an hour. */
export async function writeMixed(node: TestNode, names: readonly string[], value = 'value'): Promise<void> {
  const writes = [
    (key: string) => ['set', key, value],
    (key: string) => ['hset', key, 'field', value],
    (key: string) => ['rpush', key, value],
    (key: string) => ['zadd', key, 1, value],
  ]
  await Promise.all(
    names.flatMap((key, i) => [
      node.call(...writes[i % writes.length]!(key)),
      ...(i % 10 === 0 ? [node.call('expire', key, 3600)] : []),
    ]),
  )
}

/** Leaves keys at a node that does not serve their slot. */
export async function leaveStrays(node: TestNode, ownerId: string, names: readonly string[]): Promise<void> {
  const slot = keySlot(names[0]!)
  await node.call('cluster', 'setslot', slot, 'importing', ownerId)
  for (const name of names) await node.callAsking('set', name, 'only copy')
  await node.call('cluster', 'setslot', slot, 'stable')
}

export async function sizesOf(...nodes: readonly TestNode[]): Promise<number[]> {
  return Promise.all(nodes.map(async (node) => Number(await node.text('dbsize'))))
}

/** The slots that a node serves or has opened, in its own words. */
export async function slotsAt(node: TestNode): Promise<string> {
  return /myself.* connected ?(.*)/.exec(await node.text('cluster', 'nodes'))![1]!
}

export function operationIn(output: string): string {
  return /trib resume (\S+)/.exec(output)![1]!
}
