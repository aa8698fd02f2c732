import { afterEach, describe, expect, it } from 'vitest'
import { replyBytes, replyItems } from '../../../src-main/resp/reply-value.ts'
import { compareBusyKeys } from '../../../src-main/trib/mover/busy-keys.ts'
import { TribNode } from '../../../src-main/trib/trib-node.ts'
import { Seeded } from '../../tools/fuzz/seeded.ts'
import { newestData, UPGRADES } from '../../tools/support/kind-data.ts'
import { drawPeopleKeys } from '../../tools/support/people-data/people-keys.ts'
import { ServerData } from '../../tools/support/people-data/server-data.ts'
import { startNodes, stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { isKindMissing, KIND_NAMES, REAL_KINDS, type ServerKind } from '../../tools/support/server-kinds.ts'
import { variants } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { describeOn } from './on-kinds.ts'

const KINDS: readonly ServerKind[] = ['slotscope', ...REAL_KINDS]

let nodes: readonly TestNode[] = []
let connections: readonly TribNode[] = []
afterEach(async () => {
  for (const connection of connections) connection.close()
  await stopNodes(nodes)
})

/** A primary and its replica that has all its data. */
async function startPair(kind: ServerKind, extra: readonly string[]): Promise<readonly [TribNode, TribNode]> {
  nodes = await startNodes(kind, 2, [
    '--save',
    '',
    '--replica-read-only',
    'no',
    '--repl-diskless-sync-delay',
    '0',
    ...extra,
  ])
  const [primary, replica] = nodes as [TestNode, TestNode]
  await primary.call('xadd', 'jobs', '1-1', 'task', 'späť')
  await primary.call('xgroup', 'create', 'jobs', 'workers', '0')
  await replica.call('replicaof', '127.0.0.1', primary.port)
  await until('the replica is in sync', async () =>
    (await replica.text('info', 'replication')).includes('master_link_status:up'),
  )
  await primary.call('xreadgroup', 'group', 'workers', '忠', 'streams', 'jobs', '>')
  await primary.call('rpush', 'list', 'a', 'b')
  await until('the replica has it all', async () => (await replica.call('llen', 'list')) === 2)
  connections = await Promise.all(nodes.map(({ port }) => TribNode.connect({ host: '127.0.0.1', port }, {})))
  return connections as [TribNode, TribNode]
}

describeOn(variants(KINDS, 'slotscope', 'redis-server', 'valkey-9'), '%s', (kind) => {
  const ways: (readonly [string, readonly string[]])[] = [['by value', []]]
  if (kind !== 'slotscope') ways.push(['by digest', ['--enable-debug-command', 'yes']])

  it.each(ways)(
    `a stream is the same at a replica of ${KIND_NAMES[kind]}, compared %s, until a group has done its work at one only`,
    async (_, extra) => {
      const [primary, replica] = await startPair(kind, extra)
      expect(await compareBusyKeys(primary, replica, ['jobs', 'list', 'none'])).toEqual({
        same: ['jobs', 'list'],
        different: [],
      })
      await nodes[1]!.call('replicaof', 'no', 'one')
      expect(await nodes[1]!.call('xack', 'jobs', 'workers', '1-1')).toBe(1)
      await nodes[1]!.call('lpop', 'list')
      expect(await compareBusyKeys(primary, replica, ['jobs', 'list', 'none'])).toEqual({
        same: [],
        different: expect.toSatisfy((keys: string[]) => keys.toSorted().join() === 'jobs,list'),
      })
    },
  )
})

describe.each(UPGRADES)('$from and $to', ({ from, to }) => {
  it.skipIf([from, to].some((kind) => isKindMissing(kind, 'comparing keys of two versions')))(
    'have the same value in every key that was copied, and another one after a change',
    async () => {
      nodes = [...(await startNodes(from, 1, ['--save', ''])), ...(await startNodes(to, 1, ['--save', '']))]
      const [older, newer] = nodes as [TestNode, TestNode]
      const data = new ServerData(older.port)
      await data
        .write(
          drawPeopleKeys(new Seeded(1), {
            slots: [0, 1, 2],
            databases: 1,
            ...newestData(from),
            nowMs: Date.now() + 3_600_000,
            keyCount: 500,
          }),
        )
        .finally(() => data.close())
      await older.call('zadd', 'scores', '0.1', 'tenth', '1e100', 'large', '-inf', 'least')
      for (const id of ['1-1', '1-2']) await older.call('xadd', 'jobs', id, 'task', id)
      await older.call('xgroup', 'create', 'jobs', 'workers', '0')
      connections = await Promise.all(nodes.map(({ port }) => TribNode.connect({ host: '127.0.0.1', port }, {})))
      const [source, target] = connections as [TribNode, TribNode]
      const keys = replyItems(await source.send(['KEYS', '*']))!.map((key) => replyBytes(key)!)
      await source.run(['MIGRATE', '127.0.0.1', String(newer.port), '', '0', '20000', 'COPY', 'KEYS', ...keys])
      expect(await compareBusyKeys(source, target, keys)).toEqual({ same: keys, different: [] })
      await newer.call('zadd', 'scores', '0.10000000000000002', 'tenth')
      await newer.call('xsetid', 'jobs', '1-2', 'entriesadded', 3)
      expect(await compareBusyKeys(source, target, ['scores', 'jobs'])).toEqual({
        same: [],
        different: ['scores', 'jobs'],
      })
    },
  )
})
