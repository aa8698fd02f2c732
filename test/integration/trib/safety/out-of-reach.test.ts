import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { describe, expect, it, onTestFinished } from 'vitest'
import { keySlot } from '../../../../src-main/shared/key-slot.ts'
import { startNode, type TestNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { ImportProcess } from '../live-import/import-process.ts'
import { CLUSTER_ARGUMENTS } from '../trib-cluster.ts'
import { sizesOf, slotsAt, threePrimaries } from './filled-cluster.ts'
import { fill } from './import-lab.ts'
import { expectSuccess } from './move-lab.ts'

const NAMES = Array.from({ length: 100 }, (_, i) => `{b}${i}`)
const SLOT = keySlot('b')

async function startAgain({ folder }: TestNode, port: number, more: readonly string[] = []): Promise<TestNode> {
  const node = await startNode('redis-7.4', port, [...CLUSTER_ARGUMENTS, ...more], folder)
  onTestFinished(() => node.stop())
  return node
}

describe.skipIf(isKindMissing('redis-7.4', 'nodes that trib or clients cannot use'))(
  'a node that is out of reach',
  () => {
    it.each([
      ['requirepass', 'other'],
      ['maxclients', '1'],
    ])('stays the primary while only trib is kept out by %s', async (name, value) => {
      const { cluster, source } = await threePrimaries('redis-7.4', 1)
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
      await fill(source, NAMES, 'value')
      await source.call('config', 'set', name, value)
      const { code, stderr } = await cluster.trib('fix', cluster.address(1), '--yes', '--fix-with-unreachable-masters')
      expect([code, stderr, await slotsAt(source), await slotsAt(cluster.nodes[3]!)]).toEqual([
        1,
        expect.stringContaining('the cluster has not lost it'),
        '0-5460',
        '',
      ])
    })

    it('keeps its keys if it comes back while fix waits for a yes', async () => {
      const { cluster, source } = await threePrimaries('redis-7.4')
      await fill(source, NAMES, 'value')
      await source.call('save')
      await source.crash()
      const fixing = new ImportProcess(
        ['fix', cluster.address(1), '--fix-with-unreachable-masters'],
        cluster.journalFolder,
      )
      await fixing.says("type 'yes'")
      const again = await startAgain(source, source.port)
      fixing.answer('yes')
      expect([await fixing.end(), fixing.output, await sizesOf(again)]).toEqual([
        1,
        expect.stringContaining('is back'),
        [100],
      ])
    })

    it('is not replaced by a replica that had lost its link earlier, unless that is wanted', async () => {
      const { cluster, source } = await threePrimaries('redis-7.4', 1, ['--cluster-replica-no-failover', 'yes'])
      const replica = cluster.nodes[3]!
      await fill(source, NAMES, 'value')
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
      await replica.call('config', 'set', 'masteruser', 'nobody', 'masterauth', 'wrong')
      await source.call('client', 'kill', 'type', 'replica')
      await delay(8000)
      await source.crash()
      const refused = await cluster.trib('fix', cluster.address(1), '--yes')
      expect([refused.code, refused.stderr, await slotsAt(replica)]).toEqual([
        1,
        expect.stringContaining('had lost its link at least'),
        '',
      ])
      const { stdout } = await cluster.trib('fix', cluster.address(1), '--yes', '--fix-with-unreachable-masters')
      expect([stdout, await slotsAt(replica)]).toEqual([
        expect.stringContaining('all writes since the replica lost its link'),
        '0-5460',
      ])
    })

    it('is not mistaken for the node that has its address now', async () => {
      const { cluster, source } = await threePrimaries('redis-7.4')
      const [plan, second, third] = [join(cluster.journalFolder, 'plan.json'), cluster.nodes[1]!, cluster.nodes[2]!]
      await fill(source, NAMES, 'value')
      expectSuccess(
        await cluster.trib(
          'reshard',
          cluster.address(0),
          '--to',
          cluster.ids[1]!,
          '--ranges',
          String(SLOT),
          '--dry-run',
          '--plan-out',
          plan,
        ),
      )
      await Promise.all([second.crash(), third.crash()])
      const all = [source, await startAgain(second, third.port), await startAgain(third, second.port)]
      for (const node of all) for (const { port } of all) await node.call('cluster', 'meet', '127.0.0.1', port)
      const moved = [`${cluster.ids[1]} 127.0.0.1:${third.port}@`, `${cluster.ids[2]} 127.0.0.1:${second.port}@`]
      for (const node of all)
        await until('it is connected to the new addresses', async () => {
          const view = await node.text('cluster', 'nodes')
          return moved.every((line) => new RegExp(`^${line}.* connected`, 'm').test(view))
        })
      await until(
        'all have found each other',
        async () => (await cluster.trib('check', cluster.address(0))).code === 0,
        30_000,
      )
      expectSuccess(await cluster.trib('reshard', cluster.address(0), '--plan', plan, '--yes'))
      expect(await sizesOf(...all)).toEqual([0, 100, 0])
    })

    it.each([
      ['without a user', 'app on >secret', [], 'not as they were before its restart: app'],
      ['with more rights', 'default -flushall', [], 'not as they were before its restart: default'],
      [
        'with users that cannot be listed',
        'default on',
        ['--rename-command', 'acl', 'hidden'],
        'may no longer list the ACL users',
      ],
    ])('stops a restart if it comes back %s', async (_, rules, more, said) => {
      const { cluster } = await threePrimaries('redis-7.4', 3)
      for (const i of [0, 1, 2])
        expectSuccess(
          await cluster.trib(
            'add-node',
            cluster.address(i + 3),
            cluster.address(0),
            '--replica',
            '--master-id',
            cluster.ids[i]!,
            '--yes',
          ),
        )
      for (const node of cluster.nodes) await node.call('acl', 'setuser', ...rules.split(' '))
      const restarting = new ImportProcess(['restart', cluster.address(0), '--yes'], cluster.journalFolder)
      await restarting.says(' now. The next step')
      const first = cluster.nodes.find(({ port }) => restarting.output.includes(`Restart 127.0.0.1:${port} now`))!
      await first.crash()
      await startAgain(first, first.port, more)
      expect([await restarting.end(), restarting.output]).toEqual([1, expect.stringContaining(said)])
    })

    it('is named if its users cannot be listed when it joins', async () => {
      const { cluster } = await threePrimaries('redis-7.4', 1)
      await cluster.nodes[3]!.call('acl', 'setuser', 'default', '-acl')
      expect((await cluster.trib('add-node', cluster.address(3), cluster.address(0), '--yes')).stdout).toContain(
        `may list the ACL users of only one of ${cluster.address(3)}`,
      )
    })

    it('keeps its half of a slot, although it serves none yet', async () => {
      const { cluster, source } = await threePrimaries('redis-7.4', 1)
      const target = cluster.nodes[3]!
      expectSuccess(await cluster.trib('add-node', cluster.address(3), cluster.address(0), '--yes'))
      await until(
        'it takes keys',
        async () => (await target.text('cluster', 'info')).includes('cluster_state:ok'),
        20_000,
      )
      await fill(source, NAMES, 'value')
      await target.call('cluster', 'setslot', SLOT, 'importing', cluster.ids[0]!)
      await source.call('cluster', 'setslot', SLOT, 'migrating', await target.text('cluster', 'myid'))
      await source.call('migrate', '127.0.0.1', target.port, '', 0, 5000, 'keys', ...NAMES.slice(40))
      await target.stop('SIGKILL')
      const [backup, fix] = [
        await cluster.trib('backup', cluster.address(0), join(cluster.journalFolder, 'backup')),
        await cluster.trib('fix', cluster.address(0), '--yes'),
      ]
      expect([backup.code, fix.code, await sizesOf(source), await slotsAt(source)]).toEqual([
        1,
        1,
        [40],
        expect.stringContaining(`[${SLOT}->-`),
      ])
    })

    it('is named if it joins with other users, and only then', async () => {
      const { cluster } = await threePrimaries('redis-7.4', 2)
      for (const node of cluster.nodes.slice(0, 4))
        await node.call('acl', 'setuser', 'app', 'on', '>secret', '~app:*', '+@read', '-keys')
      await cluster.nodes[4]!.call('acl', 'setuser', 'app', 'on', '>secret', '~app:*', '-keys', '+@read')
      const outputs = [
        await cluster.trib('add-node', cluster.address(3), cluster.address(0), '--dry-run'),
        await cluster.trib('grow', cluster.address(0), cluster.address(4), '--dry-run'),
      ]
      expect(outputs.map(({ stdout }) => /ACL users differ.*: (\w+)\./.exec(stdout)?.[1])).toEqual([undefined, 'app'])
    })

    it('is not named for the order of rules about different commands', async () => {
      const { cluster, source, target } = await threePrimaries('redis-7.4')
      await source.call('acl', 'setuser', 'app', '+@all', '-config', '+config|get', '-memory')
      await target.call('acl', 'setuser', 'app', '+@all', '-memory', '-config', '+config|get')
      expect(
        await cluster.trib('reshard', cluster.address(0), '--to', cluster.ids[1]!, '--ranges', '0', '--dry-run'),
      ).toMatchObject({ code: 0, stdout: expect.not.stringContaining('ACL users') })
    })

    it('is named if it gets slots and lacks a user of their source', async () => {
      const { cluster, source } = await threePrimaries('redis-7.4')
      const reshard = () =>
        cluster.trib('reshard', cluster.address(0), '--to', cluster.ids[1]!, '--ranges', '0-9', '--dry-run')
      expect((await reshard()).stdout).not.toContain('ACL users')
      await source.call('acl', 'setuser', 'app', 'on', '>secret', '~*', '+@read')
      expect((await reshard()).stdout).toContain(
        `ACL users differ between ${cluster.address(1)} and ${cluster.address(0)}: app.`,
      )
    })

    it('is named if it joins and lacks a user of a primary that is not the seed', async () => {
      const { cluster, target } = await threePrimaries('redis-7.4', 1)
      await target.call('acl', 'setuser', 'app', 'on', '>secret', '~*', '+@read')
      for (const args of [
        ['grow', cluster.address(0), cluster.address(3)],
        ['add-node', cluster.address(3), cluster.address(0), '--replica', '--master-id', cluster.ids[1]!],
      ]) {
        expect((await cluster.trib(...args, '--dry-run')).stdout).toContain(
          `ACL users differ between ${cluster.address(3)} and ${cluster.address(1)}: app.`,
        )
      }
    })

    it('has a link that is down if its primary asks it for a password', async () => {
      const { cluster, source } = await threePrimaries('redis-7.4', 1)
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
      for (const node of cluster.nodes) await node.call('config', 'set', 'requirepass', 'secret')
      await source.call('client', 'kill', 'type', 'replica')
      const { code, stdout } = await cluster.trib('check', cluster.address(0), '-a', 'secret')
      expect([code, stdout]).toEqual([1, expect.stringMatching(/The link of replica \S+ to its master \S+ is down/)])
    })
  },
)
