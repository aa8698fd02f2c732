import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { freePorts } from '../../../tools/support/free-ports.ts'
import { startNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { sizesOf, slotsAt, threePrimaries } from './filled-cluster.ts'
import { fill, withServer } from './import-lab.ts'
import { expectSuccess, openSlots } from './move-lab.ts'

const NAMES = Array.from({ length: 100 }, (_, i) => `{b}${i}`)
const isMissing = isKindMissing('redis-7.4', 'what a plan was made for')

describe.skipIf(isMissing)('a saved plan', () => {
  it('of an import runs neither with --copy nor on another cluster', async () => {
    const [{ cluster, server, from }, other] = await Promise.all([withServer(), threePrimaries('redis-7.4')])
    const plan = join(cluster.journalFolder, 'plan.json')
    await fill(server, NAMES, 'value')
    expectSuccess(await cluster.trib(...from, '--dry-run', '--plan-out', plan))
    const runs = [
      await cluster.trib(...from, '--copy', '--plan', plan, '--yes'),
      await cluster.trib('import', other.cluster.address(0), '--plan', plan, '--yes'),
    ]
    expect([runs.map(({ code }) => code), runs[1]!.stderr, await sizesOf(server)]).toEqual([
      [2, 1],
      expect.stringContaining('another cluster'),
      [100],
    ])
  })

  it('is only shown with --simulate, and says which options it does not use', async () => {
    const { cluster, source } = await threePrimaries('redis-7.4')
    const plan = join(cluster.journalFolder, 'plan.json')
    expectSuccess(
      await cluster.trib(
        'rebalance',
        cluster.address(0),
        '--weight',
        `${cluster.ids[0]!}=0`,
        '--dry-run',
        '--plan-out',
        plan,
      ),
    )
    const { stdout } = await cluster.trib(
      'rebalance',
      cluster.address(0),
      '--simulate',
      '--threshold',
      '5',
      '--plan',
      plan,
      '--yes',
    )
    expect([stdout, await slotsAt(source)]).toEqual([
      expect.stringContaining('These options change nothing: --threshold'),
      '0-5460',
    ])
  })

  it('removes no node after another has joined, and fails over no other shard', async () => {
    const { cluster, target } = await threePrimaries('redis-7.4', 2, ['--repl-diskless-sync-delay', '0'])
    const [removal, failover] = ['removal.json', 'failover.json'].map((name) => join(cluster.journalFolder, name)) as [
      string,
      string,
    ]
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
    expectSuccess(
      await cluster.trib('del-node', cluster.address(0), cluster.ids[3]!, '--dry-run', '--plan-out', removal),
    )
    expectSuccess(await cluster.trib('failover', cluster.address(3), '--dry-run', '--plan-out', failover))
    expectSuccess(await cluster.trib('add-node', cluster.address(4), cluster.address(0), '--yes'))
    expect(await cluster.trib('del-node', cluster.address(0), '--plan', removal, '--yes')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining(`${cluster.address(4)} has joined`),
    })
    await cluster.nodes[3]!.call('cluster', 'replicate', cluster.ids[1]!)
    expect(await cluster.trib('failover', cluster.address(3), '--plan', failover, '--yes')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining(`is a replica of ${cluster.address(1)} now`),
    })
    expect(await slotsAt(target)).not.toBe('')
  })

  it('of fix ends with 1 while other repairs are left', async () => {
    const { cluster, target } = await threePrimaries('redis-7.4')
    const plan = join(cluster.journalFolder, 'plan.json')
    for (const slot of [1, 2]) await target.call('cluster', 'setslot', slot, 'importing', cluster.ids[0]!)
    expect((await cluster.trib('fix', cluster.address(0), '--dry-run', '--plan-out', plan)).stdout).toContain(
      'has only the first repair',
    )
    expect([
      (await cluster.trib('fix', cluster.address(0), '--plan', plan, '--yes')).code,
      await openSlots([target]),
    ]).toEqual([1, [2]])
  })
})

describe.skipIf(isMissing)('what comes to a cluster', () => {
  it('a new primary gets a library that the first one lacks', async () => {
    const { cluster, target } = await threePrimaries('redis-7.4', 1)
    await target.call('function', 'load', "#!lua name=lib\nredis.register_function('one', function() return 1 end)")
    expectSuccess(await cluster.trib('add-node', cluster.address(3), cluster.address(0), '--yes'))
    expect(await cluster.nodes[3]!.text('function', 'list')).toContain('lib')
  })

  it('a new replica has its own library saved', async () => {
    const { cluster, source } = await threePrimaries('redis-7.4', 1)
    await cluster.nodes[3]!.call(
      'function',
      'load',
      "#!lua name=lib\nredis.register_function('one', function() return 1 end)",
    )
    const { stdout } = await cluster.trib('add-node', cluster.address(3), cluster.address(0), '--replica', '--yes')
    expectSuccess(await cluster.trib('restore', cluster.address(0), /restore HOST:PORT (\S+)/.exec(stdout)![1]!))
    expect(await source.text('function', 'list')).toContain('lib')
  })

  it('keys of a server on another host all arrive, after a copy of the first', async () => {
    const { cluster, source } = await threePrimaries('redis-7.4')
    const server = await startNode('redis-7.4', (await freePorts(1))[0]!, [
      '--save',
      '',
      '--bind',
      '127.0.0.1',
      '127.0.0.2',
    ])
    onTestFinished(() => server.stop())
    await fill(server, NAMES, 'value')
    expectSuccess(await cluster.trib('import', cluster.address(0), '--from', `127.0.0.2:${server.port}`))
    const stats = await server.text('info', 'commandstats')
    expect([
      await sizesOf(server, source),
      /cmdstat_migrate:calls=(\d+)/.exec(stats)?.[1],
      /cmdstat_del:calls=(\d+)/.exec(stats)?.[1],
    ]).toEqual([[0, 100], '100', '1'])
  })
})
