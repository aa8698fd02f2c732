import { readFileSync, writeFileSync } from 'node:fs'
import { describe, expect, it, onTestFinished } from 'vitest'
import { freePorts } from '../../../tools/support/free-ports.ts'
import { startNode, type TestNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { startSentinel } from '../../engine/sentinel/real-sentinel.ts'
import type { TribCluster } from '../trib-cluster.ts'
import { withServer } from './import-lab.ts'
import { expectSuccess, forgetEnd } from './move-lab.ts'

const KIND = 'redis-7.4'

async function startServer(...args: string[]): Promise<TestNode> {
  const server = await startNode(KIND, (await freePorts(1))[0]!, ['--save', '', ...args])
  onTestFinished(() => server.stop())
  return server
}

/** @returns the operation's name */
async function importLive(cluster: TribCluster, ...source: string[]): Promise<string> {
  const finished = await cluster.trib('import', cluster.address(0), ...source, '--live', '--yes')
  expectSuccess(finished)
  return /trib rollback (\S+)/.exec(finished.stdout)![1]!
}

describe.skipIf(isKindMissing(KIND, 'imports from several sources'))('the rollback of a live import', () => {
  /** The second server has a key of the same name and value, whose first copy is deleted to make way. */
  async function afterFirstImport() {
    const { cluster, server } = await withServer()
    const [owner, second] = [cluster.nodes[0]!, await startServer()]
    await Promise.all([server.call('mset', '{b}schema', 7, '{b}first', 1), second.call('set', '{b}schema', 7)])
    const operation = await importLive(cluster, '--from', `127.0.0.1:${server.port}`)
    await owner.call('del', '{b}schema')
    return { cluster, owner, operation, fromSecond: ['--from', `127.0.0.1:${second.port}`] }
  }

  it('leaves the equal key of a later one', async () => {
    const { cluster, owner, operation, fromSecond } = await afterFirstImport()
    await importLive(cluster, ...fromSecond)
    expectSuccess(await cluster.trib('rollback', operation, '--yes'))
    expect(await owner.call('keys', '*')).toEqual(['{b}schema'])
  })

  it('is not fully verified after an import that keeps no record', async () => {
    const { cluster, operation, fromSecond } = await afterFirstImport()
    expectSuccess(await cluster.trib('import', cluster.address(0), ...fromSecond, '--yes'))
    const { stdout, stderr } = await cluster.trib('rollback', operation, '--yes')
    expect(stdout + stderr).toMatch(/has brought keys since[^]*Not fully verified/)
  })

  it('tells two deployments apart whose groups have the same name', async () => {
    const { cluster, server } = await withServer()
    const operations: string[] = []
    for (const [i, primary] of [server, await startServer()].entries()) {
      const [port] = await freePorts(1)
      const sentinel = await startSentinel(KIND, port!, [`sentinel monitor mymaster 127.0.0.1 ${primary.port} 1`])
      onTestFinished(() => sentinel.remove())
      await primary.call('set', `{b}${i}`, 'value')
      operations.push(await importLive(cluster, '--from-sentinel', `127.0.0.1:${port}`))
    }
    expectSuccess(await cluster.trib('rollback', operations[0]!, '--yes'))
    expect([await cluster.nodes[0]!.call('keys', '*'), await server.call('set', 'later', 1)]).toEqual([['{b}1'], 'OK'])
  })
})

it.skipIf(isKindMissing(KIND, 'a replica without CONFIG'))(
  'a live import names a replica that it cannot keep from taking writes',
  async () => {
    const { cluster, server, from } = await withServer()
    await server.call('config', 'set', 'repl-diskless-sync-delay', 0)
    const replica = await startServer('--replicaof', '127.0.0.1', String(server.port))
    await until(
      'it is in sync',
      async () => (await server.text('info', 'replication')).includes('state=online'),
      20_000,
    )
    await replica.call('acl', 'setuser', 'default', '-config|set')
    const { stdout, stderr } = await cluster.trib(...from, '--live', '--yes')
    expect([stdout + stderr, stdout + stderr]).toEqual([
      expect.stringContaining(`${replica.port} refuses CONFIG`),
      expect.stringContaining('Not fully verified'),
    ])
  },
)

it.skipIf(isKindMissing(KIND, 'two imports of one server'))(
  'a live import waits while another switches over at its source, and says whose lock it relies on',
  async () => {
    const { cluster, server, from, live } = await withServer()
    await server.call('set', '{b}', 'value')
    await server.call('client', 'setname', 'slotscope-trib:other')
    const waiting = live('--yes')
    await waiting.says('Another live import is switching over')
    expect(await server.text('info', 'commandstats')).not.toContain('client|pause')
    await server.call('client', 'setname', '')
    expect(await waiting.end()).toBe(0)
    expect((await cluster.trib(...from, '--from-db', '1', '--live', '--yes')).stdout).toContain(
      'Another live import keeps',
    )
  },
)

it.skipIf(isKindMissing(KIND, 'two imports of one server'))(
  'a resumed live import keeps its lock once another relies on it, and its rollback says so',
  async () => {
    const { cluster, server, from } = await withServer()
    await server.call('set', '{b}', 'value')
    const imported = await cluster.trib(...from, '--live', '--yes')
    const operation = /trib rollback (\S+)/.exec(imported.stdout)![1]!
    // As if it had been killed between its lock and its last words.
    const record = /This needs (\S+)\. /.exec(imported.stdout)![1]!
    writeFileSync(record, readFileSync(record, 'utf8').replace('["switched"]\n', ''))
    forgetEnd(cluster, operation)
    await importLive(cluster, '--from', `127.0.0.1:${server.port}`, '--from-db', '1')
    expect((await cluster.trib('resume', operation, '--yes')).stdout).toContain('go on refusing writes')
    expect((await cluster.trib('rollback', operation, '--yes')).stdout).toContain('Roll that one back as well')
    expect(await server.call('set', 'later', 1)).toBe('OK')
  },
)
