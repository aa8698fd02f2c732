import { describe, expect, it, onTestFinished } from 'vitest'
import { startNode, type ServerKind } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { ImportProcess } from '../live-import/import-process.ts'
import { itOn } from '../on-kinds.ts'
import { CLUSTER_ARGUMENTS } from '../trib-cluster.ts'
import { sizesOf, threePrimaries } from './filled-cluster.ts'
import { withServer } from './import-lab.ts'
import { expectSuccess, forgetEnd, unfinished } from './move-lab.ts'

const WHAT = 'nodes that were put to another use'
const NO_DELAY = ['--repl-diskless-sync-delay', '0']

async function withReplicas(kind: ServerKind, primaryIndexes: readonly number[], spareCount = 0) {
  const { cluster, source } = await threePrimaries(kind, primaryIndexes.length + spareCount, NO_DELAY)
  for (const i of primaryIndexes)
    expectSuccess(
      await cluster.trib(
        'add-node',
        cluster.address(3 + i),
        cluster.address(0),
        '--replica',
        '--master-id',
        cluster.ids[i]!,
        '--yes',
      ),
    )
  return { cluster, source }
}

itOn(
  ['redis-6.2', 'redis-7.4', 'valkey-9'],
  'a node of %s that was reset gets no slots while its cluster still knows it',
  async (kind) => {
    const { cluster, source } = await withReplicas(kind, [0], 2)
    await source.call('set', '{b}', 'value')
    const reused = cluster.nodes[3]!
    for (const args of [
      ['fix', cluster.address(3)],
      ['fix', cluster.address(3), '--fix-with-unreachable-masters'],
      ['create', ...[3, 4, 5].map((i) => cluster.address(i))],
    ]) {
      // Valkey meets such a node again a node timeout after its reset, so each command gets a reset of its own.
      await reused.call('cluster', 'meet', '127.0.0.1', source.port)
      await until(
        'it knows its cluster',
        async () => (await reused.text('cluster', 'nodes')).match(/ connected \d/g)?.length === 3,
      )
      await reused.call('cluster', 'reset')
      // A reset closes its links, and the others connect again a moment later.
      await until('it is contacted', async () => !(await reused.text('info', 'memory')).includes('mem_cluster_links:0'))
      expect(await cluster.trib(...args, '--yes')).toMatchObject({
        code: 1,
        stderr: expect.stringContaining('a cluster still contacts it'),
      })
    }
    expect(await source.call('get', '{b}')).toBe('value')
  },
)

describe.skipIf(isKindMissing('redis-7.4', WHAT))('a rollback', () => {
  it.each(['has joined', 'replicates'])(
    'of a live import deletes nothing if its source %s the cluster',
    async (how) => {
      const { cluster, server, from } = await withServer(0, NO_DELAY)
      await server.call('set', '{b}', 'value')
      const operation = /trib rollback (\S+)/.exec((await cluster.trib(...from, '--live', '--yes')).stdout)![1]!
      if (how === 'replicates') await server.call('replicaof', '127.0.0.1', cluster.nodes[0]!.port)
      else {
        await server.crash()
        const again = await startNode('redis-7.4', server.port, CLUSTER_ARGUMENTS)
        onTestFinished(() => again.stop())
        expectSuccess(
          await cluster.trib(
            'add-node',
            `127.0.0.1:${server.port}`,
            cluster.address(0),
            '--replica',
            '--master-id',
            cluster.ids[0]!,
            '--yes',
          ),
        )
      }
      expect(await cluster.trib('rollback', operation, '--yes')).toMatchObject({
        code: 1,
        stderr: expect.stringContaining('should not be a cluster node'),
      })
      expect(await sizesOf(cluster.nodes[0]!)).toEqual([1])
    },
  )

  it('goes on at a source that an earlier one had just reset', async () => {
    const { cluster, source } = await threePrimaries('redis-7.4', 0, NO_DELAY)
    await source.call('set', '{b}', 'value')
    expectSuccess(
      await cluster.trib('reshard', cluster.address(2), '--to', cluster.ids[1]!, '--ranges', '0-5460', '--yes'),
    )
    await until('it is a replica', async () =>
      (await source.text('info', 'replication')).includes('master_link_status:up'),
    )
    forgetEnd(cluster, 'reshard')
    await source.call('cluster', 'reset')
    expectSuccess(await cluster.trib('rollback', await unfinished(cluster), '--yes'))
    expect(await source.call('get', '{b}')).toBe('value')
  })
})

it.skipIf(isKindMissing('redis-7.4', WHAT))(
  'a new live import names a stopped one whose copies it does not know',
  async () => {
    const { server, live } = await withServer()
    await server.call('mset', '{b}1', 1, '{b}2', 2)
    const stopped = live()
    await stopped.says('now follows')
    await stopped.end('SIGINT')
    await server.call('del', '{b}1')
    const next = live('--replace', '--yes')
    await next.end()
    expect(next.output).toMatch(new RegExp(`${stopped.operation!} has left copies[^]*Not fully verified`))
  },
)

it.skipIf(isKindMissing('redis-7.4', WHAT))(
  'a restart stops at a node that has missed the removal of a user',
  async () => {
    const { cluster } = await withReplicas('redis-7.4', [0, 1, 2])
    const rules = ['on', '>leaked', '~*', '+@all']
    for (const node of cluster.nodes) await node.call('acl', 'setuser', 'app', ...rules)
    const restarting = new ImportProcess(['restart', cluster.address(0), '--yes'], cluster.journalFolder)
    await restarting.says(' now. The next step')
    const replica = cluster.nodes.find(({ port }) => restarting.output.includes(`Restart 127.0.0.1:${port} now`))!
    await replica.crash()
    for (const node of cluster.nodes) if (node !== replica) await node.call('acl', 'deluser', 'app')
    const again = await startNode(
      replica.kind,
      replica.port,
      [...CLUSTER_ARGUMENTS, '--user', 'app', ...rules],
      replica.folder,
    )
    onTestFinished(() => again.stop())
    expect([await restarting.end(), restarting.output]).toEqual([
      1,
      expect.stringContaining('and not at this one: app.'),
    ])
  },
)
