import type { Bytes } from '../../shared/bytes.ts'
import { PIECE_BYTES } from '../bulk/piece.ts'
import { isFound, type KeyState, mayBeOneType } from './key-state.ts'
import { isSmall, type KeySource } from './live-keys.ts'
import type { Pair } from './sides.ts'

/**
 * Reads keys on both sides at the same time, so that a write seldom comes between. Sizes come first, since DUMP of a large value would hold
 * its server up. A value is read only if both sides have the key.
 * @param take gets the keys in portions of bounded size, in any order
 */
export async function readPairs(
  sides: Pair<KeySource>,
  keys: readonly Bytes[],
  take: (key: Bytes, source: KeyState, target: KeyState) => void,
): Promise<void> {
  const read = async (how: Exclude<keyof KeySource, 'sizesOf'>, some: readonly Bytes[], give = take): Promise<void> => {
    if (some.length === 0) return
    const [sources, targets] = await Promise.all([sides[0][how](some), sides[1][how](some)])
    some.forEach((key, index) => give(key, sources[index], targets[index]))
  }
  const sizes = await Promise.all([sides[0].sizesOf(keys), sides[1].sizesOf(keys)])
  const others: Bytes[] = []
  let [portion, portionBytes]: [Bytes[], number] = [[], 0]
  for (let index = 0; index < keys.length; index++) {
    const sizeBytes = Math.max(sizes[0][index] ?? Infinity, sizes[1][index] ?? Infinity)
    ;(isSmall(sizeBytes) ? portion : others).push(keys[index]!)
    if (isSmall(sizeBytes)) portionBytes += sizeBytes
    if (portionBytes < PIECE_BYTES) continue
    await read('dumpsOf', portion)
    ;[portion, portionBytes] = [[], 0]
  }
  await read('dumpsOf', portion)
  const large: Bytes[] = []
  await read('headsOf', others, (key, source, target) =>
    isFound(source) && isFound(target) && mayBeOneType(source, target)
      ? void large.push(key)
      : take(key, source, target),
  )
  await read('digestsOf', large)
}
