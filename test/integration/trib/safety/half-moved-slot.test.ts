import { describe, expect, it } from 'vitest'
import { untilClusterOk } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { untilFlagged } from '../../doctor/incident-cluster.ts'
import { slotsAt, threePrimaries } from './filled-cluster.ts'
import { expectSuccess } from './move-lab.ts'

/** One of two keys has gone from the first node to the fifth, which has no slot. The fourth is the first's replica. */
async function halfMoved() {
  const { cluster, source } = await threePrimaries('redis-7.4', 2)
  const target = cluster.nodes[4]!
  await source.call('mset', '{b}1', 1, '{b}2', 2)
  expectSuccess(
    await cluster.trib(
      'add-node',
      cluster.address(3),
      cluster.address(0),
      '--replica',
      '--master-id',
      cluster.ids[0]!,
      '--yes',
    ),
  )
  expectSuccess(await cluster.trib('add-node', cluster.address(4), cluster.address(0), '--yes'))
  await untilClusterOk(cluster.nodes)
  await target.call('cluster', 'setslot', 3300, 'importing', cluster.ids[0]!)
  await source.call('cluster', 'setslot', 3300, 'migrating', cluster.ids[4]!)
  await source.call('migrate', '127.0.0.1', target.port, '{b}1', 0, 5000)
  return { cluster, source, target }
}

describe.skipIf(isKindMissing('redis-7.4', 'a slot that is half moved'))('a slot that is half moved', () => {
  it('keeps its target from being forgotten', async () => {
    const { cluster, source, target } = await halfMoved()
    await target.crash()
    const { code, stderr } = await cluster.trib('forget', cluster.address(0), cluster.ids[4]!, '--yes')
    expect([code, stderr, await slotsAt(source)]).toEqual([
      1,
      expect.stringContaining('Slot 3300 is on its way'),
      expect.stringContaining('[3300->-'),
    ])
  })

  it('is not drained to a third node', async () => {
    const { cluster, source } = await halfMoved()
    const { code, stderr } = await cluster.trib('del-node', cluster.address(1), cluster.ids[0]!, '--drain', '--yes')
    expect([code, stderr, await slotsAt(source)]).toEqual([
      1,
      expect.stringContaining('Slot 3300 is open'),
      expect.stringContaining('0-5460'),
    ])
  })

  it('gets its keys back from the replica of a target that is gone', async () => {
    const { cluster, source, target } = await halfMoved()
    expectSuccess(await cluster.trib('replicate', cluster.address(0), cluster.ids[3]!, cluster.ids[4]!, '--yes'))
    await target.crash()
    await until('the target has failed', async () => /master,fail /.test(await source.text('cluster', 'nodes')))
    await cluster.trib('fix', cluster.address(0), '--yes', '--fix-with-unreachable-masters')
    const client = cluster.client()
    expect(await client.mget('{b}1', '{b}2').finally(() => client.disconnect())).toEqual(['1', '2'])
  })

  it('keeps its source from a planned failover', async () => {
    const { cluster, source } = await halfMoved()
    const { code, stderr } = await cluster.trib('failover', cluster.address(3), '--yes')
    expect([code, stderr, await slotsAt(source)]).toEqual([
      1,
      expect.stringContaining('Slot 3300 is open'),
      expect.stringContaining('0-5460'),
    ])
  })
})

describe.skipIf(isKindMissing('valkey-9', 'a slot that is half moved'))('a Valkey primary that is away', () => {
  it('keeps slots from moving until it is forgotten, since it may be importing one', async () => {
    const { cluster } = await threePrimaries('valkey-9', 1)
    expectSuccess(await cluster.trib('add-node', cluster.address(3), cluster.address(0), '--yes'))
    await cluster.nodes[3]!.crash()
    const reshard = () =>
      cluster.trib('reshard', cluster.address(0), '--to', cluster.ids[1]!, '--ranges', '3300', '--yes')
    expect(await reshard()).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('it would take that slot when it returns'),
    })
    await untilFlagged(cluster.nodes.slice(0, 3), cluster.nodes[3]!)
    expectSuccess(await cluster.trib('forget', cluster.address(0), cluster.ids[3]!, '--yes'))
    expectSuccess(await reshard())
  })
})
