import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { freePorts } from '../../../tools/support/free-ports.ts'
import { startNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { startSentinel } from '../../engine/sentinel/real-sentinel.ts'
import { slotsAt, threePrimaries } from './filled-cluster.ts'
import { withServer } from './import-lab.ts'
import { expectSuccess, fillSlots, keysOfSlots } from './move-lab.ts'

const KIND = 'redis-7.4'
const DROP_ALL_PACKETS = -2

/** The first primary has a key and a replica, the fourth node. */
async function withReplica(kind: 'redis-7.4' | 'valkey-9', extra: readonly string[] = []) {
  const { cluster, source } = await threePrimaries(kind, 1, extra)
  await source.call('set', 'b', 'old')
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
  return { cluster, source, replica: cluster.nodes[3]! }
}

/** The first sentinel knows of two others, which do not let it in. So it has not heard of their failover. */
async function splitSentinels(oldPort: number, newPort: number | undefined): Promise<string[]> {
  const [port, ...others] = (await freePorts(3)) as [number, number, number]
  const known = others.map((other, i) => `sentinel known-sentinel main 127.0.0.1 ${other} ${String(i + 1).repeat(40)}`)
  const files = [
    [port, [`sentinel monitor main 127.0.0.1 ${oldPort} 2`, ...known, 'sentinel sentinel-pass wrong']] as const,
  ]
  const later =
    newPort === undefined
      ? []
      : others.map(
          (other, i) =>
            [
              other,
              [
                `sentinel myid ${String(i + 1).repeat(40)}`,
                `sentinel monitor main 127.0.0.1 ${newPort} 2`,
                'sentinel config-epoch main 1',
                `sentinel known-replica main 127.0.0.1 ${oldPort}`,
              ],
            ] as const,
        )
  for (const [own, lines] of [...files, ...later]) {
    const sentinel = await startSentinel(KIND, own, ['requirepass secret', ...lines], { password: 'secret' })
    onTestFinished(() => sentinel.remove())
  }
  return ['--from-sentinel', `127.0.0.1:${port}`, '--from-sentinel-pass', 'secret', '--live', '--yes']
}

describe.skipIf(isKindMissing(KIND, 'network partitions') || isKindMissing('valkey-9', 'network partitions'))(
  'one side of a network partition',
  () => {
    it('gets no primary from fix while most primaries are on the other', async () => {
      const { cluster, replica } = await withReplica(KIND)
      for (const primary of cluster.nodes.slice(0, 2)) await primary.crash()
      const refused = await cluster.trib('fix', cluster.address(3), '--yes')
      expect([refused.code, refused.stderr, await slotsAt(replica)]).toEqual([
        1,
        expect.stringContaining('Only 1 of 3 masters can be reached'),
        '',
      ])
    })

    it('does not take over with an old view of a slot, whose owner is not told to give it up', async () => {
      const { cluster, source, replica } = await withReplica('valkey-9', ['--cluster-node-timeout', '15000'])
      await replica.call('debug', 'drop-cluster-packet-filter', DROP_ALL_PACKETS)
      const owner = cluster.nodes[1]!
      await owner.call('cluster', 'setslot', 0, 'importing', cluster.ids[0]!)
      await owner.call('cluster', 'setslot', 0, 'node', cluster.ids[1]!)
      await until('its primary has heard of it', async () => (await slotsAt(source)).startsWith('1-'), 20_000)
      await fillSlots(owner, [0], 1)
      const { code, stdout, stderr } = await cluster.trib('failover', cluster.address(3), '--takeover', '--yes')
      expect([code, stdout + stderr, await keysOfSlots(owner, [0])]).toEqual([
        1,
        expect.stringContaining('The replica has an old view of that slot'),
        1,
      ])
    })

    it('is not backed up together with the primary that has replaced it', async () => {
      const { cluster, source, replica } = await withReplica('valkey-9', ['--cluster-allow-reads-when-down', 'yes'])
      await source.call('debug', 'drop-cluster-packet-filter', DROP_ALL_PACKETS)
      await replica.call('cluster', 'failover', 'takeover')
      await until('the successor takes writes', () => replica.call('set', 'b', 'new'))
      const { code, stderr } = await cluster.trib('backup', cluster.address(0), join(cluster.journalFolder, 'backup'))
      expect([code, stderr]).toEqual([1, expect.stringContaining('both serve slot 3300')])
    })

    it('is not imported if other sentinels know of a later primary', async () => {
      const { cluster, server } = await withServer()
      const successor = await startNode(KIND, (await freePorts(1))[0]!, ['--save', ''])
      onTestFinished(() => successor.stop())
      await Promise.all([
        server.call('set', 'b', 'old'),
        successor.call('set', 'b', 'new'),
        server.call('acl', 'setuser', 'default', 'resetchannels', '-replicaof', '-slaveof'),
      ])
      const { code, stdout } = await cluster.trib(
        'import',
        cluster.address(0),
        ...(await splitSentinels(server.port, successor.port)),
      )
      expect([code, await cluster.nodes[0]!.call('get', 'b'), stdout]).toEqual([
        0,
        'new',
        expect.stringMatching(/acts as a primary, too.*Not fully verified/s),
      ])
    })

    it('is not called verified if most sentinels do not answer', async () => {
      const { cluster, server } = await withServer()
      await server.call('set', 'b', 'old')
      const { code, stdout } = await cluster.trib(
        'import',
        cluster.address(0),
        ...(await splitSentinels(server.port, undefined)),
      )
      expect([code, stdout]).toEqual([0, expect.stringMatching(/Only 1 of 3 sentinels answer.*Not fully verified/s)])
    })
  },
)
