import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { lacksNamespaces } from '../../support/network-namespace.ts'
import { isMissing, slotscope } from '../../support/program.ts'
import { until } from '../../support/until.ts'
import { HOST_IP, PaperDocker } from './paper-docker.ts'

const WHAT = 'a compose file in network namespaces'

describe.skipIf(isMissing('redis-server', WHAT) || isMissing('docker-compose', WHAT) || lacksNamespaces(WHAT))('the exported compose file, with a network namespace for each container', () => {
  it.each([
    { place: 'host', host: '172.30.0.1', env: {} as Record<string, string> },
    { place: 'client', host: HOST_IP, env: { ANNOUNCE_IP: HOST_IP, REDIS_PASSWORD: 'secret' } },
  ])('forms a cluster that the $place reaches at $host', async ({ place, host, env }) => {
    const folder = mkdtempSync(join(tmpdir(), 'slotscope-compose-'))
    expect((await slotscope(['export', 'compose', '--out', folder])).code).toBe(0)
    const docker = new PaperDocker(join(folder, 'compose.yaml'), env)
    onTestFinished(async () => {
      await docker.down()
      rmSync(folder, { recursive: true })
    })
    await docker.up()
    expect(await docker.runService('create')).toMatchObject({ code: 0, stderr: '' })

    const login: Record<string, string> = env['REDIS_PASSWORD'] === undefined ? {} : { REDISCLI_AUTH: env['REDIS_PASSWORD'] }
    const cli = async (...args: string[]): Promise<string> => (await docker.runIn(place, ['redis-cli', '-c', '-h', host, ...args], login)).stdout
    expect(await cli('--cluster', 'check', `${host}:7000`)).toMatch(/All nodes agree[^]*All 16384 slots covered/)
    for (const key of ['a', 'b', 'c']) expect([await cli('-p', '7000', 'set', key, key), await cli('-p', '7004', 'get', key)]).toEqual(['OK\n', `${key}\n`])
    for (const port of ['7003', '7004', '7005']) await until('each replica has its key, from the other network', async () => (await cli('-p', port, 'dbsize')) === '1\n')
    expect((await docker.runIn('node-7000', ['timeout', '1', 'redis-cli', '-h', '172.31.0.14', '-p', '7003', 'ping'])).code, 'the networks are apart').not.toBe(0)
  })
})
