import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Redis } from 'ioredis'
import { expect, it, onTestFinished } from 'vitest'
import { freePorts } from '../../tools/support/free-ports.ts'
import { start, startSlotscope } from '../../tools/support/program.ts'
import { isKindMissing, serverProgram } from '../../tools/support/server-kinds.ts'
import { until } from '../../tools/support/until.ts'

it.skipIf(isKindMissing('redis-6.2', 'a rewritten file on an older server')).each(['no', 'yes'])(
  'Redis 6.2 starts with a file that a built-in node has rewritten (cluster-enabled %s)',
  async (isCluster) => {
    const folder = mkdtempSync(join(tmpdir(), 'slotscope-rewritten-'))
    const [file, port] = [join(folder, 'redis.conf'), (await freePorts(1))[0]!]
    writeFileSync(file, `port ${port}\nbind 127.0.0.1\ncluster-enabled ${isCluster}\nrequirepass secret\n`)
    const client = new Redis({
      port,
      host: '127.0.0.1',
      password: 'secret',
      retryStrategy: () => 50,
      maxRetriesPerRequest: null,
    })
    client.on('error', () => undefined) // Refused while a server starts.
    let server = startSlotscope(['node', file], { cwd: folder })
    onTestFinished(async () => {
      client.disconnect()
      await server.stop()
      rmSync(folder, { recursive: true })
    })
    await client.call('ACL', 'SETUSER', 'app', 'on', '>secret', '~app:*', '+@read')
    await client.call('CONFIG', 'SET', 'maxmemory', '50mb')
    await client.call('CONFIG', 'REWRITE')
    await server.stop('SIGKILL')
    // The node's own state is not part of its settings.
    rmSync(join(folder, 'nodes.conf'), { force: true })
    server = start(serverProgram('redis-6.2'), [file], { cwd: folder })
    await until('it has read the file', () => /Ready to accept|FATAL/.test(server.output()), 30_000)
    expect(server.output()).not.toContain('FATAL')
    expect([await client.call('CONFIG', 'GET', 'maxmemory'), await client.call('ACL', 'USERS')]).toEqual([
      ['maxmemory', '52428800'],
      ['app', 'default'],
    ])
  },
)
