import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { keySlot } from '../../../src-main/engine/key-slot.ts'
import { isKindMissing } from '../../support/server-kinds.ts'
import { until } from '../../support/until.ts'
import { sizesOf, slotsAt, threePrimaries } from './filled-cluster.ts'
import { fill } from './import-lab.ts'
import { expectSuccess } from './move-lab.ts'

const NAMES = Array.from({ length: 100 }, (_, i) => `{b}${i}`)
const SLOT = keySlot('b')

describe.skipIf(isKindMissing('redis-7.4', 'nodes that trib or clients cannot use'))('a node that is out of reach', () => {
  it.each([['requirepass', 'other'], ['maxclients', '1']])('stays the primary while only trib is kept out by %s', async (name, value) => {
    const { cluster, source } = await threePrimaries('redis-7.4', 1)
    expectSuccess(await cluster.trib('add-node', cluster.address(3), cluster.address(0), '--replica', '--master-id', cluster.ids[0]!, '--yes'))
    await fill(source, NAMES, 'value')
    await source.call('config', 'set', name, value)
    const { code, stderr } = await cluster.trib('fix', cluster.address(1), '--yes', '--fix-with-unreachable-masters')
    expect([code, stderr, await slotsAt(source), await slotsAt(cluster.nodes[3]!)]).toEqual([1, expect.stringContaining('the cluster has not lost it'), '0-5460', ''])
  })

  it('keeps its half of a slot, although it serves none yet', async () => {
    const { cluster, source } = await threePrimaries('redis-7.4', 1)
    const target = cluster.nodes[3]!
    expectSuccess(await cluster.trib('add-node', cluster.address(3), cluster.address(0), '--yes'))
    await until('it takes keys', async () => (await target.text('cluster', 'info')).includes('cluster_state:ok'), 20_000)
    await fill(source, NAMES, 'value')
    await target.call('cluster', 'setslot', SLOT, 'importing', cluster.ids[0]!)
    await source.call('cluster', 'setslot', SLOT, 'migrating', await target.text('cluster', 'myid'))
    await source.call('migrate', '127.0.0.1', target.port, '', 0, 5000, 'keys', ...NAMES.slice(40))
    await target.stop('SIGKILL')
    const [backup, fix] = [await cluster.trib('backup', cluster.address(0), join(cluster.journalFolder, 'backup')), await cluster.trib('fix', cluster.address(0), '--yes')]
    expect([backup.code, fix.code, await sizesOf(source), await slotsAt(source)]).toEqual([1, 1, [40], expect.stringContaining(`[${SLOT}->-`)])
  })

  it('is named if it joins with other users, and only then', async () => {
    const { cluster } = await threePrimaries('redis-7.4', 2)
    for (const node of cluster.nodes.slice(0, 4)) await node.call('acl', 'setuser', 'app', 'on', '>secret', '~app:*', '+@read')
    const outputs = [await cluster.trib('add-node', cluster.address(3), cluster.address(0), '--dry-run'), await cluster.trib('grow', cluster.address(0), cluster.address(4), '--dry-run')]
    expect(outputs.map(({ stdout }) => /ACL users differ.*: (\w+)\./.exec(stdout)?.[1])).toEqual([undefined, 'app'])
  })

  it('has a link that is down if its primary asks it for a password', async () => {
    const { cluster, source } = await threePrimaries('redis-7.4', 1)
    expectSuccess(await cluster.trib('add-node', cluster.address(3), cluster.address(0), '--replica', '--master-id', cluster.ids[0]!, '--yes'))
    for (const node of cluster.nodes) await node.call('config', 'set', 'requirepass', 'secret')
    await source.call('client', 'kill', 'type', 'replica')
    const { code, stdout } = await cluster.trib('check', cluster.address(0), '-a', 'secret')
    expect([code, stdout]).toEqual([1, expect.stringMatching(/The link of replica \S+ to its master \S+ is down/)])
  })
})
