import { spawnSync } from 'node:child_process'
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { until } from '../../../tools/support/until.ts'
import { DATASET } from '../replication/rdb/dataset.ts'
import { STREAM_DATASET } from '../replication/rdb/stream-dataset.ts'
import { newFolder, type TestServer } from '../replication/redis-server.ts'

export const APPEND = ['--appendonly', 'yes']
const servers: TestServer[] = []
export const folders: string[] = []

export async function started(server: Promise<TestServer>): Promise<TestServer> {
  servers.push(await server)
  return server
}

/** Ends a server as a killed process ends, and keeps its files. */
export async function killed(server: TestServer): Promise<string> {
  servers.splice(servers.indexOf(server), 1)
  const folder = newFolder()
  folders.push(folder)
  copyFolder(server.folder, folder)
  await server.stop()
  return folder
}

export function copyFolder(from: string, to: string): void {
  for (const entry of readdirSync(from, { withFileTypes: true })) {
    if (entry.isDirectory()) {
      mkdirSync(join(to, entry.name), { recursive: true })
      copyFolder(join(from, entry.name), join(to, entry.name))
    } else writeFileSync(join(to, entry.name), readFileSync(join(from, entry.name)))
  }
}

export async function fill(server: TestServer): Promise<void> {
  for (const [name, ...args] of [...DATASET, ...STREAM_DATASET])
    await server.redis.call(
      name!,
      args.map((arg) => Buffer.from(arg, 'latin1')),
    )
  await server.redis.set('expiring', 'x', 'PX', 500_000)
  await server.redis.select(7)
  await server.redis.set('in database 7', 'here')
  await server.redis.multi().incr('counter').rpush('list', 'a', 'b').lpop('list').exec()
  await server.redis.select(0)
}

export async function rewritten(server: TestServer): Promise<void> {
  await server.redis.bgrewriteaof()
  await untilRewritten(server)
}

export async function untilRewritten(server: TestServer): Promise<void> {
  await until(
    'the rewrite is done',
    async () =>
      (await server.info('aof_rewrite_in_progress')) === '0' && (await server.info('aof_rewrite_scheduled')) === '0',
  )
  expect(await server.info('aof_last_bgrewrite_status')).toBe('ok')
}

export const aofFiles = (folder: string): string[] => readdirSync(join(folder, 'appendonlydir')).sort()
export const increment = (folder: string, number = 1): string =>
  join(folder, 'appendonlydir', `appendonly.aof.${number}.incr.aof`)

export function checkedByRedis(folder: string): string {
  return spawnSync('redis-check-aof', [join(folder, 'appendonlydir', 'appendonly.aof.manifest')], { encoding: 'utf8' })
    .stdout
}

export async function cleanUp(): Promise<void> {
  await Promise.all(servers.splice(0).map((server) => server.stop()))
  for (const folder of folders.splice(0)) rmSync(folder, { recursive: true, force: true })
}
