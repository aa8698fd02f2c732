import { beforeEach, describe, expect, it } from 'vitest'
import { SlotTextReader } from '../../../../src-main/trib/mover/slot-texts.ts'
import { DataCluster } from './data/data-cluster.ts'
import type { DataServer } from './data/data-server.ts'
import { SLOTS, TAGS, writeTexts } from './data/people.ts'
import { failed } from './data/replies.ts'

const [SLOT, OTHER_SLOT] = SLOTS
const [TAG, OTHER_TAG] = TAGS

let source: DataServer
let reader: SlotTextReader

beforeEach(async () => {
  const cluster = DataCluster.start(SLOTS)
  source = cluster.source
  reader = new SlotTextReader((await cluster.ends()).source)
})

describe('a slot whose keys are strings that stay', () => {
  it('is read with all its keys and values', async () => {
    const keys = writeTexts(source, TAG)
    const texts = await reader.read(SLOT, 100)
    expect(texts!.count).toBe(keys.length)
    expect([...texts!.copies()]).toEqual(
      keys.map((key) => [key, { kind: 'text', bytes: source.db.get(key), endsAtMs: -1, endsThereAtMs: 0 }]),
    )
  })

  it('is read up to a limit, slot after slot', async () => {
    writeTexts(source, TAG, 5)
    writeTexts(source, OTHER_TAG, 5)
    expect((await reader.read(SLOT, 3))!.count).toBe(3)
    expect((await reader.read(OTHER_SLOT, 9))!.count).toBe(5)
  })
})

describe('a slot is read in the general way', () => {
  it('if it is empty, of which no values are asked', async () => {
    expect(await reader.read(SLOT, 9)).toBeUndefined()
    expect(source.heard).toEqual([`CLUSTER GETKEYSINSLOT ${SLOT} 9`])
  })

  it.each([
    ['has a value of another kind', () => source.run('SADD', `{${TAG}}:set`, 'a')],
    ['is at a node of which some keys end', () => source.run('SET', `{${OTHER_TAG}}:ends`, '1', 'PX', '1000')],
    ['is empty', () => source.keysIn(SLOT).forEach((key) => source.run('DEL', key))],
    ['is not told of', () => source.when(/GETKEYSINSLOT/, () => failed('NOPERM no'))],
    ['has values that are not told', () => source.when(/^MGET/, () => failed('NOPERM no'))],
    ['is at a node that says nothing of its keys', () => source.when(/^INFO/, () => failed('NOPERM no'))],
  ])('if it %s; and so are those after it, without trying', async (_, act) => {
    writeTexts(source, TAG, 5)
    act()
    expect(await reader.read(SLOT, 9)).toBeUndefined()
    const asked = source.heard.length
    source.run('FLUSHDB')
    writeTexts(source, OTHER_TAG, 5)
    expect(await reader.read(OTHER_SLOT, 9)).toBeUndefined()
    expect(source.heard).toHaveLength(asked)
  })
})
