import { describe, expect, it } from 'vitest'
import { lacksLab, startedPlan } from '../running-export.ts'

const WHAT = 'the guards of an export: an unfinished load'

describe.skipIf(lacksLab(WHAT, 'valkey-9'))('create-cluster.sh', { timeout: 240_000 }, () => {
  it('promotes a replica that has emptied itself for a sync only after its restart', async () => {
    const { lab, env, shell, untilSays } = await startedPlan('valkey-9', {
      replicaCounts: [1],
      edit: (lab) =>
        lab.addSettings('repl-diskless-load flush-before-load\nloading-process-events-interval-bytes 1024'),
    })
    await shell(
      './cli.sh set b kept\nfor n in $(seq 20); do ./cli.sh set "pad$n" "$(head -c 30000 /dev/urandom | base64 -w0)"; done',
    )
    await untilSays('./cli.sh -p 7001 dbsize', /^21/)
    await shell(
      './stop.sh 7001\nrm data/7001/dump.rdb\n./cli.sh set b2 later\n./cli.sh config set rdb-key-save-delay 1000000\n./start.sh 7001',
    )
    await untilSays(
      './cli.sh -p 7001 info',
      /master_sync_in_progress:1[^]*aof_enabled:0|aof_enabled:0[^]*master_sync_in_progress:1/,
    )
    await shell(
      'pid=$(cat data/7000/redis.pid)\nkill -9 $pid $(cat /proc/$pid/task/$pid/children)\nsleep 0.3\nrm -r data/7000\n./start.sh',
    )
    await untilSays('./cli.sh -p 7001 cluster nodes', /noaddr/)
    expect((await lab.shell('./create-cluster.sh', env)).stderr).toContain('Restart it first')
    expect(await shell('./stop.sh 7001\n./start.sh\n./create-cluster.sh\n./cli.sh get b')).toMatch(/kept\n$/)
  })
})
