import { setTimeout as delay } from 'node:timers/promises'
import { describe, expect, it, onTestFinished } from 'vitest'
import { clusterClient } from '../../tools/support/cluster-client.ts'
import { isKindMissing } from '../../tools/support/server-kinds.ts'
import { until } from '../../tools/support/until.ts'
import { TribCluster } from '../trib/trib-cluster.ts'
import { clientAt, portFor, proxyFor } from './proxy-lab.ts'
import { CLOSED, LATE, RawClient } from './raw-client.ts'

/* The key a is on the third primary, b on the first. */

async function startCluster(): Promise<TribCluster> {
  const cluster = await TribCluster.start('redis-7.4', { primaries: 3, replicas: 1 })
  onTestFinished(() => cluster.stop())
  return cluster
}

describe.skipIf(isKindMissing('redis-7.4', 'a proxy while nodes fail'))('while a primary is down', () => {
  it('a single endpoint runs nothing for clients that have given up', async () => {
    const cluster = await startCluster()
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
    const cluster = await startCluster()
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
    const cluster = await startCluster()
    const proxy = await proxyFor('single', [cluster.address(0)])
    const worker = clientAt(proxy.port)
    expect(await worker.ask('BRPOP a 0', 1500)).toBe(LATE)
    const crashedAtMs = Date.now()
    await cluster.nodes[2]!.crash()
    expect([await worker.read(1), await clientAt(proxy.port).ask('SET a 1')]).toEqual([[CLOSED], '+OK'])
    expect((await proxy.stop()).outages[0]!.sinceMs).toBeGreaterThan(crashedAtMs - 500)
  })

  it('a single endpoint lets no write that has waited undo a later one, although its client is still connected', async () => {
    const cluster = await startCluster()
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
    const cluster = await startCluster()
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

  it('the final report names a failover that has only just happened', async () => {
    const cluster = await startCluster()
    const proxy = await proxyFor('recording', [cluster.address(0)])
    const { port } = cluster.nodes[2]!
    await cluster.nodes[2]!.crash()
    await clientAt(portFor(proxy, cluster.nodes[2]!)).ask('GET a')
    await until('a replica has taken over', async () =>
      (await cluster.nodes[0]!.call('cluster', 'slots')).every(([, , owner]) => owner[1] !== port),
    )
    expect((await proxy.stop()).outages).toMatchObject([{ node: { port }, successor: {}, isOver: true }])
  })

  it('the report names the failover, and blames the client for nothing that follows from it', async () => {
    const cluster = await startCluster()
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
    const { outages, findings } = await proxy.stop()
    expect(findings.map(({ code }) => code)).toEqual([])
    expect(outages).toMatchObject([
      { node: { port: cluster.nodes[2]!.port }, successor: { host: '127.0.0.1' }, isOver: true },
    ])
    expect(outages[0]!.lengthMs).toBeGreaterThan(2000)
    expect(outages[0]!.closedConnections).toBeGreaterThan(0)
  })
})
