import type { Bytes } from '../../shared/bytes.ts'
import type { TribNode } from '../trib-node.ts'
import { BigKeyWatch } from './big-keys.ts'
import { keySizes } from './key-sizes.ts'

/** A node's data may grow while an operation runs. */
const FRESH_MS = 10_000

const watches = new WeakMap<TribNode, { readonly atMs: number; readonly watch: Promise<BigKeyWatch> }>()

/**
 * A node works through all commands of one write before it answers anyone else, so many medium-sized keys stop it as one big key does. This cuts
 * a list into portions that are no larger than a big key, in order. A key that is larger comes alone.
 * @param slowness how many times as long as for a MIGRATE the node is busy with each
 * @throws ConnectFailure
 */
export async function briefPortions<T>(
  node: TribNode,
  items: readonly T[],
  keyOf: (item: T) => Bytes,
  slowness = 1,
): Promise<(readonly T[])[]> {
  const watch = items.length > 1 ? await watchOf(node) : undefined
  if (watch === undefined || watch.usedBytes * slowness <= watch.limitBytes) return [items]
  return portionsOf(items, await keySizes(node, items.map(keyOf)), watch.limitBytes / slowness)
}

/** Cuts a list so that the sizes of each portion add up to `mostBytes` at most, unless it has only one item. */
export function portionsOf<T>(items: readonly T[], sizes: readonly number[], mostBytes: number): T[][] {
  const portions: T[][] = []
  let leftBytes = -1
  for (const [i, item] of items.entries()) {
    if (sizes[i]! > leftBytes) {
      portions.push([])
      leftBytes = mostBytes
    }
    portions.at(-1)!.push(item)
    leftBytes -= sizes[i]!
  }
  return portions
}

function watchOf(node: TribNode): Promise<BigKeyWatch> {
  const known = watches.get(node)
  if (known !== undefined && performance.now() - known.atMs < FRESH_MS) return known.watch
  const watch = BigKeyWatch.of(node)
  watches.set(node, { atMs: performance.now(), watch })
  return watch
}
