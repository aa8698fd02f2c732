import { once } from 'node:events'
import { connect } from 'node:net'
import { describe, expect, it, onTestFinished } from 'vitest'
import { startOurs } from '../replication/our-node.ts'
import { hasRedisServer, startRedisServer } from '../replication/redis-server.ts'

describe.skipIf(!hasRedisServer).each([
  ['a built-in node', startOurs],
  ['Redis', startRedisServer],
])('%s pops nothing for a client', (_, start) => {
  async function begin() {
    const server = await start()
    onTestFinished(() => server.stop())
    const open = async () => {
      const socket = connect(server.port, '127.0.0.1').on('error', () => undefined)
      onTestFinished(() => void socket.destroy())
      socket.write('CLIENT ID\r\n')
      return { socket, id: String((await once(socket, 'data'))[0]).slice(1, -2) }
    }
    const untilBlocked = (count: number) =>
      expect.poll(() => server.redis.info('clients')).toContain(`blocked_clients:${count}\r`)
    return { redis: server.redis, open, untilBlocked }
  }

  it('that has left with a long pipeline behind its BLPOP', async () => {
    const { redis, open, untilBlocked } = await begin()
    const { socket } = await open()
    socket.write(`BLPOP queue 0\r\n${`ECHO ${'x'.repeat(1000)}\r\n`.repeat(2000)}`)
    await untilBlocked(1)
    socket.end()
    await untilBlocked(0)
    await redis.rpush('queue', 'job')
    expect(await redis.llen('queue')).toBe(1)
  })

  it('that was killed at the end of the pause that held it', async () => {
    const { redis, open } = await begin()
    const [killer, victim] = [await open(), await open()]
    const untilSeen = (id: string, name: string) =>
      expect.poll(() => redis.client('LIST', 'ID', id)).toContain(`cmd=${name}`)
    await redis.call('CLIENT', 'PAUSE', 60_000, 'WRITE')
    killer.socket.write(`SET a 1\r\nCLIENT KILL ID ${victim.id}\r\n`)
    await untilSeen(killer.id, 'set')
    victim.socket.write('BLPOP queue 0\r\n')
    await untilSeen(victim.id, 'blpop')
    await redis.call('CLIENT', 'UNPAUSE')
    await expect.poll(() => redis.client('LIST', 'ID', victim.id)).toBe('')
    await redis.rpush('queue', 'job')
    expect(await redis.llen('queue')).toBe(1)
  })
})

describe.skipIf(!hasRedisServer).each([
  ['a built-in node', startOurs],
  ['Redis', startRedisServer],
])('after CLIENT UNPAUSE, %s', (_, start) => {
  it('confirms no held write by a replica that lacks it, and keeps a transaction whole', async () => {
    const [primary, replica] = await Promise.all([start(['--repl-diskless-sync-delay', '0']), startRedisServer()])
    const writer = primary.redis.duplicate()
    onTestFinished(() => Promise.all([writer.disconnect(), primary.stop(), replica.stop()]))
    await replica.redis.replicaof('127.0.0.1', primary.port)
    await writer.set('n', 1)
    expect(await writer.wait(1, 20_000)).toBe(1)
    // It applies nothing of its primary's, and acknowledges nothing new.
    await replica.redis.call('CLIENT', 'PAUSE', 60_000, 'WRITE')
    await primary.redis.call('CLIENT', 'PAUSE', 60_000, 'WRITE')
    const written = writer.pipeline().incr('n').wait(1, 300).exec()
    await expect.poll(() => primary.redis.client('LIST')).toContain('cmd=incr')
    const seen = await primary.redis.multi().get('n').call('CLIENT', 'UNPAUSE').get('n').exec()
    expect([...seen, ...(await written)].map(([, reply]) => reply)).toEqual(['1', 'OK', '1', 2, 0])
  })
})
