import { Redis } from 'ioredis'
import { createSentinel } from 'redis'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { isMissing, start } from '../../../tools/support/program.ts'
import { startNode } from '../../../tools/support/redis-nodes.ts'
import { until } from '../../../tools/support/until.ts'
import { SentinelGroup } from './sentinel-group.ts'

/** Asks the sentinels for the primary and counts on it, whatever happens to it. */
const PYTHON = `
import sys, time
from redis.sentinel import Sentinel
sentinel = Sentinel([('127.0.0.1', int(port)) for port in sys.argv[1:]], socket_timeout=2)
primary = sentinel.master_for('main', socket_timeout=2)
while True:
    try:
        primary.incr('python')
        print(sentinel.discover_master('main')[1], flush=True)
    except Exception as error:
        print('waits:', type(error).__name__, flush=True)
    time.sleep(0.2)
`

describe('clients of our sentinels over embedded nodes go on after a failover', () => {
  let group: SentinelGroup
  let before: number
  beforeAll(async () => {
    group = await SentinelGroup.start(['slotscope', 'slotscope', 'slotscope'], ['slotscope', 'slotscope', 'slotscope'])
    before = group.servers[0]!.port
  })
  afterAll(() => group.stop())

  it('ioredis, node-redis and redis-py', async () => {
    const addresses = group.sentinels.map(({ port }) => ({ host: '127.0.0.1', port }))
    const io = new Redis({ sentinels: addresses, name: 'main', maxRetriesPerRequest: null })
    io.on('error', () => undefined) // While there is no primary.
    const node = createSentinel({ name: 'main', sentinelRootNodes: addresses, maxCommandRediscovers: 1000 })
    node.on('error', () => undefined)
    await node.connect()
    const python = isMissing('/usr/lib/python3/dist-packages/redis', 'redis-py with our sentinels')
      ? undefined
      : start('/usr/bin/python3', ['-c', PYTHON, ...addresses.map(({ port }) => String(port))])
    try {
      const count = async (): Promise<unknown> => [await io.incr('ioredis'), await node.incr('node-redis')]
      expect(await count()).toEqual([1, 1])
      if (python !== undefined) await until('redis-py writes', () => python.output().includes(String(before)))
      expect(await group.servers[0]!.call('wait', 2, 10_000)).toBe(2)
      await group.servers[0]!.crash()
      const next = await group.untilMoved(before)
      expect(await count()).toEqual([2, 2])
      expect(await next.text('get', 'ioredis')).toBe('2')
      expect(await next.text('get', 'node-redis')).toBe('2')
      if (python !== undefined)
        await until(
          'redis-py writes to the new primary',
          () => python.output().trimEnd().endsWith(String(next.port)),
          30_000,
        )
    } finally {
      io.disconnect()
      node.destroy()
      await python?.stop()
      group.servers[0] = await startNode('slotscope', before, [], group.servers[0]!.folder)
    }
  })
})
