import { beforeEach, describe, expect, it } from 'vitest'
import { SNAPSHOT_COMMANDS } from '../../../src-main/trib/mover/atomic/proven-commands.ts'
import { tagOfSlot } from '../../tools/support/people-data/slot-tags.ts'
import { useStillTime } from '../../tools/support/still-time.ts'
import { mixedCluster, plannedBy, trib } from './command-line/paper-trib.ts'
import type { PaperCluster } from './steps/paper/paper-cluster.ts'
import type { PaperNode } from './steps/paper/paper-node.ts'

const RESHARD = 'reshard --yes --from 127.0.0.1:7001 --to 127.0.0.1:7002 --slots 2 127.0.0.1:7001'
const KEY = `{${tagOfSlot(0)}}`
const BIG = `Key "${KEY}" (slot 0, at 127.0.0.1:7001) takes 400 MB: moving it will stop both nodes for about 8.0 s, longer than a quarter of the node timeout.`

let cluster: PaperCluster
let first: PaperNode
let second: PaperNode
beforeEach(() => {
  useStillTime()
  cluster = mixedCluster()
  ;[first, second] = cluster.nodes as [PaperNode, PaperNode]
  first.keysIn().set(KEY, 'value')
})

describe('a big key', () => {
  beforeEach(() => {
    first.next(/^MEMORY USAGE/, 400_000_000, Infinity)
    for (const { config } of cluster.nodes.slice(0, 3)) config.set('cluster-node-timeout', '15000')
  })

  it('stops a move before it begins', async () => {
    const { exitCode, problems } = await trib(cluster, RESHARD)
    expect([exitCode, problems]).toEqual([
      1,
      [
        `[ERR] ${BIG}`,
        '      None of these slots was moved. --move-big-keys moves them anyway, and raises the node timeout meanwhile.',
      ],
    ])
    expect(first.heard).toEqual([])
  })

  it('is named in a dry run', async () => {
    const { exitCode, lines, plan } = await plannedBy(cluster, RESHARD)
    expect([exitCode, plan.steps.map((step) => step.do)]).toEqual([0, ['move-slots']])
    expect(lines).toContain(`[WARNING] ${BIG}`)
    expect(lines).toContain('    127.0.0.1:7001 -> 127.0.0.1:7002: 0-1 (2 slots, 1 key, about 400.0 MB)')
  })

  it.each([
    [400_000_000, '15000', 60_000],
    [600_000_000, '15000', 72_000],
    [1_500_000_000, '100000', 180_000],
    [1_300_000_000, '200000', undefined],
  ])('of %d bytes goes with a longer node timeout than %s', async (sizeBytes, usual, timeoutMs) => {
    cluster = mixedCluster()
    ;[first, second] = cluster.nodes as [PaperNode, PaperNode]
    first.keysIn().set(KEY, 'value')
    first.next(/^MEMORY USAGE/, sizeBytes, Infinity)
    for (const { config } of [first, second]) config.set('cluster-node-timeout', usual)
    const { steps } = (await plannedBy(cluster, `${RESHARD} --move-big-keys`)).plan
    const previous = [first, second].map(({ nodeId }) => ({ nodeId, timeoutMs: Number(usual) }))
    const restores = previous.map((one) => ({ do: 'node-timeout', timeoutMs: one.timeoutMs, previous: [one] }))
    const move = expect.objectContaining({ do: 'move-slots' }) as unknown
    expect(steps).toEqual(
      timeoutMs === undefined ? [move] : [{ do: 'node-timeout', timeoutMs, previous }, move, ...restores],
    )
  })
})

describe('how slots will go', () => {
  const estimateOf = async (options: string): Promise<string | undefined> =>
    (await plannedBy(cluster, `${RESHARD} ${options}`)).lines.find((line) => line.startsWith('  To move: '))

  it('takes as long as a throttle lets it', async () => {
    for (let i = 1; i < 30; i++) first.keysIn().set(`${KEY}${i}`, 'value')
    expect(await estimateOf('--throttle 10')).toBe('  To move: 2 slots, 30 keys, about 0 B, in about 3.0 s.')
    expect(await estimateOf('--throttle 100000')).toMatch(/ ms\.$/)
  })

  it('may be as a whole, and then no key is too big', async () => {
    first.next(/^MEMORY USAGE/, 400_000_000, Infinity)
    for (const node of cluster.nodes) {
      for (const name of ['cluster|migrateslots', ...SNAPSHOT_COMMANDS]) node.commands.add(name)
      node.next(/^TIME/, ['1000', '0'], Infinity)
      node.next(/^SCAN/, ['0', []], Infinity)
      node.config.set('aof-use-rdb-preamble', 'yes')
    }
    const { lines, plan } = await plannedBy(cluster, `${RESHARD} --move-big-keys`)
    expect(lines).toContain('    127.0.0.1:7001 -> 127.0.0.1:7002: 2 slots as a whole, by CLUSTER MIGRATESLOTS')
    expect(plan.steps.map((step) => step.do)).toEqual(['move-slots'])
  })

  it('cannot be as a whole where a server does not offer it', async () => {
    expect(await trib(cluster, `${RESHARD} --migration atomic`)).toMatchObject({
      exitCode: 1,
      problems: [
        '[ERR] The slots cannot be moved as a whole: The nodes do not both offer atomic slot migration (Valkey 9, Redis 8.4).',
      ],
    })
    expect(first.heard).toEqual([])
  })
})
