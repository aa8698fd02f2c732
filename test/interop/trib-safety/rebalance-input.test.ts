import { describe, expect, it } from 'vitest'
import { isKindMissing } from '../../support/server-kinds.ts'
import { namesIn, sizesOf, threePrimaries } from './filled-cluster.ts'
import { fill } from './import-lab.ts'
import { expectSuccess } from './move-lab.ts'

describe.skipIf(isKindMissing('redis-7.4', 'rebalance'))('rebalance', () => {
  it('by memory tells a heavy slot from light ones', async () => {
    const { cluster, source } = await threePrimaries('redis-7.4')
    await source.call('setrange', 'b', 12_000_000, 'x')
    await fill(source, namesIn(3000, 300), 'value')
    const { stdout } = await cluster.trib('rebalance', cluster.address(0), '--by', 'memory', '--yes')
    expect([await source.call('exists', 'b'), stdout]).toEqual([1, expect.not.stringMatching(/To move: .* MB/)])
    expect((await sizesOf(source))[0]).toBeLessThan(50)
  })

  it('refuses a weight without a number, and names one that it leaves out', async () => {
    const { cluster } = await threePrimaries('redis-7.4', 1)
    expectSuccess(await cluster.trib('add-node', cluster.address(3), cluster.address(0), '--yes'))
    const withWeight = (weight: string) => cluster.trib('rebalance', cluster.address(0), '--weight', weight, '--dry-run')
    expect((await withWeight(`${cluster.ids[0]!}=`)).code).toBe(1)
    expect((await withWeight(`${cluster.ids[3]!}=5`)).stdout).toContain('counts only with --use-empty-masters')
  })
})
