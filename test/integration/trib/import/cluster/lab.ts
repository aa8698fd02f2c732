import { join } from 'node:path'
import { expect, onTestFinished } from 'vitest'
import { builtSlotscope, start } from '../../../../tools/support/program.ts'
import type { ServerKind } from '../../../../tools/support/redis-nodes.ts'
import { until } from '../../../../tools/support/until.ts'
import { TribCluster } from '../../trib-cluster.ts'

export async function clusterOf(kind: ServerKind, primaries: number, replicas = 0, spare = 0, extra: string[] = []) {
  const cluster = await TribCluster.start(kind, { primaries, replicas, spare, extra })
  const client = cluster.client()
  client.on('error', () => undefined)
  onTestFinished(() => (client.disconnect(), cluster.stop()))
  return Object.assign(cluster, { redis: client })
}

export type Side = Awaited<ReturnType<typeof clusterOf>>

export function importing(source: Side, target: Side, ...options: string[]) {
  return target.trib('import', target.address(0), '--from', source.address(0), '--yes', ...options)
}

/** A command of trib that waits at its question. */
export function inBackground(target: Side, ...words: string[]) {
  const folder = join(target.journalFolder, 'slotscope/trib')
  const running = start(process.execPath, [builtSlotscope(), 'trib', ...words, '--journal-dir', folder], {
    takesInput: true,
  })
  onTestFinished(() => running.stop('SIGKILL'))
  const exited = new Promise((resolve) => running.child.once('close', resolve))
  const followed = (count = 1) =>
    until('it follows', () => running.output().split('now follows').length > count, 45_000).catch((error) => {
      throw new Error(`${error.message}\n${running.output()}`)
    })
  const switchOver = async () => (running.child.stdin.write('yes\n'), exited)
  return { running, exited, followed, switchOver }
}

export async function unfinishedOf(target: Side): Promise<string> {
  return (await target.trib('resume')).stdout.split(' ')[0]
}

/** Writes of every type to one of some hundred keys each. */
export function writesAt(turn: number, hasFieldExpiries: boolean): (string | number)[][] {
  const n = turn % 300
  const stream = `stream:${n % 20}`
  return [
    ['set', `text:${n}`, `value ${turn}`, ...(n % 2 === 0 ? ['ex', 9000] : [])],
    ['incr', `count:${n}`],
    ['rpush', `list:${n}`, turn],
    ['sadd', `set:${n}`, turn, `member ${turn}`],
    ['zadd', `zset:${n}`, turn / 7, `member ${turn % 11}`],
    ['hset', `hash:${n}`, `field ${turn % 7}`, turn],
    ['pfadd', `visitors:${n % 20}`, turn],
    ['setbit', `bits:${n}`, turn % 5000, 1],
    turn % 3 === 0 ? ['del', `brief:${n % 100}`] : ['set', `brief:${n % 100}`, turn],
    ['xgroup', 'create', stream, 'group', 0, 'mkstream'],
    ['xadd', stream, '*', 'turn', turn],
    ['xreadgroup', 'group', 'group', 'reader', 'count', 1, 'streams', stream, '>'],
    ...(hasFieldExpiries ? [['hpexpire', `hash:${n}`, 9_000_000, 'fields', 1, 'field 0']] : []),
  ]
}

export async function fill({ redis }: Side, hasFieldExpiries: boolean): Promise<void> {
  const writes = Array.from({ length: 400 }, (_, turn) => writesAt(turn, hasFieldExpiries)).flat()
  await Promise.all(
    writes.map((words) => redis.call(...words).catch((error) => expect(error.message).toMatch(/BUSYGROUP/))),
  )
  await redis.rpush('large', ...Array.from({ length: 5000 }, (_, at) => String(at).repeat(40)))
}

/** Reads every key with plain commands of ioredis, and none of the product's code. */
export async function contentOf(side: Side, hasFieldExpiries = false): Promise<Map<string, unknown>> {
  const content = new Map<string, unknown>()
  for (const node of side.nodes) {
    if (!(await node.text('role').catch(() => '')).startsWith('master')) continue
    const keys = (await node.call('keys', '*')) as string[]
    const read = async (key: string) => {
      const type = await node.text('type', key)
      const expires = Number(await node.call('pttl', key)) >= 0
      content.set(key, { type, expires, value: await valueOf(node, key, type, hasFieldExpiries) })
    }
    await Promise.all(keys.map(read))
  }
  return content
}

async function valueOf(node, key: string, type: string, hasFieldExpiries: boolean): Promise<unknown> {
  const items = async (...words) => [await node.call(...words)].flat(Infinity).map(String)
  if (key.startsWith('visitors:')) return node.call('pfcount', key)
  if (type === 'string') return node.call('get', key)
  if (type === 'list') return items('lrange', key, 0, -1)
  if (type === 'set') return (await items('smembers', key)).sort()
  if (type === 'zset')
    return (await items('zrange', key, 0, -1, 'withscores')).map((each, at) => (at % 2 ? Number(each) : each))
  if (type === 'stream') return [await items('xrange', key, '-', '+'), await items('xpending', key, 'group')]
  const names = (await items('hkeys', key)).sort()
  const ttls = hasFieldExpiries ? await items('hpttl', key, 'fields', names.length, ...names) : []
  return [names, await items('hmget', key, ...names), ttls.map((ttl) => Number(ttl) > 0)]
}

export function expectVerified({ code, stdout, stderr }): void {
  expect([code, stderr, stdout]).toEqual([0, '', expect.stringContaining('[OK] Verified: all')])
}
