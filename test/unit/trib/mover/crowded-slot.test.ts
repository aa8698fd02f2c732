import { expect, it } from 'vitest'
import { SlotCopy } from '../../../../src-main/trib/mover/slot-copy.ts'
import { SlotTextReader } from '../../../../src-main/trib/mover/slot-texts.ts'
import { DataCluster } from './data/data-cluster.ts'
import { contentOf, SLOTS, TAGS } from './data/people.ts'

const [SLOT] = SLOTS
/** Scripts read and delete a thousand at a time. */
const KEYS = 1001

it.each([
  ['strings', 0, 0],
  ['lists and strings, some of which end, and clients change one', 1, 1],
])('more keys than scripts take at a time go together: %s', async (_, lists, changes) => {
  const { source, target, ends } = start()
  const keys = Array.from({ length: KEYS }, (__, i) => `{${TAGS[0]}}:item:${i}`)
  keys.forEach((key, i) => source.run(i % 3 < lists ? 'RPUSH' : 'SET', key, `value ${i}`))
  if (lists > 0)
    keys.forEach((key, i) => i % 5 === 0 && source.run('PEXPIREAT', key, String(source.clock.nowMs() + 60_000 + i)))
  const before = contentOf(source)
  const changed = keys.slice(KEYS - changes)
  source.when(/^EVAL/, () => changed.forEach((key) => source.run('SET', key, 'changed')))
  const copy = new SlotCopy(
    {
      ...(await ends),
      clockDifferenceMs: 0,
      onEvent: () => undefined,
      guard: { confirm: async () => undefined, received: () => undefined },
      onUnanswered: () => undefined,
    },
    SLOT,
  )
  expect(await copy.run(KEYS, new SlotTextReader((await ends).source))).toEqual({
    isOpen: true,
    movedCount: KEYS - changes,
  })
  expect(source.keysIn(SLOT)).toEqual(changed)
  for (const key of changed) before.delete(key)
  expect(contentOf(target)).toEqual(before)
})

function start() {
  const cluster = DataCluster.start(SLOTS)
  cluster.target.importing.set(SLOT, cluster.source.nodeId)
  return { source: cluster.source, target: cluster.target, ends: cluster.ends() }
}
