import { beforeEach, describe, expect, it } from 'vitest'
import { useStillTime } from '../../../tools/support/still-time.ts'
import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'
import { healthyCluster, trib } from '../command-line/paper-trib.ts'
import type { PaperCluster } from '../steps/paper/paper-cluster.ts'

const SEED = '127.0.0.1:7001'
const CHECKED = '[OK] All 16384 slots covered.'
const balanced = (percent: string): string =>
  `*** No rebalancing needed! All nodes are within the ${percent}% threshold.`

/** Two primaries with a few slots too many and too few, one that has none, and a replica. */
let cluster: PaperCluster
beforeEach(() => {
  useStillTime()
  cluster = healthyCluster([0, 8200, undefined, undefined])
  cluster.nodes[3]!.primaryId = cluster.nodes[0]!.nodeId
})

const slotCounts = (): number[] => cluster.nodes.slice(0, 3).map(({ slots }) => slots.size)
const rebalance = async (options: string, answers?: readonly string[]) => {
  const run = await trib(cluster, `rebalance ${options} ${SEED}`.replace('  ', ' '), answers)
  return { ...run, lines: run.lines.slice(run.lines.indexOf(CHECKED) + 1) }
}

describe('trib rebalance', () => {
  it('is content with what is within the threshold', async () => {
    expect(await rebalance('')).toEqual({ exitCode: 0, lines: [balanced('2.00')], problems: [], questions: [] })
    expect(slotCounts()).toEqual([8200, 8184, 0])
  })

  it('moves slots without asking, and prints a # for each', async () => {
    const { exitCode, lines, questions } = await rebalance('--threshold 0.05')
    expect([exitCode, questions, slotCounts()]).toEqual([0, [], [8192, 8192, 0]])
    expect(lines[0]).toBe('>>> Rebalancing across 2 nodes. Total weight = 2.00')
    expect(lines.slice(-3)).toEqual([
      'Moving 8 slots from 127.0.0.1:7001 to 127.0.0.1:7002',
      '########',
      expect.stringContaining('[OK] Verified'),
    ])
    expect(lines.filter((line) => line.startsWith('Moving slot '))).toEqual([])
  })

  it('gives empty primaries their share where that is wanted', async () => {
    const { lines } = await rebalance('--use-empty-masters --simulate')
    expect(lines[0]).toBe('>>> Rebalancing across 3 nodes. Total weight = 3.00')
    expect(lines.filter((_, i) => i % 2 === 1)).toEqual([
      'Moving 2739 slots from 127.0.0.1:7001 to 127.0.0.1:7003',
      'Moving 2723 slots from 127.0.0.1:7002 to 127.0.0.1:7003',
    ])
    expect(lines[2]).toBe('#'.repeat(2739))
    expect(slotCounts()).toEqual([8200, 8184, 0])
  })

  it('follows weights, by address or id', async () => {
    const { lines } = await rebalance(`--weight 127.0.0.1:7001=3 ${cluster.nodes[1]!.nodeId}=1 --simulate`)
    expect(lines.slice(0, 2)).toEqual([
      '>>> Rebalancing across 2 nodes. Total weight = 4.00',
      'Moving 4088 slots from 127.0.0.1:7002 to 127.0.0.1:7001',
    ])
  })

  it.each([
    ['--weight 127.0.0.1:7001=x', '*** invalid input 127.0.0.1:7001=x'],
    ['--weight 127.0.0.1:7001=-1', '*** invalid input 127.0.0.1:7001=-1'],
    ['--weight =1', '*** invalid input =1'],
    ['--weight 1', '*** invalid input 1'],
    ['--weight bbbb=1', '*** No such master node bbbb'],
    ['--weight 127.0.0.1:7004=1', '*** No such master node 127.0.0.1:7004'],
    ['--weight 127.0.0.1:7001=0,127.0.0.1:7002=0', '*** Every node has the weight 0, so none can take the slots.'],
  ])('refuses %s', async (options, problem) => {
    expect(await rebalance(options)).toMatchObject({ exitCode: 1, problems: [problem] })
    expect(slotCounts()).toEqual([8200, 8184, 0])
  })

  it('refuses a cluster that needs repair, and names no nodes', async () => {
    cluster.nodes[1]!.slots.delete(9000)
    const { lines, problems } = await rebalance('')
    expect(problems).toEqual(['*** Please fix your cluster problems before rebalancing'])
    expect(lines.filter((line) => line.startsWith('M: '))).toEqual([])
  })

  it('evens out what servers measure, where they do', async () => {
    const stats = (slot: number, memory: number) => [slot, ['key-count', 1, 'memory-bytes', memory]]
    cluster.nodes[0]!.next(/^CLUSTER SLOT-STATS/, [stats(0, 500), stats(1, 500)], Infinity)
    cluster.nodes[1]!.next(/^CLUSTER SLOT-STATS/, [stats(9000, 0)], Infinity)
    const { lines } = await rebalance('--by memory --simulate')
    expect(lines.slice(0, 3)).toEqual([
      '>>> Rebalancing across 2 nodes by memory',
      'Moving 1 slots from 127.0.0.1:7001 to 127.0.0.1:7002',
      '#',
    ])
    expect((await rebalance('--by cpu')).problems).toEqual([
      '[ERR] Node 127.0.0.1:7001 does not measure processor time by slot (CLUSTER SLOT-STATS, cluster-slot-stats-enabled).',
    ])
  })

  it('evens out keys', async () => {
    for (const slot of [1, 2, 3, 4])
      for (const i of [1, 2, 3]) cluster.nodes[0]!.keysIn().set(`{${tagOfSlot(slot)}}:${i}`, 'value')
    expect((await rebalance('--by keys')).lines[0]).toBe('>>> Rebalancing across 2 nodes by keys')
    expect(cluster.nodes.slice(0, 2).map(({ allKeys }) => allKeys.length)).toEqual([6, 6])
    expect((await rebalance('--by keys --threshold 5')).lines).toEqual([balanced('5.00')])
  })
})
