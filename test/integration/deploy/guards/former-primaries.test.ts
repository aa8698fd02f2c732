import { describe, expect, it } from 'vitest'
import { lacksLab, ONE_SHARD, started } from '../running-export.ts'

const WHAT = 'the guards of an export: former primaries'

describe.skipIf(lacksLab(WHAT, 'redis-7.4'))('a former primary in an export', { timeout: 240_000 }, () => {
  it('keeps its keys when it returns after its successor has gained a slot and stopped', async () => {
    const { shell, untilSays, exportTo } = await started('--masters', '2')
    await exportTo('spread', '--announce', '127.0.0.1,127.0.0.2,127.0.0.3')
    await shell('grep -h ^cluster-.*migration spread/127.0.0.1/conf/redis-7000.conf >> conf/redis-7000.conf')
    await untilSays('./cli.sh -p 7002 dbsize', /^1/)
    await shell('./stop.sh 7000\n./cli.sh -p 7002 cluster failover takeover')
    await untilSays('./cli.sh -p 7001 cluster nodes', /:7002@\S+ master .* 0-8191/)
    const successor = '"$(./cli.sh -p 7002 cluster myid)"'
    await shell(`./cli.sh -p 7002 cluster setslot 16383 importing "$(./cli.sh -p 7001 cluster myid)"`)
    await shell(`for port in 7002 7001; do ./cli.sh -p $port cluster setslot 16383 node ${successor}; done`)
    await untilSays('./cli.sh -p 7003 cluster nodes', /:7002@.* 0-8191 16383/)
    await shell('./stop.sh 7002\n./start.sh 7000')
    await untilSays('./cli.sh cluster nodes', /myself.*connected\n/)
    expect(await shell('./cli.sh role | head -n 1\n./cli.sh dbsize')).toBe('slave\n1\n')
  })

  it('without persistence, is not emptied by its successor while it has not heard of it', async () => {
    const { lab, shell, untilSays } = await started(...ONE_SHARD, '--no-persistence')
    await untilSays('./cli.sh -p 7001 dbsize', /^1/)
    const bus = (change: string): string =>
      `for side in sport dport; do ip rule ${change} pref 0 $side 17000-17001 blackhole; done`
    await shell('ip rule add pref 1 lookup local\nip rule del pref 0')
    await shell(`${bus('add')}\n./cli.sh -p 7001 cluster failover takeover`)
    await untilSays('grep myself data/7001/nodes.conf', /0-16383/)
    expect(
      await lab.shell('kill -9 "$(cat data/7001/redis.pid)"\nsleep 0.3\nWAIT_SECONDS=0 ./start.sh 7001'),
    ).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/^Gave up waiting until a replica/),
    })
    expect(await shell('./cli.sh dbsize')).toBe('1\n')
  })
})
