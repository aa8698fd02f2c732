import { describe, expect, it, onTestFinished } from 'vitest'
import { startNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { ImportProcess } from '../live-import/import-process.ts'
import { CLUSTER_ARGUMENTS } from '../trib-cluster.ts'
import { threePrimaries } from './filled-cluster.ts'
import { withServer } from './import-lab.ts'
import { expectSuccess, fillSlots } from './move-lab.ts'

const WHAT = 'what each node has for itself'
const library = (answer: string): string =>
  `#!lua name=app\nredis.register_function('app', function() return '${answer}' end)`

describe.skipIf(isKindMissing('redis-8.8', WHAT))('a function library', () => {
  it('keeps the code that is deployed at the target during a move', async () => {
    const { cluster, source, target } = await threePrimaries('redis-8.8', 0, ['--rdb-key-save-delay', '20000'])
    for (const node of cluster.nodes) await node.call('function', 'load', library('old'))
    await fillSlots(
      source,
      Array.from({ length: 100 }, (_, slot) => slot),
      1,
    )
    const moving = cluster.trib('reshard', cluster.address(0), '--to', cluster.ids[1]!, '--ranges', '0-999', '--yes')
    await until('a slot has moved', async () => Number(await target.call('dbsize')) > 0, 30_000)
    await target.call('function', 'load', 'replace', library('new'))
    expectSuccess(await moving)
    expect([await target.call('fcall', 'app', 0), await target.call('cluster', 'migration', 'status', 'all')]).toEqual([
      'new',
      [],
    ])
  })

  it('is saved if it is loaded at a primary while that is drained', async () => {
    const { cluster, source, target } = await threePrimaries('redis-8.8', 0, ['--repl-diskless-sync-delay', '0'])
    await fillSlots(source, [0, 1, 2, 3], 100)
    const moving = cluster.trib(
      'reshard',
      cluster.address(0),
      '--to',
      cluster.ids[1]!,
      '--ranges',
      '0-5460',
      '--throttle',
      '100',
      '--yes',
    )
    await until('a key has moved', async () => Number(await target.call('dbsize')) > 0, 30_000)
    await source.call('function', 'load', library('late'))
    expectSuccess(
      await cluster.trib('restore', cluster.address(1), /restore HOST:PORT (\S+)/.exec((await moving).stdout)![1]!),
    )
    expect(await target.call('fcall', 'app', 0)).toBe('late')
  })

  it('is warned of where an atomic migration is asked for', async () => {
    const { cluster } = await threePrimaries('redis-8.8')
    for (const node of cluster.nodes) await node.call('function', 'load', library('old'))
    const moved = await cluster.trib(
      'reshard',
      cluster.address(0),
      '--to',
      cluster.ids[1]!,
      '--ranges',
      '0',
      '--migration',
      'atomic',
      '--yes',
    )
    expect(moved).toMatchObject({ code: 0, stdout: expect.stringContaining('in place of any code') })
  })
})

describe.skipIf(isKindMissing('redis-7.4', WHAT))('an AOF', () => {
  async function withReplicas() {
    const { cluster } = await threePrimaries('redis-7.4', 3, ['--repl-diskless-sync-delay', '0'])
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
    return cluster
  }

  it('is missed at a replica that is to take over', async () => {
    const cluster = await withReplicas()
    await cluster.nodes[0]!.call('config', 'set', 'appendonly', 'yes')
    expect((await cluster.trib('failover', cluster.address(3), '--dry-run')).stdout).toContain(
      `${cluster.address(3)} keeps no AOF file`,
    )
  })

  it('is named if only a replica that leaves has one', async () => {
    const cluster = await withReplicas()
    const plan = async (): Promise<string> =>
      (await cluster.trib('del-node', cluster.address(0), cluster.ids[3]!, '--dry-run')).stdout
    expect(await plan()).not.toContain('only node of its shard')
    await cluster.nodes[3]!.call('config', 'set', 'appendonly', 'yes')
    expect(await plan()).toContain('only node of its shard that keeps an AOF file')
  })

  it('is missed in a cluster that imports keys, like the users of their source', async () => {
    const { cluster, server, from } = await withServer()
    await server.call('config', 'set', 'appendonly', 'yes')
    await server.call('acl', 'setuser', 'app', 'on', '>secret', '~app:*', '+@read')
    expect((await cluster.trib(...from, '--dry-run')).stdout).toMatch(/keeps no AOF file[^]*ACL users differ.*: app\./)
  })

  it('is missed at a node that comes back without it', async () => {
    const cluster = await withReplicas()
    for (const node of cluster.nodes) await node.call('config', 'set', 'appendonly', 'yes')
    const restarting = new ImportProcess(['restart', cluster.address(0), '--yes'], cluster.journalFolder)
    await restarting.says(' now. The next step')
    const replica = cluster.nodes.find(({ port }) => restarting.output.includes(`Restart 127.0.0.1:${port} now`))!
    await replica.crash()
    const again = await startNode(replica.kind, replica.port, CLUSTER_ARGUMENTS, replica.folder)
    onTestFinished(() => again.stop())
    await until('it goes on', () => restarting.output.split(' now. The next step').length > 2, 60_000)
    expect(restarting.output).toContain('has kept no AOF file since its restart')
  })
})
