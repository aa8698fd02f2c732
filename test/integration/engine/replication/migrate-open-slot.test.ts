import { Redis } from 'ioredis'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { keySlot } from '../../../../src-main/shared/key-slot.ts'
import { QuickCluster, type QuickNode } from '../../../tools/support/quick-cluster.ts'

const KEY = 'key'
const PATIENT = { timeout: 20_000 }

let cluster: QuickCluster
let source: QuickNode
let target: QuickNode

beforeEach(async () => {
  cluster = await QuickCluster.start(2)
  source = cluster.nodes[Math.floor(keySlot(KEY) / 8192)]!
  target = cluster.nodes.find((node) => node !== source)!
  await source.redis.set(KEY, 'old')
  await target.redis.cluster('SETSLOT', keySlot(KEY), 'IMPORTING', source.nodeId)
  await source.redis.cluster('SETSLOT', keySlot(KEY), 'MIGRATING', target.nodeId)
})
afterEach(() => cluster.stop())

it('serves reads of a key that is under way, and sends a write after it to the target', async () => {
  const client = source.redis.duplicate()
  await target.redis.call('CLIENT', 'PAUSE', 60_000, 'WRITE')
  const moved = source.redis.call('MIGRATE', '127.0.0.1', target.port, KEY, 0, 60_000)
  await expect.poll(() => client.info('stats'), PATIENT).toContain('migrate_cached_sockets:1')
  expect(await client.get(KEY)).toBe('old')
  const deleted = client.del(KEY).catch(String)
  await target.redis.call('CLIENT', 'UNPAUSE')
  expect([await moved, await deleted]).toEqual(['OK', expect.stringContaining('ASK')])
  client.disconnect()
})

it('sends a worker that waits for a stream after it', async () => {
  const [stream, worker] = [`{${KEY}}stream`, source.redis.duplicate()]
  await source.redis.cluster('SETSLOT', keySlot(KEY), 'STABLE')
  await source.redis.xgroup('CREATE', stream, 'g', '$', 'MKSTREAM')
  await source.redis.cluster('SETSLOT', keySlot(KEY), 'MIGRATING', target.nodeId)
  const read = worker.xreadgroup('GROUP', 'g', 'c', 'BLOCK', 0, 'STREAMS', stream, '>').catch(String)
  await expect.poll(() => source.redis.info('clients'), PATIENT).toContain('blocked_clients:1')
  await source.redis.call('MIGRATE', '127.0.0.1', target.port, stream, 0, 60_000)
  expect(await read).toContain(`ASK ${keySlot(KEY)} 127.0.0.1:${target.port}`)
  worker.disconnect()
})

it('keeps the importing node up when the source fails over, as Redis 8.0 does', async () => {
  const { port } = await cluster.newcomer()
  const replica = new Redis({ port, enableReadyCheck: false })
  await source.redis.cluster('MEET', '127.0.0.1', port)
  await expect.poll(() => replica.cluster('REPLICATE', source.nodeId).catch(String), PATIENT).toBe('OK')
  await expect.poll(() => replica.info('replication'), PATIENT).toContain('master_link_status:up')
  await expect.poll(() => target.redis.cluster('NODES'), PATIENT).toContain(`slave ${source.nodeId}`)
  await replica.cluster('FAILOVER', 'TAKEOVER')
  await expect
    .poll(() => target.redis.get(KEY).catch(String), PATIENT)
    .toContain(`MOVED ${keySlot(KEY)} 127.0.0.1:${port}`)
  expect(await target.redis.cluster('INFO')).toContain('cluster_slots_assigned:16384')
  replica.disconnect()
})
