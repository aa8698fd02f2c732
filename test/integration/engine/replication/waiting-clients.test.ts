import { afterEach, describe, expect, it } from 'vitest'
import { until } from '../../../tools/support/until.ts'
import { RawConnection } from '../server/raw-connection.ts'
import { startOurs } from './our-node.ts'
import { hasRedisServer, startRedisServer, type TestServer, untilInSync } from './redis-server.ts'

const servers: TestServer[] = []
afterEach(async () => {
  await Promise.all(servers.splice(0).map((server) => server.stop()))
})

describe.each([
  ['ours', startOurs],
  ['redis-server', startRedisServer],
] as const)('clients of %s', (_, start) => {
  it.skipIf(start === startRedisServer && !hasRedisServer)(
    'that wait for replicas are sent away when their node becomes one itself',
    async () => {
      const server = await start()
      servers.push(server)
      const client = await RawConnection.open(server.port)
      await client.ask('SET', 'key', 'value')
      const answer = client.ask('WAIT', '1', '0')
      await until('it waits', async () => (await server.info('blocked_clients')) === '1')
      await server.redis.replicaof('127.0.0.1', 1)
      expect(await answer).toBe(
        '-UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)\r\n',
      )
      await client.closed()
    },
  )

  const lacks = start === startRedisServer && !hasRedisServer
  const started = async (...args: string[]) => {
    servers.push(await start(args))
    return servers.at(-1)!
  }

  it.skipIf(lacks)('wait for their own writes only', async () => {
    const primary = await started('--repl-diskless-sync-delay', '0', '--appendonly', 'yes', '--appendfsync', 'no')
    const replica = await started()
    await replica.redis.replicaof('127.0.0.1', primary.port)
    await untilInSync(primary, replica)
    const [writer, other, popper] = await Promise.all([1, 2, 3].map(() => RawConnection.open(primary.port)))
    const popped = popper!.ask('BLPOP', 'jobs', '0')
    await until('it waits', async () => (await primary.info('blocked_clients')) === '1')
    await writer!.ask('RPUSH', 'jobs', 'a')
    await popped
    expect(await writer!.ask('WAIT', '1', '5000')).toBe(':1\r\n')
    expect(await writer!.ask('WAITAOF', '1', '0', '50')).toBe('*2\r\n:0\r\n:0\r\n')
    for (const client of [other, popper])
      expect(await client!.ask('WAITAOF', '1', '0', '50')).toBe('*2\r\n:1\r\n:1\r\n')
  })

  it.skipIf(lacks).each([
    [['WAIT', '1', '0'], 'TIMEOUT', ':0\r\n'],
    [['WAITAOF', '0', '1', '0'], 'TIMEOUT', '*2\r\n:0\r\n:0\r\n'],
    [['WAIT', '1', '0'], 'ERROR', '-UNBLOCKED client unblocked via CLIENT UNBLOCK\r\n'],
  ])('in %s are woken by CLIENT UNBLOCK %s', async (command, how, expected) => {
    const server = await started()
    const client = await RawConnection.open(server.port)
    const id = (await client.ask('CLIENT', 'ID')).slice(1).trim()
    const answer = client.ask(...command)
    await until('it waits', async () => (await server.info('blocked_clients')) === '1')
    expect(await server.redis.call('CLIENT', 'UNBLOCK', id, how)).toBe(1)
    expect([await answer, await client.ask('PING')]).toEqual([expected, '+PONG\r\n'])
  })

  it.skipIf(lacks)('that watch a key notice an HSETEX whose fields have expired at once', async () => {
    const server = await started()
    const client = await RawConnection.open(server.port)
    await client.ask('WATCH', 'hash')
    await server.redis.call('HSETEX', 'hash', 'EXAT', '1', 'FIELDS', '1', 'a', 'b')
    await client.ask('MULTI')
    expect(await client.ask('EXEC')).toBe('*-1\r\n')
  })

  it.skipIf(lacks)('that wait for the disk hear that the file was switched off', async () => {
    const server = await started('--appendonly', 'yes', '--appendfsync', 'no')
    const client = await RawConnection.open(server.port)
    await client.ask('SET', 'key', 'value')
    const answer = client.ask('WAITAOF', '1', '0', '0')
    await until('it waits', async () => (await server.info('blocked_clients')) === '1')
    await server.redis.config('SET', 'appendonly', 'no')
    expect(await answer).toBe('-ERR WAITAOF cannot be used when numlocal is set but appendonly is disabled.\r\n')
  })
})
