import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { describe, expect, it, onTestFinished } from 'vitest'
import { freePorts } from '../../../tools/support/free-ports.ts'
import type { Finished } from '../../../tools/support/program.ts'
import { startNode, type TestNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing, type RealKind } from '../../../tools/support/server-kinds.ts'
import { variants } from '../../../tools/support/tier.ts'
import { until } from '../../../tools/support/until.ts'
import { itOn } from '../on-kinds.ts'
import { TribCluster } from '../trib-cluster.ts'
import { namesIn, operationIn, sizesOf, writeMixed } from './filled-cluster.ts'
import { expectSuccess, fillSlots, joinAsReplica, replicaOf, startMove } from './move-lab.ts'

const KEY_COUNT = 12_000
const has = (kind: RealKind): boolean => !isKindMissing(kind, 'a target that hangs until it is replaced')

/** The source may be blocked, so two other primaries must be left to vote. */
async function fivePrimaries(kind: RealKind, beforeReplica?: (cluster: TribCluster) => Promise<void>) {
  const cluster = await TribCluster.start(kind, { primaries: 5, spare: 1 })
  onTestFinished(() => cluster.stop())
  await beforeReplica?.(cluster)
  await joinAsReplica(cluster, 5, 1)
  return { cluster, target: cluster.nodes[1]!, replica: await replicaOf(cluster, 1) }
}

/** Freezes the target once its replica has some keys, and wakes it up when that has taken over. */
async function replaceMeanwhile(target: TestNode, replica: TestNode): Promise<void> {
  await until('keys arrive', async () => (await sizesOf(replica))[0]! > 200)
  // Frozen within a command, it cannot have answered the source and not yet have told its replica.
  const sleeping = target.call('debug', 'sleep', 1)
  await delay(300)
  target.process.child.kill('SIGSTOP')
  try {
    await until(
      'the replica takes over',
      async () => (await replica.text('info', 'replication')).includes('role:master'),
      60_000,
    )
  } finally {
    target.process.child.kill('SIGCONT')
  }
  await sleeping
}

async function resumed(cluster: TribCluster, stderr: string): Promise<void> {
  expect(stderr).toContain('[ERR]')
  await until(
    'the old target is a replica',
    async () => (await cluster.nodes[1]!.text('info', 'replication')).includes('master_link_status:up'),
    30_000,
  )
  expectSuccess(await cluster.trib('resume', operationIn(stderr)))
}

const logAllCommands = (node: TestNode): Promise<unknown> =>
  node.call('config', 'set', 'slowlog-log-slower-than', 0, 'slowlog-max-len', 10_000)

/** The latest comes first. */
async function migrateTimeoutsAt(source: TestNode): Promise<string[]> {
  const entries = (await source.call('slowlog', 'get', 10_000)) as [number, number, number, string[]][]
  return entries.flatMap(([, , , words]) => (words[0] === 'MIGRATE' && words.at(-1) !== 'KEYS' ? [words[5]!] : []))
}

describe('a target that wakes up after its replica has replaced it', () => {
  itOn(variants(['redis-7.4', 'valkey-9.0'], 'valkey-9.0'), 'costs no key of a move at %s', async (kind) => {
    const { cluster, target, replica } = await fivePrimaries(kind)
    await writeMixed(cluster.nodes[0]!, namesIn(1000, KEY_COUNT))
    const moving = cluster.trib(
      'reshard',
      cluster.address(2),
      '--to',
      cluster.ids[1]!,
      '--ranges',
      '0-999',
      '--yes',
      '--throttle',
      '4000',
    )
    await replaceMeanwhile(target, replica)
    await resumed(cluster, (await moving).stderr)
    expect(await sizesOf(cluster.nodes[0]!, replica)).toEqual([0, KEY_COUNT])
  })

  it.skipIf(!has('redis-7.4'))('costs no key of a move that was planned before that replica joined', async () => {
    const planOf = ({ journalFolder }: TribCluster): string => join(journalFolder, 'plan.json')
    const { cluster, target, replica } = await fivePrimaries('redis-7.4', async (early) => {
      await writeMixed(early.nodes[0]!, namesIn(1000, KEY_COUNT))
      const move = ['--to', early.ids[1]!, '--ranges', '0-999']
      expectSuccess(await early.trib('reshard', early.address(2), ...move, '--dry-run', '--plan-out', planOf(early)))
    })
    const moving = cluster.trib(
      'reshard',
      cluster.address(2),
      '--plan',
      planOf(cluster),
      '--yes',
      '--throttle',
      '4000',
      '--pipeline',
      '100',
    )
    await replaceMeanwhile(target, replica)
    const { stderr } = await moving
    await until(
      'the old target is a replica',
      async () => (await target.text('info', 'replication')).includes('master_link_status:up'),
      30_000,
    )
    const names = await Promise.all([cluster.nodes[0]!, replica].map((node) => node.call('keys', '*')))
    expect([stderr, new Set(names.flat()).size]).toEqual([expect.stringContaining('[ERR]'), KEY_COUNT])
  })

  itOn(
    variants(['redis-7.4', 'valkey-8'], 'redis-7.4'),
    'costs no key if that replica joined during the move, at %s',
    async (kind) => {
      let moving: Promise<Finished>
      const { cluster, target, replica } = await fivePrimaries(kind, async (early) => {
        await writeMixed(early.nodes[0]!, namesIn(1000, KEY_COUNT))
        await logAllCommands(early.nodes[0]!)
        moving = (await startMove(early, '0-999', '--throttle', '600', '--pipeline', '100')).ended
        await until('keys arrive', async () => (await sizesOf(early.nodes[1]!))[0]! > 0)
      })
      await until(
        'MIGRATE ends before a failover could',
        async () => (await migrateTimeoutsAt(cluster.nodes[0]!))[0] === '1500',
        5000,
      )
      await replaceMeanwhile(target, replica)
      const { stderr } = await moving
      await until(
        'the old target is a replica',
        async () => (await target.text('info', 'replication')).includes('master_link_status:up'),
        30_000,
      )
      const names = await Promise.all([cluster.nodes[0]!, replica].map((node) => node.call('keys', '*')))
      expect([stderr, new Set(names.flat()).size]).toEqual([expect.stringContaining('[ERR]'), KEY_COUNT])
    },
  )

  it.skipIf(!has('redis-7.4'))('costs no key of an import', async () => {
    const { cluster, target, replica } = await fivePrimaries('redis-7.4')
    const source = await startNode('redis-7.4', (await freePorts(1))[0]!, ['--save', ''])
    onTestFinished(() => source.stop())
    await writeMixed(source, namesIn(16_384, KEY_COUNT))
    const importing = cluster.trib(
      'import',
      cluster.address(0),
      '--from',
      `127.0.0.1:${source.port}`,
      '--yes',
      '--throttle',
      '4000',
    )
    await replaceMeanwhile(target, replica)
    await resumed(cluster, (await importing).stderr)
    expect(
      (await sizesOf(source, replica, ...[0, 2, 3, 4].map((index) => cluster.nodes[index]!))).reduce(
        (sum, size) => sum + size,
      ),
    ).toBe(KEY_COUNT)
  })
})

it.skipIf(!has('valkey-9'))(
  'a replica that hangs while its primary takes a slot keeps the keys when it takes over later',
  async () => {
    const { cluster, target, replica } = await fivePrimaries('valkey-9')
    await fillSlots(cluster.nodes[0]!, [0], 6000)
    const moving = cluster.trib(
      'reshard',
      cluster.address(2),
      '--to',
      cluster.ids[1]!,
      '--ranges',
      '0',
      '--yes',
      '--throttle',
      '1000',
    )
    await until('keys arrive', async () => (await sizesOf(target))[0]! > 0)
    replica.process.child.kill('SIGSTOP')
    const { code } = await moving.finally(() => replica.process.child.kill('SIGCONT'))
    await until(
      'the replica has caught up',
      async () => (await target.call('wait', 1, 500)) === 1 && (await sizesOf(replica))[0] === 6000,
    )
    await target.crash()
    await replica.call('cluster', 'failover', 'takeover')
    await until('it has taken over', async () => (await replica.text('info', 'replication')).includes('role:master'))
    expect([code, await sizesOf(replica)]).toEqual([1, [6000]])
  },
)

it.skipIf(!has('redis-7.4'))(
  'MIGRATE waits only briefly for a target with a replica if this user may not read the node timeout',
  async () => {
    const { cluster, target } = await fivePrimaries('redis-7.4')
    const source = cluster.nodes[0]!
    await fillSlots(source, [0], 30)
    await logAllCommands(source)
    await target.call('acl', 'setuser', 'default', '-config')
    expectSuccess(
      await cluster.trib(
        'reshard',
        cluster.address(2),
        '--to',
        cluster.ids[1]!,
        '--ranges',
        '0',
        '--yes',
        '--pipeline',
        '5',
      ),
    )
    expect([...new Set(await migrateTimeoutsAt(source))]).toEqual(['1500'])
  },
)
