import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, describe, expect, it } from 'vitest'
import { startOurs } from './our-node.ts'
import type { TestServer } from './redis-server.ts'

describe('a command that comes upon an expired key', () => {
  let server: TestServer
  afterEach(() => server.stop())

  it('is not sent to replicas for that: it may have failed, and would fail there', async () => {
    server = await startOurs(['--appendonly', 'yes', '--appendfsync', 'always'])
    await server.redis.call('SET', 'over', 'v', 'PXAT', '1')
    await expect(server.redis.call('XCLAIM', 'over', 'group', 'consumer', '0', '1-1')).rejects.toThrow('NOGROUP')
    await server.redis.call('SET', 'over', 'v', 'PXAT', '1')
    await expect(server.redis.call('XGROUP', 'CREATE', 'over', 'group', '0')).rejects.toThrow(
      'requires the key to exist',
    )
    const folder = join(server.folder, 'appendonlydir')
    const log = readFileSync(
      join(
        folder,
        readdirSync(folder).find((name) => name.endsWith('.incr.aof'))!,
      ),
      'latin1',
    )
    expect(log.match(/[A-Z]{3,}/g)).toEqual(['SELECT', 'SET', 'PXAT', 'DEL', 'SET', 'PXAT', 'DEL'])
  })
})
