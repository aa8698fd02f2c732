import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Cluster } from 'ioredis'
import { createCluster } from 'redis'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { freePortRow } from '../../tools/support/free-ports.ts'
import { isMissing, run, type Running, slotscope, startSlotscope } from '../../tools/support/program.ts'
import { until } from '../../tools/support/until.ts'

const password = 'open-sesame'
/** One on each primary. */
const KEYS = ['a', 'b', 'c']
const REDIS_PY_JOB = `
import sys
from redis.cluster import RedisCluster
r = RedisCluster(host='127.0.0.1', port=int(sys.argv[1]), password=sys.argv[2], ssl=True, ssl_ca_certs=sys.argv[3])
print([r.set(key, 'py') and r.get(key).decode() for key in 'abc'])
`

describe('sandbox up --tls --password', () => {
  const env = { SLOTSCOPE_HOME: mkdtempSync(join(tmpdir(), 'slotscope-secured-')) }
  let sandbox: Running
  let port: number
  let caFile: string

  beforeAll(async () => {
    port = await freePortRow(7)
    // Without a PATH, for it needs no other program.
    sandbox = startSlotscope(
      ['sandbox', 'up', '--tls', '--password', password, '--port', String(port), '--atomic-slot-migration', 'valkey'],
      { env: { ...env, PATH: '' } },
    )
    caFile = await until('it says how to connect', () => /authority +(.*)\n/.exec(sandbox.output())?.[1])
  })
  afterAll(async () => {
    await sandbox.stop()
    rmSync(env.SLOTSCOPE_HOME, { recursive: true })
  })

  it('prints a command that connects, and never the password', async () => {
    const words = /slotscope (cli .*)/.exec(sandbox.output())![1]!.split(' ')
    expect((await slotscope([...words, 'set', 'a', '1'], { input: `${password}\n` })).stdout).toContain('OK')
    expect(sandbox.output() + (await slotscope(['sandbox', 'list', '--json'], { env })).stdout).not.toContain(password)
  })

  it('serves ioredis', async () => {
    const redis = new Cluster([{ host: '127.0.0.1', port }], {
      redisOptions: { password, tls: { ca: readFileSync(caFile) } },
    })
    onTestFinished(() => redis.disconnect())
    for (const key of KEYS) expect([await redis.set(key, 'io'), await redis.get(key)]).toEqual(['OK', 'io'])
  })

  it('serves node-redis', async () => {
    const redis = await createCluster({
      rootNodes: [{ url: `rediss://127.0.0.1:${port}` }],
      defaults: { password, socket: { tls: true, ca: readFileSync(caFile) } },
    }).connect()
    onTestFinished(() => redis.destroy())
    for (const key of KEYS) expect([await redis.set(key, 'node'), await redis.get(key)]).toEqual(['OK', 'node'])
  })

  it.skipIf(isMissing('/usr/lib/python3/dist-packages/redis', 'redis-py with TLS'))('serves redis-py', async () => {
    expect(await run('/usr/bin/python3', ['-c', REDIS_PY_JOB, String(port), password, caFile])).toEqual({
      code: 0,
      stdout: "['py', 'py', 'py']\n",
      stderr: '',
    })
  })

  it.skipIf(isMissing('redis-benchmark', 'redis-benchmark with TLS'))(
    'serves redis-benchmark --tls --cluster',
    async () => {
      const ran = await run('redis-benchmark', [
        '--tls',
        '--cacert',
        caFile,
        '--cluster',
        '-p',
        String(port),
        '-a',
        password,
        '-t',
        'set,get',
        '-n',
        '600',
        '-c',
        '6',
        '-q',
      ])
      expect(ran).toMatchObject({
        code: 0,
        stderr: '',
        stdout: expect.stringMatching(/GET: [\d.]+ requests per second/),
      })
    },
  )

  it.skipIf(isMissing('openssl', 'strict checks of certificates'))(
    'has certificates that strict clients take',
    async () => {
      expect(
        await run('openssl', [
          'verify',
          '-x509_strict',
          '-purpose',
          'sslserver',
          '-verify_ip',
          '127.0.0.1',
          '-verify_hostname',
          'localhost',
          '-CAfile',
          caFile,
          join(caFile, '../node.crt'),
        ]),
      ).toMatchObject({ code: 0, stderr: '' })
    },
  )

  it('grows by the command that add-nodes prints', async () => {
    const words = /slotscope (trib .*)/
      .exec((await slotscope(['sandbox', 'add-nodes'], { env })).stdout)![1]!
      .split(' ')
    const grown = await slotscope([...words, '--yes'], { env, input: `${password}\n` })
    expect(grown.code, grown.stdout + grown.stderr).toBe(0)
  })
})
