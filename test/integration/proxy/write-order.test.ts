import { setTimeout as delay } from 'node:timers/promises'
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { isKindMissing } from '../../tools/support/server-kinds.ts'
import { byTier } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { TribCluster } from '../trib/trib-cluster.ts'
import { clientAt, hurry, MODES, portFor, proxyFor, SLOW_SCRIPTS } from './proxy-lab.ts'
import { CLOSED, LATE } from './raw-client.ts'

/* A client that gives up on a command need not close. The keys a, b and c are on the third, the first and the second primary. */

async function proxyBefore(cluster: TribCluster) {
  const { port } = await proxyFor('single', [cluster.address(0)])
  return { nodes: cluster.nodes, connect: () => clientAt(port) }
}

/** For a test that leaves the cluster changed. */
async function startOwn(replicas: number, ...extra: string[]) {
  const cluster = await TribCluster.start('redis-7.4', { primaries: 3, replicas, extra })
  onTestFinished(() => cluster.stop())
  return proxyBefore(cluster)
}

const setByScript = (key: string, value: string): string[] => [
  'EVAL',
  'return redis.call("SET", KEYS[1], ARGV[1])',
  '1',
  key,
  value,
]

describe.skipIf(isKindMissing('redis-7.4', 'the order of writes through a proxy'))('a single endpoint', () => {
  let shared: TribCluster

  beforeAll(async () => {
    const extra = ['--cluster-node-timeout', '60000', '--user', 'reader', 'on', '>pw', '~*', '+@read']
    shared = await TribCluster.start('redis-7.4', { primaries: 3, extra })
  })
  beforeEach(async () => void (await Promise.all(shared.nodes.map((node) => node.call('flushall')))))
  afterAll(() => shared?.stop())

  it('runs writes and scripts that have all waited for a failover in the order in which they came', async () => {
    const { nodes, connect } = await startOwn(1)
    const pairs = Array.from({ length: 24 }, () => [connect(), connect()] as const)
    await Promise.all(pairs.flat().map((client) => client.ask('GET a')))
    await nodes[2]!.crash()
    await delay(200)
    const replies = await Promise.all(
      pairs.map(async ([first, second], at) => {
        await delay(17 * at)
        return [
          await first.ask(
            at % 2 === 0 ? `SET {a}${at} old` : ['EVAL', 'redis.call("SET", KEYS[1], "old")', '1', `{a}${at}`],
            500,
          ),
          await second.ask(`SET {a}${at} new`),
        ]
      }),
    )
    await Promise.all(pairs.map(([first]) => first.read(1)))
    expect([replies, await connect().say(...pairs.map((_, at) => `GET {a}${at}`))]).toEqual([
      pairs.map(() => [LATE, '+OK']),
      pairs.map(() => '$3\r\nnew'),
    ])
  })

  it('lets nothing that has waited for a stopped node undo a later write', async () => {
    const { nodes, connect } = await proxyBefore(shared)
    const { child } = nodes[2]!.process
    onTestFinished(() => void child.kill('SIGCONT'))
    const cases = [
      ['a', false, 'SET a old'],
      ['a', true, 'MULTI', 'SET a old', 'EXEC'],
      ['c', true, 'DEL a c'],
      ['c', true, 'MSET a x c old'],
      ['c', true, 'GET a', 'APPEND c old'],
      ['c', true, 'XREAD STREAMS a{a} 0', 'SET c old'],
      ['c', true, 'GET a', 'SORT {c}none STORE c'],
      ['c', true, 'GET a', ['EVAL', 'redis.call("DEL", KEYS[1])', '1', 'c']],
      ['a', false, 'FLUSHALL'],
    ] as const
    for (const [key, hasLinks, ...lines] of [...cases, ...cases]) {
      const [first, second] = [connect(), connect()]
      await Promise.all([
        first.say(...(hasLinks ? ['GET a', 'GET b', 'GET c'] : ['GET b'])),
        second.say('GET a', 'GET b', 'GET c'),
      ])
      child.kill('SIGSTOP')
      first.write(...lines)
      await delay(500)
      second.write(`SET ${key} new`)
      await delay(200)
      child.kill('SIGCONT')
      await first.read(lines.length)
      expect([lines, await second.read(1), await second.ask(`GET ${key}`)]).toEqual([lines, ['+OK'], '$3\r\nnew'])
    }
  })

  it('lets no script that has waited for another shard undo a later script', async () => {
    const { nodes, connect } = await proxyBefore(shared)
    const { child } = nodes[2]!.process
    onTestFinished(() => void child.kill('SIGCONT'))
    const [held, other] = [connect(), connect()]
    child.kill('SIGSTOP')
    held.write('GET a', setByScript('c', 'old'), 'INCR {c}count')
    await delay(500)
    await other.say(setByScript('c', 'new'), 'INCR {c}count')
    child.kill('SIGCONT')
    expect([(await held.read(3)).slice(1), await other.ask('GET c')]).toEqual([
      [expect.stringMatching(/^-TRYAGAIN/), ':2'],
      '$3\r\nnew',
    ])
  })

  it('runs all scripts that have waited for their own shard before a later one', async () => {
    const { nodes, connect } = await proxyBefore(shared)
    const { child } = nodes[2]!.process
    onTestFinished(() => void child.kill('SIGCONT'))
    const [held, other] = [connect(), connect()]
    await Promise.all([held.ask('GET a'), other.ask('GET a')])
    child.kill('SIGSTOP')
    held.write(...Array.from({ length: 20 }, () => setByScript('a', 'old')))
    await delay(500)
    other.write(setByScript('a', 'new'))
    await delay(200)
    child.kill('SIGCONT')
    expect([new Set([...(await held.read(20)), ...(await other.read(1))]), await other.ask('GET a')]).toEqual([
      new Set(['+OK']),
      '$3\r\nnew',
    ])
  })

  it('lets the end of a long pipeline undo no later write, although no node is slow', async () => {
    const { connect } = await proxyBefore(shared)
    const [loader, writer] = [connect(), connect()]
    const count = byTier(8000, 20_000)
    loader.write(...Array.from({ length: count }, (_, at) => `SET ${'ab'[at % 2]} v`), 'SET c old')
    await until('it is under way', () => loader.replies.length > 100)
    await delay(200)
    expect(await writer.ask('SET c new')).toBe('+OK')
    expect([new Set((await loader.read(count + 1)).slice(0, count)), await writer.ask('GET c')]).toEqual([
      new Set(['+OK']),
      '$3\r\nnew',
    ])
  })

  it('dates the end of a pipeline that it has not read yet by when it stopped reading', async () => {
    const { connect } = await proxyBefore(shared)
    const [loader, writer] = [connect(), connect()]
    const count = 12_000
    loader.write(...Array.from({ length: count }, (_, at) => `SET ${'ab'[at % 2]} ${'v'.repeat(2000)}`), 'SET c old')
    await until('it is under way', () => loader.replies.length > 100)
    await delay(200)
    expect(await writer.ask('SET c new')).toBe('+OK')
    await loader.read(count + 1)
    expect(await writer.ask('GET c')).toBe('$3\r\nnew')
    await delay(500)
    expect(await loader.ask('SET c again')).toBe('+OK')
  })

  it('gives all primaries the same library when two clients change it at the same moment', async () => {
    const { nodes, connect } = await proxyBefore(shared)
    const load = (text: string): string[] => [
      'FUNCTION',
      'LOAD',
      'REPLACE',
      `#!lua name=both\nredis.register_function('both', function() return '${text}' end)`,
    ]
    const used = connect()
    for (let round = 0; round < 40; round++) {
      // The new connection has to open its links first, and they open one by one.
      const first = connect().ask(round % 2 === 0 ? load('first') : 'FUNCTION FLUSH')
      await delay(round % 8)
      await Promise.all([first, used.ask(load('second'))])
      const lists = await Promise.all(nodes.slice(0, 3).map((node) => node.call('function', 'list', 'withcode')))
      expect(lists).toEqual(Array(3).fill(lists[0]))
    }
    expect(await used.ask('FUNCTION FLUSH')).toBe('+OK')
  })

  it('lets no client that does not read hold up the changes of libraries', async () => {
    const { nodes, connect } = await proxyBefore(shared)
    await nodes[0]!.call('setrange', 'b', 16_000_000, 'x')
    const load = (name: string): string[] => [
      'FUNCTION',
      'LOAD',
      `#!lua name=${name}\nredis.register_function('${name}', function() end)`,
    ]
    const stalled = connect()
    stalled.socket.pause()
    stalled.write('GET b', load('stalled'))
    const isLoaded = async () => JSON.stringify(await nodes[0]!.call('function', 'list')).includes('stalled')
    await until('its library is loaded', isLoaded)
    expect(await connect().ask('FUNCTION FLUSH')).toBe('+OK')
  })

  it('lets no library that has waited for a failover replace a later one', async () => {
    const { nodes, connect } = await startOwn(1)
    const load = (at: number, text: string): string[] => [
      'FUNCTION',
      'LOAD',
      'REPLACE',
      `#!lua name=l${at}\nredis.register_function('f${at}', function() return '${text}' end)`,
    ]
    const pairs = Array.from({ length: 10 }, () => [connect(), connect()] as const)
    await nodes[2]!.crash()
    pairs.forEach(([first], at) => first.write(load(at, 'old')))
    // A busy proxy accepts connections late, and what it reads within 100 ms has no order.
    await until('the proxy has read them', async () => {
      const libraries = await nodes[0]!.call('function', 'list')
      return Array.isArray(libraries) && libraries.length === pairs.length
    })
    await delay(200)
    // Far enough apart to have an order, which must not count between different libraries.
    const later = await Promise.all(
      pairs.map(([, second], at) => delay(30 * at).then(() => second.ask(load(at, 'new')))),
    )
    await Promise.all(pairs.map(([first]) => first.read(1)))
    expect([later, await connect().say(...pairs.map((_, at) => `FCALL f${at} 1 a`))]).toEqual([
      pairs.map((_, at) => `$2\r\nl${at}`),
      pairs.map(() => '$3\r\nnew'),
    ])
  })

  it.skipIf(isKindMissing('valkey-9.0', 'a proxy before a busy node'))(
    'runs nothing in database 0 that follows a SELECT which a busy node has refused',
    async () => {
      const cluster = await TribCluster.start('valkey-9.0', {
        primaries: 3,
        extra: ['--cluster-databases', '4', '--busy-reply-threshold', '50', '--cluster-node-timeout', '60000'],
      })
      onTestFinished(() => cluster.stop())
      const { port } = await proxyFor('single', [cluster.address(0)])
      const [client, direct] = [clientAt(port), clientAt(cluster.nodes[0]!.port)]
      await client.ask('GET b')
      await cluster.nodes[2]!.call('set', 'a', 'kept')
      direct.write(['EVAL', 'while true do end', '0'])
      const watcher = clientAt(cluster.nodes[0]!.port)
      await until('the node is busy', async () => (await watcher.ask('PING')).startsWith('-BUSY'))
      const replies = await client.say('SELECT 3', 'SET a scratch')
      await cluster.nodes[0]!.call('script', 'kill')
      expect([replies, await cluster.nodes[2]!.call('get', 'a')]).toEqual([
        [expect.stringMatching(/^-BUSY/), CLOSED],
        'kept',
      ])
    },
  )

  it('scans a node again whose connection has broken', async () => {
    const { nodes, connect } = await proxyBefore(shared)
    const names = Array.from({ length: 300 }, (_, at) => `{b}${at}`)
    await nodes[0]!.call('mset', ...names.flatMap((name) => [name, 'v']))
    // Each lookup advances the rehashing, during which two scans from 0 give different keys.
    await nodes[0]!.call('mget', ...names)
    const client = connect()
    const [, cursor, keys] = /^\*2\r\n\$\d+\r\n(\d+)\r\n(.*)$/s.exec(await client.ask('SCAN 0'))!
    await nodes[0]!.call('client', 'kill', 'type', 'normal')
    await delay(100)
    expect([keys, await client.ask(`SCAN ${cursor}`)]).toEqual([
      expect.stringContaining('{b}'),
      expect.stringContaining(keys!),
    ])
  })

  it('tells the members of one key apart in a long pipeline', async () => {
    const { connect } = await proxyBefore(shared)
    const [loader, writer] = [connect(), connect()]
    const count = 5000
    loader.write(
      ...Array.from({ length: count }, (_, at) => [`SET a ${at}`, `ZADD c NX ${at} user${at}`]).flat(),
      'ZADD c 1 shared',
    )
    await until('it is under way', () => loader.replies.length > 100)
    await delay(150)
    expect(await writer.ask('ZADD c 2 shared')).toMatch(/^:/)
    expect([new Set((await loader.read(2 * count + 1)).slice(0, -1)), await writer.ask('ZSCORE c shared')]).toEqual([
      new Set(['+OK', ':1']),
      '$1\r\n2',
    ])
  })

  it('runs SORT with STORE before a later write to its destination, while their slot moves', async () => {
    const { nodes, connect } = await startOwn(0)
    const [from, to] = [nodes[0]!, nodes[1]!]
    const ids = await Promise.all([from, to].map((node) => node.text('cluster', 'myid')))
    const move = (key: string): Promise<unknown> => from.call('migrate', '127.0.0.1', to.port, key, 0, 5000)
    await Promise.all([
      from.call('rpush', '{b}src', 2, 1),
      from.call('rpush', '{b}dst', 'old'),
      to.call('cluster', 'setslot', 3300, 'importing', ids[0]!),
    ])
    await from.call('cluster', 'setslot', 3300, 'migrating', ids[1]!)
    await move('{b}src')
    const replies = connect().say('SORT {b}src STORE {b}dst', 'RPUSH {b}dst last')
    await delay(300)
    await move('{b}dst')
    for (const node of [to, from]) await node.call('cluster', 'setslot', 3300, 'node', ids[1]!)
    expect([await replies, await to.call('lrange', '{b}dst', 0, -1)]).toEqual([
      [':2', ':3'],
      ['1', '2', 'last'],
    ])
  })

  it('takes no key of a transaction to the new node of a slot because a watched one is there', async () => {
    const { nodes, connect } = await startOwn(0)
    const [from, to] = [nodes[0]!, nodes[1]!]
    const ids = await Promise.all([from, to].map((node) => node.text('cluster', 'myid')))
    await Promise.all([from.call('set', '{b}balance', 100), to.call('cluster', 'setslot', 3300, 'importing', ids[0]!)])
    await from.call('cluster', 'setslot', 3300, 'migrating', ids[1]!)
    const client = connect()
    expect([
      (await client.say('WATCH {b}frozen', 'MULTI', 'INCR {b}balance', 'EXEC'))[3],
      await to.call('dbsize'),
    ]).toEqual(['*-1', 0])
    expect((await client.say('WATCH {b}new', 'MULTI', 'INCR {b}new', 'EXEC'))[3]).toBe('*1\r\n:1')
  })

  it('counts what a blocked command, a failing script and an expiry of 0 have done as later writes', async () => {
    const { nodes, connect } = await proxyBefore(shared)
    const { child } = nodes[2]!.process
    onTestFinished(() => void child.kill('SIGCONT'))
    const [worker, held, other] = [connect(), connect(), connect()]
    await other.ask('HSET {c}session user 1')
    expect(await worker.ask('BLMOVE {c}jobs {c}work LEFT LEFT 0', 200)).toBe(LATE)
    child.kill('SIGSTOP')
    held.write('GET a', 'DEL {c}work', 'SET c old', 'HSET {c}session seen 1')
    await delay(500)
    await other.say(
      'RPUSH {c}jobs job',
      ['EVAL', 'redis.call("SET", KEYS[1], "new") return redis.error_reply("LIMIT")', '1', 'c'],
      'EXPIRE {c}session 0',
    )
    await worker.read(1)
    child.kill('SIGCONT')
    await held.read(4)
    expect(await other.say('LLEN {c}work', 'GET c', 'EXISTS {c}session')).toEqual([':1', '$3\r\nnew', ':0'])
  })

  it.skipIf((['redis-7.2', 'valkey-9'] as const).some((kind) => isKindMissing(kind, 'a proxy before two versions')))(
    'keeps the order of a command that only a newer node knows',
    async () => {
      const cluster = await TribCluster.start(['redis-7.2', 'valkey-9', 'redis-7.2'], {
        primaries: 3,
        extra: ['--cluster-node-timeout', '60000'],
      })
      onTestFinished(() => cluster.stop())
      const { port } = await proxyFor('single', [cluster.address(0)])
      const [held, other, { child }] = [clientAt(port), clientAt(port), cluster.nodes[2]!.process]
      onTestFinished(() => void child.kill('SIGCONT'))
      child.kill('SIGSTOP')
      held.write('GET a', 'HSET c f old')
      await delay(500)
      expect(await other.ask('HSETEX c FIELDS 1 f new')).toBe(':1')
      child.kill('SIGCONT')
      await held.read(2)
      expect(await other.ask('HGET c f')).toBe('$3\r\nnew')
    },
  )

  it('runs nothing alone that follows a MULTI or WATCH which a full node has turned away', async () => {
    const { nodes, connect } = await startOwn(0)
    const fill = (at: number): Promise<unknown> => nodes[at]!.call('config', 'set', 'maxclients', 1)
    const linked = connect()
    await linked.ask('GET a')
    await fill(0)
    expect(await connect().say('MULTI', 'INCR a', 'EXEC')).toEqual(['+OK', '+QUEUED', '*1\r\n:1'])
    expect(await linked.say('WATCH b', 'MULTI', 'INCR a', 'EXEC')).toEqual([
      expect.stringContaining('max number'),
      '+OK',
      '+QUEUED',
      '*-1',
    ])
    await Promise.all([fill(1), fill(2)])
    expect([await connect().say('MULTI', 'INCR a'), await nodes[2]!.call('get', 'a')]).toEqual([
      [expect.stringContaining('max number'), CLOSED],
      '1',
    ])
  })

  it('ends a FLUSHALL that waits for a shard once others have written', async () => {
    const { nodes, connect } = await startOwn(1, '--cluster-require-full-coverage', 'no')
    const [flusher, writer] = [connect(), connect()]
    await writer.ask('SET c before')
    await nodes[2]!.crash()
    flusher.write('FLUSHALL')
    await until('the other shards are empty', async () => (await nodes[1]!.call('dbsize')) === 0)
    await delay(300)
    expect(await writer.say('SET c new', 'SET a new')).toEqual(['+OK', '+OK'])
    expect([await flusher.read(1), await writer.say('GET c', 'GET a')]).toEqual([
      [expect.stringContaining('may have run in part')],
      ['$3\r\nnew', '$3\r\nnew'],
    ])
  })

  it('lets no refused write affect a client that has half-closed', async () => {
    const { nodes, connect } = await proxyBefore(shared)
    const [loader, reader] = [connect(), connect()]
    await reader.ask('AUTH reader pw')
    const sent = loader.sayLast(...SLOW_SCRIPTS, 'SET c loaded')
    await until('its first command is answered', () => loader.replies.length > 1)
    const refusal = await reader.ask('SET c x')
    await hurry(nodes[2]!)
    expect([refusal, (await sent).at(-1), await nodes[1]!.call('get', 'c')]).toEqual([
      expect.stringMatching(/^-NOPERM/),
      '+OK',
      'loaded',
    ])
  })

  it('refuses nothing of a long pipeline because other clients wait or write', async () => {
    const { connect } = await proxyBefore(shared)
    connect().write('BLPOP jobs 0', 'PING')
    const [loader, other] = [connect(), connect()]
    const writing = setInterval(() => other.write(`SET {b}${Math.random()} v`), 5)
    onTestFinished(() => clearInterval(writing))
    const replies = new Set<string>()
    for (let batch = 0; batch < 4; batch++) {
      for (const reply of await loader.say(
        ...Array.from({ length: 50_000 }, (_, at) => `SET {a}:session:0123456789abcdef:${batch}:${at} v`),
      ))
        replies.add(reply)
    }
    expect(replies).toEqual(new Set(['+OK']))
  })

  it.each(MODES)('%s: lets nothing of a client that reads late undo a later write', async (mode) => {
    const port = portFor(await proxyFor(mode, [shared.address(0)]), shared.nodes[2]!)
    const [late, writer] = [clientAt(port), clientAt(port)]
    await late.ask(['SET', '{a}large', 'x'.repeat(10_000)])
    late.socket.pause()
    const lines = [
      ...Array.from({ length: 4000 }, () => 'GET {a}large'),
      'GET b',
      'HELLO 2',
      'ECHO last',
      setByScript('a', 'old'),
    ]
    late.write(...lines)
    await delay(1500)
    expect(await writer.ask(setByScript('a', 'new'))).toBe('+OK')
    late.socket.resume()
    const [other, hello, echo] = (await late.read(lines.length)).slice(-4)
    expect([other, hello, echo]).toEqual([
      mode === 'single' ? '$-1' : expect.stringMatching(/^-MOVED/),
      expect.stringContaining('version'),
      '$4\r\nlast',
    ])
    expect([await writer.ask('GET a'), await late.ask('PING')]).toEqual(['$3\r\nnew', '+PONG'])
  })

  it('holds no write back for one with many other keys of its slot', async () => {
    const { nodes, connect } = await startOwn(0)
    const ids = await Promise.all(nodes.map((node) => node.text('cluster', 'myid')))
    await Promise.all([
      nodes[0]!.call('mset', '{b}0', 'v', '{b}other', 'v'),
      nodes[1]!.call('cluster', 'setslot', 3300, 'importing', ids[0]!),
    ])
    await nodes[0]!.call('cluster', 'setslot', 3300, 'migrating', ids[1]!)
    connect().write(['DEL', ...Array.from({ length: 21 }, (_, at) => `{b}${at}`)])
    await delay(300)
    expect(await connect().ask('SET {b}other new', 15_000)).toBe('+OK')
  })

  it('holds no write back for a client that does not read its replies', async () => {
    const { connect } = await proxyBefore(shared)
    const [stalled, writer] = [connect(), connect()]
    await stalled.ask(['SET', '{a}large', 'x'.repeat(1_000_000)])
    stalled.socket.pause()
    stalled.write(...Array.from({ length: 30 }, () => 'GET {a}large'), 'SET a old')
    await delay(1000)
    expect([await writer.ask('SET a new', 20_000), await writer.ask('GET a')]).toEqual(['+OK', '$3\r\nnew'])
  })
})
