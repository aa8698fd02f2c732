import { afterEach, describe, expect, it } from 'vitest'
import { until } from '../../../tools/support/until.ts'
import { RawConnection } from '../server/raw-connection.ts'
import { startOurs } from './our-node.ts'
import { hasRedisServer, startRedisServer, type TestServer } from './redis-server.ts'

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
})
