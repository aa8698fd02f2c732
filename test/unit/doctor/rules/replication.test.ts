import { describe, expect, it } from 'vitest'
import { comparableRules } from '../../../../src-main/trib/preflight/users.ts'
import { REPLICATION_RULES } from '../../../../src-main/doctor/rules/replication/index.ts'
import { findingsOf, server, snapshot } from '../../../tools/support/snapshots.ts'

type Parts = { info?: object } & Record<string, unknown>

const BOTH = { master_replid: 'a'.repeat(40), cluster_enabled: 0, db0: 'keys=100', uptime_in_seconds: 1e7 }
const PRIMARY = { ...BOTH, role: 'master', master_repl_offset: 9e6 }
const REPLICA = {
  ...BOTH,
  role: 'slave',
  master_host: 'p',
  master_port: 1,
  master_link_status: 'up',
  slave_repl_offset: 9e6,
}
const DOWN = { master_link_status: 'down', master_link_down_since_seconds: 20 }
const SENDING = { slave0: 'ip=r,port=1,state=wait_bgsave,offset=0,lag=0' }
const RESTARTED = { master_replid: 'b'.repeat(40), uptime_in_seconds: 10, aof_enabled: 0 }
const BEHIND = { ...REPLICA, slave_repl_offset: 1 }
const earlier = (info: object) => ({ earlier: { elapsedMs: 1000, info } })

function check(primary: Parts | undefined, replica: Parts) {
  const servers = [server('r:1', { ...replica, info: { ...REPLICA, ...replica.info } })]
  if (primary) servers.push(server('p:1', { ...primary, info: { ...PRIMARY, ...primary.info } }))
  return findingsOf(snapshot(servers), REPLICATION_RULES)
}

describe('a primary and its replica', () => {
  it.each<[string, string, Parts | undefined, Parts]>([
    ['in step', '', {}, {}],
    [
      'before the first rewrite',
      'warning aof-not-ready',
      { info: { aof_base_size: 0, aof_rewrite_in_progress: 1 } },
      {},
    ],
    ['in a later rewrite', '', { info: { aof_base_size: 90, aof_rewrite_in_progress: 1 } }, {}],
    ['without a link', 'error replica-link-down', {}, { info: DOWN }],
    ['that have just swapped roles', 'info replica-link-down', {}, { info: DOWN, ...earlier(PRIMARY) }],
    ['in one of a few syncs', 'info replica-link-down', { info: { ...SENDING, sync_full: 9 } }, { info: DOWN }],
    [
      'syncing for an hour',
      'error full-sync-loop,info replica-link-down',
      { info: { ...SENDING, sync_full: 9 } },
      { info: { ...DOWN, master_link_down_since_seconds: 3600 } },
    ],
    [
      'between two attempts',
      'error full-sync-loop,error replica-link-down',
      { info: { sync_full: 9000, repl_backlog_active: 1, rdb_bgsave_in_progress: 1 } },
      { info: DOWN },
    ],
    ['apart in one sample', '', earlier(PRIMARY), { info: BEHIND, ...earlier(REPLICA) }],
    ['apart in both', 'warning replica-lag', earlier(PRIMARY), { info: BEHIND, ...earlier(BEHIND) }],
    [
      'cut off with few writes',
      'warning replica-lag',
      { info: { slave0: 'ip=r,port=1,state=online,offset=8999000,lag=35' } },
      {},
    ],
    ['that is writable', '', {}, { info: { slave_read_only: 0 } }],
    ['with keys of its own', 'warning replica-diverged', {}, { info: { slave_read_only: 0, db0: 'keys=600' } }],
    ['with priority 0', 'warning replica-not-promotable', {}, { info: { slave_priority: 0 } }],
    ['with unknown siblings', '', undefined, { config: { 'min-replicas-to-write': 1 } }],
    ['after a restart with data', 'error replica-link-down', { info: RESTARTED }, { info: DOWN }],
    [
      'after a restart without, and many writes',
      'error primary-lost-data',
      { info: { ...RESTARTED, rdb_last_load_keys_loaded: 0 } },
      { info: DOWN },
    ],
    [
      'after a restart from an old snapshot',
      'error primary-lost-data',
      { info: { ...RESTARTED, master_replid2: 'a'.repeat(40), second_repl_offset: 5, db0: 'keys=3' } },
      { info: DOWN },
    ],
    [
      'after both restarted, the primary empty',
      'error primary-lost-data',
      { info: { ...RESTARTED, rdb_last_load_keys_loaded: 0, db0: 'keys=3' } },
      { info: { ...DOWN, master_link_down_since_seconds: -1 } },
    ],
    [
      'while the primary loads',
      'error replica-link-down',
      { info: { ...RESTARTED, loading: 1, db0: 'keys=3' } },
      { info: DOWN },
    ],
    [
      'halfway through an upgrade',
      'warning incompatible-versions',
      { info: { redis_version: '6.2.0' } },
      { info: { redis_version: '7.0.0' } },
    ],
    [
      'of an unknown version',
      'warning older-replica',
      { info: { redis_version: '12.0.0' } },
      { info: { redis_version: '8.8.0' } },
    ],
    [
      'with an AOF at the replica only',
      'info settings-differ',
      { config: { appendonly: 'no', save: '60 1' } },
      { config: { appendonly: 'yes', save: '60 1' } },
    ],
    [
      'with one at the primary only',
      'warning settings-differ',
      { config: { appendonly: 'yes', save: '' } },
      { config: { appendonly: 'no', save: '' } },
    ],
    ['with a module at the primary only', 'warning modules-differ', { modules: { json: 1 } }, { modules: {} }],
    [
      'with a password that may be in an ACL',
      '',
      { config: { requirepass: '' } },
      { config: { masterauth: '<secret-1>' } },
    ],
    [
      'with the second of two passwords',
      '',
      { users: { default: 'on +@all' }, passwords: { default: '<secret-1> <secret-2>' } },
      { config: { masterauth: '<secret-2>' } },
    ],
    [
      'with a disabled user',
      'warning replica-auth',
      { users: { default: 'off nopass +@all' } },
      { config: { masterauth: '' } },
    ],
  ])('%s get "%s"', (_, expected, primary, replica) => {
    expect(
      check(primary, replica)
        .map(({ severity, rule }) => `${severity} ${rule}`)
        .join(),
    ).toBe(expected)
  })

  it.each([
    ['databases', 0, ['settings-differ']],
    ['databases', 1, []],
    ['cluster-databases', 0, []],
    ['cluster-databases', 1, ['settings-differ']],
  ])('that differ in %s with cluster_enabled:%i get %j', (name, cluster_enabled, expected) => {
    const having = (count: number) => ({ info: { cluster_enabled }, config: { [name]: count } })
    expect(check(having(16), having(1)).map(({ rule }) => rule)).toEqual(expected)
  })

  it.each([
    ['loadingOwnFile', 0, undefined],
    ['loadingOwnFile', 0, {}],
    ['syncing', 1, {}],
    ['syncing', 0, { info: SENDING }],
  ])('get %s while the replica loads with master_sync_in_progress:%i', (code, master_sync_in_progress, primary) => {
    const [finding, ...others] = check(primary, { info: { ...DOWN, loading: 1, master_sync_in_progress } })
    expect([finding.severity, others]).toEqual(['info', []])
    expect(finding.summary).toHaveProperty('code', `replicationRule.${code}`)
  })
})

describe('a remedy', () => {
  it('compares the keys first unless the primary has all that the replica has', () => {
    const firstStep = (info: object) =>
      check({ info, config: { requirepass: '<secret-1>' } }, { info: DOWN, config: { masterauth: '' } })[0].remedy.find(
        ({ isRoutine }) => !isRoutine,
      ).text
    expect(String(firstStep(RESTARTED))).toContain('give it a login that fails')
    expect(firstStep({})).toHaveProperty('code', 'replicationRule.setMasterauth')
  })

  it('raises no backlog that would push out keys', () => {
    const commands = (maxmemory: number) =>
      check(
        { info: { repl_backlog_size: 1e6, used_memory: 1e9, maxmemory }, ...earlier({ master_repl_offset: 8e6 }) },
        {},
      )[0].remedy[0].commands
    expect(commands(2e9)).toEqual([{ node: 'p:1', args: ['CONFIG', 'SET', 'repl-backlog-size', '58mb'] }])
    expect(commands(1.01e9)).toEqual([])
  })

  it.each([
    ['off ~* &* +@all', '', 0],
    ['on ~* &* +@all', '<secret-2>', 0],
    ['on ~* &* +@all', '<secret-1>', 1],
    ['on ~a +get', '<secret-2>', 1],
    ['off -@all', '', 1],
  ])('gives no rights to a login that the primary refuses: %s %s', (rules, password, count) => {
    const [{ remedy }] = check(
      { users: { app: rules }, passwords: { app: password } },
      { users: { app: 'on ~a +get' }, passwords: { app: '<secret-1>' } },
    )
    expect(remedy.flatMap(({ shell }) => shell)).toHaveLength(count)
  })

  it('ends once a user that only the replica has is turned off', () => {
    expect(check({ users: {} }, { users: { old: 'off +@all' } })).toEqual([])
  })

  it('blocks a replica with the only copy first, whatever keeps its link down', () => {
    const [{ remedy }] = check({ info: { ...RESTARTED, db0: 'keys=1' } }, { info: DOWN })
    expect(remedy[0].shell[0]).toContain('masteruser no-sync')
  })

  it('blocks a replica whose primary has no free connection', () => {
    const full = server('p:1', { failure: { reason: 'refused', text: 'ERR max number of clients reached' } })
    const findings = findingsOf(snapshot([full, server('r:1', { info: { ...REPLICA, ...DOWN } })]))
    for (const name of ['max-clients', 'replica-link-down'])
      expect(findings.find(({ rule }) => rule === name).remedy[0].shell[0], name).toContain('masteruser no-sync')
  })

  it('does not restore a login that it has repaired', () => {
    const [{ remedy }] = check(
      { info: RESTARTED, config: { requirepass: '<secret-1>' } },
      { info: DOWN, config: { masterauth: '', masteruser: '' } },
    )
    expect(remedy.at(-1).shell).toEqual(["# slotscope cli -h r -p 1 CONFIG SET masteruser ''"])
  })

  it('keeps a replica that is ahead although a failed sync has reset slave_repl_offset', () => {
    const promoted = {
      master_replid: 'b'.repeat(40),
      master_replid2: BOTH.master_replid,
      master_repl_offset: 3107,
      second_repl_offset: 3108,
    }
    const [{ remedy }] = check(
      { info: promoted },
      { info: { ...DOWN, slave_repl_offset: 1, master_repl_offset: 4789 } },
    )
    expect(remedy.flatMap(({ shell }) => shell)).toContain('slotscope cli -h r -p 1 BGSAVE SCHEDULE')
  })

  it.each([{ users: { app: 'on ~a\x01 +get' } }, { users: { app: 'on ~* +@all' }, isPasted: true }])(
    'copies no user whose rules text may have changed: %j',
    (primary) => {
      expect(check(primary, { users: {} })[0].remedy.flatMap(({ shell }) => shell)).toEqual([])
    },
  )

  it('gives no PSYNC to a user that the replica’s clients have', () => {
    const passwords = { svc: '<secret-1>' }
    const config = { masteruser: 'svc', masterauth: '<secret-1>' }
    const findings = check(
      { users: { svc: 'on -@all +ping' }, passwords },
      { info: DOWN, config, users: { svc: 'on ~pub:* -@all +get' }, passwords },
    )
    expect(
      findings
        .find(({ rule }) => rule === 'replica-auth')
        .remedy.flatMap(({ shell }) => shell)
        .join(),
    ).not.toContain('+psync')
  })

  it('takes no password away', () => {
    const [finding] = check({ users: { app: 'on nopass' } }, { users: { app: 'on' }, passwords: { app: '<secret-1>' } })
    expect(finding).toMatchObject({
      rule: 'users-differ',
      remedy: [{ isRoutine: true }, { shell: [] }, { commands: [] }, {}],
    })
  })
})

it.each([
  ['live', false],
  ['text', true],
] as const)('without db lines in %s INFO, holds the repair of a link: %s', (source, isHeld) => {
  const withoutKeys = (info: object) => Object.fromEntries(Object.entries(info).filter(([name]) => name !== 'db0'))
  const servers = [
    server('p:1', { info: withoutKeys({ ...PRIMARY, ...RESTARTED }), config: { requirepass: '<secret-1>' } }),
    server('r:1', { info: withoutKeys({ ...REPLICA, ...DOWN }), config: { masterauth: '' } }),
  ]
  const { remedy } = findingsOf(snapshot(servers, { source })).find(({ rule }) => rule === 'replica-auth')
  expect(remedy.some((step) => step.isHeld)).toBe(isHeld)
})

it.each([
  [10, 10, 'node-unreachable'],
  [25, 30, 'node-unreachable'],
  [25, 10, 'primary-down'],
])('takes a primary that is silent for %i s, and pings every %i s, for %s', (silentS, periodS, rule) => {
  const servers = [
    server('p:1', { failure: { reason: 'timeout', text: 'No reply' } }),
    server('r:1', {
      info: { ...REPLICA, master_last_io_seconds_ago: silentS },
      config: { 'repl-ping-replica-period': periodS },
    }),
  ]
  expect(findingsOf(snapshot(servers))[0].rule).toBe(rule)
})

it.each([
  ['one was promoted from the other', 'a0', 'ba', 1],
  ['both have left one history', 'ca', 'ba', 1],
  ['they are unrelated', 'a0', 'b0', 0],
  ['they are one server', 'ba', 'ba', 0],
])('looks for a split of two primaries if %s', (_, one, other, count) => {
  const servers = [one, other].map(([id, earlierId], port) =>
    server(`p:${port + 1}`, {
      info: { ...PRIMARY, master_replid: id.repeat(40), master_replid2: earlierId.repeat(40), second_repl_offset: 5 },
    }),
  )
  expect(findingsOf(snapshot(servers)).filter(({ rule }) => rule === 'replication-split')).toHaveLength(count)
})

it.each([
  ['noeviction', 100, 50, 98, '150mb'],
  ['noeviction', 100, 100, 95, '150mb'],
  ['noeviction', 100, 50, 200, '300mb'],
  ['noeviction', 200, 100, 95, String(200 * 2 ** 20)],
  ['noeviction', 0, 100, 95, '0'],
  ['allkeys-lru', 100, 50, 98, String(100 * 2 ** 20)],
  ['allkeys-lru', 100, 100, 95, '150mb'],
])(
  'agrees on one maxmemory with %s, limits of %i and %i MB, and %i MB at the replica',
  (policy, primaryMb, replicaMb, usedMb, wanted) => {
    const having = (info: object, limitMb: number, heldMb: number) => {
      const config = { maxmemory: limitMb * 2 ** 20 }
      return { config, info: { ...info, ...config, maxmemory_policy: policy, used_memory: heldMb * 2 ** 20 } }
    }
    const values = findingsOf(
      snapshot([server('p:1', having(PRIMARY, primaryMb, 100)), server('r:1', having(REPLICA, replicaMb, usedMb))]),
    )
      .flatMap(({ remedy }) => remedy.flatMap(({ commands = [] }) => commands))
      .filter(({ node, args }) => node === 'r:1' && args[2] === 'maxmemory')
      .map(({ args }) => args[3])
    expect(values.length).toBeGreaterThan(1)
    expect([...new Set(values)]).toEqual([wanted])
  },
)

it.each([
  ['no', '', undefined],
  ['yes', ' +sync', undefined],
  ['yes', '', 'ACL SETUSER repl +psync +replconf +sync +ping'],
])('asks for the right to SYNC only where it lacks, with dual channel %s and "%s"', (isDual, more, grant) => {
  const parts = {
    config: { masteruser: 'repl', masterauth: '<secret-1>', 'dual-channel-replication-enabled': isDual },
    users: { repl: `on -@all +psync +replconf +ping${more}` },
    passwords: { repl: '<secret-1>' },
  }
  expect(
    check(parts, parts)[0]
      ?.remedy.flatMap(({ commands = [] }) => commands)[0]
      .args.join(' '),
  ).toBe(grant)
})

it('gives PSYNC to no password that only the replica accepts', () => {
  const parts = { config: { masteruser: 'repl', masterauth: '<secret-1>' }, users: { repl: 'on -@all +ping' } }
  const [{ remedy }] = check(
    { ...parts, passwords: { repl: '<secret-1>' } },
    { ...parts, info: DOWN, passwords: { repl: '<secret-2>' } },
  )
  expect(remedy.flatMap(({ commands = [] }) => commands).map(({ node }) => node)).toEqual(['p:1'])
})

it('gives PSYNC to no user that clients use too', () => {
  const parts = {
    config: { masteruser: 'app', masterauth: '<secret-1>' },
    users: { app: 'on ~app:* -@all +@read' },
    passwords: { app: '<secret-1>' },
  }
  const lines = check(parts, parts)[0]
    .remedy.flatMap(({ shell }) => shell)
    .join()
  expect(lines).toContain('CONFIG SET masteruser')
  expect(lines).not.toContain('SETUSER')
})

it('compares key patterns and subcommands in any order, but not across selectors', () => {
  const comparable = (rules: string) => comparableRules(rules.split(' '))
  expect(comparable('on ~b* ~a* +get')).toBe(comparable('on ~a* ~b* +get'))
  expect(comparable('+acl|list +acl|cat')).toBe(comparable('+acl|cat +acl|list'))
  expect(comparable('+acl -acl|cat')).not.toBe(comparable('-acl|cat +acl'))
  expect(comparable('~b +get (~c ~a +set)')).not.toBe(comparable('~a +get (~c ~b +set)'))
})

it('turns tls-replication on where it is missing, and never off', () => {
  const tls = (value: string) => ({ config: { port: 0, 'tls-replication': value } })
  const findings = check(tls('no'), tls('yes'))
  expect(findings.map(({ rule }) => rule)).toEqual(['replication-tls'])
  expect(findings[0].remedy.flatMap(({ shell }) => shell)).toEqual([
    'slotscope cli -h p -p 1 CONFIG SET tls-replication yes',
  ])
})

it('lets a replica that serves no stale data save before it is asked to', () => {
  const restarted = { info: { ...RESTARTED, rdb_last_load_keys_loaded: 0, db0: 'keys=3' } }
  const [{ remedy }] = check(restarted, { info: DOWN, config: { 'replica-serve-stale-data': 'no' } })
  expect(remedy.flatMap(({ shell }) => shell).slice(2, 4)).toEqual([
    'slotscope cli -h r -p 1 CONFIG SET replica-serve-stale-data yes',
    'slotscope cli -h r -p 1 BGSAVE SCHEDULE',
  ])
})

it.each([
  [2, false],
  [40, true],
])('reports a link that is down for %i s during a planned failover: %s', (seconds, isReported) => {
  const servers = [
    server('p:1', { info: { ...PRIMARY, paused_reason: 'failover_in_progress' } }),
    server('r:1', { info: { ...REPLICA, ...DOWN, master_link_down_since_seconds: seconds } }),
  ]
  expect(findingsOf(snapshot(servers)).some(({ rule }) => rule === 'replica-link-down')).toBe(isReported)
})

it('takes the commands of a selector in any order', () => {
  const [a, b] = ['+get +publish)', '+publish +get)'].map((end) =>
    comparableRules(`on -@all (~a -@all ${end}`.split(' ')),
  )
  expect(a).toBe(b)
})

it.each([
  [
    'stood in without a backlog',
    {
      master_replid: 'c'.repeat(40),
      master_replid2: BOTH.master_replid,
      second_repl_offset: 9e6 + 1,
      repl_backlog_active: 0,
    },
    { master_replid: 'b'.repeat(40), master_replid2: BOTH.master_replid, second_repl_offset: 9e6 + 1 },
  ],
  [
    'was replaced by an emptied one',
    {},
    {
      master_replid: 'b'.repeat(40),
      master_replid2: BOTH.master_replid,
      second_repl_offset: 9e6 + 1,
      master_repl_offset: 1e7,
      db0: 'keys=5',
    },
  ],
  ['has more keys than its primary can have deleted', { db0: 'keys=800' }, { master_repl_offset: 9e6 + 28 }],
])('holds the repair of a replica that %s', (_, replica, primary) => {
  const findings = check(
    { info: primary, config: { requirepass: '<secret-1>' } },
    { info: { ...DOWN, ...replica }, config: { masterauth: '' } },
  )
  expect(findings[0].remedy.some(({ isHeld }) => isHeld)).toBe(true)
})

it.each([
  ['on nopass ~* +@all', true],
  ['on ~* +@all', false],
])('before it gives masterauth to a replica whose default user is "%s", has it closed: %s', (rules, isClosedFirst) => {
  const replica = { info: DOWN, config: { masterauth: '' }, users: { default: rules } }
  const [{ rule, remedy }] = check({ users: { default: 'on ~* +@all' } }, replica)
  expect([rule, remedy.some(({ isHeld }) => isHeld)]).toEqual(['replica-auth', isClosedFirst])
})

it('tells an open replica by requirepass where ACL LIST is missing', () => {
  const [{ remedy }] = check(
    { config: { requirepass: '<secret-1>' } },
    { info: DOWN, config: { requirepass: '', masterauth: '' } },
  )
  expect(remedy.some(({ isHeld }) => isHeld)).toBe(true)
})

it.each([
  [1e6, false],
  [5e8, true],
])('with a first backlog of %i bytes at an evicting primary, holds the repair of a link: %s', (size, isHeld) => {
  const info = {
    maxmemory: 1e9,
    used_memory: 8e8,
    maxmemory_policy: 'volatile-lru',
    repl_backlog_active: 0,
    repl_backlog_size: size,
  }
  const [{ remedy }] = check(
    { info, config: { requirepass: '<secret-1>' } },
    { info: DOWN, config: { masterauth: '' } },
  )
  expect(remedy.some((step) => step.isHeld)).toBe(isHeld)
})
