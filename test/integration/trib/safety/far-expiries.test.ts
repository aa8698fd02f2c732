import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { TestNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { sizesOf, threePrimaries } from './filled-cluster.ts'
import { fill, withServer } from './import-lab.ts'
import { expectSuccess, fillSlots, openSlots, startMove } from './move-lab.ts'

const NAMES = Array.from({ length: 3000 }, (_, i) => `{b}${i}`)

async function fillForEver(node: TestNode): Promise<void> {
  await fill(node, NAMES, 'value')
  await Promise.all(NAMES.map((name) => node.call('pexpireat', name, '9223372036854775807')))
}

async function expectAll(node: TestNode): Promise<void> {
  expect([await sizesOf(node), Number(await node.call('ttl', NAMES[0]!)) > 9.2e15]).toEqual([[3000], true])
}

describe.skipIf(isKindMissing('redis-7.4', 'the greatest expiry time'))('keys with the greatest expiry time', () => {
  it.each([[[]], [['--pipeline', '1000']]])('move to another node (%j)', async (options) => {
    const { cluster } = await withServer()
    await fillForEver(cluster.nodes[0]!)
    expectSuccess(
      await cluster.trib(
        'reshard',
        cluster.address(0),
        '--to',
        cluster.ids[1]!,
        '--ranges',
        '3300',
        '--yes',
        ...options,
      ),
    )
    await expectAll(cluster.nodes[1]!)
  })

  it('move although they got it during the move, from a node that had no expiry before', async () => {
    const { cluster, source, target } = await threePrimaries('redis-7.4')
    await fillSlots(source, [0], 5000)
    await fill(source, NAMES, 'value')
    const { ended } = await startMove(cluster, '0,3300', '--throttle', '1000', '--pipeline', '3000')
    await until('keys have arrived', async () => (await sizesOf(target))[0] > 0, 30_000)
    await Promise.all(NAMES.map((name) => source.call('pexpireat', name, '9223372036854775807')))
    expectSuccess(await ended)
    expect([await sizesOf(target), Number(await target.call('ttl', NAMES[0])) > 9.2e15]).toEqual([[8000], true])
  })

  it('stay where they are if the user may not run PTTL', async () => {
    const { cluster, server, from } = await withServer()
    const [source] = cluster.nodes
    await fillForEver(server)
    await server.call('acl', 'setuser', 'default', '-pttl')
    expect(await cluster.trib(...from)).toMatchObject({ code: 1, stderr: expect.stringMatching(/NOPERM.*'pttl'/) })
    await fillForEver(source)
    await source.call('acl', 'setuser', 'default', '-pttl')
    expect(await (await startMove(cluster, '3300')).ended).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('may not run PTTL'),
    })
    expect([await sizesOf(server, source), await openSlots(cluster.nodes)]).toEqual([[3000, 3000], []])
  })

  it.each(['-pttl', '-asking'])('are not sent back from an open slot by a user with %s', async (rule) => {
    const { cluster, source, target } = await threePrimaries('redis-7.4')
    await fill(
      source,
      [...NAMES, '{b}'].map((name) => `${name}:own`),
      'value',
    )
    await target.call('cluster', 'setslot', 3300, 'importing', cluster.ids[0])
    for (const name of NAMES) await target.callAsking('set', name, 'value', 'pxat', '9223372036854775807')
    await target.call('acl', 'setuser', 'default', rule)
    expect((await cluster.trib('fix', cluster.address(0), '--yes')).code).toBe(1)
    expect(await sizesOf(source, target)).toEqual([3001, 3000])
  })

  it.each([[[]], [['--live', '--yes']]])('are imported (%j)', async (options) => {
    const { cluster, server, from } = await withServer()
    await fillForEver(server)
    expectSuccess(await cluster.trib(...from, ...options))
    await expectAll(cluster.nodes[0]!)
  })

  it('are brought to their owner from a node that does not serve their slot', async () => {
    const { cluster } = await withServer()
    const [owner, stray] = cluster.nodes as [TestNode, TestNode]
    // The node with the most keys gets the slot.
    await fill(
      owner,
      [...NAMES, '{b}'].map((name) => `${name}:own`),
      'value',
    )
    await stray.call('cluster', 'setslot', 3300, 'importing', cluster.ids[0]!)
    for (const name of NAMES) await stray.callAsking('set', name, 'value', 'pxat', '9223372036854775807')
    expectSuccess(await cluster.trib('fix', cluster.address(0), '--yes'))
    expect(await sizesOf(owner, stray)).toEqual([6001, 0])
  })

  it('are backed up and restored', async () => {
    const { cluster } = await withServer()
    const [node, folder] = [cluster.nodes[0]!, join(cluster.journalFolder, 'backup')]
    await fillForEver(node)
    expectSuccess(await cluster.trib('backup', cluster.address(0), folder))
    await node.call('flushall')
    expectSuccess(await cluster.trib('restore', cluster.address(0), folder))
    await expectAll(node)
  })
})
