import { keySlot, SLOT_COUNT } from '../../../../src-main/shared/key-slot.ts'

let tags: readonly string[] | undefined

/** A hash tag (without braces) of a slot, as applications have them: `user:4711`. */
export function tagOfSlot(slot: number): string {
  tags ??= makeTags()
  return tags[slot]!
}

function makeTags(): readonly string[] {
  const found = new Array<string>(SLOT_COUNT)
  let missing = SLOT_COUNT
  for (let user = 1; missing > 0; user++) {
    const tag = `user:${user}`
    const slot = keySlot(tag)
    if (found[slot] !== undefined) continue
    found[slot] = tag
    missing--
  }
  return found
}
