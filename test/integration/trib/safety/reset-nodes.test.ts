import { describe, expect, it, onTestFinished } from 'vitest'
import { type ServerKind, startNode, type TestNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { TribCluster } from '../trib-cluster.ts'
import { namesIn, operationIn, sizesOf, threePrimaries, writeMixed } from './filled-cluster.ts'
import { expectSuccess, replicaOf } from './move-lab.ts'

const WHAT = 'nodes that were reset'
const AOF = ['--appendonly', 'yes', '--repl-diskless-sync-delay', '0']

/** The fourth node is a replica of the first, and has its keys. */
async function withReplica(kind: ServerKind) {
  const { cluster, source: primary } = await threePrimaries(kind, 1, AOF)
  await writeMixed(primary, namesIn(5000, 300))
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
  const replica = cluster.nodes[3]!
  await until('its AOF is written', async () =>
    /aof_rewrite_in_progress:0\s+aof_rewrite_scheduled:0/.test(await replica.text('info', 'persistence')),
  )
  // Shard ids, which Redis has since 7.2, come by gossip.
  const shardIdOf = (node: TestNode): Promise<string> => node.text('cluster', 'myshardid')
  if (kind !== 'redis-6.2')
    await until(
      'it has the id of its shard',
      async () => (await shardIdOf(replica)) === (await shardIdOf(primary)),
      60_000,
    )
  return { cluster, primary, replica }
}

async function keyCountAfterRestart(node: TestNode): Promise<number> {
  await node.process.stop('SIGTERM')
  await node.crash()
  const again = await startNode(node.kind, node.port, ['--cluster-enabled', 'yes', ...AOF], node.folder)
  onTestFinished(() => again.stop())
  return (await until('it has loaded its AOF', () => sizesOf(again)))[0]!
}

for (const kind of ['redis-6.2', 'redis-8.8', 'valkey-9'] as const) {
  describe.skipIf(isKindMissing(kind, WHAT))(`a removed replica of ${kind}`, () => {
    it.each(['+flushall', '-flushall'])('has no former keys in its AOF (%s)', async (rule) => {
      const { cluster, replica } = await withReplica(kind)
      await replica.call('acl', 'setuser', 'default', rule)
      expectSuccess(await cluster.trib('del-node', cluster.address(0), cluster.ids[3]!))
      expect(await keyCountAfterRestart(replica)).toBe(0)
    })
  })
}

describe.skipIf(isKindMissing('redis-7.4', WHAT))('the removal of a replica', () => {
  it('says what a user without @dangerous could neither clear nor read', async () => {
    const { cluster } = await withReplica('redis-7.4')
    for (const node of cluster.nodes)
      await node.call('acl', 'setuser', 'some', 'on', '>secret', '~*', '&*', '+@all', '-@dangerous', '+cluster')
    const { code, stdout } = await cluster.trib(
      'del-node',
      cluster.address(0),
      cluster.ids[3]!,
      '--user',
      'some',
      '-a',
      'secret',
    )
    expect(code).toBe(0)
    for (const file of ['AOF', 'RDB file'])
      expect(stdout).toContain(`The ${file} of ${cluster.address(3)}, if it has one, may still have keys`)
    expect(stdout).toContain('may refuse writes afterwards: this user may not read min-replicas-to-write')
  })

  it.each(['+config', '-config'])(
    'leaves no keys in its RDB file without save points, and warns of min-replicas-to-write (%s)',
    async (rule) => {
      const cluster = await TribCluster.start('redis-7.4', { primaries: 3, replicas: 1 })
      onTestFinished(() => cluster.stop())
      const [primary, replica] = [cluster.nodes[0]!, await replicaOf(cluster, 0)]
      await primary.call('set', 'b', 'value')
      await until('the replica has the key', async () => (await replica.call('dbsize')) === 1)
      await replica.call('config', 'set', 'save', '')
      await replica.call('save')
      await replica.call('acl', 'setuser', 'default', rule)
      await primary.call('config', 'set', 'min-replicas-to-write', 1)
      expect((await cluster.trib('restart', cluster.address(0), '--dry-run')).stdout).toContain(
        'will refuse writes during each restart',
      )
      expect(
        (await cluster.trib('del-node', cluster.address(0), await replica.text('cluster', 'myid'))).stdout,
      ).toContain(`The shard of ${cluster.address(0)} will refuse writes afterwards`)
      await replica.crash()
      const again = await startNode(replica.kind, replica.port, undefined, replica.folder)
      onTestFinished(() => again.stop())
      expect(await again.call('dbsize')).toBe(0)
    },
  )
})

describe.skipIf(isKindMissing('redis-8.8', WHAT))('a former replica', () => {
  it('joins as a shard of its own', async () => {
    const { cluster, primary, replica } = await withReplica('redis-8.8')
    expectSuccess(await cluster.trib('del-node', cluster.address(0), cluster.ids[3]!))
    expectSuccess(await cluster.trib('add-node', cluster.address(3), cluster.address(0)))
    expect(await replica.text('cluster', 'myshardid')).not.toBe(await primary.text('cluster', 'myshardid'))
  })

  it('that somebody else has reset needs a hard reset, and then loses the keys in its AOF', async () => {
    const { cluster, replica } = await withReplica('redis-8.8')
    for (const node of cluster.nodes.slice(0, 3)) await node.call('cluster', 'forget', cluster.ids[3]!)
    await replica.call('cluster', 'reset', 'soft')
    expect(await cluster.trib('grow', cluster.address(0), cluster.address(3), '--dry-run')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('CLUSTER RESET HARD'),
    })
    await replica.call('cluster', 'reset', 'hard')
    expectSuccess(await cluster.trib('add-node', cluster.address(3), cluster.address(0)))
    expect(await keyCountAfterRestart(replica)).toBe(0)
  })
})

describe.skipIf(isKindMissing('redis-8.8', WHAT))('the rollback of a shrink that had moved the last slot', () => {
  it('gives the primary its replica back, and says that it shares a shard id', async () => {
    const { cluster, primary, replica } = await withReplica('redis-8.8')
    for (const node of cluster.nodes) await node.call('acl', 'setuser', 'default', '-cluster|forget')
    const { stderr } = await cluster.trib('shrink', cluster.address(1), cluster.ids[0]!, '--yes')
    expect(await cluster.trib('rollback', operationIn(stderr))).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('has kept the shard id'),
    })
    expect([await sizesOf(primary), ((await replica.call('role')) as unknown[])[2]]).toEqual([[300], primary.port])
  })
})

describe.skipIf(isKindMissing('redis-7.4', WHAT))('a drained node', () => {
  it('is removed although its replica is loading the data of its new primary', async () => {
    const { cluster, source } = await threePrimaries('redis-7.4', 1, [
      '--repl-diskless-sync-delay',
      '0',
      '--key-load-delay',
      '5000',
      '--loading-process-events-interval-bytes',
      '1024',
      '--rdbcompression',
      'no',
    ])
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
    await writeMixed(source, namesIn(5000, 2000), 'x'.repeat(1000))
    expectSuccess(await cluster.trib('del-node', cluster.address(1), cluster.ids[0]!, '--drain', '--yes'))
    const [left, ...kept] = await sizesOf(...cluster.nodes.slice(0, 3))
    expect([left, kept[0]! + kept[1]!]).toEqual([0, 2000])
  })
})

it.skipIf(isKindMissing('redis-6.2', WHAT))(
  'a node that is removed while a member is away gets an id which that one does not know',
  async () => {
    const { cluster } = await threePrimaries('redis-6.2', 2)
    for (const i of [3, 4])
      expectSuccess(
        await cluster.trib(
          'add-node',
          cluster.address(i),
          cluster.address(0),
          '--replica',
          '--master-id',
          cluster.ids[0]!,
          '--yes',
        ),
      )
    await cluster.nodes[4]!.crash()
    expectSuccess(await cluster.trib('del-node', cluster.address(0), cluster.ids[3]!))
    expect(await cluster.nodes[3]!.text('cluster', 'myid')).not.toBe(cluster.ids[3])
  },
)

it.skipIf(isKindMissing('redis-6.2', WHAT))(
  'so does a node whose join is rolled back while a member is away',
  async () => {
    const { cluster, source } = await threePrimaries('redis-6.2', 2)
    expectSuccess(
      await cluster.trib(
        'add-node',
        cluster.address(4),
        cluster.address(0),
        '--replica',
        '--master-id',
        cluster.ids[1]!,
        '--yes',
      ),
    )
    for (const node of cluster.nodes) await node.call('config', 'set', 'cluster-node-timeout', 3000)
    await cluster.nodes[4]!.crash()
    await until('it is marked as failed', async () => /,fail /.test(await source.text('cluster', 'nodes')), 40_000)
    // The newcomer cannot log in at its primary, so the operation stays unfinished.
    await cluster.nodes[3]!.call('config', 'set', 'masterauth', 'wrong')
    expect(
      (
        await cluster.trib(
          'add-node',
          cluster.address(3),
          cluster.address(0),
          '--replica',
          '--master-id',
          cluster.ids[0]!,
          '--yes',
        )
      ).code,
    ).toBe(1)
    expectSuccess(await cluster.trib('rollback', /^add-node-\S+/m.exec((await cluster.trib('resume')).stdout)![0]))
    expect(await cluster.nodes[3]!.text('cluster', 'myid')).not.toBe(cluster.ids[3])
  },
)
