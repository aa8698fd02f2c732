import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { moveMs } from '../../../../src-main/trib/operation/move-pace.ts'
import { nodeTimeoutMsOf } from '../../../../src-main/trib/node-settings.ts'
import { surveyMove, type MoveEstimate } from '../../../../src-main/trib/operation/move-survey.ts'
import { TribNode } from '../../../../src-main/trib/trib-node.ts'
import { PaperCluster, type PaperNode } from './paper-cluster.ts'

/** Of a node timeout of 4 s, a quarter is a second, in which 50 MB are moved. */
const BIG = 50_000_001

let paper: PaperNode
let source: TribNode
beforeEach(async () => {
  const cluster = new PaperCluster('a')
  paper = cluster.node('a')
  Object.assign(paper.replies, {
    'CONFIG GET cluster-node-timeout': ['cluster-node-timeout', '4000'],
    'INFO memory': 'used_memory_dataset:1000\r\n',
    'COMMAND INFO': [null, null],
    'CLUSTER GETKEYSINSLOT': ([, , slot, limit]: readonly string[]) =>
      Array.from({ length: Math.min(Number(limit), paper.keys.get(Number(slot)) ?? 0) }, (_, i) => `${slot}:${i}`),
    'MEMORY USAGE': 100,
  })
  source = await TribNode.connect({ host: '127.0.0.1', port: 7001 }, cluster.access)
})
afterEach(() => {
  vi.restoreAllMocks()
  source.close()
})

const survey = (...slots: readonly number[]): Promise<MoveEstimate> =>
  surveyMove({ sourceId: 'a', targetId: 'b', slots }, source)
const keysAsked = (): string[] =>
  paper.asked.filter((command) => command.startsWith('CLUSTER GETKEYSINSLOT')).map((command) => command.slice(22))

describe('what a move will mean', () => {
  it('is its keys, their size, and how long that takes', async () => {
    paper.keys.set(1, 30).set(3, 10)
    const load = { slotCount: 3, keyCount: 40, sizeBytes: 4000 }
    expect(await survey(1, 2, 3)).toEqual({
      move: { sourceId: 'a', targetId: 'b', slots: [1, 2, 3] },
      sourceName: '127.0.0.1:7001',
      keyCount: 40,
      sizeBytes: 4000,
      load,
      keyPace: 'copied',
      estimatedMs: moveMs(load, 'copied'),
      bigKeys: [],
      isSearchComplete: true,
    })
    expect(keysAsked()).toEqual(['1 50', '3 50'])
  })

  it('is little where there are no keys', async () => {
    expect(await survey(1, 2)).toMatchObject({
      keyCount: 0,
      sizeBytes: 0,
      load: { slotCount: 2, keyCount: 0, sizeBytes: 0 },
    })
    expect(paper.asked.filter((command) => command.startsWith('MEMORY'))).toEqual([])
  })

  it.each([
    [
      'an embedded node',
      'redis_version:7.2.0\r\nserver_name:slotscope\r\n',
      [null, null],
      'copied-by-ours',
      'copied-by-ours',
    ],
    [
      'Valkey 8',
      'redis_version:7.2.4\r\nserver_name:valkey\r\nvalkey_version:8.1.0\r\n',
      [null, null],
      'migrated',
      'migrated',
    ],
    [
      'Valkey 9',
      'redis_version:7.2.4\r\nserver_name:valkey\r\nvalkey_version:9.0.0\r\n',
      [['cluster|migrateslots'], null],
      'migrated',
      'atomic',
    ],
  ] as const)('is as long as %s takes', async (_, server, commands, keyPace, pace) => {
    Object.assign(paper.replies, { 'INFO server': server, 'COMMAND INFO': commands })
    paper.keys.set(1, 5000)
    // Valkey 8.1 leaves out the names, which have 3.9 bytes on average here.
    const sizeBytes = server.includes('valkey_version:8.1') ? 519_500 : 500_000
    expect(await survey(1)).toMatchObject({
      keyPace,
      estimatedMs: moveMs({ slotCount: 1, keyCount: 5000, sizeBytes }, pace),
    })
  })

  it('is reckoned from keys of slots all over it', async () => {
    const slots = Array.from({ length: 100 }, (_, i) => i)
    for (const slot of slots) if (slot % 2 === 0) paper.keys.set(slot, 3)
    paper.replies['MEMORY USAGE'] = ([, , key]: readonly string[]) => (Number(key!.split(':')[0]) < 50 ? 100 : 300)
    const { sizeBytes } = await survey(...slots)
    expect(keysAsked()).toEqual(Array.from({ length: 20 }, (_, i) => `${i * 4} 5`))
    expect(sizeBytes).toBe(Math.round(((13 * 100 + 7 * 300) / 20) * 150))
  })
})

describe('keys that would stop their node for too long', () => {
  const big = { key: '3:60', slot: 3, sizeBytes: BIG, stopMs: 1000 }
  beforeEach(() => {
    paper.replies['INFO memory'] = `used_memory_dataset:${BIG}\r\n`
    paper.replies['MEMORY USAGE'] = ([, , key]: readonly string[]) => (key === big.key ? BIG : 10)
  })

  it('are named, and count with their whole size', async () => {
    paper.keys.set(1, 1000).set(3, 70)
    expect(await survey(1, 2, 3)).toMatchObject({ bigKeys: [big], isSearchComplete: true, sizeBytes: BIG })
    expect(keysAsked()).toEqual(['1 50', '3 50', '1 1000', '3 70'])
  })

  it('are looked for among the first thousand of a slot', async () => {
    paper.keys.set(3, 1001).set(4, 1)
    expect(await survey(3, 4)).toMatchObject({ bigKeys: [big], isSearchComplete: false })
    expect(keysAsked().slice(2)).toEqual(['3 1000', '4 1'])
  })

  it('are looked for during five seconds', async () => {
    paper.keys.set(3, 70).set(4, 1)
    let now = 0
    vi.spyOn(performance, 'now').mockImplementation(() => now)
    const sizeOf = paper.replies['MEMORY USAGE'] as (command: readonly string[]) => number
    paper.replies['MEMORY USAGE'] = (command) => {
      if (keysAsked().length === 3) now = 5001
      return sizeOf(command)
    }
    expect(await survey(3, 4)).toMatchObject({ bigKeys: [big], isSearchComplete: false })
  })
})

describe('the timeout of a node', () => {
  it.each([
    [['cluster-node-timeout', '4000'], 4000],
    [[], undefined],
    [new Error('NOPERM'), undefined],
  ] as const)('is read from %j: %s', async (reply, expected) => {
    paper.replies['CONFIG GET cluster-node-timeout'] = reply
    expect(await nodeTimeoutMsOf(source)).toBe(expected)
  })
})
