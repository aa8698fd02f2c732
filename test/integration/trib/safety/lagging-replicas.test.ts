import { existsSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import type { TestNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { ImportProcess } from '../live-import/import-process.ts'
import { namesIn, sizesOf, slotsAt } from './filled-cluster.ts'
import { fill, withServer } from './import-lab.ts'
import { expectSuccess } from './move-lab.ts'

async function withReplica(extra: readonly string[] = []) {
  const lab = await withServer(1, extra)
  const { cluster } = lab
  expectSuccess(
    await cluster.trib(
      'add-node',
      cluster.address(3),
      cluster.address(0),
      '--replica',
      '--master-id',
      cluster.ids[1]!,
      '--yes',
    ),
  )
  const [target, replica] = [cluster.nodes[1]!, cluster.nodes[3]!]
  await until('the replica is online', async () => (await target.text('info', 'replication')).includes('state=online'))
  await until('the link is up', async () =>
    (await replica.text('info', 'replication')).includes('master_link_status:up'),
  )
  return { ...lab, target, replica }
}

async function cutLink(primary: TestNode, replica: TestNode): Promise<void> {
  await replica.call('config', 'set', 'masteruser', 'nobody', 'masterauth', 'wrong')
  await primary.call('client', 'kill', 'type', 'replica')
}

/** 3,000 keys are on their way to the target when its replica stops hearing from it. */
async function cutInTheMiddle(kind: 'import' | 'reshard' | 'reshard by MIGRATE') {
  const lab = await withReplica()
  const { cluster, server, from, target, replica } = lab
  const names = Array.from({ length: 3000 }, (_, i) => (kind === 'import' ? `{c}${i}` : `{b}${i}`))
  if (kind === 'reshard') names.splice(0, Infinity, ...namesIn(2000, 3000))
  await fill(kind === 'import' ? server : cluster.nodes[0]!, names, 'value')
  const move = [
    'reshard',
    cluster.address(0),
    '--to',
    cluster.ids[1]!,
    '--ranges',
    ...(kind === 'reshard' ? ['0-1999'] : ['3300', '--pipeline', '50']),
  ]
  const running = new ImportProcess(
    [...(kind === 'import' ? from : move), '--yes', '--throttle', '600'],
    cluster.journalFolder,
  )
  await until('keys arrive', async () => (await sizesOf(replica))[0]! > 300)
  await cutLink(target, replica)
  await running.says('If a failover loses them')
  return { ...lab, running, folder: /loses them: slotscope trib restore \S+ (\S+)/.exec(running.output)![1]! }
}

describe.skipIf(isKindMissing('redis-7.4', 'keys that no replica has yet'))(
  'a target whose replica does not keep up',
  () => {
    it.each(['import', 'reshard', 'reshard by MIGRATE'] as const)(
      'gets no more keys of %s until it does',
      async (kind) => {
        const { running, folder, target, replica } = await cutInTheMiddle(kind)
        await running.says('keeps up with it')
        expect((await sizesOf(target))[0]).toBeLessThan(2500)
        await replica.call('config', 'set', 'masteruser', '', 'masterauth', '')
        expect([await running.end(), running.output]).toEqual([0, expect.stringContaining('[OK] Verified')])
        expect([await sizesOf(target, replica), existsSync(folder)]).toEqual([[3000, 3000], false])
      },
    )

    it('has its last keys saved, so that a failover loses none', async () => {
      const { cluster, running, folder, replica, server } = await cutInTheMiddle('import')
      await replica.call('cluster', 'failover', 'takeover')
      expect([await running.end(), running.output]).toEqual([
        1,
        expect.stringMatching(/was replaced by its replica.*Its last keys are saved/s),
      ])
      await until('all know the new primary', async () => (await cluster.trib('check', cluster.address(0))).code === 0)
      expectSuccess(await cluster.trib('restore', cluster.address(0), folder))
      expectSuccess(await cluster.trib('resume', running.operation!))
      expect(await sizesOf(replica, server)).toEqual([3000, 0])
    })

    it('has them saved while the mover waits for its throttle', async () => {
      const { cluster, server, from, replica } = await withReplica()
      await fill(
        server,
        Array.from({ length: 3000 }, (_, i) => `{c}${i}`),
        'value',
      )
      await replica.call('client', 'pause', 60_000, 'write')
      const running = new ImportProcess([...from, '--yes', '--throttle', '2'], cluster.journalFolder)
      await running.says('If a failover loses them')
      expect(running.output).toContain(`so ${3000 - (await sizesOf(server))[0]!} of them are saved`)
    })

    it('is not called verified after a forced failover to it', async () => {
      const { cluster, target, replica } = await withReplica()
      await target.call('set', 'c', 'old')
      await target.call('wait', 1, 5000)
      await cutLink(target, replica)
      await target.call('set', 'c', 'new')
      const { code, stdout } = await cluster.trib('failover', cluster.address(3), '--force', '--yes')
      expect([code, stdout]).toEqual([
        0,
        expect.stringMatching(/Writes that it has missed will be lost.*Not fully verified/s),
      ])
    })

    it('is not called verified if the link was down from the start', async () => {
      const { cluster, server, from, target, replica } = await withReplica()
      await cutLink(target, replica)
      await fill(server, ['c'], 'value')
      const { code, stdout } = await cluster.trib(...from)
      expect([code, stdout]).toEqual([
        0,
        expect.stringMatching(/No replica of \S+ has its last keys yet.*Not fully verified/s),
      ])
    })

    it('is not sent a key that would stop it until its replica takes over', async () => {
      const { cluster, server, from, target } = await withReplica(['--cluster-node-timeout', '2000'])
      await Promise.all([server.call('setrange', '{c}big', 40_000_000, 'x'), server.call('set', 'c', 'small')])
      const { code, stderr } = await cluster.trib(...from)
      expect([code, stderr, await sizesOf(server, target)]).toEqual([
        1,
        expect.stringContaining('Key "{c}big"'),
        [1, 1],
      ])
      expectSuccess(await cluster.trib('resume', /trib resume (\S+)/.exec(stderr)![1]!, '--move-big-keys'))
      expect([await sizesOf(server, target), await slotsAt(target)]).toEqual([[0, 2], '5461-10922'])
    })
  },
)
