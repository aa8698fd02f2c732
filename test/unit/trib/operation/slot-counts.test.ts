import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { loadCluster, type ClusterView } from '../../../../src-main/trib/cluster-view.ts'
import { planPrimaries, plannedNodes } from '../../../../src-main/trib/operation/cluster-plan-view.ts'
import { foreseeMoves } from '../../../../src-main/trib/operation/foresee-moves.ts'
import { NodePool } from '../../../../src-main/trib/operation/node-pool.ts'
import { readSlotFacts } from '../../../../src-main/trib/operation/slot-facts.ts'
import { readSlotLoads, type LoadMeasure } from '../../../../src-main/trib/operation/slot-loads.ts'
import type { MoveSlotsStep } from '../../../../src-main/trib/plan/step.ts'
import { idOf, PaperCluster, type PaperReply } from './paper-cluster.ts'

const [A, B, C, D] = [idOf('a'), idOf('b'), idOf('c'), idOf('d')]

let cluster: PaperCluster
let view: ClusterView
beforeEach(async () => {
  cluster = new PaperCluster('abcd')
  const [a, b, c, d] = [...cluster.nodes.values()]
  a!.slots = `5-6 0-1 [1->-${B}]`
  b!.slots = `8-9 [1-<-${A}]`
  c!.primaryId = d!.primaryId = A
  for (const [slot, count] of [
    [0, 10],
    [1, 20],
    [5, 0],
    [6, 70],
  ] as const)
    a!.keys.set(slot, count)
  for (const [slot, count] of [
    [1, 3],
    [8, 50],
  ] as const)
    b!.keys.set(slot, count)
  view = await loadCluster({ host: '127.0.0.1', port: 7001 }, cluster.access)
})
afterEach(() => view.close())

describe('a cluster as plans see it', () => {
  it('has its nodes by role, with the port of the bus only where that is another than usual', () => {
    expect(plannedNodes(view)).toStrictEqual([
      { nodeId: A, host: '127.0.0.1', port: 7001, role: 'primary' },
      { nodeId: B, host: '127.0.0.1', port: 7002, role: 'primary' },
      { nodeId: C, host: '127.0.0.1', port: 7003, role: 'replica', primaryId: A },
      { nodeId: D, host: '127.0.0.1', port: 7004, role: 'replica', primaryId: A },
    ])
    const [first] = view.loaded
    expect(plannedNodes({ ...view, loaded: [{ ...first!, myself: { ...first!.myself, busPort: 7101 } }] })).toEqual([
      { nodeId: A, host: '127.0.0.1', port: 7001, busPort: 7101, role: 'primary' },
    ])
  })

  it('has its primaries with their slots in order and their replicas', () => {
    expect(planPrimaries(view)).toEqual([
      { nodeId: A, name: '127.0.0.1:7001', slots: [0, 1, 5, 6], replicaCount: 2 },
      { nodeId: B, name: '127.0.0.1:7002', slots: [8, 9], replicaCount: 0 },
    ])
  })
})

describe('what each primary says of a slot', () => {
  it('is whose it is, how many keys there are, and where it is open to', async () => {
    const [a, b] = [
      { nodeId: A, name: '127.0.0.1:7001' },
      { nodeId: B, name: '127.0.0.1:7002' },
    ]
    expect(await readSlotFacts(view, [1, 8])).toEqual(
      new Map([
        [
          1,
          [
            { ...a, owns: true, keyCount: 20, migratingTo: B, importingFrom: undefined },
            { ...b, owns: false, keyCount: 3, migratingTo: undefined, importingFrom: A },
          ],
        ],
        [
          8,
          [
            { ...a, owns: false, keyCount: 0 },
            { ...b, owns: true, keyCount: 50 },
          ],
        ],
      ]),
    )
  })
})

describe('what slots carry', () => {
  const loads = async (measure: LoadMeasure): Promise<unknown> =>
    Object.fromEntries(await readSlotLoads(view, planPrimaries(view), measure))
  /** As CLUSTER SLOT-STATS writes them. */
  const stats = (...rows: readonly (readonly [slot: number, memory: number, cpu: number])[]): PaperReply =>
    rows.map(([slot, memory, cpu]) => [slot, ['key-count', 1, 'memory-bytes', memory, 'cpu-usec', cpu]])
  const letNodesMeasure = (): void => {
    cluster.node('a').replies['CLUSTER SLOT-STATS'] = stats([0, 700, 9], [6, 900, 8])
    cluster.node('b').replies['CLUSTER SLOT-STATS'] = stats([8, 100, 7])
  }

  it('are their keys', async () => {
    letNodesMeasure()
    expect(await loads('keys')).toEqual({ 0: 10, 1: 20, 5: 0, 6: 70, 8: 50, 9: 0 })
  })

  it.each([
    ['memory', { 0: 700, 1: 0, 5: 0, 6: 900, 8: 100, 9: 0 }],
    ['cpu', { 0: 9, 1: 0, 5: 0, 6: 8, 8: 7, 9: 0 }],
  ] as const)('are their %s where the nodes measure it', async (measure, expected) => {
    letNodesMeasure()
    expect(await loads(measure)).toEqual(expected)
    expect(cluster.node('a').asked).toContain('CLUSTER SLOT-STATS SLOTSRANGE 0 16383')
  })

  it.each([
    ['do not know the command', new Error('ERR unknown subcommand')],
    ['measure nothing', []],
    ['measure something else', [[0, ['key-count', 1, 'network-bytes-in', 5]], [1, ['other', 'memory-bytes']], [6], 7]],
  ] as const)('are the share of memory that their keys have where nodes %s', async (_, reply) => {
    for (const letter of ['a', 'b'])
      Object.assign(cluster.node(letter).replies, {
        'CLUSTER SLOT-STATS': reply,
        'CLUSTER GETKEYSINSLOT': [],
        DBSIZE: 100,
      })
    cluster.node('a').replies['INFO memory'] = 'used_memory:9999\r\nused_memory_dataset:5000\r\n'
    cluster.node('b').replies['INFO memory'] = new Error('NOPERM')
    expect(await loads('memory')).toEqual({ 0: 500, 1: 1000, 5: 0, 6: 3500, 8: 0, 9: 0 })
    await expect(loads('cpu')).rejects.toMatchObject({
      code: 'COMMAND_FAILED',
      lines: [
        '[ERR] Node 127.0.0.1:7001 does not measure processor time by slot (CLUSTER SLOT-STATS, cluster-slot-stats-enabled).',
      ],
    })
  })

  it('are nothing at a node without keys', async () => {
    for (const letter of ['a', 'b']) {
      cluster.node(letter).keys.clear()
      cluster.node(letter).replies['DBSIZE'] = 0
      cluster.node(letter).replies['CLUSTER SLOT-STATS'] = new Error('ERR')
      cluster.node(letter).replies['INFO memory'] = 'used_memory_dataset:5000\r\n'
    }
    expect(await loads('memory')).toEqual({ 0: 0, 1: 0, 5: 0, 6: 0, 8: 0, 9: 0 })
  })
})

describe('the moves of an operation come to', () => {
  const move = (sourceId: string, targetId: string, ...ranges: MoveSlotsStep['ranges']): MoveSlotsStep => ({
    do: 'move-slots',
    sourceId,
    targetId,
    ranges,
  })

  async function foreseen(...steps: Parameters<typeof foreseeMoves>[0]): Promise<unknown[]> {
    const told: unknown[] = []
    const nodes = new NodePool(cluster.planned(), cluster.access)
    await foreseeMoves(steps, { nodes, meter: { foresee: (...args: number[]) => told.push(args) } as never })
    nodes.close()
    return told
  }

  it('all their slots and keys, where there are several', async () => {
    expect(await foreseen({ do: 'reset', nodeId: A }, move(A, B, [0, 1], [5, 5]), move(B, A, [8, 9]))).toEqual([
      [5, 80],
    ])
    expect(await foreseen({ do: 'reset', nodeId: A }, move(A, B, [0, 1]))).toEqual([])
  })

  it('the keys of a slot twice where it moves on', async () => {
    expect(await foreseen(move(A, B, [0, 1]), move(B, D, [1, 1]))).toEqual([[3, 50]])
  })

  it('no keys of a node that cannot be asked now', async () => {
    cluster.node('b').isDown = true
    expect(await foreseen(move(A, B, [0, 1]), move(B, A, [8, 9]))).toEqual([[4, 30]])
  })
})
