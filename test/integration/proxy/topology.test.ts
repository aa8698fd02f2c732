import { describe, expect, it, onTestFinished } from 'vitest'
import { startSandbox } from '../../../src-main/library.ts'
import { startNode, type TestNode } from '../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../tools/support/server-kinds.ts'
import { until } from '../../tools/support/until.ts'
import { CLUSTER_ARGUMENTS, TribCluster } from '../trib/trib-cluster.ts'
import { clientAt, ownerPortIn, proxyFor } from './proxy-lab.ts'

/* The key a is on the third primary, b on the first. */

it('a single endpoint follows the majority when the node that it was given is cut off', async () => {
  await using sandbox = await startSandbox({ nodeTimeoutMs: 1000, relay: true })
  const seed = sandbox.nodes[0]!
  const client = clientAt((await proxyFor('single', [`${seed.host}:${seed.port}`])).port)
  expect(await client.ask('SET b before')).toBe('+OK')
  await sandbox.cut(seed.port)
  await until('it knows that it is alone', async () =>
    (await clientAt(seed.port).ask('CLUSTER INFO')).includes('cluster_state:fail'),
  )
  const reply = client.ask('SET b after', 25_000)
  const successor = clientAt(
    await until('it is replaced', async () =>
      [ownerPortIn(await clientAt(sandbox.nodes[1]!.port).ask('CLUSTER NODES'), 'b')].find(
        (owner) => owner !== seed.port,
      ),
    ),
  )
  await until('its successor takes a write', async () => (await successor.ask('SET {b}direct 1')) === '+OK')
  expect(await reply, 'the reply through the proxy, while the successor takes writes').toBe('+OK')
})

it('a single endpoint counts, scans and flushes the successor of a node that is cut off, before any key has shown it', async () => {
  await using sandbox = await startSandbox({ nodeTimeoutMs: 1000, relay: true })
  const [seed, other] = sandbox.nodes
  const clients = await Promise.all(
    [1, 2, 3].map(async () => clientAt((await proxyFor('single', [`${seed!.host}:${seed!.port}`])).port)),
  )
  await sandbox.cut(seed!.port)
  const port = await until('it is replaced', async () =>
    [ownerPortIn(await clientAt(other!.port).ask('CLUSTER NODES'), 'b')].find((owner) => owner !== seed!.port),
  )
  const successor = clientAt(port)
  await until('its successor takes a write', async () => (await successor.ask('SET b 1')) === '+OK')
  const keys: string[] = []
  for (let cursor = '0'; ;) {
    const lines = (await clients[0]!.ask(`SCAN ${cursor}`)).split('\r\n')
    keys.push(...lines.slice(5))
    if ((cursor = lines[2]!) === '0') break
  }
  expect([
    keys,
    await clients[1]!.ask('DBSIZE'),
    await clients[2]!.ask('FLUSHALL'),
    await successor.ask('DBSIZE'),
  ]).toEqual([['b'], ':1', '+OK', ':0'])
})

describe.skipIf((['redis-7.2', 'redis-8.8'] as const).some((kind) => isKindMissing(kind, 'an upgrade behind a proxy')))(
  'while nodes are upgraded',
  () => {
    it('a single endpoint runs a new command only with its transaction', async () => {
      const cluster = await TribCluster.start('redis-7.2', { primaries: 3 })
      onTestFinished(() => cluster.stop())
      const client = clientAt((await proxyFor('single', [cluster.address(0)])).port)
      const upgrade = async ({ port, folder }: TestNode): Promise<void> => {
        await cluster.nodes.find((node) => node.port === port)!.crash()
        const node = await startNode('redis-8.8', port, CLUSTER_ARGUMENTS, folder)
        onTestFinished(() => node.stop())
        await until('it serves again', async () =>
          (await client.say('HSET a f v', 'HSET b f v')).every((reply) => reply.startsWith(':')),
        )
      }
      await upgrade(cluster.nodes[2]!)
      await upgrade(cluster.nodes[1]!)
      // The proxy may have its table of commands from any node by now.
      expect(await client.say('MULTI', 'HGETDEL a FIELDS 1 f', 'DISCARD', 'HGET a f')).toEqual([
        '+OK',
        expect.stringMatching(/^(-ERR|\+QUEUED)/),
        '+OK',
        '$1\r\nv',
      ])
      expect(await client.ask('HTTL a FIELDS 1 f')).toBe('*1\r\n:-1')
      await upgrade(cluster.nodes[0]!)
      await until(
        'the command is queued',
        async () => (await client.say('MULTI', 'HGETDEL a FIELDS 1 f', 'DISCARD'))[1] === '+QUEUED',
      )
      expect(await client.say('HGET a f', 'MULTI', 'HGETDEL a FIELDS 1 f', 'EXEC')).toEqual([
        '$1\r\nv',
        '+OK',
        '+QUEUED',
        '*1\r\n*1\r\n$1\r\nv',
      ])
    })
  },
)

it.skipIf(isKindMissing('redis-7.4', 'a proxy while nodes fail'))(
  'a single endpoint waits once for a shard that stays down, and runs no renamed FLUSHALL on one node alone',
  async () => {
    const cluster = await TribCluster.start('redis-7.4', {
      primaries: 3,
      extra: ['--cluster-require-full-coverage', 'no', '--rename-command', 'flushall', 'wipe'],
    })
    onTestFinished(() => cluster.stop())
    const client = clientAt((await proxyFor('single', [cluster.address(0)])).port)
    expect(await client.say('SET b 1', 'WIPE', 'GET b')).toEqual([
      '+OK',
      expect.stringContaining('is not available'),
      '$1\r\n1',
    ])
    await cluster.nodes[2]!.crash()
    const replies = await client.say(...[1, 2, 3, 4].flatMap(() => ['SET a 1', 'SET b 1']))
    expect(replies.map((reply) => reply[0]).join('')).toBe('-+-+-+-+')
  },
)
