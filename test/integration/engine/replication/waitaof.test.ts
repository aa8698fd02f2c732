import { afterEach, describe, expect, it } from 'vitest'
import { startOurs } from './our-node.ts'
import { hasRedisServer, startRedisServer, type TestServer, untilInSync } from './redis-server.ts'

describe('WAITAOF', () => {
  const servers: TestServer[] = []
  const started = async (server: Promise<TestServer>): Promise<TestServer> => {
    servers.push(await server)
    return server
  }
  afterEach(async () => {
    await Promise.all(servers.splice(0).map((server) => server.stop()))
  })

  it('waits until a write is on the disk, here and at a replica', async () => {
    const primary = await started(startOurs(['--appendonly', 'yes']))
    const replica = await started(startOurs(['--appendonly', 'yes']))
    await replica.redis.replicaof('127.0.0.1', primary.port)
    await untilInSync(primary, replica)
    await primary.redis.set('a', '1')
    expect(await primary.redis.call('WAITAOF', '1', '1', '10000')).toEqual([1, 1])
    expect(await primary.redis.call('WAITAOF', '0', '2', '50')).toEqual([1, 1])
  }, 20_000)

  it('does not count what is not synced, or has no file', async () => {
    const primary = await started(startOurs(['--appendonly', 'yes', '--appendfsync', 'no']))
    const replica = await started(startOurs())
    await replica.redis.replicaof('127.0.0.1', primary.port)
    await untilInSync(primary, replica)
    await primary.redis.set('a', '1')
    expect(await primary.redis.call('WAITAOF', '1', '1', '100')).toEqual([0, 0])
    await expect(replica.redis.call('WAITAOF', '0', '0', '0')).rejects.toThrow(
      'ERR WAITAOF cannot be used with replica instances',
    )
    await primary.redis.config('SET', 'appendonly', 'no')
    await expect(primary.redis.call('WAITAOF', '1', '0', '0')).rejects.toThrow(
      'ERR WAITAOF cannot be used when numlocal is set but appendonly is disabled.',
    )
    await expect(primary.redis.call('WAITAOF', '2', '0', '0')).rejects.toThrow(
      'ERR value is out of range, value must between 0 and 1',
    )
  })

  it.skipIf(!hasRedisServer)('leaves a primary that does not know it with its acknowledgements', async () => {
    const primary = await started(startRedisServer(['--repl-diskless-sync-delay', '0']))
    const replica = await started(startOurs(['--appendonly', 'yes']))
    await replica.redis.replicaof('127.0.0.1', primary.port)
    await untilInSync(primary, replica)
    await primary.redis.set('a', '1')
    expect(await primary.redis.wait(1, 5000)).toBe(1)
  })
})
