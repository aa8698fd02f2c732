import { describe, expect, it } from 'vitest'
import { lacksLab, ONE_SHARD, started } from '../running-export.ts'

const WHAT = 'the guards of an export: added nodes'
const LONE_NODE = [...ONE_SHARD, '--replicas', '0']

/** Gives 7000 the replica 7009, which the export does not list. */
async function addReplica({ shell, untilSays }) {
  await shell('sed s/7000/7009/ conf/redis-7000.conf > conf/redis-7009.conf\n./start.sh 7009')
  await shell('./cli.sh -p 7009 cluster meet 127.0.0.1 7000')
  await untilSays('./cli.sh -p 7009 cluster replicate "$(./cli.sh cluster myid)" || :', /^OK/)
  await untilSays('./cli.sh -p 7009 dbsize', /^1/)
}

describe.skipIf(lacksLab(WHAT, 'redis-7.4'))('create-cluster.sh', { timeout: 240_000 }, () => {
  it('deals no slots over a single node that has keys', async () => {
    const { shell, exportTo } = await started(...LONE_NODE)
    await exportTo('more', '--masters', '2', '--replicas', '0')
    await shell('./cli.sh set a kept\ncp -R more/. .\n./start.sh\nWAIT_SECONDS=0 ./create-cluster.sh || :')
    expect(await shell('./cli.sh -p 7001 cluster nodes')).toMatch(/:7000@.* 0-16383\n/)
    expect(await shell('./cli.sh dbsize')).toBe('2\n')
  })

  it('starts no empty cluster while an added replica waits with the only keys', async () => {
    const running = await started(...LONE_NODE)
    const { lab, shell, untilSays } = running
    await addReplica(running)
    await shell('./stop.sh 7000\nrm -r data/7000\n./start.sh 7000')
    await untilSays('./cli.sh acl log', /sync-/)
    expect(await lab.shell('./create-cluster.sh')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('may have the only keys'),
    })
    expect(await shell('./cli.sh -p 7009 dbsize')).toBe('1\n')
  })

  it('starts no empty cluster while a replica that logs in as default waits for a sync', async () => {
    const running = await started(...LONE_NODE)
    const { lab, shell, untilSays } = running
    await addReplica(running)
    await shell('./cli.sh -p 7009 config set masteruser ""\n./cli.sh -p 7009 config set masterauth ""')
    await shell('./stop.sh 7000\nrm -r data/7000\n./start.sh 7000')
    await untilSays('./cli.sh info replication', /connected_slaves:1/)
    expect((await lab.shell('./create-cluster.sh')).stderr).toContain('may have the only keys')
    expect(await shell('./cli.sh -p 7009 dbsize')).toBe('1\n')
  })

  it('joins an empty node to no other shard while only an added replica follows the lost primary', async () => {
    const running = await started('--masters', '2')
    const { lab, shell, untilSays } = running
    await addReplica(running)
    await shell('./cli.sh -p 7002 cluster replicate "$(./cli.sh -p 7001 cluster myid)"')
    await shell('./stop.sh 7000\nrm -r data/7000\n./start.sh')
    await untilSays('./cli.sh -p 7002 cluster nodes', /noaddr/)
    expect(await lab.shell('WAIT_SECONDS=5 ./create-cluster.sh')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('joins no shard'),
    })
    expect(await shell('./cli.sh -p 7009 keys "*"')).toBe('b\n')
  })

  it('promotes nobody over an added primary that is only stopped', async () => {
    const running = await started(...ONE_SHARD)
    const { lab, shell, untilSays } = running
    await addReplica(running)
    // A replica that has not met the new primary would stay behind the former one.
    await untilSays('./cli.sh -p 7001 cluster nodes', /:7009@\S+ slave .* connected/)
    await untilSays('./cli.sh -p 7009 cluster nodes', /:7001@\S+ slave .* connected/)
    await shell('./cli.sh -p 7009 cluster failover takeover')
    for (const port of [7000, 7001]) await untilSays(`./cli.sh -p ${port} role`, /7009\nconnected/)
    await shell('./stop.sh 7000 7001\nrm -r data/7000\n./cli.sh -p 7009 set later write\n./stop.sh 7009')
    await shell('./start.sh 7000 7001\n./cli.sh -p 7001 config set cluster-node-timeout 1000')
    await untilSays('./cli.sh -p 7001 cluster nodes', /:7009@\S+ master,fail/)
    expect(await lab.shell('./create-cluster.sh')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('If its primary is only stopped, start it'),
    })
    await shell('./start.sh 7009')
    await untilSays('./cli.sh -p 7001 dbsize', /^2/)
  })
})
