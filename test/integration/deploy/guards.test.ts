import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { lacksNamespaces } from '../../tools/support/network-namespace.ts'
import { slotscope } from '../../tools/support/program.ts'
import { isKindMissing, serverProgram } from '../../tools/support/server-kinds.ts'
import { until } from '../../tools/support/until.ts'
import { ExportLab, expectSuccess } from './export-lab.ts'

const WHAT = 'the guards of an export'
const ONE_SHARD = ['--masters', '1']

/** A running export without a password, which has one key. */
async function started(...args: string[]) {
  const lab = new ExportLab('redis-7.4')
  onTestFinished(() => lab.close())
  const shell = async (commands: string): Promise<string> => expectSuccess(await lab.shell(commands))
  const exportTo = async (folder: string, ...more: string[]): Promise<string> =>
    expectSuccess(await slotscope(['export', 'redis-conf', '--out', join(lab.folder, folder), ...more]))
  const untilSays = (commands: string, text: RegExp): Promise<unknown> =>
    until(`${commands} says ${text}`, async () => text.test(await shell(commands)))
  await exportTo('.', ...args)
  await shell('./start.sh\n./create-cluster.sh\n./cli.sh set b kept')
  return { lab, shell, exportTo, untilSays }
}

describe.skipIf(lacksNamespaces(WHAT) || isKindMissing('redis-7.4', WHAT))('an export', { timeout: 240_000 }, () => {
  it('copies no node of another export at the address of its primary', async () => {
    const { shell, exportTo, untilSays } = await started(...ONE_SHARD)
    await untilSays('./cli.sh -p 7001 dbsize', /^1/)
    await exportTo('other', ...ONE_SHARD, '--replicas', '0')
    // On another bus port, it can't tell the replica that it has another id.
    await shell(
      'echo "cluster-port 17100" >> other/conf/redis-7000.conf\n./stop.sh 7000\nother/start.sh\nother/create-cluster.sh',
    )
    await untilSays('cat log/redis-7001.log; other/cli.sh acl log', /reason\nauth/)
    expect(await shell('./cli.sh -p 7001 dbsize')).toBe('1\n')
  })

  it('syncs from a primary that runs without its user, as one of an earlier export does', async () => {
    const { shell } = await started(...ONE_SHARD)
    await shell(
      './stop.sh 7001\n./cli.sh acl deluser "$(./cli.sh config get masteruser | sed -n 2p)"\n./cli.sh config set masteruser ""\n./start.sh 7001\nWAIT_SECONDS=10 ./wait-ready.sh',
    )
  })

  it('starts no empty primary while its replica does not answer, but does once that has stopped', async () => {
    const { lab, shell, untilSays } = await started(...ONE_SHARD, '--no-persistence')
    await untilSays('./cli.sh -p 7001 dbsize', /^1/)
    await shell(
      'kill -STOP "$(cat data/7001/redis.pid)"\nkill -9 "$(cat data/7000/redis.pid)"\nsed -i "s/timeout 5/timeout 1/" common.sh',
    )
    expect(await lab.shell('WAIT_SECONDS=0 ./start.sh 7000')).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/^Gave up waiting until a replica/) as string,
    })
    await shell('kill -9 "$(cat data/7001/redis.pid)"\n./start.sh')
  })

  it('promotes no replica over a primary that has got an append-only file since the export', async () => {
    const { shell, untilSays } = await started(...ONE_SHARD, '--no-persistence')
    await shell(
      'sed -i "s/^appendonly no/appendonly yes/" conf/*\nfor port in 7000 7001; do ./cli.sh -p $port config set appendonly yes; done',
    )
    for (const port of [7000, 7001])
      await untilSays(`./cli.sh -p ${port} info persistence`, /aof_rewrite_in_progress:0[^]*aof_rewrite_scheduled:0/)
    await shell('./stop.sh 7001\n./cli.sh set b later\n./stop.sh 7000\n./start.sh 7001\nWAIT_SECONDS=5 ./start.sh 7000')
    await untilSays('./cli.sh -p 7000 get b', /^later/)
  })

  it('loads no append-only file that a node has run without', async () => {
    const { lab, shell } = await started(...ONE_SHARD)
    await shell(
      './cli.sh wait 1 5000\n./stop.sh 7001\nsed -i "s/^appendonly yes/appendonly no/" conf/*1.conf\n./start.sh\n./wait-ready.sh\n./cli.sh -p 7001 cluster failover takeover\n./stop.sh\ngrep -rq kept data/7001/unloaded-*.aof',
    )
    expect(await lab.shell('sed -i "s/^appendonly no/appendonly yes/" conf/*\n./start.sh 7001')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('set that to yes with CONFIG SET') as string,
    })
  })

  it('promotes no replica that had only a snapshot, and keeps that snapshot', async () => {
    const { lab, shell, untilSays } = await started(...ONE_SHARD)
    await untilSays('./cli.sh -p 7001 dbsize', /^1/)
    await shell('for port in 7000 7001; do ./cli.sh -p $port save; done\n./stop.sh\nrm -r data/*/appendonlydir')
    expect((await lab.shell('./start.sh')).stderr).toContain('set that to yes with CONFIG SET')
    expect(await lab.shell('mv data/7000 moved\n./start.sh\n./create-cluster.sh')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('kept out of failovers') as string,
    })
    await shell('grep -q kept data/7001/unsynced-*.rdb.hold')
  })

  it('says in the log where it could not make its user', async () => {
    const { shell, untilSays } = await started(...ONE_SHARD)
    await shell('./stop.sh 7001\n./cli.sh config set masteruser ""\n./cli.sh acl setuser default -acl\n./start.sh 7001')
    await untilSays('cat log/redis-7001.log', /The user sync-\d+ was not made at 127.0.0.1:7000.*NOPERM/)
  })

  it('makes an append-only file from a snapshot by the steps that it prints', async () => {
    const { lab, shell, untilSays } = await started(...ONE_SHARD, '--replicas', '0')
    const setAof = (value: string): string => `sed -i "s/^appendonly .*/appendonly ${value}/" conf/*`
    expect(
      (
        await lab.shell(
          './cli.sh save\n./stop.sh\nrm -r data/7000/appendonlydir\necho \'save ""\' >> conf/redis-7000.conf\n./start.sh',
        )
      ).stderr,
    ).toContain("a 'save' interval such as 3600 1")
    await shell(
      `echo save 3600 1 >> conf/redis-7000.conf\n${setAof('no')}\n./start.sh\n./cli.sh config set appendonly yes`,
    )
    await untilSays(
      './cli.sh info',
      /aof_rewrite_in_progress:0[^]*aof_rewrite_scheduled:0[^]*aof_last_bgrewrite_status:ok/,
    )
    expect(await shell(`${setAof('yes')}\n./stop.sh\n./start.sh\n./wait-ready.sh\n./cli.sh get b`)).toMatch(/kept\n$/)
  })

  describe('whose replica has failed to rewrite its append-only file after a sync', () => {
    /** A folder with the name of the next base file fails each rewrite, as a full disk does. */
    async function failed() {
      const running = await started(...ONE_SHARD)
      await running.shell(
        './stop.sh 7001\n./cli.sh set b later\ncd data/7001/appendonlydir\nfor n in 1 2 3 4; do [ -e appendonly.aof.$n.base.rdb ] || mkdir appendonly.aof.$n.base.rdb; done\ncd -\n./start.sh 7001',
      )
      await running.untilSays('cat log/redis-7001.log', /repeatedly failed/)
      return running
    }
    const untilMarked = 'for try in $(seq 50); do [ -e data/7001/appendonlydir/failed-rewrite ] || sleep 0.2; done'
    const makeRoom = 'find data/7001/appendonlydir -name "*.rdb" -type d -delete'
    const promote = './cli.sh -p 7001 cluster failover takeover'
    const crash = 'kill -9 "$(cat data/7001/redis.pid)"\nsleep 0.3'

    it('does not call it ready, and does not start it as a primary', async () => {
      const { lab, shell, untilSays } = await failed()
      expectSuccess(await slotscope(['export', 'compose', '--no-password', '--out', join(lab.folder, 'compose')]))
      const probe = await lab.shell(
        'sed "s#/data/#data/7001/#g" compose/scripts/probe.sh > probe.sh\nsh probe.sh ready 7001',
      )
      expect(probe).toMatchObject({ code: 1, stderr: expect.stringContaining('has not saved its sync') as string })
      await shell(`${untilMarked}\n${promote}`)
      await untilSays('./cli.sh -p 7000 role', /^slave[^]*connected/)
      expect(await lab.shell(`${crash}\n./start.sh 7001`)).toMatchObject({
        code: 1,
        stderr: expect.stringContaining('with older keys') as string,
      })
      expect(await shell('printf "readonly\\nget b\\n" | ./cli.sh -p 7000')).toContain('later')
    })

    it('keeps it out of failovers after a restart', async () => {
      const { shell } = await failed()
      expect(await shell(`${untilMarked}\n./stop.sh\n./start.sh 7001\n./cli.sh -p 7001 info replication`)).toContain(
        'slave_priority:0',
      )
    })

    it('starts it as a primary once a rewrite has succeeded', async () => {
      const { shell, untilSays } = await failed()
      await shell(`${untilMarked}\n${promote}\n${makeRoom}\n./cli.sh -p 7001 bgrewriteaof`)
      await untilSays('./cli.sh -p 7001 info persistence', /aof_last_bgrewrite_status:ok/)
      await shell(`${crash}\n./start.sh 7001`)
      await untilSays('./cli.sh -p 7001 get b', /^later/)
    })
  })

  it('loads its append-only file however the setting is written', async () => {
    const { shell } = await started(...ONE_SHARD, '--replicas', '0')
    const edit = `sed -i /^appendonly/d conf/*\nprintf "  AppendOnly\\t'Yes'\\r\\n" > common.conf\necho 'include "../../common.conf"' >> conf/redis-7000.conf`
    expect(await shell(`./stop.sh\n${edit}\n./start.sh\n./wait-ready.sh\n./cli.sh get b`)).toMatch(/kept\n$/)
  })

  it('starts no node with a setting that would defeat a guard or the password', async () => {
    const { lab, shell } = await started(...ONE_SHARD, '--replicas', '0')
    await shell('./stop.sh\ncp conf/redis-7000.conf plain.conf\necho "user app on >pw" > data/7000/users.acl')
    const edits = {
      'repl-diskless-sync no': 'repl-diskless-sync yes',
      'repl-diskless-sync-max-replicas 1': 'max-replicas',
      'include *.conf': 'wildcard',
      'cluster-config-file n.conf': 'file nodes.conf',
      'aclfile users.acl': 'user default',
      'masteruser own\nmasterauth other': 'its masterauth',
      'user "default" on nopass +@all': 'nopass',
      'user default on > +@all': 'empty password',
    }
    for (const [line, cause] of Object.entries(edits)) {
      const start = await lab.shell(
        `{ cat plain.conf; echo '${line}'; } > conf/redis-7000.conf\nREDIS_PASSWORD=pw ./start.sh`,
      )
      expect(start, line).toMatchObject({ code: 1, stderr: expect.stringContaining(cause) as string })
    }
    const emptyFile = await lab.shell(
      'cp plain.conf conf/redis-7000.conf\nmkdir secrets\n: > secrets/password\nREDIS_PASSWORD=pw ./start.sh',
    )
    expect(emptyFile).toMatchObject({ code: 1, stderr: expect.stringContaining('password is empty') as string })
    await shell(
      'rm -r secrets\n{ cat plain.conf; echo aclfile users.acl; } > conf/redis-7000.conf\necho "user default on >pw ~* +@all" >> data/7000/users.acl\nREDIS_PASSWORD=pw ./start.sh',
    )
    const emptied = await lab.shell(
      `export REDIS_PASSWORD=pw\n./wait-ready.sh\n./cli.sh acl save\n./stop.sh\nrm -r data/7000/appendonlydir data/7000/nodes.conf data/7000/dump.rdb\n./start.sh`,
    )
    expect(emptied).toMatchObject({ code: 1, stderr: expect.stringContaining("saved 'user sync-' line") as string })
  })

  it('neither stops nor starts a primary whose next start would ignore its keys', async () => {
    const { lab, shell } = await started(...ONE_SHARD, '--replicas', '0')
    await shell(
      `cp conf/redis-7000.conf plain.conf\n./cli.sh save\nsleep 0.1\n./cli.sh set b later\nprintf "appendonly no\\nsave ''\\n" >> conf/redis-7000.conf`,
    )
    expect(await lab.shell('./restart.sh')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('could lose its keys') as string,
    })
    await shell('kill -9 "$(cat data/7000/redis.pid)"\nsleep 0.3')
    for (const more of ['', 'save 3600 1'])
      expect((await lab.shell(`echo ${more} >> conf/redis-7000.conf\n./start.sh`)).stderr).toContain(
        'would ignore its append-only file',
      )
    expect(await shell('cp plain.conf conf/redis-7000.conf\n./start.sh\n./wait-ready.sh\n./cli.sh get b')).toMatch(
      /later\n$/,
    )
    const switchedOff = await lab.shell(
      './cli.sh config set appendonly no\n./cli.sh set b last\necho appendonly no >> conf/redis-7000.conf\n./stop.sh\n./start.sh',
    )
    expect(switchedOff.stderr).toContain('that file is old: move it away')
    expect(await shell('mv data/7000/appendonlydir old\n./start.sh\n./wait-ready.sh\n./cli.sh get b')).toMatch(
      /last\n$/,
    )
  })

  it.skipIf(isKindMissing('redis-6.2', WHAT))('starts no server that is too old for its append-only file', async () => {
    const { lab } = await started(...ONE_SHARD, '--replicas', '0')
    const start = await lab.shell(`./stop.sh\n./start-node.sh '${serverProgram('redis-6.2')}' conf/redis-7000.conf`)
    expect(start).toMatchObject({ code: 1, stderr: expect.stringContaining("before 7.0 can't read") as string })
  })

  it('with snapshots alone starts no primary that has lost a file before its replica has taken over', async () => {
    const { lab, shell, untilSays } = await started('--no-persistence')
    await shell(
      'echo save 3600 1 >> conf/redis-7000.conf\n./cli.sh save\n./cli.sh wait 1 5000\nkill -9 "$(cat data/7000/redis.pid)"\nsleep 0.3\nmv data/7000/nodes.conf .',
    )
    expect((await lab.shell('./start.sh 7000')).stderr).toContain('keys but no nodes.conf')
    await shell('mv nodes.conf data/7000\nrm data/7000/dump.rdb\n./start.sh 7000\n./wait-ready.sh')
    await untilSays('./cli.sh -p 7001 get b', /^kept/)
  })

  it('overwrites no snapshot that was put into the folder of a new node', async () => {
    const { lab, shell } = await started(...ONE_SHARD, '--replicas', '0')
    await shell('./stop.sh\nrm -r data/7000/appendonlydir data/7000/nodes.conf')
    expect(await lab.shell('./start.sh')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('keys but no nodes.conf') as string,
    })
    await shell('grep -q kept data/7000/dump.rdb')
  })

  it('stops no lone primary whose append-only file was switched off at run time', async () => {
    const { lab } = await started(...ONE_SHARD, '--replicas', '0')
    expect(await lab.shell('./cli.sh config set appendonly no\n./restart.sh')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('could lose its keys') as string,
    })
  })

  it('sends a waiting replica no empty copy when a tool asks for one, and promotes it after its own restart', async () => {
    const { shell, untilSays } = await started(...ONE_SHARD)
    await untilSays('./cli.sh -p 7001 dbsize', /^1/)
    await shell('./stop.sh\nrm -r data/7000\n./start.sh')
    await untilSays('./cli.sh -p 7001 cluster nodes', /noaddr/)
    await untilSays('cat log/redis-7001.log', /WRONGPASS/)
    await shell(
      `bash -c 'exec 3<>/dev/tcp/127.0.0.1/7000; echo "PSYNC ? -1" >&3; sleep 1'\n./stop.sh 7001\n./start.sh 7001\n./create-cluster.sh`,
    )
    await untilSays('./cli.sh get b', /^kept/)
  })

  it('promotes the last replica of a shard although another node has missed a failover there', async () => {
    const { shell, untilSays } = await started('--masters', '2', '--replicas', '2')
    const [[primary, successor, survivor], other] = (await shell('grep ^rejoin create-cluster.sh'))
      .split('\n')
      .flatMap((line) => (line.includes(':') ? [[...line.match(/700\d/g)!]] : [])) as [string[], string[]]
    await shell(`./stop.sh ${other.at(-1)}\n./cli.sh -p ${successor} cluster failover`)
    await untilSays(`./cli.sh -p ${survivor} role`, new RegExp(`${successor}\nconnected`))
    await shell(`./stop.sh\nrm -r data/${primary} data/${successor}\n./start.sh\n./create-cluster.sh`)
    await untilSays('./cli.sh get b', /^kept/)
  })

  it('promotes no stale replica over one that was added by hand while it was down, and rejoins behind that one', async () => {
    const { lab, shell, untilSays } = await started('--masters', '2')
    await shell(
      './cli.sh wait 1 5000\n./stop.sh 7002\nsed s/7002/7004/ conf/redis-7002.conf > conf/redis-7004.conf\n./start.sh 7004\n./cli.sh -p 7004 cluster meet 127.0.0.1 7000',
    )
    await untilSays('./cli.sh -p 7004 cluster replicate "$(./cli.sh cluster myid)" || :', /^OK/)
    await shell('./cli.sh set {b}later write')
    await untilSays('./cli.sh -p 7004 dbsize', /^2/)
    await untilSays('./cli.sh -p 7001 cluster nodes', /:7004@\S+ slave/)
    await shell('kill -9 "$(cat data/7000/redis.pid)"\nrm -r data/7000')
    expect(await lab.shell('./start.sh\n./create-cluster.sh')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('no replica takes over by itself') as string,
    })
    await shell('./cli.sh -p 7004 cluster failover takeover')
    await untilSays('./cli.sh -p 7002 role', /7004/)
    await lab.shell('./create-cluster.sh')
    await untilSays('./cli.sh role; ./cli.sh dbsize', /7004\nconnected\n\d+\n2\n/)
  })

  it('lets replicas sync after the terminal that started it has closed', async () => {
    const { shell } = await started(...ONE_SHARD)
    await shell(
      './stop.sh\nrm -r data\nsetsid -w sh -c "./start.sh; kill -HUP 0" || :\nWAIT_SECONDS=30 ./create-cluster.sh',
    )
  })

  it('takes over after a lost election, but not while the cluster bus is cut', async () => {
    const { lab, shell, untilSays } = await started(...ONE_SHARD)
    for (const port of [7001, 7000]) {
      await shell(`./wait-ready.sh\n./cli.sh -p ${port} cluster failover`)
      await untilSays(`./cli.sh -p ${port} role`, /^master[^]*127.0.0.1/)
    }
    await shell(
      './wait-ready.sh\n./pre-stop.sh 127.0.0.1:7000\ngrep -q "Taking over the master" log/redis-7001.log\n./cli.sh -p 7000 config set cluster-replica-no-failover no\n./wait-ready.sh',
    )
    await shell(
      'ip rule add pref 9 lookup local\nfor end in sport dport; do ip rule add pref 5 $end 17000-17001 blackhole; done\nip rule del pref 0',
    )
    expect((await lab.shell('./pre-stop.sh 127.0.0.1:7001')).code).toBe(1)
    expect(await shell('./cli.sh -p 7000 role')).toMatch(/^slave/)
  })

  it('without persistence loads no old snapshot', async () => {
    const { shell } = await started(...ONE_SHARD, '--replicas', '0', '--no-persistence')
    expect(
      await shell('./cli.sh save\n./stop.sh\n./start.sh\ngrep -q kept data/7000/unloaded-*.rdb\n./cli.sh dbsize'),
    ).toMatch(/is not loaded[^]*\n0\n$/)
  })

  it('starts no node without the password that it had, and takes no open node for one that has it', async () => {
    const { lab, shell } = await started(...ONE_SHARD, '--replicas', '0')
    expect((await lab.shell('REDIS_PASSWORD=pw ./start.sh')).stderr).toContain('runs without a password')
    await shell('export REDIS_PASSWORD=pw\n./stop.sh\n./start.sh\n./stop.sh')
    expect(await lab.shell('./start.sh')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('had a password') as string,
    })
  })

  it('starts no second server beside a busy node, and does not say that a running one has stopped', async () => {
    const { lab, shell, untilSays } = await started(...ONE_SHARD, '--replicas', '0')
    const pid = await shell('cat data/7000/redis.pid')
    await shell('./cli.sh config set lua-time-limit 10\n./cli.sh eval "while true do end" 0 >/dev/null 2>&1 &')
    await untilSays('./cli.sh ping', /BUSY/)
    expect((await lab.shell('./start.sh')).stderr).toContain('Nothing was started')
    expect(await shell('./cli.sh script kill >/dev/null\ncat data/7000/redis.pid')).toBe(pid)
    expect(await lab.shell('rm data/7000/redis.pid\n./stop.sh')).toMatchObject({ code: 1, stdout: '' })
  })

  it('renews its certificate with the CA that it has', async () => {
    const { shell, exportTo } = await started(...ONE_SHARD, '--replicas', '0')
    await exportTo('tls', '--with-tls')
    await shell('cd tls\n./make-secrets.sh\ncp ca.key secrets/ca.crt ..')
    for (const files of ['tls.*', '*.crt tls.key'])
      await shell(
        `cd tls\n(cd secrets; rm ${files})\n./make-secrets.sh\ncmp ca.key ../ca.key\nopenssl verify -CAfile ../ca.crt secrets/tls.crt`,
      )
  })

  it('leaves out a setting that lets a stale replica be elected', async () => {
    const { shell } = await started(...ONE_SHARD, '--replicas', '0')
    await shell(
      `./cli.sh config set cluster-replica-validity-factor 0\n'${process.execPath}' '${join(import.meta.dirname, '../../../bin/slotscope.js')}' export redis-conf 127.0.0.1:7000 --out again`,
    )
    expect(await shell('grep -rl validity-factor again/conf again/README.md')).toBe('again/README.md\n')
  })

  it('does not fail over between two slots of a reshard', async () => {
    const { lab, shell } = await started()
    const moving =
      'id=$(./cli.sh -p 7001 cluster myid)\nfor slot in $(seq 200); do for port in 7001 7000; do ./cli.sh -p $port cluster setslot $slot node $id; done; sleep 0.2; done >/dev/null 2>&1 &'
    expect(await lab.shell(`${moving}\ntrap "kill $!" EXIT\n./pre-stop.sh 127.0.0.1:7000`)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('A slot is being moved') as string,
    })
    expect(await shell('./cli.sh role')).toMatch(/^master/)
  })

  it('with more replicas gives each shard its number when it is put over a running one', async () => {
    const { shell, exportTo } = await started()
    await exportTo('more', '--replicas', '2')
    await shell('cp -R more/. .\n./start.sh\n./create-cluster.sh')
    expect(
      await shell('for port in 7000 7001 7002; do ./cli.sh -p $port info replication | grep -c ^slave; done'),
    ).toBe('2\n2\n2\n')
  })
})
