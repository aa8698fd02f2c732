import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { slotscope } from '../../tools/support/program.ts'
import { IS_FULL } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { type ExportLab, expectSuccess } from './export-lab.ts'
import { paperMachines } from './paper-systemd.ts'
import { labFor, lacksLab } from './running-export.ts'

const WHAT = 'an export beside another one'
const HOSTS = ['192.0.2.1', '192.0.2.2', '192.0.2.3']
const [FIRST, SECOND] = HOSTS as [string, string, string]
const START_ALL = `for host in ${HOSTS.join(' ')}; do $host/start.sh; done`
const CREATE = `${FIRST}/create-cluster.sh`
const ENV = { REDIS_PASSWORD: 'shared', WAIT_SECONDS: '30' }

/** An export for three machines, whose addresses are all on the lab's host. */
async function spreadExport(
  ...args: string[]
): Promise<{ lab: ExportLab; shell: (commands: string) => Promise<string> }> {
  const lab = labFor('redis-7.4')
  HOSTS.forEach((host, at) => lab.network.addBridge(`machine${at}`, host))
  expectSuccess(await slotscope(['export', 'redis-conf', '--out', lab.folder, '--announce', HOSTS.join(), ...args]))
  return { lab, shell: async (commands) => expectSuccess(await lab.shell(commands, ENV)) }
}

describe.skipIf(lacksLab(WHAT, 'redis-7.4'))('create-cluster.sh', () => {
  it('joins no other cluster, at the first start or later', async () => {
    const { lab, shell } = await spreadExport('--replicas', '0')
    const expectRefusal = async (reason: string): Promise<void> => {
      expect(await lab.shell(CREATE, ENV)).toMatchObject({ code: 1, stderr: expect.stringContaining(reason) as string })
      expect(await shell('other/cli.sh cluster info\nother/cli.sh keys a')).toMatch(/cluster_known_nodes:1\r[^]*\na\n$/)
    }
    expectSuccess(
      await slotscope([
        'export',
        'redis-conf',
        '--out',
        join(lab.folder, 'other'),
        '--announce',
        SECOND,
        '--first-port',
        '7001',
        '--masters',
        '1',
        '--replicas',
        '0',
      ]),
    )
    await shell(
      `other/start.sh\nother/create-cluster.sh\nother/cli.sh set a kept\n${FIRST}/start.sh\n${HOSTS[2]}/start.sh`,
    )
    await expectRefusal(`${SECOND}:7001 is in a cluster that does not know the nodes of ${FIRST}.`)

    await shell(
      `other/stop.sh\n${SECOND}/start.sh\n${CREATE}\n${FIRST}/cli.sh config set cluster-require-full-coverage no\n${SECOND}/stop.sh\nother/start.sh`,
    )
    await expectRefusal(`${SECOND}:7001 and ${FIRST}:7000 are in different clusters.`)
    expect(await lab.shell(`${FIRST}/wait-ready.sh`, ENV)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('are in different clusters') as string,
    })
    await shell('other/cli.sh config set protected-mode no requirepass ""')
    await expectRefusal(`Another server has ${SECOND}:7001: it has no password.`)
  })

  it.runIf(IS_FULL)('takes the first machine back after it has lost all its files', async () => {
    const { shell } = await spreadExport()
    await shell(`${START_ALL}\n${CREATE}\n${FIRST}/cli.sh set b kept`)
    await until('the replica has the key', async () => (await shell(`${SECOND}/cli.sh -p 7003 dbsize`)) === '1\n')
    await shell(`${FIRST}/stop.sh\nrm -r ${FIRST}/data\n${FIRST}/start.sh\n${CREATE}`)
    expect(await shell(`${FIRST}/cli.sh get b\n${FIRST}/cli.sh role`)).toMatch(/^kept\nslave\n/)
  })
})

describe.skipIf(lacksLab(WHAT, 'redis-7.4'))('a second export of the same name', () => {
  it('as units is not installed over the first', async () => {
    const lab = labFor('redis-7.4')
    for (const [folder, port] of Object.entries({ shop: 7000, cache: 7100, twin: 7000 })) {
      expectSuccess(
        await slotscope([
          'export',
          'systemd',
          '--out',
          join(lab.folder, FIRST, folder),
          '--masters',
          '1',
          '--replicas',
          '0',
          '--first-port',
          String(port),
        ]),
      )
    }
    const [machine] = paperMachines(lab, [FIRST])
    const start = (folder: string) => {
      const [makeSecrets, install] = [
        ...readFileSync(join(lab.folder, FIRST, folder, 'README.md'), 'utf8').matchAll(/^```sh\n([^]*?)^```/gm),
      ].map(([, commands]) => commands!)
      return machine!.shell(`cd ${folder}\nset +e\n${makeSecrets}${install}`)
    }
    const installed = async (): Promise<string> =>
      expectSuccess(
        await machine!.shell('cat /etc/redis-cluster/*.* /etc/redis-cluster/secrets/* /etc/systemd/system/*'),
      )
    expectSuccess(
      await machine!.shell('mkdir -p /etc/redis-cluster\necho requirepass old > /etc/redis-cluster/redis-7000.conf'),
    )
    expect(await start('shop')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('redis-7000.conf is not from an export') as string,
    })
    expectSuccess(
      await machine!.shell(
        'grep -qx "requirepass old" /etc/redis-cluster/redis-7000.conf\nrm /etc/redis-cluster/redis-7000.conf',
      ),
    )
    expectSuccess(await start('shop'))
    const before = await installed()
    expect(await start('cache')).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/with a node at port 7000 is installed already.*--name and --first-port/) as string,
    })
    expect(await start('twin')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('with another password') as string,
    })
    expect(await installed()).toBe(before)
    expectSuccess(await start('shop'))
  })
})
