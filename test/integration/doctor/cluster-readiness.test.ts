import { existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { applyRemedy, diagnoseLive } from '../../tools/support/doctor.ts'
import { slotscope } from '../../tools/support/program.ts'
import { startNode } from '../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../tools/support/server-kinds.ts'
import { until } from '../../tools/support/until.ts'
import { at, describeKinds, idOf, QUICKLY, startCluster } from './incident-cluster.ts'

describeKinds((kind) => {
  it('warns of a replica whose sync does not reach its disk, also at a failover', async () => {
    const [primary, other, , replica] = (await startCluster(kind, { timeoutMs: 15_000 })).nodes
    for (const node of [primary, other]) await node.call('config', 'set', 'repl-diskless-sync', 'yes')
    await replica.call('config', 'set', 'repl-diskless-load', 'swapdb')
    await replica.call('config', 'set', 'save', '1 1000')
    const file = join(replica.folder, 'dump.rdb')
    const syncFrom = async (node) => {
      rmSync(file, { force: true })
      await replica.call('cluster', 'replicate', await idOf(node))
      await until('it has synced', async () => (await replica.text('info')).includes('master_link_status:up'))
      return existsSync(file)
    }
    const { stdout, stderr } = await slotscope(['trib', 'failover', '--dry-run', at(replica)])
    expect(stdout + stderr).toContain('has repl-diskless-load on')
    expect(await syncFrom(other)).toBe(false)
    await applyRemedy((await diagnoseLive([at(replica)], QUICKLY)).find(({ rule }) => rule === 'sync-not-saved'))
    expect(await syncFrom(primary)).toBe(true)
  })

  it('warns of a reshard that only lists keys, or whose MIGRATE keeps failing', async () => {
    const [source, target] = (await startCluster(kind, { replicaCount: 0, timeoutMs: 15_000 })).nodes
    await target.call('cluster', 'setslot', 3300, 'importing', await idOf(source))
    await source.call('cluster', 'setslot', 3300, 'migrating', await idOf(target))
    const copy = () => source.call('migrate', '127.0.0.1', target.port, '{b}0', 0, 5000, 'copy')
    const severity = async () =>
      (await diagnoseLive([at(source)], QUICKLY)).find(({ rule }) => rule === 'reshard-running').severity
    await copy()
    expect(await severity()).toBe('info')
    await source.call('cluster', 'getkeysinslot', 3300, 1)
    // Redis 6.2 does not name a client's subcommand.
    if (kind !== 'redis-6.2') expect(await severity()).toBe('warning')
    for (let i = 0; i < 3; i++) await expect(copy()).rejects.toThrow('BUSYKEY')
    expect(await severity()).toBe('warning')
  })

  it('finds a login that was revoked in one shard only', async () => {
    const { nodes } = await startCluster(kind, { replicaCount: 0 })
    const rules = async () => (await diagnoseLive([at(nodes[0])], QUICKLY)).map(({ rule }) => rule)
    for (const node of nodes) await node.call('acl', 'setuser', 'app', 'on', '>leaked', '~*', '+get', '+set')
    expect(await rules()).not.toContain('shard-users-differ')
    await nodes[1].call('acl', 'setuser', 'app', 'off')
    expect(await rules()).toContain('shard-users-differ')
  })
})

it.skipIf((['redis-server', 'redis-8'] as const).some((kind) => isKindMissing(kind, 'a failed sync')))(
  'does not count on a replica that a failed sync has emptied',
  async () => {
    const { nodes, args } = await startCluster('redis-server', { timeoutMs: 15_000 })
    await nodes[0].call('save')
    await nodes[0].call('set', '{b}0', 'later')
    await until('the replica is ahead of the snapshot', async () => (await nodes[0].call('wait', 1, 100)) === 1)
    await nodes[0].crash()
    nodes[0] = await startNode('redis-8', nodes[0].port, [...args, '--repl-diskless-sync-delay', '5'], nodes[0].folder)
    await until('the replica is empty', async () => (await nodes[3].call('dbsize')) === 0)
    const { stdout } = await slotscope(['doctor', at(nodes[1]), '--machine', `first=${at(nodes[0])}`, '--what-if'])
    expect(stdout).toContain('(unsynced-successor)')
    expect(stdout).toContain(`host first: Data is lost: ${at(nodes[3])} takes over`)
  },
)
