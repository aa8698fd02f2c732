import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { startNodes, type TestNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { startOurs } from './our-node.ts'
import { newFolder } from './redis-server.ts'

async function followed(kind = 'redis-8') {
  const [primary] = await startNodes(kind, 1, ['--databases', '32', '--repl-diskless-sync-delay', '0'])
  onTestFinished(() => primary!.stop())
  await primary!.call('set', 'held', 'data')
  const lines: string[] = []
  const replica = await startOurs(['--replicaof', '127.0.0.1', String(primary!.port)], undefined, lines)
  onTestFinished(() => replica.stop())
  await until('it is in sync', async () => (await replica.info('master_link_status')) === 'up')
  return { primary: primary!, replica, log: () => lines.join('\n') }
}

async function heldInFileOf(folder: string, key: string): Promise<string | null> {
  const other = newFolder()
  copyFileSync(join(folder, 'dump.rdb'), join(other, 'dump.rdb'))
  const again = await startOurs([], other)
  return again.redis.get(key).finally(() => again.stop())
}

const inDatabase20 = (primary: TestNode, call: string) =>
  primary.call('eval', `redis.call('select', 20) redis.call(${call})`, 0)

describe.skipIf(isKindMissing('redis-8', 'a primary with more databases'))('a replica that lacks a database', () => {
  it('keeps its other keys, in memory and on disk', async () => {
    const { primary, replica, log } = await followed()
    await inDatabase20(primary, "'set', 'far', 1")
    await until('it has tried a snapshot', () => log().includes('the first: far (the file holds database 20'))
    expect([await replica.redis.get('held'), await replica.info('slave_priority')]).toEqual(['data', '0'])
    expect(await heldInFileOf(replica.folder, 'held')).toBe('data')
  })

  it('has a whole copy again, also on disk, once that database is empty', async () => {
    const { primary, replica } = await followed()
    await inDatabase20(primary, "'set', 'far', 1")
    await until('it has lost track', async () => (await replica.info('slave_priority')) === '0')
    await primary.call('set', 'later', 'data')
    await inDatabase20(primary, "'del', 'far'")
    await until('it is whole', async () => (await replica.info('slave_priority')) === '100')
    expect(await heldInFileOf(replica.folder, 'later')).toBe('data')
  })
})

describe.skipIf(isKindMissing('redis-8.8', 'a stream with IDMP'))('a replica whose stream gets a newer form', () => {
  it.each(['in the stream of commands', 'while it is away'])('keeps the entries that it has: %s', async (when) => {
    const { primary, replica, log } = await followed('redis-8.8')
    await primary.call('xadd', 'orders', '1-1', 'a', 'b')
    await until('it has the entry', async () => (await replica.redis.xlen('orders')) === 1)
    if (when === 'while it is away') await replica.redis.replicaof('NO', 'ONE')
    await primary.call('xadd', 'orders', 'IDMP', 'p', '1', '*', 'a', 'c')
    await replica.redis.replicaof('127.0.0.1', primary.port)
    await until('it has tried a snapshot', () => log().includes('the first: orders'))
    expect([await replica.redis.xlen('orders'), await replica.info('slave_priority')]).toEqual([1, '0'])
    expect(await heldInFileOf(replica.folder, 'held')).toBe('data')
  })
})
