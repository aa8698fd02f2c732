import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { lacksNamespaces } from '../../support/network-namespace.ts'
import { slotscope } from '../../support/program.ts'
import { isKindMissing } from '../../support/server-kinds.ts'
import { until } from '../../support/until.ts'
import { ExportLab, expectSuccess } from './export-lab.ts'

const WHAT = 'the guards of an export'
const ONE_SHARD = ['--masters', '1']

/** A running export without a password, which has one key. */
async function started(...args: string[]) {
  const lab = new ExportLab('redis-7.4')
  onTestFinished(() => lab.close())
  const shell = async (commands: string): Promise<string> => expectSuccess(await lab.shell(commands))
  const exportTo = async (folder: string, ...more: string[]): Promise<string> => expectSuccess(await slotscope(['export', 'redis-conf', '--out', join(lab.folder, folder), ...more]))
  const untilSays = (commands: string, text: RegExp): Promise<unknown> => until(`${commands} says ${text}`, async () => text.test(await shell(commands)))
  await exportTo('.', ...args)
  await shell('./start.sh\n./create-cluster.sh\n./cli.sh set b kept')
  return { lab, shell, exportTo, untilSays }
}

describe.skipIf(lacksNamespaces(WHAT) || isKindMissing('redis-7.4', WHAT))('an export', () => {
  it('copies no node of another export at the address of its primary', async () => {
    const { shell, exportTo, untilSays } = await started(...ONE_SHARD)
    await untilSays('./cli.sh -p 7001 dbsize', /^1/)
    await exportTo('other', ...ONE_SHARD, '--replicas', '0')
    // On another bus port, it can't tell the replica that it has another id.
    await shell('echo "cluster-port 17100" >> other/conf/redis-7000.conf\n./stop.sh 7000\nother/start.sh\nother/create-cluster.sh')
    await untilSays('cat log/redis-7001.log; other/cli.sh acl log', /reason\nauth/)
    expect(await shell('./cli.sh -p 7001 dbsize')).toBe('1\n')
  })

  it('syncs from a primary that runs without its user, as one of an earlier export does', async () => {
    const { shell } = await started(...ONE_SHARD)
    await shell('./stop.sh 7001\n./cli.sh acl deluser "$(./cli.sh config get masteruser | sed -n 2p)"\n./cli.sh config set masteruser ""\n./start.sh 7001\nWAIT_SECONDS=10 ./wait-ready.sh')
  })

  it('starts no empty primary while its replica does not answer, but does once that has stopped', async () => {
    const { lab, shell, untilSays } = await started(...ONE_SHARD, '--no-persistence')
    await untilSays('./cli.sh -p 7001 dbsize', /^1/)
    await shell('kill -STOP "$(cat data/7001/redis.pid)"\nkill -9 "$(cat data/7000/redis.pid)"\nsed -i "s/timeout 5/timeout 1/" common.sh')
    expect(await lab.shell('WAIT_SECONDS=0 ./start.sh 7000')).toMatchObject({ code: 1, stderr: expect.stringMatching(/^Gave up waiting until a replica/) as string })
    await shell('kill -9 "$(cat data/7001/redis.pid)"\n./start.sh')
  })

  it('does not fail over between two slots of a reshard', async () => {
    const { lab, shell } = await started()
    const moving = 'id=$(./cli.sh -p 7001 cluster myid)\nfor slot in $(seq 200); do for port in 7001 7000; do ./cli.sh -p $port cluster setslot $slot node $id; done; sleep 0.2; done >/dev/null 2>&1 &'
    expect(await lab.shell(`${moving}\ntrap "kill $!" EXIT\n./pre-stop.sh 127.0.0.1:7000`)).toMatchObject({ code: 1, stderr: expect.stringContaining('A slot is being moved') as string })
    expect(await shell('./cli.sh role')).toMatch(/^master/)
  })

  it('with more replicas gives each shard its number when it is put over a running one', async () => {
    const { shell, exportTo } = await started()
    await exportTo('more', '--replicas', '2')
    await shell('cp -R more/. .\n./start.sh\n./create-cluster.sh')
    expect(await shell('for port in 7000 7001 7002; do ./cli.sh -p $port info replication | grep -c ^slave; done')).toBe('2\n2\n2\n')
  })
})
