import { describe, expect, it } from 'vitest'
import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'
import { run } from '../../../tools/support/program.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { sizesOf, threePrimaries } from './filled-cluster.ts'
import { expectSuccess, fillSlots, keysOfSlots, openSlots, startMove, unfinished } from './move-lab.ts'

describe.skipIf(isKindMissing('redis-server', 'a killed move'))('a killed move', () => {
  it.each(['fix', 'resume'])('whose slot was closed by hand at the source keeps all keys in a %s', async (then) => {
    const { cluster, source, target } = await threePrimaries('redis-server')
    await fillSlots(source, [0], 2000)
    const { child, ended } = await startMove(cluster, '0', '--throttle', '200')
    await until('keys have arrived', async () => (await keysOfSlots(target, [0])) > 0, 30_000)
    child.kill('SIGKILL')
    await ended
    await source.call('cluster', 'setslot', 0, 'stable')
    const finished = await (then === 'fix'
      ? cluster.trib('fix', cluster.address(2), '--yes')
      : cluster.trib('resume', await unfinished(cluster), '--throttle', '100000'))
    expectSuccess(finished)
    expect(finished.stdout).toMatch(/may be back[^]*Not fully verified/)
    expect([await sizesOf(source, target), await openSlots(cluster.nodes)]).toEqual([[0, 2000], []])
  })

  it('stays not fully verified in a resume after a fix has warned', async () => {
    const { cluster, source, target } = await threePrimaries('redis-server')
    await fillSlots(source, [0], 2000)
    const { child, ended } = await startMove(cluster, '0', '--throttle', '200')
    await until('keys have arrived', async () => (await keysOfSlots(target, [0])) > 0, 30_000)
    child.kill('SIGKILL')
    await ended
    const operation = await unfinished(cluster)
    await source.call('cluster', 'setslot', 0, 'stable')
    expectSuccess(await cluster.trib('fix', cluster.address(2), '--yes'))
    expect((await cluster.trib('resume', operation)).stdout).toMatch(/may be back[^]*Not fully verified/)
  })

  it('is rolled back without a second delivery to a client that still waits at the source', async () => {
    const { cluster, source, target } = await threePrimaries('redis-server')
    const queue = `{${tagOfSlot(0)}}:queue`
    await fillSlots(source, [0], 2000)
    const worker = run('redis-cli', ['-p', String(source.port), 'blpop', queue, '30'])
    await until('the worker waits', async () => (await source.text('info', 'clients')).includes('blocked_clients:1'))
    const { child, ended } = await startMove(cluster, '0', '--throttle', '200')
    await until('keys have arrived', async () => (await keysOfSlots(target, [0])) > 0, 30_000)
    child.kill('SIGKILL')
    await ended
    await target.call('asking')
    await target.call('rpush', queue, 'job')
    // Redis sends such a client on at its next look, unless the slot is on its way back by then.
    await source.call('config', 'set', 'hz', 1)
    expectSuccess(await cluster.trib('rollback', await unfinished(cluster), '--throttle', '100000'))
    const wasServed = (await worker).stdout.includes('job')
    expect(await source.call('llen', queue)).toBe(wasServed ? 0 : 1)
  })
})
