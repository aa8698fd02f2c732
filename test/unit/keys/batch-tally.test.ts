import { expect, it } from 'vitest'
import { BatchTally } from '../../../src-main/keys/rdb/batch-tally.ts'
import { ScannedKey } from '../../../src-main/keys/rdb/scanned-key.ts'
import { ShardTally } from '../../../src-main/keys/sizes/shard-tally.ts'

it.each([
  [':', 1],
  [':', 3],
  ['::', 1],
])('counts names from their bytes as it does from strings, with the separator %s and depth %i', (separator, depth) => {
  const rules = { separator, depth, mostNames: 100_000 }
  const [byBytes, byName, key] = [new ShardTally(rules), new ShardTally(rules), new ScannedKey()]
  const batch = new BatchTally(byBytes, rules)
  for (let at = 0; at < 20_000; at++) {
    const name = [`a${at % 3001}:\xff${at % 7}::${at}`, `${at}`, `{t${at % 5}}:${at}`, `${'x'.repeat(at % 300)}:`][
      at % 4
    ]!
    const measured = { key: name, type: 'string', sizeBytes: at, length: 1, frequency: undefined }
    key.setName(name)
    if (!batch.tryAdd(key, at)) byBytes.add(measured)
    byName.add(measured)
    if (at === 777) batch.flush()
  }
  batch.flush()
  const sums = ({ keyCount, sizeBytes, slots, types, prefixes }: ShardTally) => [
    [keyCount, sizeBytes, slots.keyCounts.join(), slots.sizesBytes.join()],
    Object.fromEntries(types.names),
    Object.fromEntries(prefixes.names),
  ]
  expect(sums(byBytes)).toEqual(sums(byName))
})
