import { describe, expect, it } from 'vitest'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { namesIn, sizesOf, threePrimaries } from './filled-cluster.ts'
import { fill } from './import-lab.ts'
import { expectSuccess, fillSlots, slotRun } from './move-lab.ts'

describe.skipIf(isKindMissing('redis-7.4', 'rebalance'))('rebalance', () => {
  it('by memory tells a heavy slot from light ones', async () => {
    const { cluster, source } = await threePrimaries('redis-7.4')
    await source.call('setrange', 'b', 12_000_000, 'x')
    await fill(source, namesIn(3000, 300), 'value')
    const { stdout } = await cluster.trib('rebalance', cluster.address(0), '--by', 'memory', '--yes')
    expect([await source.call('exists', 'b'), stdout]).toEqual([1, expect.not.stringMatching(/To move: .* MB/)])
    expect((await sizesOf(source))[0]).toBeLessThan(50)
  })

  it('evens out the others beside a heavy slot, and does not call the result balanced', async () => {
    const { cluster, source, target } = await threePrimaries('redis-7.4')
    await fillSlots(source, [0], 600)
    await fillSlots(target, slotRun(6000, 50), 10)
    const rebalance = () => cluster.trib('rebalance', cluster.address(0), '--by', 'keys', '--yes')
    expectSuccess(await rebalance())
    expect([await sizesOf(...cluster.nodes), (await rebalance()).stdout]).toEqual([
      [600, 370, 130],
      expect.stringContaining('The load is uneven'),
    ])
  })

  it('refuses a weight without a number, and names one that it leaves out', async () => {
    const { cluster } = await threePrimaries('redis-7.4', 1)
    expectSuccess(await cluster.trib('add-node', cluster.address(3), cluster.address(0), '--yes'))
    const withWeight = (weight: string) =>
      cluster.trib('rebalance', cluster.address(0), '--weight', weight, '--dry-run')
    expect((await withWeight(`${cluster.ids[0]!}=`)).code).toBe(1)
    expect((await withWeight(`${cluster.ids[3]!}=5`)).stdout).toContain('counts only with --use-empty-masters')
  })
})
