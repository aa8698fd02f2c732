import { expect, it } from 'vitest'
import { tagSkew } from '../../../src-main/lab/tag-skew.ts'

it('the tags and slots with the most keys come first, 20 of each', () => {
  const keys = Array.from({ length: 25 }, (_, tag) =>
    Array.from({ length: tag + 1 }, (__, i) => `{t${tag}}:${i}`),
  ).flat()
  const { tags, slots, tagCount, slotCount, taggedCount } = tagSkew(keys, [], (slot) => (slot % 2 === 0 ? 'A' : 'B'))
  expect([tagCount, slotCount, taggedCount, keys.length]).toEqual([25, 25, 325, 325])
  expect(tags.map(({ tag, keyCount }) => `${tag} ${keyCount}`)).toEqual(
    Array.from({ length: 20 }, (_, place) => `t${24 - place} ${25 - place}`),
  )
  expect(slots.map(({ keyCount }) => keyCount)).toEqual(tags.map(({ keyCount }) => keyCount))
  expect(slots.map(({ slot, shard }) => [slot, shard])).toEqual(
    tags.map(({ slot }) => [slot, slot % 2 === 0 ? 'A' : 'B']),
  )
})
