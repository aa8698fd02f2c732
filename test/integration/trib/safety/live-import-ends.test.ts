import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { startNode, untilClusterOk } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { CLUSTER_ARGUMENTS } from '../trib-cluster.ts'
import { withServer } from './import-lab.ts'
import { expectSuccess } from './move-lab.ts'

const library = (answer: string): string =>
  `#!lua name=app\nredis.register_function('app', function() return '${answer}' end)`
const operationOf = ({ stdout }: { stdout: string }): string => /trib rollback (\S+)/.exec(stdout)![1]!

describe.skipIf(isKindMissing('redis-7.4', 'the ends of a live import'))('a live import', () => {
  it('brings the functions of its source to each primary', async () => {
    const { cluster, server, from } = await withServer()
    await server.call('function', 'load', library('source'))
    expectSuccess(await cluster.trib(...from, '--live', '--yes'))
    expect(await Promise.all(cluster.nodes.map((node) => node.call('fcall', 'app', 0)))).toEqual([
      'source',
      'source',
      'source',
    ])
  })

  it('puts back the function library that it has replaced when it is rolled back', async () => {
    const { cluster, server, from } = await withServer()
    for (const node of cluster.nodes) await node.call('function', 'load', library('cluster'))
    await server.call('function', 'load', library('source'))
    const answers = (): Promise<unknown[]> => Promise.all(cluster.nodes.map((node) => node.call('fcall', 'app', 0)))
    const imported = await cluster.trib(...from, '--live', '--replace', '--yes')
    expect(await answers()).toEqual(['source', 'source', 'source'])
    expectSuccess(await cluster.trib('rollback', operationOf(imported), '--yes'))
    expect(await answers()).toEqual(['cluster', 'cluster', 'cluster'])
  })

  it('says that --copy changes nothing', async () => {
    const { cluster, from } = await withServer()
    expect((await cluster.trib(...from, '--live', '--copy', '--dry-run')).stdout).toContain('--copy changes nothing')
  })

  it('leaves its other function libraries to the clients of the cluster', async () => {
    const { cluster, server, from } = await withServer()
    for (const node of [server, cluster.nodes[0]!]) await node.call('function', 'load', library('shared'))
    expectSuccess(await cluster.trib('rollback', operationOf(await cluster.trib(...from, '--live', '--yes')), '--yes'))
    expect(await cluster.nodes[0]!.call('fcall', 'app', 0)).toBe('shared')
  })

  it('saves its copy of a library before it takes other code from a source that was away', async () => {
    const { cluster, server, live } = await withServer()
    await server.call('function', 'load', library('newer'))
    const running = live()
    await running.says('now follows')
    await running.end('SIGINT')
    await server.call('function', 'load', 'replace', library('older'))
    const { stdout } = await cluster.trib('resume', running.operation!, '--yes')
    expectSuccess(
      await cluster.trib(
        'restore',
        cluster.address(0),
        /copy is saved in (\S+),/.exec(stdout)![1]!,
        '--replace',
        '--yes',
      ),
    )
    expect(await cluster.nodes[0]!.call('fcall', 'app', 0)).toBe('newer')
  })

  it('names its copy of a library that the source has lost while it was stopped', async () => {
    const { cluster, server, live } = await withServer()
    await server.call('function', 'load', library('copied'))
    const running = live()
    await running.says('now follows')
    await running.end('SIGINT')
    await server.call('function', 'delete', 'app')
    expect((await cluster.trib('resume', running.operation!, '--yes')).stdout).toContain(
      'no longer has function library app',
    )
  })

  it.each([false, true])(
    'names a changed copy that stays although the source has deleted its key (updated before: %s)',
    async (isUpdated) => {
      const { cluster, server, live } = await withServer()
      await server.call('pfadd', '{b}', 1, 2, 3)
      const running = live()
      await running.says('now follows')
      await cluster.nodes[0]!.call('pfcount', '{b}')
      if (isUpdated) await server.call('pfadd', '{b}', 4).then(() => running.says('no switch-over until'))
      await server.call('del', '{b}')
      await running.says('They stay there: {b}')
      await running.end('SIGINT')
      expect((await cluster.trib('resume', running.operation!, '--yes')).stdout).toContain('Not fully verified')
    },
  )

  it('is not called verified if a node has come back with keys that were deleted', async () => {
    const { cluster, server, live } = await withServer()
    const owner = cluster.nodes[0]!
    await server.call('mset', '{b}1', 1, '{b}2', 2)
    const running = live()
    await running.says('now follows')
    await owner.call('save')
    await server.call('del', '{b}2')
    await until('the copy is gone', async () => (await owner.call('dbsize')) === 1)
    await owner.crash()
    const again = await startNode(owner.kind, owner.port, CLUSTER_ARGUMENTS, owner.folder)
    onTestFinished(() => again.stop())
    await untilClusterOk([again, ...cluster.nodes.slice(1)])
    running.answer('yes')
    expect([await running.end(), running.output]).toEqual([
      0,
      expect.stringMatching(/keys that were deleted may be back.*Not fully verified/s),
    ])
  })

  it('is not called verified if this user cannot see that databases were swapped', async () => {
    const { server, live } = await withServer()
    for (const command of [
      ['select', 1],
      ['set', 'b', 'newer'],
      ['select', 0],
      ['set', 'b', 'older'],
      ['acl', 'setuser', 'default', '-info'],
    ])
      await server.call(...command)
    const running = live()
    await running.says('now follows')
    expect(running.output).toContain('would not notice SWAPDB')
    await server.call('swapdb', 0, 1)
    running.answer('yes')
    expect([await running.end(), running.output]).toEqual([0, expect.stringContaining('Not fully verified')])
  })

  it('saves its copies before a rollback to a source that was emptied and used again', async () => {
    const { cluster, server, from } = await withServer()
    await server.call('set', 'b', 'production')
    const operation = operationOf(await cluster.trib(...from, '--live', '--yes'))
    for (const command of [['config', 'set', 'min-replicas-to-write', 0], ['flushall'], ['set', 'b', 'staging']])
      await server.call(...command)
    const { stdout } = await cluster.trib('rollback', operation, '--yes')
    expectSuccess(
      await cluster.trib(.../To bring them back: slotscope trib (.*)/.exec(stdout)![1]!.split(' '), '--yes'),
    )
    expect(await cluster.nodes[0]!.call('get', 'b')).toBe('production')
  })

  it('leaves a copy that a client has renewed when it is rolled back', async () => {
    const { cluster, server, from } = await withServer()
    for (const key of ['{b}renewed', '{b}same']) await server.call('set', key, 'value', 'ex', 3600)
    const operation = operationOf(await cluster.trib(...from, '--live', '--yes'))
    await cluster.nodes[0]!.call('persist', '{b}renewed')
    expectSuccess(await cluster.trib('rollback', operation, '--yes'))
    expect(await cluster.nodes[0]!.call('keys', '*')).toEqual(['{b}renewed'])
  })

  it('saves the copies of keys that are written anew after a flush, and a resume still says so', async () => {
    const { cluster, server, live } = await withServer()
    await server.call('set', 'b', 'old')
    const running = live()
    await running.says('now follows')
    await server.call('eval', 'redis.call("flushdb") redis.call("set", "b", "new")', 0)
    await running.says('may have lost writes')
    await running.end('SIGINT')
    expect(running.output).toContain('They may be newer, so they are saved')
    expect((await cluster.trib('resume', running.operation!, '--yes')).stdout).toMatch(
      /may have lost writes.*Not fully verified/s,
    )
  })

  it('saves what clients have written to a copy, each time that it overwrites it', async () => {
    const { cluster, server, live } = await withServer()
    const owner = cluster.nodes[0]!
    await server.call('set', 'b', 'source')
    const running = live('--replace')
    await running.says('now follows')
    for (const round of [1, 2]) {
      await owner.call('set', 'b', `client ${round}`)
      await server.call('set', 'b', `source ${round}`)
      await until('the copy follows', async () => (await owner.call('get', 'b')) === `source ${round}`)
    }
    running.answer('yes')
    expect(await running.end()).toBe(0)
    const aside = join(cluster.journalFolder, 'slotscope', 'trib', 'aside')
    const saved: unknown[] = []
    for (const name of readdirSync(aside).sort()) {
      expect(running.output).toContain(`saved in ${join(aside, name)}\n`)
      expectSuccess(await cluster.trib('restore', cluster.address(0), join(aside, name), '--replace', '--yes'))
      saved.push(await owner.call('get', 'b'))
    }
    expect(saved).toEqual(['client 1', 'client 2'])
  })

  it.each([[[0, 1]], [[1, 0]]])('of two databases leaves the source open after both rollbacks (%j)', async (order) => {
    const { cluster, server, from } = await withServer()
    await Promise.all([server.call('mset', 'a', 1, 'b', 2), server.call('move', 'b', 1)])
    const operations: string[] = []
    for (const database of ['0', '1'])
      operations.push(operationOf(await cluster.trib(...from, '--live', '--yes', '--from-db', database)))
    for (const index of order) {
      const { stdout } = await cluster.trib('rollback', operations[index]!, '--yes')
      expect(stdout.includes('takes writes again')).toBe(
        await server.call('set', 'c', 3).then(
          () => true,
          () => false,
        ),
      )
    }
    expect(await server.call('get', 'c')).toBe('3')
  })

  it('is not called verified while its source takes writes', async () => {
    const { cluster, server, from } = await withServer()
    await Promise.all([server.call('set', 'b', 'value'), server.call('acl', 'setuser', 'default', '-config')])
    const { code, stdout } = await cluster.trib(...from, '--live', '--yes')
    expect([code, stdout]).toEqual([0, expect.stringMatching(/cannot be kept from taking writes.*Not fully verified/s)])
  })
})
