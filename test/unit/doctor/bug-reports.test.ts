import { describe, expect, it } from 'vitest'
import { english } from '../../../src-main/shared/message.ts'
import { findingsOf } from '../../tools/support/snapshots.ts'
import { idOf, nodes, PRIMARY_INFO, read } from './text/samples.ts'

/* The forms in which bug reports cite outputs and logs, from the text to the findings. */

const logOf = (...messages: string[]): string =>
  messages.map((message, at) => `7:M 01 Mar 2026 12:00:0${at}.000 # ${message}\n`).join('')

async function found(text: string): Promise<string[]> {
  return findingsOf(await read(text)).map(({ severity, rule }) => `${severity} ${rule}`)
}

it('takes the word of --cluster check that slots are not covered', async () => {
  const check = [
    '>>> Performing Cluster Check (using node 10.0.0.1:6379)',
    `M: ${idOf(1)} 10.0.0.1:6379`,
    '   slots:[0-5460] (5461 slots) master',
    `M: ${idOf(2)} 10.0.0.2:6379`,
    '   slots:[5461-10922] (5462 slots) master',
    '>>> Check for open slots...',
    '',
  ].join('\n')
  expect(await found(check)).toContain('warning slots-uncovered')
  expect(await found(`${check}[ERR] Not all 16384 slots are covered by nodes.`)).toContain('error slots-uncovered')
})

describe('cited log lines', () => {
  it.each([
    '"%"',
    '" %"',
    '3. “%”',
    '- `%`',
    '**%**',
    '61 I0301 12:00:00.000123   1 main.go:9] 7:M %',
    '12:00:00.000 * %',
    '7:M 01 Mar 12:00:00.000 \\* %',
  ])('reads %s', async (form) => {
    const findings = findingsOf(await read(form.replace('%', 'Asynchronous AOF fsync is taking too long')))
    expect(findings).toMatchObject([{ rule: 'stalled-primary', nodes: ['paste'] }])
  })

  it('finds a primary that is itself a replica without a link', async () => {
    const refusal =
      "Master is currently unable to PSYNC but should be in the future: -NOMASTERLINK Can't SYNC while not connected with my master"
    const [{ cause }] = findingsOf(await read(logOf(refusal).replace('7:M', '7:S')))
    expect(english(cause)).toContain('replicas of each other')
  })

  it('takes an aborted dual channel sync for a failed one', async () => {
    expect(await found('* Aborting dual channel sync')).toEqual(['warning replica-link-down'])
  })

  it('tells of keys that Valkey has deleted, and not of those that Redis keeps', async () => {
    const line = 'I have keys for slot 5, but the slot is assigned to another node.'
    expect(await found(logOf(`${line} Deleting keys in the slot.`))).toEqual(['warning keys-deleted'])
    expect(await found(logOf(`${line} Setting it to importing state.`))).toEqual([])
  })

  it('does not read a message within a sentence', async () => {
    expect(await found(`We never saw "Background saving error".\n${nodes()}`)).toEqual([])
  })

  it('finds differing shard ids in a line that the server has cut off', async () => {
    const line = `${idOf(4)} 10.0.0.4:6379@16379,redis-1.redis-headless,tls-port=0,shard-id=${idOf(7)} slave ${idOf(1)} 0 1798000000000 1 connected`
    const panic = `Unrecoverable error: corrupted cluster config file "${line}".`.slice(0, 255)
    const [{ remedy }] = findingsOf(await read(`Guru Meditation: ${panic} #cluster_legacy.c:818`))
    expect(english(remedy.at(-2).text)).toContain('sed -i')
  })

  it('does not take the rejected line of a nodes.conf for a view', async () => {
    const line = `${idOf(4)} 10.0.0.4:6379@16379,,shard-id=${idOf(7)} slave ${idOf(1)} 0 0 1 disconnected`
    const findings = findingsOf(await read(`"Unrecoverable error: corrupted cluster config file \\"${line}\\""`))
    expect(findings).toMatchObject([{ rule: 'corrupt-nodes-conf' }])
    expect(english(findings[0]!.remedy[2]!.text)).toContain('shard-id')
  })
})

describe('cited outputs', () => {
  it.each(['master,**fail**', 'master，fail', 'master, fail'])('reads the flags %s', async (flags) => {
    const failed = (text: string) => read(nodes().replace('16379 master', `16379 ${text}`))
    expect((await failed(flags)).servers).toEqual((await failed('master,fail')).servers)
  })

  it.each(['1', '10', '109', '1092'])('sees no conflict in a last range that is cut to %s', async (rest) => {
    const lines = ['0-5460', '5461-10922', rest].map(
      (slots, i) =>
        `${idOf(i + 1)} 10.0.0.${i + 1}:6379@16379 ${i ? '' : 'myself,'}master - 0 0 ${i + 1} connected ${slots}`,
    )
    expect((await found(lines.join('\n'))).filter((each) => !each.startsWith('info'))).toEqual([])
  })

  it('reads node lines with bold parts', async () => {
    const bold = nodes().replaceAll(idOf(1), '**$&**').replace('10.0.0.2:6379@16379', '**$&**')
    expect((await read(bold)).servers).toEqual((await read(nodes())).servers)
  })

  it.each(['3>10.0.0.1:6379> cluster nodes', 'redis-cli role\nmaster\n9\n10.0.0.4\n6379\n9\nredis-cli cluster nodes'])(
    'knows whose view follows %j',
    async (before) => {
      expect((await read(`${before}\n${nodes()}`)).addresses).toEqual(['10.0.0.1:6379'])
    },
  )

  it('reads that a host is unreachable', async () => {
    expect(await found(`${nodes()}Could not connect to Redis at 10.0.0.5:6379: Host is unreachable`)).toEqual([
      'warning node-unreachable',
    ])
  })

  it('reads a cluster check without its title, but not the plan for a new cluster', async () => {
    const check = ['0-5460', '5461-10922', '10923-16383'].flatMap((slots, at) => [
      `M: ${idOf(at)} 10.0.1.${at}:7000`,
      `   slots:[${slots}] (5461 slots) master`,
      '   1 additional replica(s)',
      `S: ${idOf(at + 3)} 10.0.1.${at}:7001`,
      '   slots: (0 slots) slave',
      `   replicates ${idOf(at)}`,
    ])
    expect(await found(check.join('\n'))).toContain('warning failure-domain')
    const plan = check.filter((line) => !/additional|slave/.test(line))
    expect((await read(`${nodes()}\n${plan.join('\n')}`)).said).toContain('12 lines not recognized')
  })
})

describe('views from before and after', () => {
  it.each([
    [2000, true],
    [0, false],
    [3_600_000, false],
  ])('%i ms apart show a running reshard: %s', async (elapsedMs, isRunning) => {
    const after = nodes(1, 1_700_000_000_000 + elapsedMs).replace('0-5460', `0-5460 [9->-${idOf(2)}]`)
    const rules = findingsOf(await read(`${nodes()}\n${after}`)).map(({ rule }) => rule)
    expect(rules).toEqual([isRunning ? 'reshard-running' : 'slots-open'])
  })

  it.each([false, true])(
    'show no conflict once one of two equals follows the other (reversed: %s)',
    async (isReversed) => {
      const primary = (node: number) =>
        `${idOf(node)} 10.0.0.${node}:6379@16379 myself,master - 0 0 1 connected 0-16383\n`
      const views = [primary(2), `${primary(1)}${idOf(2)} 10.0.0.2:6379@16379 slave ${idOf(1)} 0 0 1 connected\n`]
      expect((await found((isReversed ? views.toReversed() : views).join('\n'))).join()).not.toContain('slot-conflict')
    },
  )
})

describe('short logs', () => {
  const saveError = (file: string, directory: string): string =>
    `Failed opening the RDB file ${file} (in server root dir ${directory}) for saving: Read-only file system`

  it('names the logged reason of a failed save', async () => {
    const findings = findingsOf(await read(logOf(saveError('cron.rdb', '/etc/redis'), 'Background saving error')))
    expect(findings).toMatchObject([{ rule: 'save-failed' }])
    expect(english(findings[0]!.cause)).toContain('Read-only file system')
  })

  it.each([
    logOf(saveError('crontab', '/etc')),
    logOf(saveError('dump.rdb', '/data'), saveError('root', '/var/spool/cron'), saveError('dump.rdb', '/data')),
    '10.0.0.1:6379> info\nrdb_last_bgsave_status:err\n10.0.0.1:6379> config get dir\n1) "dir"\n2) "/home/app/.ssh"',
  ])("does not advise saving to an intruder's path (%#)", async (text) => {
    expect(await found(text)).toEqual(['error suspicious-save-path'])
  })

  it('warns of one buffer overflow, unless the replica is back', async () => {
    const drop = 'Client id=5 addr=10.0.0.2:40000 flags=S omem=9000 closed for overcoming of output buffer limits.'
    expect(await found(logOf(drop))).toEqual(['warning full-sync-loop'])
    expect(await found(logOf(drop, 'Synchronization with replica 10.0.0.2:6379 succeeded'))).toEqual([])
    expect(await found(PRIMARY_INFO + logOf(drop))).toEqual([])
  })

  it("blames the primary's version only for a file that came from a sync", async () => {
    const refusal = "Can't handle RDB format version 12\n"
    expect(await found(`${refusal}Failed trying to load the MASTER synchronization DB`)).toContain(
      'error incompatible-versions',
    )
    expect(await found(refusal)).toEqual([])
  })

  it('notes a start without nodes.conf, unless the node has joined', async () => {
    const start = `No cluster configuration found, I'm ${idOf(1)}`
    expect(await found(logOf(start))).toEqual(['info lost-identity'])
    expect(await found(logOf(start, 'Cluster state changed: ok'))).toEqual([])
  })
})

describe('what only part of the evidence shows', () => {
  it.each(['slave', 'sentinel'])('warns of a %s that is down where a sentinel’s log ends', async (role) => {
    const peer = `${role} 10.0.0.2:6379 10.0.0.2 6379 @ main 10.0.0.1 6379`
    expect(await found(logOf(`+sdown ${peer}`))).toEqual(['warning peers-down-in-log'])
    expect(await found(logOf(`+sdown ${peer}`, `-sdown ${peer}`))).toEqual([])
  })

  it('reports failed slots that only CLUSTER INFO has', async () => {
    const info = 'cluster_state:ok\ncluster_slots_assigned:16384\ncluster_slots_ok:10923\ncluster_slots_fail:5461\n'
    expect(await found(`${nodes()}\n${info}`)).toEqual(['error primary-down'])
  })

  it('does not blame nodes.conf alone for a lost address, and names no node as :0', async () => {
    const [finding] = findingsOf(await read(`${idOf(1)} :0@0 master,noaddr - 1 1 3 disconnected 0-5460\n`))
    expect([finding!.rule, finding!.nodes]).toEqual(['lost-identity', []])
    expect(english(finding!.cause)).toContain('another node has got its IP')
  })
})

it.each([
  '$ ssh -i prod.pem -o BatchMode=yes ubuntu@db% redis-cli',
  '[root@localhost ~]# redis-cli',
  'ops@box:~$ redis-cli -u redis://db%',
  'ops@box:~$ redis-cli -s /run/r%.sock',
])('does not let one replica’s INFO replace another’s after %s', async (prompt) => {
  const text = ['down', 'up'].map(
    (status, i) =>
      `${prompt.replace('%', String(i))} info replication\n# Replication\nrole:slave\nmaster_host:10.0.0.1\nmaster_port:6379\nmaster_link_status:${status}\n`,
  )
  expect(await found(text.join(''))).toEqual(['error replica-link-down'])
})

it('gives a redis.conf with other users the default one, with its requirepass', async () => {
  const [{ users, passwords, config }] = (
    await read('port 7001\nrequirepass pw\nmasterauth pw\nuser app on >x ~订单:* +@read\n')
  ).servers
  expect(users.get('app')).toBe('on ~订单:* +@read')
  expect([users.get('default'), passwords.get('default')]).toEqual(['on ~* &* +@all', config.get('masterauth')])
})

it.each([
  ['ok', []],
  ['odown', ['error primary-down']],
])('reads status=%s in a sentinel’s INFO', async (status, expected) => {
  const text = `# Sentinel\nsentinel_masters:1\nsentinel_tilt:0\nmaster0:name=m,status=${status},address=10.0.0.1:6379,slaves=1,sentinels=3\n`
  expect(await found(text)).toEqual(expected)
})
