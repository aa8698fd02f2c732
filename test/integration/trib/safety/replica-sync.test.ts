import { describe, expect, it, onTestFinished } from 'vitest'
import { slotscope } from '../../../tools/support/program.ts'
import type { ServerKind, TestNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { TribCluster } from '../trib-cluster.ts'
import { ROUNDS } from './rounds.ts'

const KEY_COUNT = 200
const WHAT = 'failovers to replicas without data'

/** Three primaries that never had a replica, the first with keys, and a spare node. */
async function withSpare(kinds: ServerKind | readonly ServerKind[], extra: readonly string[] = []) {
  const cluster = await TribCluster.start(kinds, { primaries: 3, spare: 1, extra })
  onTestFinished(() => cluster.stop())
  const [primary, , , spare] = cluster.nodes as [TestNode, TestNode, TestNode, TestNode]
  await primary.call('mset', ...Array.from({ length: KEY_COUNT }, (_, i) => [`{b}${i}`, i]).flat())
  return {
    cluster,
    primary,
    spare,
    addReplica: () =>
      cluster.trib(
        'add-node',
        cluster.address(3),
        cluster.address(0),
        '--replica',
        '--master-id',
        cluster.ids[0]!,
        '--yes',
      ),
    failOver: (...flags: string[]) => cluster.trib('failover', cluster.address(0), cluster.ids[3]!, '--yes', ...flags),
    /** As add-node does it, but without waiting for anything. */
    async replicateByHand(): Promise<void> {
      for (const node of cluster.nodes.slice(0, 3)) await spare.call('cluster', 'meet', '127.0.0.1', node.port)
      for (const node of cluster.nodes)
        await until(
          'all know each other',
          async () => (await node.text('cluster', 'nodes')).match(/master/g)?.length === 4,
        )
      await spare.call('cluster', 'replicate', cluster.ids[0]!)
    },
  }
}

async function stateOf(node: TestNode): Promise<[role: string, keyCount: number]> {
  return [((await node.call('role')) as string[])[0]!, Number(await node.text('dbsize'))]
}

describe.skipIf(
  isKindMissing('redis-8.8', WHAT) || isKindMissing('redis-7.2', WHAT) || isKindMissing('valkey-9.0', WHAT),
)('a replica without its primary’s data', () => {
  it.each(ROUNDS)('takes over only when its first sync has ended (round %i)', async (round) => {
    const { primary, spare, replicateByHand, failOver } = await withSpare(
      (['redis-8.8', 'valkey-9.0', 'redis-7.2'] as const)[(round - 1) % 3]!,
    )
    await primary.call('config', 'set', 'repl-diskless-sync', 'yes', 'repl-diskless-sync-delay', 4)
    await replicateByHand()
    await until('the primary knows its replica', async () => (await primary.text('cluster', 'nodes')).includes('slave'))
    const { code, stdout } = await failOver()
    expect(await stateOf(spare), stdout).toEqual(['master', KEY_COUNT])
    expect(code).toBe(0)
  })

  it('is named by add-node and check if it cannot log in, and takes over in no way until it can', async () => {
    const { cluster, primary, spare, addReplica, failOver } = await withSpare('redis-8.8')
    await spare.call('config', 'set', 'masteruser', 'nobody', 'masterauth', 'wrong')
    const down = `The link of replica ${cluster.address(3)} to its master ${cluster.address(0)} is down.`
    const added = await addReplica()
    expect(added.stdout).not.toContain('added correctly')
    const [checked, planned, plain] = await Promise.all([
      cluster.trib('check', cluster.address(0)),
      failOver('--dry-run'),
      failOver(),
    ])
    for (const { code, stdout, stderr } of [added, checked, planned, plain])
      expect([code, stdout + stderr]).toEqual([1, expect.stringContaining(down)])
    for (const flag of ['--force', '--takeover']) {
      const { code, stdout, stderr } = await failOver(flag)
      expect([code, stdout + stderr]).toEqual([1, expect.stringContaining(`has none of the ${KEY_COUNT} key(s)`)])
    }
    expect(await stateOf(primary)).toEqual(['master', KEY_COUNT])

    await spare.call('config', 'set', 'masteruser', '', 'masterauth', '')
    const [, operationId] = /trib resume (\S+)/.exec(added.stdout + added.stderr)!
    expect((await cluster.trib('resume', operationId!)).code).toBe(0)
    expect(await stateOf(spare)).toEqual(['slave', KEY_COUNT])
  })

  it('is found out by a user who may not run INFO', async () => {
    const { cluster, primary, spare, replicateByHand } = await withSpare('redis-7.2')
    for (const node of cluster.nodes)
      await node.call('acl', 'setuser', 'limited', 'on', '>secret', '~*', '&*', '+@all', '-info')
    await spare.call('config', 'set', 'masteruser', 'nobody', 'masterauth', 'wrong')
    await replicateByHand()
    await until('the primary knows its replica', async () => (await primary.text('cluster', 'nodes')).includes('slave'))
    const { code, stderr } = await slotscope(
      ['trib', 'failover', cluster.address(3), '--yes', '--user', 'limited', '-a', 'secret'],
      { env: { XDG_DATA_HOME: cluster.journalFolder }, timeoutMs: 60_000 },
    )
    expect([code, stderr, await stateOf(primary)]).toEqual([
      1,
      expect.stringContaining(`The link of replica ${cluster.address(3)}`),
      ['master', KEY_COUNT],
    ])
  })

  it('is not added if it cannot load what its primary sends, nor promoted by fix', async () => {
    const { cluster, primary, spare, addReplica, replicateByHand } = await withSpare([
      'valkey-9.0',
      'valkey-9.0',
      'valkey-9.0',
      'redis-7.2',
    ])
    const added = await addReplica()
    expect([added.code, added.stdout + added.stderr]).toEqual([1, expect.stringContaining('too old to sync')])
    await spare.call('config', 'set', 'cluster-replica-no-failover', 'yes')
    await replicateByHand()
    await until(
      'all know of it',
      async () =>
        (await Promise.all(cluster.nodes.map((node) => node.text('cluster', 'nodes')))).every((text) =>
          text.includes('slave'),
        ),
      30_000,
    )
    await primary.crash()
    const fixed = await cluster.trib('fix', cluster.address(1), '--yes')
    expect([fixed.code, fixed.stdout + fixed.stderr]).toEqual([1, expect.stringContaining('has never synced')])
    expect(await stateOf(spare)).toEqual(['slave', 0])
  })

  it('takes over right after it has synced, before gossip has told its primary of it', async () => {
    const { primary, spare, replicateByHand, failOver } = await withSpare('redis-7.2', [
      '--cluster-node-timeout',
      '15000',
    ])
    await replicateByHand()
    await until('the link is up', async () =>
      (await spare.text('info', 'replication')).includes('master_link_status:up'),
    )
    const { code, stdout } = await failOver()
    expect([code, await stateOf(spare)], stdout).toEqual([0, ['master', KEY_COUNT]])
    await until('the old primary follows', async () => (await stateOf(primary))[0] === 'slave')
  })
})
