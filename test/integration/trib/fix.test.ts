import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { isMissing } from '../../tools/support/program.ts'
import type { TestNode } from '../../tools/support/redis-nodes.ts'
import { REAL_KINDS, type ServerKind } from '../../tools/support/server-kinds.ts'
import { amount } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { type Captured, capture } from '../../unit/trib/capture.ts'
import { builtTrib } from './built-trib.ts'
import { describeOn } from './on-kinds.ts'
import { TribCluster } from './trib-cluster.ts'
import { type BrokenState, sampleStates, statesNamed } from './fix/broken-states.ts'
import { KEYS, SlotLab, TAG } from './fix/slot-lab.ts'

/** TRIB_FIX_STRIDE=1 tries all states on each kind, as the full tier does; TRIB_FIX_ONLY='two owners' those of that name. */
const STRIDE = amount('TRIB_FIX_STRIDE', 12, 1)
const ONLY = process.env['TRIB_FIX_ONLY']
const KINDS: readonly ServerKind[] = [...REAL_KINDS, 'slotscope', 'redis-8.8']
/** Far enough apart that no two kinds get the same state of a large family. */
const TURN = 5

function statesOf(kind: ServerKind): BrokenState[] {
  return ONLY === undefined ? sampleStates(STRIDE, KINDS.indexOf(kind) * TURN) : statesNamed(new RegExp(ONLY))
}

describe.skipIf(isMissing('redis-cli', 'fix on broken clusters'))('fix', () => {
  describeOn(KINDS, 'on %s', (kind) => {
    let cluster: TribCluster
    let slot = 0
    const fix = (...options: readonly string[]): Promise<Captured> =>
      capture(builtTrib, ['fix', '--yes', ...options, cluster.address(0)])

    beforeAll(async () => {
      cluster = await TribCluster.start(kind, {
        primaries: 3,
        extra: kind === 'slotscope' ? ['--enable-debug-command', 'yes'] : [],
      })
      slot = Number(await cluster.nodes[0]!.text('cluster', 'keyslot', TAG))
    }, 60_000)
    afterAll(() => cluster.stop())

    for (const state of statesOf(kind)) {
      // While gossip rests, each repair waits for it in vain.
      it(
        `${state.refusal === undefined ? 'repairs' : 'refuses'}: ${state.name}`,
        async () => {
          await wholeAgain(cluster)
          const lab = new SlotLab(cluster, slot, await ownerOf(cluster, slot))
          await lab.fill()
          if (state.isFrozen === true) await lab.freeze()
          try {
            await state.break(lab)
            expect(
              (await keyCounts(cluster, slot)).reduce((sum, count) => sum + count),
              'keys before the repair',
            ).toBeGreaterThanOrEqual(KEYS + lab.extraKeys)
            await repairs(state, fix)
            await expectWhole(lab)
            const again = await fix()
            expect(again.stdout).not.toContain('Command:')
            expect(again.exitCode).toBe(0)
          } finally {
            await lab.thaw()
          }
          await untilRedisCliAgrees(cluster)
          await expectWhole(lab)
          await clear(lab)
        },
        state.isFrozen === true ? 240_000 : 90_000,
      )
    }
  })
})

/** Where fix must refuse it names the keys, and does what it is told with --replace. */
async function repairs(state: BrokenState, fix: (...options: readonly string[]) => Promise<Captured>): Promise<void> {
  const fixed = await fix(...(state.options ?? []))
  const said = fixed.stdout + fixed.stderr
  if (state.says !== undefined) expect(said).toContain(state.says)
  expect(fixed.exitCode, said).toBe(state.refusal === undefined ? 0 : 1)
  if (state.refusal === undefined) return
  expect(said).toContain(state.refusal)
  expect(said).toMatch(/^ {4}- \{Qi\}:(0|typed)$/m)
  const forced = await fix('--replace')
  expect(forced.exitCode, forced.stdout + forced.stderr).toBe(0)
}

async function ownerOf(cluster: TribCluster, slot: number): Promise<number> {
  for (const [index, node] of cluster.nodes.entries()) {
    const mine = (await node.text('cluster', 'nodes')).split('\n').find((line) => line.includes('myself'))!
    for (const range of mine.split(' ').slice(8)) {
      const [first, last] = range.split('-').map(Number)
      if (!range.startsWith('[') && slot >= first! && slot <= (last ?? first!)) return index
    }
  }
  throw new Error(`nobody owns slot ${slot}`)
}

/** Every key is there once, at the owner, and those that were not contested with their values. */
async function expectWhole(lab: SlotLab): Promise<void> {
  const { cluster, slot, extraKeys } = lab
  expect(await keyCounts(cluster, slot)).toEqual([0, 0, KEYS + extraKeys])
  expect(await keyCounts(cluster, slot + 1)).toEqual([0, 0, lab.neighbourKeys])
  if (extraKeys < 0) return
  const owner = cluster.nodes[await ownerOf(cluster, slot)]!
  for (let i = 1; i < KEYS; i++) expect(await owner.text('get', `${TAG}:${i}`)).toBe(`value-${i}`)
  expect(await owner.text('exists', `${TAG}:0`)).toBe('1')
}

/** How many keys of the slot each node has, ascending. */
async function keyCounts({ nodes }: TribCluster, slot: number): Promise<number[]> {
  const counts = await Promise.all(nodes.map((node) => countAt(node, slot)))
  return counts.sort((a, b) => a - b)
}

/** Redis 8.8 counts only slots that it serves or imports. */
async function countAt(node: TestNode, slot: number): Promise<number> {
  const count = Number(await node.text('cluster', 'countkeysinslot', slot))
  if (count > 0 || node.kind !== 'redis-8.8') return count
  // Closing the slot after a look would end the state under test. The labs' keys are all of one slot, but for a neighbour's.
  const mine = (await node.text('cluster', 'nodes')).split('\n').find((line) => line.includes('myself'))!
  if (mine.includes(`[${slot}-`)) return Number(await node.text('dbsize'))
  const commands = [
    ['multi'],
    ['cluster', 'setslot', slot, 'importing', mine.split(' ')[0]!],
    ['cluster', 'countkeysinslot', slot],
    ['cluster', 'setslot', slot, 'stable'],
    ['exec'],
  ]
  return Number(((await Promise.all(commands.map((command) => node.call(...command)))).at(-1) as unknown[])[1])
}

async function untilRedisCliAgrees(cluster: TribCluster): Promise<void> {
  const check = await until('redis-cli agrees', async () => {
    const answer = await cluster.redisCliCheck()
    return answer.code === 0 ? answer : undefined
  })
  expect(check.stdout).toContain('[OK] All 16384 slots covered.')
  expect(check.stdout).not.toContain('[WARNING]')
}

/** A node takes a moment until it serves again. */
async function wholeAgain(cluster: TribCluster): Promise<void> {
  for (const node of cluster.nodes)
    await until(
      'the cluster is ok',
      async () => (await node.text('cluster', 'info')).includes('cluster_state:ok'),
      20_000,
    )
}

async function clear(lab: SlotLab): Promise<void> {
  for (const node of lab.cluster.nodes) {
    await node.call('config', 'set', 'maxmemory', 0)
    await node.call('flushall')
  }
}
