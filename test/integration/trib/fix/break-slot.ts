import { type SlotLab, TAG } from './slot-lab.ts'

/** Three keys go to `a`, three to `b`, six stay; all three have the slot open. */
export async function scatter(lab: SlotLab): Promise<void> {
  await lab.open('b')
  await lab.migrate(3, { to: 'b' })
  await lab.open('a')
  await lab.migrate(3, { first: 3 })
}

/** A key of another type at both ends. */
export async function twice(
  lab: SlotLab,
  [verb, ...words]: readonly string[],
  [otherVerb, ...otherWords]: readonly string[],
): Promise<void> {
  await lab.asking('a', otherVerb!, `${TAG}:typed`, ...otherWords)
  await lab.stable('o')
  await lab.at('o', verb!, `${TAG}:typed`, ...words)
  await lab.set('o', 'migrating', 'a')
  lab.extraKeys = 1
}

export async function differ(lab: SlotLab): Promise<void> {
  await lab.copy(2)
  await lab.asking('a', 'set', `${TAG}:0`, 'other')
}

/** Nobody serves the slot that comes so many after the lab's. */
export async function unserved(lab: SlotLab, offset: number): Promise<void> {
  for (const role of ['o', 'a', 'b'] as const) await lab.at(role, 'cluster', 'delslots', lab.slot + offset)
}

/** Another slot that the lab's owner serves. */
export async function otherSlotOf(lab: SlotLab): Promise<number> {
  const slots = (await lab.at('o', 'cluster', 'slots')) as [number, number, [string, number, string]][]
  const [first, last] = slots.find(
    ([start, end, [, , id]]) => id === lab.id('o') && (start !== lab.slot || end !== lab.slot),
  )!
  return first === lab.slot ? last : first
}
