import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { itOn } from '../on-kinds.ts'
import { leaveStrays, sizesOf, threePrimaries } from './filled-cluster.ts'
import { withServer } from './import-lab.ts'
import { expectSuccess } from './move-lab.ts'

describe.skipIf(isKindMissing('redis-7.4', 'effects that no count shows'))('what no count of keys shows', () => {
  it('fix --replace keeps the expiry of the owner where a stray copy has the same value', async () => {
    const {
      cluster,
      source: owner,
      target: other,
    } = await threePrimaries('redis-7.4', 0, ['--enable-debug-command', 'no'])
    await leaveStrays(other, cluster.ids[0]!, ['{b}differs'])
    await other.call('cluster', 'setslot', 3300, 'importing', cluster.ids[0]!)
    await other.callAsking('set', '{b}same', 'value', 'ex', '100')
    await other.call('cluster', 'setslot', 3300, 'stable')
    await owner.call('mset', '{b}same', 'value', '{b}differs', 'own')
    expectSuccess(await cluster.trib('fix', cluster.address(0), '--search-multiple-owners', '--replace', '--yes'))
    expect([await owner.call('ttl', '{b}same'), await sizesOf(owner, other)]).toEqual([-1, [2, 0]])
    expect(await owner.call('get', '{b}differs')).not.toBe('own')
  })

  it('the rollback of a live import names a source that could not save its old settings', async () => {
    const { cluster, server, from } = await withServer()
    const operation = /trib rollback (\S+)/.exec((await cluster.trib(...from, '--live', '--yes')).stdout)![1]!
    await server.call('acl', 'setuser', 'default', '-config|rewrite')
    expect((await cluster.trib('rollback', operation, '--yes')).stdout).toContain(
      'it will refuse writes after a restart',
    )
  })

  // Since 7.2, the other nodes would forget it, too.
  it.skipIf(isKindMissing('redis-6.2', 'a forgotten primary'))(
    'a backup fails if its seed has forgotten a primary',
    async () => {
      const { cluster, source } = await threePrimaries('redis-6.2', 0, ['--cluster-require-full-coverage', 'no'])
      await source.call('cluster', 'forget', cluster.ids[2]!)
      expect(await cluster.trib('backup', cluster.address(0), join(cluster.journalFolder, 'backup'))).toMatchObject({
        code: 1,
        stderr: expect.stringContaining(`does not know master ${cluster.address(2)}`),
      })
    },
  )

  it('a backup fails through a node without a cluster, and is not verified while slots have no owner', async () => {
    const { cluster } = await threePrimaries('redis-7.4', 1, ['--cluster-require-full-coverage', 'no'])
    const backUp = (seed: number) =>
      cluster.trib('backup', cluster.address(seed), join(cluster.journalFolder, 'backup'))
    expect(await backUp(3)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('knows no node that serves slots'),
    })
    for (const node of cluster.nodes.slice(0, 3)) await node.call('cluster', 'delslots', 0)
    expect((await backUp(0)).stdout).toMatch(/Not fully verified.*No known node serves 1 slot/)
  })

  it('fix covers the slots of a forgotten primary only once that has stopped', async () => {
    const { cluster, source } = await threePrimaries('redis-7.4')
    await source.call('set', '{b}', 'value')
    for (const node of cluster.nodes.slice(1))
      await node
        .call('cluster', 'forget', cluster.ids[0]!)
        .catch((error) => expect(error.message).toContain('Unknown node'))
    expect(await cluster.trib('fix', cluster.address(1), '--yes')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('has forgotten is still running'),
    })
    expect(await sizesOf(source)).toEqual([1])
    await source.crash()
    expect(await cluster.trib('fix', cluster.address(1), '--yes')).toMatchObject({ code: 0 })
  })

  it('call names a node that it could not reach', async () => {
    const { cluster, target } = await threePrimaries('redis-7.4')
    await target.crash()
    expect((await cluster.trib('call', cluster.address(0), 'ping')).stdout).toContain(
      `${cluster.address(1)} cannot be reached`,
    )
  })

  it('set-timeout names a node that could not save it', async () => {
    const { cluster, target } = await threePrimaries('redis-7.4')
    await target.call('acl', 'setuser', 'default', '-config|rewrite')
    expect(
      (await cluster.trib('set-timeout', cluster.address(0), '5000')).stdout.match(/\S+(?= has not saved it)/g),
    ).toEqual([cluster.address(1)])
  })
})

for (const rule of ['+@all', '-scan', '-xinfo'])
  itOn(
    ['redis-8.8', 'valkey-9'],
    `a move by a user with ${rule} keeps pending entries whose message was deleted: %s`,
    async (kind) => {
      const { cluster, source, target } = await threePrimaries(kind)
      for (const id of ['1-0', '2-0']) await source.call('xadd', '{b}', id, 'field', 'value')
      await source.call('xgroup', 'create', '{b}', 'group', 0)
      await source.call('xreadgroup', 'group', 'group', 'consumer', 'streams', '{b}', '>')
      await source.call('xdel', '{b}', '1-0')
      await source.call('acl', 'setuser', 'default', rule)
      expectSuccess(
        await cluster.trib('reshard', cluster.address(0), '--to', cluster.ids[1]!, '--ranges', '3300', '--yes'),
      )
      expect(await target.call('xpending', '{b}', 'group')).toEqual([2, '1-0', '2-0', [['consumer', '2']]])
    },
  )
