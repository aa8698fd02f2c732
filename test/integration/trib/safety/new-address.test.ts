import { setTimeout as delay } from 'node:timers/promises'
import { expect, it, onTestFinished } from 'vitest'
import { CONFIRMED_MS } from '../../../../src-main/trib/mover/failover-guard.ts'
import { freePorts } from '../../../tools/support/free-ports.ts'
import { startNode, type TestNode, untilClusterOk } from '../../../tools/support/redis-nodes.ts'
import { variants } from '../../../tools/support/tier.ts'
import { until } from '../../../tools/support/until.ts'
import { describeOn, itOn } from '../on-kinds.ts'
import { CLUSTER_ARGUMENTS } from '../trib-cluster.ts'
import { sizesOf, threePrimaries } from './filled-cluster.ts'
import { expectSuccess, fillSlots, openSlots, slotRun, startMove, unfinished } from './move-lab.ts'

const AOF = ['--appendonly', 'yes', '--appendfsync', 'always']

async function startAtNewPort({ kind, folder }: TestNode): Promise<TestNode> {
  const node = await startNode(kind, (await freePorts(1))[0]!, [...CLUSTER_ARGUMENTS, ...AOF], folder)
  onTestFinished(() => node.stop())
  return node
}

const knows = (node: TestNode, other: TestNode): Promise<unknown> =>
  until(
    'it knows the new address',
    async () => new RegExp(`:${other.port}@.* connected`).test(await node.text('cluster', 'nodes')),
    20_000,
  )

const KINDS = ['redis-7.4', 'valkey-8'] as const

describeOn(KINDS, 'on %s', (kind) => {
  it.each(variants(['resume', 'rollback'], kind === 'redis-7.4' ? 'resume' : 'rollback'))(
    "a server that takes the target's address gets no key, and %s finds the target",
    async (command) => {
      const { cluster, source, target } = await threePrimaries(kind, 0, AOF)
      const stranger = await startNode(kind, (await freePorts(1))[0]!, ['--save', ''])
      onTestFinished(() => stranger.stop())
      // Too many for one hand-over, so they go by MIGRATE.
      await fillSlots(source, [0], 30_000)
      const move = await startMove(cluster, '0', '--throttle', '5000')
      await until('keys arrive', async () => (await sizesOf(target))[0]! > 2000, 30_000)
      move.child.kill('SIGSTOP')
      await source.call('ping')
      await target.crash()
      await stranger.call('config', 'set', 'port', target.port)
      // For this long, trib relies on the target's last answer.
      await delay(CONFIRMED_MS)
      move.child.kill('SIGCONT')
      const returned = await startAtNewPort(target)
      expect([(await move.ended).code, await sizesOf(stranger)]).toEqual([1, [0]])
      await Promise.all([source, cluster.nodes[2]!].map((node) => knows(node, returned)))
      await untilClusterOk([source, returned])
      expectSuccess(await cluster.trib(command, await unfinished(cluster), '--yes', '--throttle', '100000'))
      expect(await sizesOf(source, returned)).toEqual(command === 'resume' ? [0, 30_000] : [30_000, 0])
    },
  )
})

itOn(
  variants(KINDS, 'redis-7.4'),
  'fix ends a killed move after all nodes of %s have got new addresses',
  async (kind) => {
    const { cluster, source, target } = await threePrimaries(kind, 0, AOF)
    await fillSlots(source, slotRun(0, 200), 10)
    const move = await startMove(cluster, '0-199', '--throttle', '200')
    await until('keys arrive', async () => (await sizesOf(target))[0]! > 0, 30_000)
    move.child.kill('SIGKILL')
    await move.ended
    await Promise.all(cluster.nodes.map((node) => node.crash()))
    const nodes = await Promise.all(cluster.nodes.map(startAtNewPort))
    for (const node of nodes)
      for (const other of nodes) if (other !== node) await node.call('cluster', 'meet', '127.0.0.1', other.port)
    for (const node of nodes) for (const other of nodes) if (other !== node) await knows(node, other)
    await untilClusterOk(nodes)
    expectSuccess(await cluster.trib('fix', `127.0.0.1:${nodes[0]!.port}`, '--yes'))
    expect([(await sizesOf(...nodes)).reduce((sum, size) => sum + size), await openSlots(nodes)]).toEqual([2000, []])
  },
)
