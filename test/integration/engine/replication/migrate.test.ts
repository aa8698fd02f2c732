import { once } from 'node:events'
import { connect, createServer, type Server } from 'node:net'
import type { AddressInfo } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterEach, describe, expect, it } from 'vitest'
import { startOurs } from './our-node.ts'
import { DATASET, DATASET_KEYS } from './rdb/dataset.ts'
import { STREAM_DATASET, STREAM_KEYS } from './rdb/stream-dataset.ts'
import { dataset, hasRedisServer, startRedisServer, type TestServer } from './redis-server.ts'

const servers: TestServer[] = []
async function started(server: Promise<TestServer>): Promise<TestServer> {
  servers.push(await server)
  return server
}

/** Times to live travel as what is left of them, so that the moment shifts by the time of travel. */
function withoutExpiry(content: Map<string, unknown>): unknown {
  return [...content].map(([key, entry]) => [key, { ...(entry as object), expiresAtMs: undefined }])
}

const migrate = (from: TestServer, port: number, ...args: (string | number)[]): Promise<unknown> =>
  from.redis.call('MIGRATE', '127.0.0.1', port, ...args)

describe.skipIf(!hasRedisServer)('MIGRATE', () => {
  afterEach(async () => {
    await Promise.all(servers.splice(0).map((server) => server.stop()))
  })

  it('moves every type to a real server and back', async () => {
    const ours = await started(startOurs())
    const real = await started(startRedisServer())
    for (const [name, ...args] of [...DATASET, ...STREAM_DATASET])
      await ours.redis.call(
        name!,
        args.map((arg) => Buffer.from(arg, 'latin1')),
      )
    await ours.redis.pexpire('string:short', 100_000)
    const before = withoutExpiry(await dataset(ours))
    expect(await migrate(ours, real.port, '', 0, 5000, 'KEYS', ...DATASET_KEYS, ...STREAM_KEYS)).toBe('OK')
    expect(await ours.redis.dbsize()).toBe(0)
    expect(await real.redis.pttl('string:short')).toBeGreaterThan(90_000)
    expect(withoutExpiry(await dataset(real))).toEqual(before)
    expect(await migrate(real, ours.port, '', 0, 5000, 'KEYS', ...DATASET_KEYS, ...STREAM_KEYS)).toBe('OK')
    expect(withoutExpiry(await dataset(ours))).toEqual(before)
  })

  it('says NOKEY, BUSYKEY, and keeps keys on refusal or with COPY', async () => {
    const ours = await started(startOurs())
    const real = await started(startRedisServer())
    expect(await migrate(ours, real.port, 'none', 0, 1000)).toBe('NOKEY')
    await ours.redis.set('a', 'ours')
    await real.redis.set('a', 'theirs')
    await expect(migrate(ours, real.port, 'a', 0, 1000)).rejects.toThrow(
      'ERR Target instance replied with error: BUSYKEY Target key name already exists.',
    )
    expect(await ours.redis.get('a')).toBe('ours')
    expect(await migrate(ours, real.port, 'a', 0, 1000, 'COPY', 'REPLACE')).toBe('OK')
    expect([await ours.redis.get('a'), await real.redis.get('a')]).toEqual(['ours', 'ours'])
    expect(await migrate(ours, real.port, 'a', 3, 1000)).toBe('OK')
    await real.redis.select(3)
    expect(await real.redis.get('a')).toBe('ours')
  })

  it('authenticates, and hands a refusal on', async () => {
    const ours = await started(startOurs())
    const real = await started(startRedisServer())
    await real.redis.config('SET', 'requirepass', 'secret')
    await ours.redis.set('a', '1')
    await expect(migrate(ours, real.port, 'a', 0, 1000, 'AUTH', 'wrong')).rejects.toThrow(
      /Target instance replied with error: WRONGPASS/,
    )
    expect(await migrate(ours, real.port, 'a', 0, 1000, 'AUTH', 'secret')).toBe('OK')
  })

  it('finds a kept connection closed, and connects anew', async () => {
    const ours = await started(startOurs())
    const real = await started(startRedisServer())
    await ours.redis.mset('a', '1', 'b', '2')
    await migrate(ours, real.port, 'a', 0, 1000)
    await real.redis.call('CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes')
    expect(await migrate(ours, real.port, 'b', 0, 1000)).toBe('OK')
  })

  it('answers each of several at once in turn', async () => {
    const ours = await started(startOurs())
    const real = await started(startRedisServer())
    for (let i = 0; i < 50; i++) await ours.redis.set(`key:${i}`, String(i))
    const replies = await Promise.all(
      Array.from({ length: 50 }, (_, i) => migrate(ours, real.port, `key:${i}`, i % 3, 2000)),
    )
    expect(new Set(replies)).toEqual(new Set(['OK']))
    expect(await ours.redis.dbsize()).toBe(0)
  })

  it.each([startOurs, startRedisServer])('lets a write that comes meanwhile run after the move', async (start) => {
    const [source, target] = [await started(start()), await started(startRedisServer())]
    const other = source.redis.duplicate()
    await other.mset('a', '1', 'b', '2')
    await target.redis.call('CLIENT', 'PAUSE', 60_000, 'WRITE')
    const moved = migrate(source, target.port, '', 0, 2 ** 31, 'REPLACE', 'KEYS', 'a', 'a', 'b')
    await expect.poll(() => target.redis.info('clients')).toContain('blocked_clients:1')
    const read = other.call('EVAL_RO', "return redis.call('exists', 'a')", 0)
    const written = Promise.all([read, other.del('a'), other.append('b', 'new')])
    await target.redis.call('CLIENT', 'UNPAUSE')
    expect([await moved, await written, await target.redis.mget('a', 'b')]).toEqual(['OK', [0, 0, 3], ['1', '2']])
    other.disconnect()
  })

  it.each([startOurs, startRedisServer])(
    'runs all that clients have sent before they left meanwhile',
    async (start) => {
      const [source, target] = [await started(start()), await started(startRedisServer())]
      const sockets = [0, 1, 2, 3].map(() => connect(source.port, '127.0.0.1').setEncoding('latin1'))
      const [mover, silent, halfClosed, popper] = sockets
      await Promise.all([source.redis.set('a', '1'), ...sockets.map((socket) => once(socket, 'connect'))])
      await target.redis.call('CLIENT', 'PAUSE', 60_000, 'WRITE')
      mover.end(`CLIENT REPLY SKIP\r\nMIGRATE 127.0.0.1 ${target.port} a 0 60000\r\nINCR mover\r\n`)
      await expect.poll(() => target.redis.info('clients')).toContain('blocked_clients:1')
      silent.write('CLIENT REPLY OFF\r\nINCR silent\r\nINCR silent\r\n', () => silent.destroy())
      halfClosed.end('INCR half\r\nINCR half\r\n')
      popper.end('BLPOP queue 0\r\n')
      await sleep(200)
      await target.redis.call('CLIENT', 'UNPAUSE')
      const replies = await Promise.all(
        [mover, halfClosed, popper].map(async (socket) => (await socket.toArray()).join('')),
      )
      expect(replies).toEqual([':1\r\n', ':1\r\n:2\r\n', ''])
      await expect.poll(() => source.redis.mget('mover', 'silent', 'half')).toEqual(['1', '2', '2'])
      await expect.poll(() => source.redis.info('clients')).toContain('connected_clients:1\r')
    },
  )

  it.each([startOurs, startRedisServer])('leaves a long pipeline with the system meanwhile', async (start) => {
    const [source, target] = [await started(start()), await started(startRedisServer())]
    await source.redis.multi().set('a', '1').config('SET', 'client-query-buffer-limit', '1mb').exec()
    const writer = connect(source.port, '127.0.0.1').setEncoding('latin1')
    await Promise.all([once(writer, 'connect'), target.redis.call('CLIENT', 'PAUSE', 60_000, 'WRITE')])
    const moved = migrate(source, target.port, 'a', 0, 60_000)
    await expect.poll(() => target.redis.info('clients')).toContain('blocked_clients:1')
    writer.end(`RPUSH list ${'x'.repeat(1000)}\r\n`.repeat(1500))
    await sleep(200)
    await target.redis.call('CLIENT', 'UNPAUSE')
    await Promise.all([moved, writer.toArray()])
    expect(await source.redis.llen('list')).toBe(1500)
  })

  it('keeps a key, and fails, if a failover comes between', async () => {
    const [ours, replica, target] = await Promise.all([startOurs(), startOurs(), startRedisServer()].map(started))
    const other = ours.redis.duplicate()
    await replica.redis.replicaof('127.0.0.1', ours.port)
    await other.set('a', '1')
    await expect.poll(() => replica.redis.get('a'), { timeout: 20_000 }).toBe('1')
    await target.redis.call('CLIENT', 'PAUSE', 60_000, 'WRITE')
    const moved = migrate(ours, target.port, 'a', 0, 60_000).catch(String)
    await expect.poll(() => target.redis.info('clients')).toContain('blocked_clients:1')
    await expect.poll(() => other.call('FAILOVER').catch(String), { timeout: 20_000 }).toBe('OK')
    await expect.poll(() => replica.redis.info('replication'), { timeout: 20_000 }).toContain('role:master')
    await target.redis.call('CLIENT', 'UNPAUSE')
    expect(await moved).toContain('IOERR instance state changed')
    expect([await other.get('a'), await replica.redis.get('a')]).toEqual(['1', '1'])
    other.disconnect()
  })

  it('deletes for its replicas too', async () => {
    const ours = await started(startOurs())
    const replica = await started(startRedisServer())
    const target = await started(startRedisServer())
    await replica.redis.replicaof('127.0.0.1', ours.port)
    await ours.redis.mset('a', '1', 'b', '2')
    await ours.redis.wait(1, 5000)
    await migrate(ours, target.port, 'a', 0, 1000)
    expect(await ours.redis.wait(1, 2000)).toBe(1)
    expect(await replica.redis.keys('*')).toEqual(['b'])
  })
})

describe('MIGRATE to a target that misbehaves', () => {
  let target: Server | undefined
  afterEach(async () => {
    target?.close()
    await Promise.all(servers.splice(0).map((server) => server.stop()))
  })

  async function listen(onData: (write: (text: string) => void, data: string) => void): Promise<number> {
    target = createServer((socket) => {
      socket.on('error', () => undefined)
      socket.on('data', (data) => onData((text) => void socket.write(text), data.toString('latin1')))
    })
    await new Promise<void>((resolve) => target!.listen(0, '127.0.0.1', resolve))
    return (target.address() as AddressInfo).port
  }

  it("times out in Redis's words and keeps the key, while others are served", async () => {
    const ours = await started(startOurs())
    const port = await listen(() => undefined)
    await ours.redis.set('a', '1')
    const other = ours.redis.duplicate()
    const migrating = expect(migrate(ours, port, 'a', 0, 300)).rejects.toThrow(
      'IOERR error or timeout reading to target instance',
    )
    expect(await other.get('a')).toBe('1')
    other.disconnect()
    await migrating
    expect(await ours.redis.get('a')).toBe('1')
  })

  it('says so when nobody listens', async () => {
    const ours = await started(startOurs())
    const port = await listen(() => undefined)
    target!.close()
    await ours.redis.set('a', '1')
    await expect(migrate(ours, port, 'a', 0, 300)).rejects.toThrow('IOERR error or timeout writing to target instance')
    await expect(ours.redis.call('MIGRATE', '', port, 'a', 0, 300)).rejects.toThrow('connecting to the client')
    // A name with an empty label fails without a question to a name server, whose answer is not ours to choose.
    await expect(ours.redis.call('MIGRATE', 'no..such', port, 'a', 0, 300)).rejects.toThrow(
      'IOERR error or timeout connecting to the client',
    )
  })
})
