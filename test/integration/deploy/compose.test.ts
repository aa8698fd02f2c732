import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { lacksNamespaces } from '../../tools/support/network-namespace.ts'
import { isMissing, slotscope } from '../../tools/support/program.ts'
import { isKindMissing, isValkey } from '../../tools/support/server-kinds.ts'
import { until } from '../../tools/support/until.ts'
import { Application } from './application.ts'
import { ExportLab, expectSuccess, IS_THOROUGH, kindsOr, PASSWORD } from './export-lab.ts'
import { HOST_IP, PaperDocker } from './paper-docker.ts'

const WHAT = 'a compose file in network namespaces'
const KINDS = kindsOr('redis-6.2')

describe.skipIf(
  ['docker-compose', 'busybox', 'openssl'].some((program) => isMissing(program, WHAT)) ||
    KINDS.some((kind) => isKindMissing(kind, WHAT)) ||
    lacksNamespaces(WHAT),
)('the exported compose file, with namespaces for each container', () => {
  it.each(KINDS)(
    'keeps the keys of a client outside through a rolling restart, with TLS, on %s',
    { timeout: 600_000 },
    async (kind) => {
      const lab = new ExportLab(kind)
      onTestFinished(() => lab.close())
      const docker = new PaperDocker(lab, isValkey(kind) ? 'busybox' : 'debian')
      await lab.exportSandbox('compose', true, '--announce', HOST_IP)
      await lab.follow('Start', { REDIS_PASSWORD: PASSWORD })
      const application = new Application(lab, 'client', () => `${HOST_IP}:7000`)
      await application.fill()
      expect([
        await docker.isHealthy('node-7003'),
        expectSuccess(await lab.shell(`${lab.steps('Connect')[0]!.trim()} get key:1`)),
      ]).toEqual([true, 'key:1\n'])

      lab.edit('redis.conf', 'appendonly yes', 'appendonly yes\nmaxclients 123')
      await application.expectUndisturbedBy(() => lab.follow('Restart'))
      expect(
        expectSuccess(await docker.exec('node-7000', ['sh', '/etc/cluster/cli.sh', 'config', 'get', 'maxclients'])),
      ).toBe('maxclients\n123\n')
      lab.expectNoPasswordInArguments()
      if (!IS_THOROUGH) return

      await lab.follow('Stop')
      await lab.follow('Start')
      expect(await application.countKeys()).toBe(1000)
    },
  )

  it.each([
    { place: 'host', host: '172.30.0.1', env: '' },
    { place: 'client', host: HOST_IP, env: `ANNOUNCE_IP=${HOST_IP}\n` },
  ])('without a password, forms a cluster that the $place reaches at $host', async ({ place, host, env }) => {
    const lab = new ExportLab(KINDS[0]!)
    onTestFinished(() => lab.close())
    const docker = new PaperDocker(lab, 'debian')
    expectSuccess(await slotscope(['export', 'compose', '--out', lab.folder, '--no-password']))
    writeFileSync(join(lab.folder, '.env'), env)
    await lab.follow('Start')
    expect(
      expectSuccess(await docker.exec('node-7005', ['redis-cli', '-p', '7005', 'role'])),
      'when the README says ready',
    ).toMatch(/^slave[^]*\nconnected/)
    await docker.mainOf('create').ended
    expect(docker.mainOf('create').output()).toContain(`The cluster is ready at ${host}:7000.`)

    const cli = async (...args: string[]): Promise<string> =>
      (await lab.network.run(place, ['redis-cli', '-c', '-h', host, ...args], lab.env)).stdout
    expect(await cli('--cluster', 'check', `${host}:7000`)).toMatch(/All nodes agree[^]*All 16384 slots covered/)
    for (const key of ['a', 'b', 'c'])
      expect([await cli('-p', '7000', 'set', key, key), await cli('-p', '7004', 'get', key)]).toEqual([
        'OK\n',
        `${key}\n`,
      ])
    for (const port of ['7003', '7004', '7005'])
      await until(
        'each replica has its key, from the other network',
        async () => (await cli('-p', port, 'dbsize')) === '1\n',
      )
    expect(
      (await docker.exec('node-7000', ['timeout', '1', 'redis-cli', '-h', '172.30.1.14', '-p', '7003', 'ping'])).code,
      'the networks are apart',
    ).not.toBe(0)
  })
})
