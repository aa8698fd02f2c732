import { execFileSync } from 'node:child_process'
import { setTimeout as delay } from 'node:timers/promises'
import { describe, expect, it, onTestFinished } from 'vitest'
import { clusterClient } from '../../../tools/support/cluster-client.ts'
import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'
import { type TestNode, untilClusterOk } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { startRelay } from '../../../tools/support/tcp-relay.ts'
import { until } from '../../../tools/support/until.ts'
import { TribCluster } from '../trib-cluster.ts'
import { sizesOf } from './filled-cluster.ts'
import {
  expectSuccess,
  fillSlots,
  joinAsReplica,
  openSlots,
  replicaOf,
  slotRun,
  startMove,
  unfinished,
} from './move-lab.ts'

const SLOTS = slotRun(0, 30)
const KEYS_A_SLOT = 400
const keysOf = (slot: number) => slotRun(0, KEYS_A_SLOT).map((i) => `{${tagOfSlot(slot)}}:${i}`)

describe.each([
  { kind: 'redis-server', how: 'fails over', way: [], then: 'resume' },
  { kind: 'redis-server', how: 'crashes', way: ['--pipeline', '20'], then: 'resume' },
  { kind: 'redis-8.8', how: 'fails over', way: ['--migration', 'keys'], then: 'rollback' },
  { kind: 'valkey-8', how: 'fails over', way: [], then: 'resume' },
] as const)('a source on $kind that $how during a move', ({ kind, how, way, then }) => {
  it.skipIf(isKindMissing(kind, 'a source that fails over'))(
    `hides no key until ${then}, and deleted ones stay deleted`,
    async () => {
      const cluster = await TribCluster.start(kind, { primaries: 3, replicas: 1 })
      onTestFinished(() => cluster.stop())
      const [source, target, successor] = [cluster.nodes[0], cluster.nodes[1], await replicaOf(cluster, 0)]
      for (const slot of SLOTS) await source.call('mset', ...keysOf(slot).flatMap((key) => [key, 'value']))
      await source.call('wait', 1, 20_000)
      const move = await startMove(cluster, `0-${SLOTS.at(-1)}`, '--throttle', '1500', ...way)
      await until('keys arrive', async () => (await sizesOf(target))[0] > 1.5 * KEYS_A_SLOT, 30_000)
      await (how === 'crashes' ? source.crash() : successor.call('cluster', 'failover'))
      const { code, stdout, stderr } = await move.ended
      expect(code, stdout + stderr).toBe(1)

      await untilClusterOk([successor, target, cluster.nodes[2]])
      const client = clusterClient([{ host: '127.0.0.1', port: target.port }], { slotsRefreshTimeout: 5000 })
      onTestFinished(() => client.disconnect())
      const missing = async () => {
        const keys = SLOTS.flatMap(keysOf)
        const values = await Promise.all(keys.map((key) => client.get(key)))
        return keys.filter((_, i) => values[i] !== 'value')
      }
      expect(await missing()).toEqual([])
      const deleted = SLOTS.map((slot) => keysOf(slot)[7])
      for (const key of deleted) expect(await client.del(key)).toBe(1)

      expectSuccess(await cluster.trib(then, await unfinished(cluster), '--throttle', '100000000'))
      expect([await missing(), await openSlots([successor, target])]).toEqual([deleted, []])
    },
  )
})

describe.skipIf(isKindMissing('redis-server', 'a failover in the hand-over'))(
  'a source that fails over as the target takes slots',
  () => {
    it.each([
      { which: 'some', ranges: '3300-3301' },
      { which: 'its last', ranges: '3300' },
    ])(
      'fails the move of $which, for its successor deletes the writes that it has taken',
      async ({ which, ranges }) => {
        const cluster = await TribCluster.start('redis-server', {
          primaries: 3,
          replicas: 1,
          extra: ['--cluster-node-timeout', '15000'],
        })
        onTestFinished(() => cluster.stop())
        const [source, target, other, successor] = [...cluster.nodes.slice(0, 3), await replicaOf(cluster, 0)]
        const reshard = (to: number, slots: string) =>
          cluster.trib('reshard', cluster.address(2), '--to', cluster.ids[to], '--ranges', slots, '--yes')
        if (which === 'its last') expectSuccess(await reshard(2, '0-3299,3301-5460'))
        await fillSlots(source, [3300], 10)
        await source.call('wait', 1, 20_000)

        // These calls block, so the relay holds the command back meanwhile.
        const ask = (...words: string[]) =>
          String(execFileSync('redis-cli', ['-p', String(successor.port), ...words])).trim()
        let written: string | undefined
        const relay = await startRelay(target.port, 0, undefined, (chunk) => {
          if (written !== undefined || !/\r\nNODE\r\n/.test(String(chunk))) return
          ask('cluster', 'failover')
          for (let tries = 0; written !== 'OK' && tries < 100; tries++)
            written = ask('-r', '1', '-i', '0.1', 'set', '{b}late', 'value')
        })
        onTestFinished(() => relay.close())
        await target.call(
          'config',
          'set',
          'cluster-announce-bus-port',
          target.port + 10_000,
          'cluster-announce-port',
          relay.port,
        )
        await until(
          'the new port is known',
          async () => (await other.text('cluster', 'nodes')).includes(`:${relay.port}@`),
          30_000,
        )

        const { code, stderr } = await reshard(1, ranges)
        expect([written, code, stderr]).toEqual(['OK', 1, expect.stringContaining(`slots ${ranges} changed hands`)])
        expect(await sizesOf(target)).toEqual([10])
      },
    )
  },
)

describe.skipIf(isKindMissing('redis-8.8', 'failovers during a move'))('while a slot is open on Redis 8.8', () => {
  async function begin() {
    const cluster = await TribCluster.start('redis-8.8', {
      primaries: 3,
      replicas: 1,
      extra: ['--cluster-node-timeout', '15000'],
    })
    onTestFinished(() => cluster.stop())
    const [source, target] = cluster.nodes
    await fillSlots(source, [0], 600)
    await source.call('wait', 1, 20_000)
    const move = await startMove(cluster, '0', '--migration', 'keys', '--throttle', '100', '--pipeline', '10')
    await until('keys arrive', async () => (await sizesOf(target))[0] > 10, 30_000)
    return { cluster, source, target, move }
  }
  async function takeOver(node: TestNode) {
    await until('it follows its primary', async () =>
      (await node.text('info', 'replication')).includes('link_status:up'),
    )
    await node.call('cluster', 'failover')
    await until('it has taken over', async () => (await node.text('info', 'replication')).includes('role:master'))
  }

  it('a source that fails over and back leaves the move not fully verified', async () => {
    const { cluster, source, target, move } = await begin()
    move.child.kill('SIGSTOP')
    onTestFinished(() => void move.child.kill('SIGCONT'))
    await takeOver(await replicaOf(cluster, 0))
    await takeOver(source)
    await untilClusterOk([source, target])
    move.child.kill('SIGCONT')
    const { stdout } = await move.ended
    expect(stdout).toMatch(/deleted there meanwhile may be back[^]*Not fully verified/)
    expect(await sizesOf(source, target)).toEqual([0, 600])
  })

  it('a target that fails over is a reason to warn of hidden keys', async () => {
    const { cluster, move } = await begin()
    await takeOver(await replicaOf(cluster, 1))
    expect(await move.ended).toMatchObject({ code: 1, stdout: expect.stringContaining('clients may not find keys') })
  })
})

describe.skipIf(isKindMissing('redis-server', 'late replicas'))('a replica that has joined during a move', () => {
  it.each([
    ['source', 'crashes', 'resume'],
    ['source', 'crashes', 'rollback'],
    ['source', 'fails over', 'resume'],
    ['target', 'crashes', 'resume'],
  ])('can take over from a %s that %s, and a %s goes on with it', async (end, how, verb) => {
    const cluster = await TribCluster.start('redis-server', { primaries: 3, spare: 1 })
    onTestFinished(() => cluster.stop())
    const [source, target, other, successor] = cluster.nodes
    await fillSlots(source, [0], 6000)
    const move = await startMove(cluster, '0', '--throttle', '250', '--pipeline', '10')
    await until('keys arrive', async () => (await sizesOf(target))[0] > 0)
    const [lost, kept] = end === 'source' ? [source, target] : [target, source]
    await joinAsReplica(cluster, 3, cluster.nodes.indexOf(lost))
    const [arrivedCount] = await sizesOf(target)
    await until('trib has asked the target since', async () => (await sizesOf(target))[0] > arrivedCount + 400)
    // Held, so that no key is on its way to the replica in the crash.
    move.child.kill('SIGSTOP')
    await until('the replica has all keys', async () => new Set(await sizesOf(lost, successor)).size === 1)
    await delay(200)
    await (how === 'crashes' ? lost.crash() : successor.call('cluster', 'failover')).finally(() =>
      move.child.kill('SIGCONT'),
    )
    expect((await move.ended).code).toBe(1)
    await untilClusterOk([successor, kept, other])

    expectSuccess(await cluster.trib(verb, await unfinished(cluster), '--throttle', '100000000'))
    const ends = end === 'source' ? [successor, target] : [source, successor]
    expect([await sizesOf(...ends), await openSlots(ends)]).toEqual([verb === 'resume' ? [0, 6000] : [6000, 0], []])
  })
})
