import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { freePorts } from '../../../tools/support/free-ports.ts'
import { startNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { ImportProcess } from '../live-import/import-process.ts'
import type { TribCluster } from '../trib-cluster.ts'
import { fill, leaveRoom, noise, numberIn, withServer } from './import-lab.ts'
import { namesIn, sizesOf, slotsAt, threePrimaries, writeMixed } from './filled-cluster.ts'
import { expectSuccess, openSlots } from './move-lab.ts'

const WHAT = 'keys that trib could cost on the side'

async function followAdvice(cluster: TribCluster, output: string): Promise<void> {
  for (const command of /former values back: (.+)/.exec(output)![1]!.split(' && '))
    expectSuccess(await cluster.trib(...command.split(' ').slice(2)))
}

describe.skipIf(isKindMissing('redis-7.4', WHAT))('an import', () => {
  it.each(['--yes', '--copy', '--live --yes'])('with --replace %s saves what it overwrites', async (options) => {
    const { cluster, server, from } = await withServer()
    await Promise.all([cluster.nodes[0]!.call('set', 'b', 'former'), server.call('set', 'b', 'imported')])
    const { stdout } = await cluster.trib(...from, '--replace', ...options.split(' '))
    expect([stdout, await cluster.nodes[0]!.text('get', 'b')]).toEqual([
      expect.stringContaining('has about 1 key of'),
      'imported',
    ])
    await followAdvice(cluster, stdout)
    expect(await cluster.nodes[0]!.text('get', 'b')).toBe('former')
  })

  it('is not rolled back into a server that would evict for it, and says what the cluster has lost', async () => {
    const { cluster, server, from } = await withServer()
    await fill(server, namesIn(16_384, 6000), noise(1000))
    const importing = new ImportProcess([...from, '--throttle', '2000'], cluster.journalFolder)
    await until('half of the keys have moved', async () => (await cluster.keyTotal()) > 3000)
    await importing.end('SIGINT')
    await leaveRoom(server, 1_500_000)
    expect(await cluster.trib('rollback', importing.operation!)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('would evict keys'),
    })
    expect([await numberIn(server, 'evicted_keys'), (await cluster.keyTotal()) + (await sizesOf(server))[0]!]).toEqual([
      0, 6000,
    ])

    const [lostCount] = await sizesOf(cluster.nodes[0]!)
    await Promise.all([server.call('config', 'set', 'maxmemory', 0), cluster.nodes[0]!.call('flushall')])
    const { stdout } = await cluster.trib('rollback', importing.operation!)
    expect(stdout).toContain(`nor the cluster has ${lostCount} keys that the import had moved`)
    expect(stdout).not.toContain('[OK]')
  })

  describe('that is live', () => {
    it('does not make its source evict', async () => {
      const { cluster, server, live } = await withServer()
      await fill(server, namesIn(16_384, 600), noise(20_000))
      await leaveRoom(server, 2_000_000)
      expect([await live('--yes').end(), await numberIn(server, 'evicted_keys'), await cluster.keyTotal()]).toEqual([
        0, 0, 600,
      ])
    })

    it('stops before changes that it follows make the cluster evict', async () => {
      const { cluster, server, live } = await withServer()
      for (const node of cluster.nodes) await leaveRoom(node, 2_000_000, 'volatile-lru')
      const importing = live()
      await importing.says('now follows')
      await fill(server, namesIn(16_384, 9000), noise(1000), 'ex', 3600)
      expect([await importing.end(), importing.output]).toEqual([1, expect.stringContaining('would evict keys')])
      expect(await Promise.all(cluster.nodes.map((node) => numberIn(node, 'evicted_keys')))).toEqual([0, 0, 0])
    })

    it('copies keys with an expiry again that a node has lost', async () => {
      const { cluster, server, live } = await withServer()
      await fill(server, namesIn(16_384, 300), 'value', 'ex', 3600)
      const importing = live()
      await importing.says('now follows')
      await cluster.nodes[1]!.call('flushall')
      importing.answer('yes')
      expect([await importing.end(), await cluster.keyTotal()], importing.output).toEqual([0, 300])
    })

    it('keeps the last copies if the source was emptied while it was stopped, until it is resumed once more', async () => {
      const { cluster, server, live } = await withServer()
      await fill(server, namesIn(16_384, 300), 'value', 'ex', 3600)
      const importing = live()
      await importing.says('now follows')
      await importing.end('SIGINT')
      await server.call('flushall')
      expect(await cluster.trib('resume', importing.operation!, '--yes')).toMatchObject({
        code: 1,
        stderr: expect.stringContaining('copies of 300, which may be the last ones'),
      })
      expect(await cluster.keyTotal()).toBe(300)
      expect(await cluster.trib('resume', importing.operation!, '--yes')).toMatchObject({
        code: 0,
        stdout: expect.stringContaining('no longer has are saved in'),
      })
    })
  })
})

describe.skipIf(isKindMissing('redis-7.4', WHAT))('a change of a cluster', () => {
  const reshard = (cluster: TribCluster, ...more: string[]) => [
    'reshard',
    cluster.address(0),
    '--to',
    cluster.ids[1]!,
    '--ranges',
    '0-1999',
    '--yes',
    ...more,
  ]

  it('evicts nothing for the packets that announce slots, even where it may', async () => {
    const { cluster, source, target } = await threePrimaries('redis-7.4')
    await Promise.all([
      writeMixed(source, namesIn(2000, 100)),
      fill(
        target,
        Array.from({ length: 2000 }, (_, i) => `{c}${i}`),
        noise(1000),
      ),
    ])
    await leaveRoom(target, 1_200_000)
    expectSuccess(await cluster.trib(...reshard(cluster, '--allow-eviction')))
    expect([await numberIn(target, 'evicted_keys'), await sizesOf(target)]).toEqual([0, [2100]])
  })

  it('warns of another shard that is full, and does not say OK if that evicts', async () => {
    const { cluster, source } = await threePrimaries('redis-7.4')
    const other = cluster.nodes[2]!
    await Promise.all([
      writeMixed(source, namesIn(2000, 2000)),
      fill(
        other,
        Array.from({ length: 1000 }, (_, i) => `{a}${i}`),
        noise(1000),
      ),
    ])
    await leaveRoom(other, 300_000)
    const moving = new ImportProcess(reshard(cluster, '--throttle', '1500'), cluster.journalFolder)
    await moving.says('Moving slot 0 from 127')
    await fill(
      other,
      Array.from({ length: 600 }, (_, i) => `{a}more${i}`),
      noise(1000),
    )
    expect(await moving.end()).toBe(0)
    expect(moving.output).toMatch(
      new RegExp(
        `${cluster.address(2)} is full.*${cluster.address(2)} has evicted \\d+ keys meanwhile.*Not fully verified`,
        's',
      ),
    )
  })

  it('warns of a full target also if the plan is refused', async () => {
    const { cluster, source, target } = await threePrimaries('redis-7.4')
    await fill(source, namesIn(2000, 2000), noise(1000))
    await leaveRoom(target, 300_000)
    const { code, stdout, stderr } = await cluster.trib(...reshard(cluster, '--dry-run'))
    expect([code, stdout + stderr]).toEqual([1, expect.stringContaining(`${cluster.address(1)} is full`)])
  })

  it('opens no slot with a key that the user may not access', async () => {
    const { cluster, source } = await threePrimaries('redis-7.4')
    await writeMixed(source, [...namesIn(2000, 500), ...namesIn(2000, 1, 'other')])
    for (const node of cluster.nodes)
      await node.call('acl', 'setuser', 'some', 'on', '>secret', '~key:*', '&*', '+@all')
    expect(await cluster.trib(...reshard(cluster, '--user', 'some', '-a', 'secret'))).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('may not access the key other:'),
    })
    expect([await openSlots(cluster.nodes), await slotsAt(source)]).toEqual([[], '0-5460'])
  })

  it.for(['redis-server', 'redis-8.8', 'valkey-9'] as const)(
    'opens no slot on %s for a user who may only read or only write its keys',
    async (kind, { skip }) => {
      skip(isKindMissing(kind, 'key patterns'))
      const { cluster, source } = await threePrimaries(kind)
      await fill(source, namesIn(2000, 50), 'value')
      const moveWith = async (...patterns: string[]) => {
        for (const node of cluster.nodes)
          await node.call('acl', 'setuser', 'some', 'reset', 'on', '>secret', ...patterns, '&*', '+@all')
        return cluster.trib(...reshard(cluster, '--migration', 'keys', '--user', 'some', '-a', 'secret'))
      }
      for (const pattern of ['%R~*', '%W~*', '~s*'])
        expect(await moveWith(pattern), pattern).toMatchObject({
          code: 1,
          stderr: expect.stringContaining('may not access the key key:'),
        })
      expect([await openSlots(cluster.nodes), await slotsAt(source)]).toEqual([[], '0-5460'])
      expectSuccess(await moveWith('%RW~*'))
      expect(await source.call('dbsize')).toBe(0)
    },
  )

  it.for(['redis-6.2', 'redis-8.8'] as const)(
    'opens no slot on %s for a user with a key pattern who may not run PTTL',
    async (kind, { skip }) => {
      skip(isKindMissing(kind, 'key patterns'))
      const { cluster, source } = await threePrimaries(kind)
      await fill(source, namesIn(2000, 50), 'value')
      for (const node of cluster.nodes)
        await node.call('acl', 'setuser', 'some', 'on', '>secret', '~other:*', '+@all', '-pttl', '-pexpire')
      expect(
        await cluster.trib(...reshard(cluster, '--migration', 'keys', '--user', 'some', '-a', 'secret')),
      ).toMatchObject({
        code: 1,
        stderr: expect.stringContaining('may not access the key key:'),
      })
      expect([await openSlots(cluster.nodes), await slotsAt(source)]).toEqual([[], '0-5460'])
    },
  )

  it('opens no slot for a user who may not run RESTORE-ASKING', async () => {
    const { cluster, source } = await threePrimaries('redis-7.4')
    await writeMixed(source, namesIn(2000, 500))
    for (const node of cluster.nodes) await node.call('acl', 'setuser', 'default', '-restore-asking')
    expect(await cluster.trib(...reshard(cluster))).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('may not run RESTORE-ASKING'),
    })
    expect([await openSlots(cluster.nodes), await slotsAt(source)]).toEqual([[], '0-5460'])
  })

  it('keeps a replica that has the only copies, which may take over', async () => {
    const { cluster, source } = await threePrimaries('redis-7.4', 1)
    const replica = cluster.nodes[3]!
    await writeMixed(source, namesIn(2000, 300))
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
    await source.call('flushall')
    const { code, stderr } = await cluster.trib('del-node', cluster.address(0), cluster.ids[3]!)
    expect([code, stderr, await sizesOf(replica)]).toEqual([
      1,
      expect.stringContaining('may be the only copies'),
      [300],
    ])
    expect((await cluster.trib('resume')).stdout).toContain('No operation was interrupted')
    expectSuccess(await cluster.trib('failover', cluster.address(3), '--takeover', '--yes'))
    expect([await sizesOf(replica), await slotsAt(replica)]).toEqual([[300], '0-5460'])
  })

  it('gives back all former values of a restore that took two attempts', async () => {
    const { cluster, source } = await threePrimaries('redis-7.4')
    const [names, folder] = [namesIn(5000, 3000), join(cluster.journalFolder, 'backup')]
    await fill(source, names, 'saved')
    expectSuccess(await cluster.trib('backup', cluster.address(0), folder))
    await fill(source, names, 'former')
    const restoring = new ImportProcess(
      ['restore', cluster.address(0), folder, '--replace', '--throttle', '1500'],
      cluster.journalFolder,
    )
    await restoring.says('are saved in')
    await restoring.end('SIGINT')
    await followAdvice(cluster, (await cluster.trib('resume', restoring.operation!)).stdout)
    expect(new Set(await Promise.all(names.map((name) => source.text('get', name))))).toEqual(new Set(['former']))
  })
})

describe.skipIf((['redis-7.2', 'redis-8.8', 'valkey-9'] as const).some((kind) => isKindMissing(kind, WHAT)))(
  'a node that is to be a replica',
  () => {
    it('is refused if it would follow a newer receiver of its last slot, until the advice is followed', async () => {
      const { cluster, source, target } = await threePrimaries(['redis-7.2', 'redis-8.8'])
      await source.call('set', 'b', 'value')
      const draining = ['reshard', cluster.address(0), '--to', cluster.ids[1]!, '--ranges', '0-5460', '--yes']
      expect(await cluster.trib(...draining)).toMatchObject({
        code: 1,
        stderr: expect.stringContaining('too old to sync'),
      })
      await source.call('config', 'set', 'cluster-allow-replica-migration', 'no')
      expectSuccess(await cluster.trib(...draining))
      expect([await target.call('get', 'b'), await source.text('info', 'replication')]).toEqual([
        'value',
        expect.stringContaining('role:master'),
      ])
    })

    it('is refused if it is too old for its primary', async () => {
      const { cluster } = await threePrimaries(['redis-8.8', 'redis-8.8', 'redis-8.8', 'redis-7.2'], 1)
      expect(
        await cluster.trib('add-node', cluster.address(3), cluster.address(0), '--replica', '--yes'),
      ).toMatchObject({ code: 1, stderr: expect.stringContaining('too old to sync') })
    })

    it('is refused if it lacks a database, and so is a new shard', async () => {
      const { cluster } = await threePrimaries('valkey-9', 0, ['--cluster-databases', '4'])
      await Promise.all([cluster.nodes[0]!.call('select', 3), writeMixed(cluster.nodes[0]!, namesIn(5000, 100))])
      const newcomer = await startNode('valkey-9', (await freePorts(1))[0]!, ['--cluster-enabled', 'yes'])
      onTestFinished(() => newcomer.stop())
      const address = `127.0.0.1:${newcomer.port}`
      for (const args of [
        ['add-node', address, cluster.address(0), '--replica', '--master-id', cluster.ids[0]!],
        ['grow', cluster.address(0), address],
      ]) {
        expect(await cluster.trib(...args, '--dry-run')).toMatchObject({
          code: 1,
          stderr: expect.stringContaining('has no such database'),
        })
      }
    })
  },
)
