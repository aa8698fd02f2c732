import { setTimeout as delay } from 'node:timers/promises'
import { describe, expect, it, onTestFinished } from 'vitest'
import { startSandbox } from '../../../src-main/library.ts'
import { clusterClient } from '../../tools/support/cluster-client.ts'
import { startNode, type TestNode } from '../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../tools/support/server-kinds.ts'
import { until } from '../../tools/support/until.ts'
import { CLUSTER_ARGUMENTS, TribCluster } from '../trib/trib-cluster.ts'
import { clientAt, MODES, ownerPortIn, portFor, proxyFor } from './proxy-lab.ts'
import { CLOSED, LATE, RawClient } from './raw-client.ts'

/* The key a is on the third primary, b on the first. */

async function startCluster(replicas: number): Promise<TribCluster> {
  const cluster = await TribCluster.start('redis-7.4', { primaries: 3, replicas })
  onTestFinished(() => cluster.stop())
  return cluster
}

describe.skipIf(isKindMissing('redis-7.4', 'a proxy while nodes fail'))('while a primary is down', () => {
  it('a single endpoint runs nothing for clients that have given up', async () => {
    const cluster = await startCluster(1)
    const { port } = await proxyFor('single', [cluster.address(0)])
    await cluster.nodes[2]!.crash()
    const ways = [
      (key: string, value: string) => [`RPUSH ${key} ${value}`],
      (key: string, value: string) => ['MULTI', `RPUSH ${key} ${value}`, 'EXEC'],
      (key: string, value: string) => [`RPUSH ${key} ${value}`, `RPUSH ${key} ${value}`],
    ]
    const acknowledged = await Promise.all(
      Array.from({ length: 12 }, async (_, at) => {
        for (let attempt = 1; ; attempt++) {
          const client = new RawClient(port)
          const lines = ways[at % 3]!(`{a}${at}`, String(attempt))
          client.write(...lines)
          const replies = await client.read(lines.length, 700)
          client.close()
          if (replies.every((reply) => /^[+:*]/.test(reply))) return attempt
        }
      }),
    )
    await delay(500)
    const lists = await Promise.all(acknowledged.map((_, at) => clientAt(port).ask(`LRANGE {a}${at} 0 -1`)))
    const values = lists.map((list) => [
      ...new Set(
        list
          .split('\r\n')
          .filter((line) => /^\d/.test(line))
          .map(Number),
      ),
    ])
    // The attempt before may have been sent in the moment in which its client gave up.
    expect(
      values.map((list, at) => list.filter((value, place) => place > 0 || value !== acknowledged[at]! - 1)),
    ).toEqual(acknowledged.map((value) => [value]))
    expect(acknowledged.every((attempts) => attempts > 2)).toBe(true)
  })

  it('a single endpoint drops a long pipeline whose client has given up, and gets a waiting one through at once', async () => {
    const cluster = await startCluster(1)
    const { port } = await proxyFor('single', [cluster.address(0)])
    const [impatient, patient] = [clientAt(port), clientAt(port)]
    for (const client of [impatient, patient]) await client.say('GET a', 'GET b')
    await cluster.nodes[2]!.call('wait', 1, 5000)
    cluster.nodes[2]!.process.child.kill('SIGSTOP')
    onTestFinished(() => void cluster.nodes[2]!.process.child.kill('SIGKILL'))
    const reads = Array.from({ length: 1000 }, (_, at) => `GET {a}${at}`)
    const answered = patient.say(...reads)
    await impatient.flood(['SET', 'a', 'x'.repeat(1000)], 3000)
    impatient.write('SET b abandoned')
    await delay(1000)
    impatient.close()
    expect(await clientAt(port).ask('SET b acknowledged')).toBe('+OK')
    expect(new Set(await answered)).toEqual(new Set(['$-1']))
    await delay(1000)
    expect(await cluster.nodes[0]!.call('get', 'b')).toBe('acknowledged')
  })

  it('a single endpoint closes the connection of a blocked worker, and dates the failover by the crash', async () => {
    const cluster = await startCluster(1)
    const proxy = await proxyFor('single', [cluster.address(0)])
    const worker = clientAt(proxy.port)
    expect(await worker.ask('BRPOP a 0', 1500)).toBe(LATE)
    const crashedAtMs = Date.now()
    await cluster.nodes[2]!.crash()
    expect([await worker.read(1), await clientAt(proxy.port).ask('SET a 1')]).toEqual([[CLOSED], '+OK'])
    expect((await proxy.stop()).outages[0]!.sinceMs).toBeGreaterThan(crashedAtMs - 500)
  })

  it('a single endpoint lets no write that has waited undo a later one, although its client is still connected', async () => {
    const cluster = await startCluster(1)
    const { port } = await proxyFor('single', [cluster.address(0)])
    const [held, other] = [clientAt(port), clientAt(port)]
    await cluster.nodes[2]!.crash()
    held.write('GET a', 'SET b old', 'MULTI', 'SET {b}2 old', 'EXEC', 'INCR {b}n', 'SET {b}own 1', 'FLUSHALL')
    await delay(500)
    expect(await other.say('SET b new', 'SET {b}2 new', 'INCR {b}n', 'SET {b}3 first')).toEqual([
      '+OK',
      '+OK',
      ':1',
      '+OK',
    ])
    held.write('SET {b}3 second')
    expect((await held.read(9)).map((reply) => reply.split(' ')[0])).toEqual([
      '$-1',
      '-TRYAGAIN',
      '+OK',
      '+QUEUED',
      '-TRYAGAIN',
      ':2',
      '+OK',
      '-TRYAGAIN',
      '+OK',
    ])
    expect(await cluster.nodes[0]!.call('mget', 'b', '{b}2', '{b}3')).toEqual(['new', 'new', 'second'])
  })

  it('the report names a primary that has hung and come back', async () => {
    const cluster = await TribCluster.start('redis-7.4', { primaries: 3, extra: ['--cluster-node-timeout', '60000'] })
    onTestFinished(() => cluster.stop())
    const proxy = await proxyFor('single', [cluster.address(0)])
    const { child } = cluster.nodes[2]!.process
    child.kill('SIGSTOP')
    for (let count = 0; count < 6; count++) {
      const client = clientAt(proxy.port)
      await client.ask('GET a', 500)
      client.close()
    }
    child.kill('SIGCONT')
    await clientAt(proxy.port).ask('GET a')
    expect((await proxy.stop()).outages).toMatchObject([{ node: { port: cluster.nodes[2]!.port }, isOver: true }])
  })

  it('a single endpoint lets clients log in while the primary that it asks first hangs', async () => {
    const cluster = await TribCluster.start('redis-7.4', {
      primaries: 3,
      extra: ['--cluster-node-timeout', '120000', '--user', 'app', 'on', '>pw', '~*', '+@all'],
    })
    onTestFinished(() => cluster.stop())
    const { port } = await proxyFor('single', [cluster.address(2)])
    cluster.nodes[0]!.process.child.kill('SIGSTOP')
    onTestFinished(() => void cluster.nodes[0]!.process.child.kill('SIGCONT'))
    const client = clientAt(port)
    expect([await client.ask('AUTH app pw', 20_000), await client.ask('SET a 1', 20_000)]).toEqual(['+OK', '+OK'])
  })

  it('a single endpoint whose own password has expired says so, and still finds the successor', async () => {
    const cluster = await startCluster(1)
    const setUser = (...rules: string[]): Promise<unknown> =>
      Promise.all(cluster.nodes.map((node) => node.call('acl', 'setuser', 'proxy', ...rules)))
    await setUser('on', '>old', '+@all')
    const proxy = await proxyFor('single', ['--user', 'proxy', cluster.address(2)], { REDISCLI_AUTH: 'old' })
    await setUser('resetpass', '>new')
    const subscriber = clientAt(proxy.port)
    await subscriber.ask('SSUBSCRIBE a')
    await cluster.nodes[2]!.crash()
    expect(await clientAt(proxy.port).ask('SET a 1')).toBe('+OK')
    const refused = expect.stringContaining("can't read the slot table")
    expect(await clientAt(proxy.port).say('FLUSHALL', 'DBSIZE', 'SCAN 0', 'GET a')).toEqual([
      refused,
      refused,
      refused,
      '$1\r\n1',
    ])
    await until('the subscriber is disconnected', () => subscriber.isClosed)
    expect((await proxy.stop()).tableFailure).toContain('did not accept the user name or password')
  })

  it('the report names the failover, and blames the client for nothing that follows from it', async () => {
    const cluster = await startCluster(1)
    const proxy = await proxyFor('recording', [cluster.address(0)])
    const client = clusterClient([{ host: '127.0.0.1', port: proxy.port }], {}).on('error', () => undefined)
    onTestFinished(() => client.disconnect())
    const writeAll = (): Promise<boolean[]> =>
      Promise.all(
        Array.from({ length: 30 }, (_, at) =>
          client.set(`key:${at}`, 1).then(
            () => true,
            () => false,
          ),
        ),
      )
    for (let round = 0; round < 5; round++) await writeAll()
    await cluster.nodes[2]!.crash()
    await until('all writes succeed again', async () => !(await writeAll()).includes(false), 60_000)
    await delay(300)
    const { outages, findings } = await proxy.stop()
    expect(findings.map(({ code }) => code)).toEqual([])
    expect(outages).toMatchObject([
      { node: { port: cluster.nodes[2]!.port }, successor: { host: '127.0.0.1' }, isOver: true },
    ])
    expect(outages[0]!.lengthMs).toBeGreaterThan(2000)
    expect(outages[0]!.closedConnections).toBeGreaterThan(0)
  })
})

describe.skipIf(isKindMissing('redis-7.4', 'a proxy while nodes fail')).each(MODES)(
  'a client that closes: %s',
  (mode) => {
    it('has nothing run late that waited for a connection, and all that did not wait, before what others send', async () => {
      const cluster = await startCluster(0)
      const node = cluster.nodes[0]!
      await Promise.all(cluster.nodes.map((each) => each.call('acl', 'setuser', 'app', 'on', '>pw', '~*', '+@all')))
      const port = portFor(
        await proxyFor(mode, ['--lend-login', '--user', 'app', cluster.address(0)], { REDISCLI_AUTH: 'pw' }),
        node,
      )
      const reader = clientAt(port)
      await reader.ask('GET b')
      node.process.child.kill('SIGSTOP')
      const impatient = clientAt(port)
      expect(await impatient.ask('SET b abandoned', 400)).toBe(LATE)
      impatient.close()
      await delay(200)
      node.process.child.kill('SIGCONT')
      await delay(300)
      expect(await reader.ask('EXISTS b')).toBe(':0')

      const hasty = clientAt(port)
      const sent = hasty.sayLast(...Array.from({ length: 10 }, () => ['MULTI', 'INCR b', 'EXEC']).flat())
      await until('its first commands are answered', () => hasty.replies.length > 0 || hasty.isClosed)
      expect([await reader.ask('GET b'), (await sent).length]).toEqual(['$2\r\n10', 30])
    })

    it('has nothing run after a short timeout, although the node goes on a moment later', async () => {
      const cluster = await startCluster(0)
      const node = cluster.nodes[0]!
      const impatient = clientAt(portFor(await proxyFor(mode, [cluster.address(0)]), node))
      await impatient.ask('GET b')
      await node.call('client', 'pause', 60_000, 'write')
      impatient.write('INCR b')
      await until('the node has put it off', async () =>
        (await node.text('info', 'clients')).includes('blocked_clients:1'),
      )
      await delay(150)
      impatient.close()
      await delay(500)
      await node.call('client', 'unpause')
      expect(await node.call('exists', 'b')).toBe(0)
    })

    it('has nothing run of a pipeline that is longer than the proxy reads ahead', async () => {
      const cluster = await startCluster(0)
      const node = cluster.nodes[0]!
      const port = portFor(await proxyFor(mode, [cluster.address(0)]), node)
      const impatient = clientAt(port)
      await impatient.ask('GET b')
      await node.call('client', 'pause', 60_000, 'write')
      await impatient.flood(['SET', 'b', 'x'.repeat(100_000)], 25)
      await delay(1000)
      impatient.close()
      await until(
        'the node has dropped it',
        async () => (await node.text('info', 'clients')).includes('blocked_clients:0'),
        5000,
      )
      await node.call('client', 'unpause')
      expect(await clientAt(port).ask('EXISTS b')).toBe(':0')
    })

    it('has its reset passed on to the node', async () => {
      const cluster = await startCluster(0)
      const node = cluster.nodes[0]!
      await node.call('config', 'set', 'loglevel', 'verbose')
      const impatient = clientAt(portFor(await proxyFor(mode, [cluster.address(0)]), node))
      await impatient.ask('GET b')
      await node.call('client', 'pause', 60_000, 'write')
      expect(await impatient.ask('INCR b', 400)).toBe(LATE)
      impatient.socket.resetAndDestroy()
      await until(
        'the node has seen a reset',
        () => node.process.output().includes('Reading from client: Connection reset by peer'),
        5000,
      )
      await node.call('client', 'unpause')
      expect(await node.call('exists', 'b')).toBe(0)
    })

    it('has nothing run that a paused node had put off, and all that it sent without a wait for replies', async () => {
      const cluster = await startCluster(0)
      const node = cluster.nodes[0]!
      const port = portFor(await proxyFor(mode, [cluster.address(0)]), node)
      const impatient = clientAt(port)
      await impatient.ask('GET b')
      await node.call('client', 'pause', 60_000, 'write')
      expect(await impatient.ask('INCR b', 400)).toBe(LATE)
      impatient.close()
      await until(
        'the node has dropped it',
        async () => (await node.text('info', 'clients')).includes('blocked_clients:0'),
        5000,
      )
      await node.call('client', 'unpause')
      for (let count = 0; count < 200; count++) await delay(2, clientAt(port).socket.end('INCR b\r\n'))
      await until('each has run', async () => (await clientAt(port).ask('GET b')) === '$3\r\n200')
    })
  },
)

it.skipIf(isKindMissing('redis-7.4', 'a proxy while nodes fail'))(
  'a single endpoint lets no slow pipeline of a client that has closed overwrite a later write',
  async () => {
    const cluster = await startCluster(0)
    const { port } = await proxyFor('single', [cluster.address(0)])
    const [closing, later] = [clientAt(port), clientAt(port)]
    await later.ask('GET c')
    const sent = closing.sayLast(
      ...Array.from({ length: 600 }, () => ['EVAL', 'for n = 1, 2e6 do end', '1', 'a']),
      'SET c abandoned',
    )
    await until('its first command is answered', () => closing.replies.length > 1)
    expect(await later.ask('SET c acknowledged')).toBe('+OK')
    expect((await sent).at(-1)).toContain('It has not run')
    expect(await later.ask('GET c')).toBe('$12\r\nacknowledged')
  },
)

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
