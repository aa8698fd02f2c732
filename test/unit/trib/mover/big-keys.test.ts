import { describe, expect, it } from 'vitest'
import { serverFacts } from '../../../../src-main/client/server-facts.ts'
import { BigKeyWatch, bigKeySentence } from '../../../../src-main/trib/mover/big-keys.ts'
import { keySizes } from '../../../../src-main/trib/mover/key-sizes.ts'
import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'
import { ModelCluster } from './model/model-cluster.ts'
import { failed, type Reply } from './model/reply.ts'

/** What a node is watched for that answers so. */
async function watch(timeout: Reply, memory: Reply): Promise<BigKeyWatch> {
  const cluster = ModelCluster.start([1])
  cluster.source.when(/CONFIG GET cluster-node-timeout/, () => timeout)
  cluster.source.when(/INFO memory/, () => memory)
  return BigKeyWatch.of(await cluster.node(cluster.source))
}

describe('the size from which on a key is too big to be moved unasked', () => {
  const memory = (bytes: number): string => `# Memory\r\nused_memory:${bytes * 2}\r\nused_memory_dataset:${bytes}\r\n`

  it.each<[string, Reply, Reply, number, boolean]>([
    ['follows the node timeout', ['cluster-node-timeout', '4000'], memory(50_000_001), 50_000_000, true],
    [
      'need not be looked for in a node that holds less',
      ['cluster-node-timeout', '4000'],
      memory(50_000_000),
      50_000_000,
      false,
    ],
    [
      'goes by all memory where a server does not tell data apart',
      ['cluster-node-timeout', '4000'],
      'used_memory:50000001\r\n',
      50_000_000,
      true,
    ],
    [
      'need not be looked for where all memory is less',
      ['cluster-node-timeout', '4000'],
      'used_memory:5\r\n',
      50_000_000,
      false,
    ],
    [
      'is looked for where a server tells nothing of its memory',
      ['cluster-node-timeout', '4000'],
      failed('NOPERM'),
      50_000_000,
      true,
    ],
    ['is that of the usual timeout where a server does not tell', failed('NOPERM'), memory(1), 187_500_000, false],
  ])('%s', async (_, timeout, info, limitBytes, isNeeded) =>
    expect(await watch(timeout, info)).toMatchObject({ limitBytes, isNeeded }),
  )
})

describe('big keys', () => {
  it('are found among many, by their memory', async () => {
    const keys = Array.from({ length: 1203 }, (_, i) => `{${tagOfSlot(1)}}:${i}`)
    const cluster = ModelCluster.start([1])
    for (const key of keys) cluster.source.keys().set(key, '')
    for (const [i, size] of [
      [0, 187_500_000],
      [500, 187_500_001],
      [1202, 250_000_000],
    ] as const)
      cluster.source.sizes.set(keys[i]!, size)
    const node = await cluster.node(cluster.source)
    expect(await (await BigKeyWatch.of(node)).find(node, 1, keys)).toEqual([
      { key: keys[500], slot: 1, sizeBytes: 187_500_001, stopMs: 3750 },
      { key: keys[1202], slot: 1, sizeBytes: 250_000_000, stopMs: 5000 },
    ])
  })

  it('are not known to servers that do not tell sizes', async () => {
    const cluster = ModelCluster.start([1])
    cluster.source.when(/MEMORY/, () => failed('ERR unknown command'), 2)
    const node = await cluster.node(cluster.source)
    expect(await keySizes(node, ['a', 'b'])).toEqual([0, 0])
  })

  it('are told of with what they cost', () => {
    expect(bigKeySentence({ key: 'a "key"', slot: 7, sizeBytes: 1_200_000_000, stopMs: 24_000 }, 'node:1')).toBe(
      'Key "a \\"key\\"" (slot 7, at node:1) takes 1200 MB: moving it will stop both nodes for about 24.0 s, longer than a quarter of the node timeout.',
    )
  })
})

it('sizes are asked for 500 keys at a time, so that clients get their turn', async () => {
  const cluster = ModelCluster.start([1])
  const node = await cluster.node(cluster.source)
  const writes: unknown[] = []
  await serverFacts(node)
  node.tellSent((_, commands) => writes.push(commands))
  await keySizes(
    node,
    Array.from({ length: 1000 }, (_, i) => `{${tagOfSlot(1)}}${i}`),
  )
  expect(writes).toMatchObject([{ length: 500 }, { length: 500 }])
})
