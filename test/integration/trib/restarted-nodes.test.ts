import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { keySlot } from '../../../src-main/shared/key-slot.ts'
import {
  DEFAULT_MOVE_SETTINGS,
  fix,
  grow,
  reshard,
  resumeOperation,
  type TribEvent,
} from '../../../src-main/trib/api.ts'
import { tellNewOwner } from '../../../src-main/trib/mover/hand-over.ts'
import { NodePool } from '../../../src-main/trib/operation/node-pool.ts'
import { TribRefusal } from '../../../src-main/trib/refusal.ts'
import { TribNode } from '../../../src-main/trib/trib-node.ts'
import { inEnglish } from '../../tools/support/in-english.ts'
import { startNode, type TestNode, untilClusterOk } from '../../tools/support/redis-nodes.ts'
import { REAL_KINDS, type ServerKind } from '../../tools/support/server-kinds.ts'
import { variants } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { describeOn, itOn } from './on-kinds.ts'
import { stopAfter } from './stop-after.ts'
import { KeyLedger } from './safe-moves/key-ledger.ts'
import { CLUSTER_ARGUMENTS, TribCluster } from './trib-cluster.ts'

/** A key of the first node, by its slot. */
const ASTRAY = 'astray'
const KINDS: readonly ServerKind[] = ['slotscope', ...REAL_KINDS]

let cluster: TribCluster
let again: TestNode | undefined
afterEach(async () => {
  vi.restoreAllMocks()
  await again?.stop()
  again = undefined
  await cluster.stop()
})

/** The first request for a node finds it gone. */
class PoolWithLoss extends NodePool {
  private isLost = true

  override async get(nodeId: string): ReturnType<NodePool['get']> {
    const wasLost = this.isLost
    this.isLost = false
    if (wasLost) throw new TribRefusal('UNREACHABLE', ['The connection was lost.'])
    return super.get(nodeId)
  }
}

/** The node is killed before it has written down whom it has met. */
async function restartForgetful(node: TestNode): Promise<void> {
  await node.crash()
  const file = join(node.folder, 'nodes.conf')
  const own = readFileSync(file, 'latin1')
    .split('\n')
    .filter((line) => line.includes('myself') || line.startsWith('vars'))
  writeFileSync(file, `${own.join('\n')}\n`, 'latin1')
  again = await startNode(node.kind, node.port, CLUSTER_ARGUMENTS, node.folder)
}

/** It is away for longer than one look at the cluster takes, and comes back before the others hold it for failed. */
async function restartSlowly(node: TestNode): Promise<void> {
  await node.crash()
  await delay(700)
  again = await startNode(node.kind, node.port, CLUSTER_ARGUMENTS, node.folder)
}

describe('nodes that are restarted while trib works', () => {
  itOn(variants(KINDS, 'redis-8'), 'a newcomer of %s that forgot whom it had met is met again', async (kind) => {
    cluster = await TribCluster.start(kind, { primaries: 3, spare: 1 })
    const [seed, , , newcomer] = cluster.nodes.map(({ port }) => ({ host: '127.0.0.1', port }))
    const request = { seed: seed!, journalFolder: cluster.journalFolder }
    const growth = await stopAfter('meet', request, (one) => grow({ ...one, newcomers: [newcomer!], replicas: 0 }))
    await until('the members know it', async () =>
      (await cluster.nodes[0]!.text('cluster', 'nodes')).includes(cluster.ids[3]!),
    )
    await restartForgetful(cluster.nodes[3]!)
    await resumeOperation(growth, { ...request, onEvent: () => undefined })
    expect(Number(/cluster_known_nodes:(\d+)/.exec(await again!.text('cluster', 'info'))![1])).toBe(4)
  })

  itOn(
    variants(KINDS, 'valkey-8'),
    'fix waits for a node of %s that is restarted meanwhile: keys astray may be of its slots',
    async (kind) => {
      // Nobody waits for a node that is marked as failed, and on a busy machine a restart takes seconds.
      cluster = await TribCluster.start(kind, { primaries: 3, extra: ['--cluster-node-timeout', '15000'] })
      const [owner, holder, third] = cluster.nodes as [TestNode, TestNode, TestNode]
      const [ownerId, holderId] = cluster.ids as [string, string]
      await holder.call('cluster', 'setslot', keySlot(ASTRAY), 'importing', ownerId)
      await holder.callAsking('set', ASTRAY, 'there')
      await holder.call('cluster', 'setslot', keySlot(ASTRAY), 'stable')
      expect(await owner.text('cluster', 'nodes')).toContain(holderId)
      let back: Promise<void> | undefined
      const onEvent = (event: TribEvent): void => {
        if (event.kind === 'step' && inEnglish(event.text).startsWith('Check slots coverage'))
          back ??= restartSlowly(owner)
      }
      const { refusals } = await fix({
        seed: { host: '127.0.0.1', port: third.port },
        journalFolder: cluster.journalFolder,
        onEvent,
      })
      await back
      expect(refusals).toEqual([])
      await untilClusterOk([again!])
      expect(await again!.text('get', ASTRAY)).toBe('there')
    },
  )

  itOn(
    variants(KINDS, 'redis-server', 'valkey-9'),
    'a source of %s that heard of the new owner by gossip has no slot open',
    async (kind) => {
      cluster = await TribCluster.start(kind, { primaries: 3 })
      const [source, target] = cluster.nodes as [TestNode, TestNode]
      const [sourceId, targetId] = cluster.ids as [string, string]
      await target.call('cluster', 'setslot', 7, 'importing', sourceId)
      await source.call('cluster', 'setslot', 7, 'migrating', targetId)
      await target.call('cluster', 'setslot', 7, 'node', targetId)
      const planned = cluster.nodes.map(({ port }, i) => ({
        nodeId: cluster.ids[i]!,
        host: '127.0.0.1',
        port,
        role: 'primary' as const,
      }))
      const nodes = new PoolWithLoss(planned, {})
      await tellNewOwner([7], { sourceId, targetId }, { nodes })
      nodes.close()
      expect((await source.text('cluster', 'nodes')).split('\n').find((line) => line.includes('myself'))).not.toContain(
        '[',
      )
    },
  )
})

/** Those on which slots are handed over by a script. */
describeOn(
  variants(['redis-server', 'redis-8'], 'redis-server'),
  'a source of %s that is stopped as it hands a slot over',
  (kind) => {
    /** Its data are saved without the keys, and its nodes.conf without the word that the slot is open: that is written a moment later. */
    function stopInHandOver(source: TestNode): void {
      let isStopped = false
      const send = TribNode.prototype.send
      vi.spyOn(TribNode.prototype, 'send').mockImplementation(async function (this: TribNode, args, timeoutMs) {
        const reply = await send.call(this, args, timeoutMs)
        if (args[0] !== 'EVAL' || reply.type !== 'integer' || isStopped) return reply
        isStopped = true
        const [slot] = args.slice(3)
        await source.call('cluster', 'setslot', slot!, 'stable')
        await source.call('config', 'set', 'save', '3600 1')
        await source.process.stop('SIGTERM')
        again = await startNode(kind, source.port, CLUSTER_ARGUMENTS, source.folder)
        throw new TribRefusal('UNREACHABLE', ['The connection was lost.'])
      })
    }

    it('sends clients on to its keys once it is back', async () => {
      cluster = await TribCluster.start(kind, { primaries: 3 })
      const [source, , third] = cluster.nodes as [TestNode, TestNode, TestNode]
      const ledger = new KeyLedger(cluster)
      await ledger.fill(source, { slots: 1, keysPerSlot: 20 })
      stopInHandOver(source)
      const request = {
        seed: { host: '127.0.0.1', port: third.port },
        journalFolder: cluster.journalFolder,
        onEvent: () => undefined,
      }
      const refusal = await reshard({
        ...request,
        settings: { ...DEFAULT_MOVE_SETTINGS, migration: 'keys' },
        from: [cluster.ids[0]!],
        to: cluster.ids[1]!,
        slotCount: 1,
      }).then(
        () => undefined,
        (error: unknown) => error,
      )
      expect(refusal).toBeInstanceOf(TribRefusal)
      expect(await again!.text('cluster', 'nodes')).toContain(`[0->-${cluster.ids[1]!}]`)
      await resumeOperation((refusal as TribRefusal).operationId!, request)
      expect(Number(await cluster.nodes[1]!.text('dbsize'))).toBe(20)
    })
  },
)
