import { describe, expect, it } from 'vitest'
import { hasAllWrites, syncLoss } from '../../../src-main/topology/replication/sync-loss.ts'
import { fields, findingsOf, server, snapshot } from '../../tools/support/snapshots.ts'

const [OLD, NEW, NONE] = ['a', 'b', '0'].map((digit) => digit.repeat(40))
const REPLICA = {
  role: 'slave',
  master_host: 'p',
  master_port: 1,
  master_link_status: 'down',
  master_link_down_since_seconds: 600,
  master_replid: OLD,
  slave_repl_offset: 1000,
  db0: 'keys=100,expires=10',
}
const RESTARTED = {
  role: 'master',
  master_replid: NEW,
  master_replid2: OLD,
  rdb_saves: 0,
  rdb_changes_since_last_save: 0,
}

it.each([
  ['has deleted some keys since', { second_repl_offset: 5000, master_repl_offset: 5000 }, 60, 'none'],
  ['has deleted or lost most keys since', { second_repl_offset: 5000, master_repl_offset: 5000 }, 3, 'unknown'],
  ['is at the same offset', { second_repl_offset: 1001 }, 100, 'none'],
  ['lacks two pings', { second_repl_offset: 973 }, 100, 'unknown'],
  ['lacks updates', { second_repl_offset: 500 }, 100, 'newer'],
  ['lacks updates, and has taken writes', { second_repl_offset: 500, rdb_changes_since_last_save: 1 }, 100, 'diverged'],
  ['has another history, and no keys', { master_replid2: NONE }, 0, 'newer'],
  ['has another history, and lacks a key', { master_replid2: NONE }, 89, 'diverged'],
  ['has another history, and lacks keys that have a TTL', { master_replid2: NONE }, 90, 'diverged'],
  ['has another history, and lacks only expired keys', { master_replid2: NONE, expired_keys: 10 }, 90, 'unknown'],
])('knows what a sync costs with a primary that %s', (_, info, keyCount, loss) => {
  expect(
    syncLoss({ info: fields(REPLICA), keyCount: 100 }, { info: fields({ ...RESTARTED, ...info }), keyCount }),
  ).toBe(loss)
})

/** The steps besides the backup that every remedy has. */
function stepsOf(rule: string, primary: object, replicaInfo = {}): string[] {
  const findings = findingsOf(
    snapshot([server('p:1', primary), server('r:1', { info: { ...REPLICA, ...replicaInfo } })]),
  )
  return findings
    .find((each) => each.rule === rule)
    .remedy.filter(({ isRoutine }) => !isRoutine)
    .map(({ text, shell }) => shell[0] ?? String(text))
}

it('saves a replica with other keys before any repair of its link, and its disk before that', () => {
  const primary = { info: { role: 'master', master_replid: NEW, db0: 'keys=80,expires=0' } }
  expect(stepsOf('replica-link-down', primary)[1]).toBe('slotscope cli -h r -p 1 BGSAVE SCHEDULE')
  for (const sync of [{}, { master_sync_read_bytes: 5 }])
    expect(stepsOf('save-failed', primary, { ...sync, rdb_last_bgsave_status: 'err' }).slice(0, 3)).toEqual([
      'slotscope cli -h r -p 1 CONFIG SET masteruser no-sync',
      'slotscope cli -h r -p 1 CONFIG SET replica-ignore-disk-write-errors yes',
      expect.stringContaining('r:1 cannot save'),
    ])
})

it.each([
  ['from an old snapshot', { second_repl_offset: 500, rdb_changes_since_last_save: 9 }, {}],
  ['without persistence', { master_replid2: NONE }, { save: '', appendonly: 'no' }],
])('promotes the replica of a primary that restarted %s, whatever their key counts', (_, info, config) => {
  const primary = { info: { ...RESTARTED, ...info, uptime_in_seconds: 60, db0: 'keys=120,expires=0' }, config }
  expect(stepsOf('primary-lost-data', primary)[1]).toBe('slotscope cli -h r -p 1 BGSAVE SCHEDULE')
})

it('keeps sentinels from preferring an empty replica, before any other step', () => {
  const row = (ip: string, flags: string) =>
    fields({ name: 'm', ip, port: 1, flags, quorum: 4, 'num-other-sentinels': 0 })
  const groups = [
    { primary: row('p', 's_down,master'), replicas: [row('r', 'slave'), row('e', 'slave')], sentinels: [] },
  ]
  const servers = [
    server('s:1', { groups }),
    server('r:1', { info: { ...REPLICA, slave_priority: 100 } }),
    server('e:1', { info: { ...REPLICA, slave_priority: 10, slave_repl_offset: 1, db0: 'keys=0' } }),
  ]
  const { remedy } = findingsOf(snapshot(servers)).find(({ rule }) => rule === 'sentinel-quorum')
  expect(remedy.flatMap(({ shell }) => shell)).toEqual([
    'slotscope cli -h e -p 1 CONFIG SET replica-priority 0',
    'slotscope cli -h r -p 1 BGSAVE SCHEDULE',
    '# slotscope cli -h s -p 1 SENTINEL FAILOVER m',
  ])
})

it('allows the promotion of a barred primary along with that of its replica', () => {
  const barred = { config: { 'replica-priority': 0 } }
  const servers = [
    server('p:1', { ...barred, info: RESTARTED }),
    server('r:1', { ...barred, info: { ...REPLICA, master_link_status: 'up' } }),
  ]
  const { remedy } = findingsOf(snapshot(servers)).find(({ rule }) => rule === 'replica-not-promotable')
  expect(remedy[1].commands.map(({ node }) => node)).toEqual(['r:1', 'p:1'])
})

describe('two replicas of a primary that is down', () => {
  const restarted = { ...REPLICA, master_replid: NEW, master_link_down_since_seconds: -1, slave_repl_offset: 1 }
  const row = (ip: string, flags: string, more = {}) => fields({ name: 'm', ip, port: 1, flags, ...more })

  function commandsWith(servers, flagsOfR = 'slave', replicaCount = 2): string[] {
    const replicas = [
      row('r', flagsOfR, { 'slave-priority': 100, 'slave-repl-offset': 1000 }),
      row('e', 'slave', { 'slave-priority': 10, 'slave-repl-offset': 1 }),
    ]
    const groups = [
      {
        primary: row('p', 's_down,master', {
          quorum: 4,
          'num-slaves': replicaCount,
          'num-other-sentinels': 2,
          'last-ping-reply': 600_000,
        }),
        replicas,
        sentinels: [],
      },
    ]
    const { remedy } = findingsOf(snapshot([server('s:1', { groups }), ...servers])).find(
      ({ rule }) => rule === 'sentinel-quorum',
    )
    return remedy.flatMap(({ commands = [], isHeld }) =>
      commands.map(({ node, args }) => `${isHeld ? '# ' : ''}${node} ${args[0]}`),
    )
  }

  it.each([1, 100, 101, 900])('are not ranked by key counts, with %i keys at one that has lost its offset', (count) => {
    const servers = [server('r:1', { info: REPLICA }), server('e:1', { info: { ...restarted, db0: `keys=${count}` } })]
    expect(commandsWith(servers)).toEqual(['r:1 BGSAVE', '# s:1 SENTINEL'])
  })

  it.each([
    [2000, ['s:1 SENTINEL']],
    [986, ['s:1 SENTINEL']],
    [985, ['e:1 CONFIG', 'r:1 BGSAVE', '# s:1 SENTINEL']],
  ])('are ranked by offsets of one history, with the preferred one at %i', (offset, commands) => {
    const preferred = server('e:1', { info: { ...REPLICA, slave_repl_offset: offset } })
    expect(commandsWith([server('r:1', { info: REPLICA }), preferred])).toEqual(commands)
  })

  it('get no failover to an empty one while the other is down', () => {
    expect(commandsWith([server('e:1', { info: { ...restarted, db0: 'keys=0' } })], 's_down,slave')).toEqual([
      'e:1 CONFIG',
      '# s:1 SENTINEL',
    ])
  })

  it('get no failover if they lost their links before it failed', () => {
    const info = { ...REPLICA, master_link_down_since_seconds: 700 }
    expect(commandsWith([server('r:1', { info }), server('e:1', { info })])).toEqual(['# s:1 SENTINEL'])
  })

  it('are barred if it is down only for the sentinels, and has later writes', () => {
    const info = { role: 'master', master_replid: OLD, master_repl_offset: 9000, db0: 'keys=105' }
    const servers = [server('p:1', { info }), server('r:1', { info: REPLICA }), server('e:1', { info: REPLICA })]
    expect(commandsWith(servers)).toEqual(['e:1 CONFIG', 'p:1 BGSAVE', '# s:1 SENTINEL'])
  })

  it('get no failover if the sentinels count a third that they do not list', () => {
    const servers = [server('r:1', { info: REPLICA }), server('e:1', { info: REPLICA })]
    expect(commandsWith(servers, 'slave', 2)).toEqual(['s:1 SENTINEL'])
    expect(commandsWith(servers, 'slave', 3)).toEqual(['# s:1 SENTINEL'])
  })

  it('get no failover if they tell nothing', () => {
    expect(commandsWith([])).toEqual(['# s:1 SENTINEL'])
  })
})

it.each([
  ['a primary with only an older snapshot', {}, true],
  ['one with a later snapshot', { second_repl_offset: 2000 }, false],
  ['one that has taken a write', { rdb_changes_since_last_save: 1 }, false],
  ['one that saved before RESETSTAT', { server_time_usec: 9e8, uptime_in_seconds: 60, rdb_last_save_time: 890 }, false],
  ['a replica that is behind', { ...REPLICA, slave_repl_offset: 10 }, true],
  ['a writable one', { ...REPLICA, slave_repl_offset: 10, slave_read_only: 0 }, false],
])('knows whether a replica has the writes of %s', (_, info, isProven) => {
  const other = { info: fields({ ...RESTARTED, second_repl_offset: 500, ...info }), keyCount: 100 }
  expect(hasAllWrites({ info: fields(REPLICA), keyCount: 100 }, other)).toBe(isProven)
})

it('comments out a promotion that would drop the later writes of a chained replica', () => {
  const servers = [
    server('p:1', { failure: { reason: 'unreachable', text: '' } }),
    server('r:1', { info: REPLICA }),
    server('c:1', { info: { ...REPLICA, master_host: 'r', slave_repl_offset: 5000 } }),
  ]
  const { remedy } = findingsOf(snapshot(servers)).find(({ rule }) => rule === 'primary-down')
  expect(remedy.flatMap(({ shell }) => shell)).toEqual([
    'slotscope cli -h c -p 1 BGSAVE SCHEDULE',
    '# slotscope cli -h r -p 1 REPLICAOF NO ONE',
  ])
  expect(String(remedy.at(-3).text)).toContain('c:1 has all the writes of the others')
})

it('saves no empty primary over its snapshot', () => {
  const primary = server('p:1', { info: { ...RESTARTED, cluster_enabled: 0, uptime_in_seconds: 60 } })
  const [, , , step] = findingsOf(snapshot([primary, server('r:1', { info: REPLICA })]))[0].remedy
  expect(step.shell).toEqual(['slotscope cli -h r -p 1 BGSAVE SCHEDULE'])
  expect(String(step.text)).toMatch(/A save overwrites the RDB file/)
})

it('knows which of two primaries left their common history later', () => {
  const left = (id: string, offset: number) => ({
    info: fields({
      ...RESTARTED,
      master_replid: id.repeat(40),
      master_repl_offset: offset,
      second_repl_offset: offset + 1,
    }),
    keyCount: 100,
  })
  expect([syncLoss(left('c', 500), left('d', 999)), syncLoss(left('d', 999), left('c', 500))]).toEqual([
    'none',
    'newer',
  ])
})

it('secures the files of a dead primary, and makes room, before a promotion', () => {
  const full = { used_memory: 8e6, maxmemory: 4e6, maxmemory_policy: 'allkeys-lru' }
  expect(stepsOf('primary-down', { failure: { reason: 'unreachable', text: '' } }, full).slice(-4)).toEqual([
    expect.stringContaining('CONFIG SET maxmemory'),
    expect.stringMatching(/^Before a replica takes over, copy .* of p:1 .* 10 min/),
    expect.stringContaining('the primary is still down'),
    '# slotscope cli -h r -p 1 REPLICAOF NO ONE',
  ])
})

it.each([
  [600, false],
  [60, true],
])('minds the files of an empty primary that has run for %i of the 600 s without a link', (uptimeS, asks) => {
  const info = { ...RESTARTED, cluster_enabled: 0, uptime_in_seconds: uptimeS }
  const steps = stepsOf('primary-lost-data', { info })
  expect(steps).toContain('# slotscope cli -h r -p 1 REPLICAOF NO ONE')
  expect(steps.join().includes('Decide which data')).toBe(asks)
})

it('holds the start of an append-only file, which replaces an older one', () => {
  const primary = { info: { role: 'master', db0: 'keys=3' }, config: { save: '', appendonly: 'no' } }
  expect(stepsOf('restarts-empty', primary, { master_link_status: 'up' }).slice(0, 2)).toEqual([
    expect.stringContaining('Look in the data directory of p:1'),
    '# slotscope cli -h p -p 1 CONFIG SET appendonly yes',
  ])
})

it('does not believe a link that has been silent since before the primary’s start', () => {
  const link = { master_link_status: 'up', master_last_io_seconds_ago: 8 }
  const info = fields({ ...REPLICA, ...link })
  const primary = { ...RESTARTED, master_replid2: NONE, cluster_enabled: 0, uptime_in_seconds: 5 }
  expect(syncLoss({ info, keyCount: 100 }, { info: fields(primary), keyCount: 0 })).toBe('newer')
  expect(stepsOf('primary-lost-data', { info: primary }, link)[1]).toContain('BGSAVE')
})

it('takes no offset as proof from a replica that lacks keys at that offset', () => {
  const [full, evicted] = [100, 35].map((keyCount) => ({ info: fields(REPLICA), keyCount }))
  expect([hasAllWrites(full, evicted), hasAllWrites(evicted, full)]).toEqual([true, false])
})

it.each([
  [1000, true],
  [90_000, false],
])('tells evicted keys from lag, with the primary at offset %i', (offset, isFound) => {
  const servers = [
    server('p:1', { info: { role: 'master', master_replid: OLD, master_repl_offset: offset, db0: 'keys=900' } }),
    server('r:1', { info: { ...REPLICA, master_link_status: 'up', evicted_keys: 800 } }),
  ]
  expect(findingsOf(snapshot(servers)).some(({ rule }) => rule === 'replica-diverged')).toBe(isFound)
})

it('points no other machine at loopback', () => {
  const primary = server('p:1', { info: { ...RESTARTED, cluster_enabled: 0, uptime_in_seconds: 600 } })
  const [{ remedy }] = findingsOf(snapshot([primary, server('127.0.0.1:1', { info: REPLICA })]))
  expect(remedy.flatMap(({ shell }) => shell)).toContain("# slotscope cli -h p -p 1 REPLICAOF '<ip>' 1")
})

it('turns the default user off only after the new admin exists', () => {
  const servers = [
    server('p:1', {
      info: RESTARTED,
      users: { default: 'off -@all', ops: 'on +@all' },
      passwords: { ops: '<secret-1>' },
    }),
    server('r:1', { info: { ...REPLICA, master_link_status: 'up' }, users: { default: 'on nopass +@all' } }),
  ]
  const { remedy } = findingsOf(snapshot(servers)).find(({ rule }) => rule === 'users-differ')
  expect(remedy.flatMap(({ shell }) => shell)).toEqual([
    expect.stringMatching(/^# .*SETUSER ops/),
    expect.stringMatching(/^# .*SETUSER default/),
  ])
})

it('saves a replica that has more keys, although the offsets allow for their deletion', () => {
  const info = { role: 'master', master_replid: OLD, master_repl_offset: 9000, db0: 'keys=2' }
  expect(stepsOf('replica-link-down', { info: { ...info, db0: REPLICA.db0 } }).join()).not.toContain('BGSAVE')
  expect(stepsOf('replica-link-down', { info })[1]).toContain('BGSAVE')
})

it('pauses a restarted replica that is about to copy an empty primary', () => {
  const syncing = { master_link_down_since_seconds: -1, master_sync_read_bytes: 1 }
  expect(stepsOf('replica-link-down', { info: { ...RESTARTED, cluster_enabled: 0 } }, syncing)[0]).toContain('no-sync')
})

describe('a node that runs, and that the sentinels have lost', () => {
  const row = (ip: string, flags: string) => fields({ name: 'm', ip, port: 1, flags })
  const sentinel = (flags: string) =>
    server('s:1', { groups: [{ primary: row('p', flags), replicas: [row('r', 's_down,slave')], sentinels: [] }] })

  it('is saved before its stopped primary is started', () => {
    const findings = findingsOf(snapshot([sentinel('s_down,master'), server('r:1', { info: REPLICA })]))
    const { remedy } = findings.find(({ rule }) => rule === 'primary-down')
    expect(remedy.flatMap(({ shell }) => shell)).toEqual(['slotscope cli -h r -p 1 BGSAVE'])
  })

  it('is a split brain if it is a primary, and keeps its min-replicas-to-write', () => {
    const info = { role: 'master', db0: 'keys=5' }
    const servers = [server('p:1', { info }), server('r:1', { info: { ...info, min_slaves_good_slaves: 0 } })]
    const errors = findingsOf(snapshot([sentinel('master'), ...servers])).filter(({ severity }) => severity === 'error')
    expect(errors.map(({ rule }) => rule)).toEqual(['sentinel-split'])
  })
})

it('has the files of a stopped replica copied before it is brought back', () => {
  const primary = server('p:1', { info: { role: 'master', min_slaves_good_slaves: 0 } })
  expect(
    findingsOf(snapshot([primary]))[0]
      .remedy.map(({ text }) => text)
      .join(),
  ).toMatch(/^Back up all data nodes.*stop your .* finish the backup first. Bring back/)
})

it.each(['evicted_keys', 'unexpected_error_replies'])(
  'takes no offset as proof from a promoted replica with %s',
  (field) => {
    const promoted = { info: fields({ ...RESTARTED, second_repl_offset: 5000, [field]: 60 }), keyCount: 40 }
    expect(hasAllWrites(promoted, { info: fields(REPLICA), keyCount: 100 })).toBe(false)
  },
)

it.each([
  ['the same keys', {}, undefined],
  ['fewer, after a restart has cleared its counters', { db0: 'keys=10' }, []],
  ['more', { db0: 'keys=600' }, ['BGSAVE']],
  ['more, being writable', { db0: 'keys=600', slave_read_only: 0 }, ['BGSAVE']],
  ['as many in other databases', { db0: 'keys=50', db3: 'keys=50' }, ['BGSAVE']],
  ['skipped updates', { unexpected_error_replies: 5 }, []],
])('judges a linked replica with %s', (_, info, commands) => {
  const servers = [
    server('p:1', { info: { role: 'master', master_replid: OLD, master_repl_offset: 1000, db0: 'keys=100' } }),
    server('r:1', { info: { ...REPLICA, master_link_status: 'up', ...info } }),
  ]
  const finding = findingsOf(snapshot(servers)).find(({ rule }) => rule === 'replica-diverged')
  expect(finding?.remedy.flatMap((step) => step.commands ?? []).map(({ args }) => args[0])).toEqual(commands)
})

it('never takes a replica that has skipped commands for complete', () => {
  const [intact, damaged] = [0, 9].map((count) => ({
    info: fields({ ...REPLICA, unexpected_error_replies: count }),
    keyCount: 100,
  }))
  expect([hasAllWrites(intact, damaged), hasAllWrites(damaged, intact)]).toEqual([true, false])
})

it.each([
  ['an hour ago', { master_link_down_since_seconds: 4000 }],
  ['at its own restart', { master_link_down_since_seconds: -1, uptime_in_seconds: 4000 }],
  ['at its own restart, on Redis 6.2', { master_link_down_since_seconds: 1.7e9, uptime_in_seconds: 4000 }],
])('takes a drained primary for sound, but saves a replica that lost its link %s', (_, link) => {
  const info = { ...RESTARTED, master_replid2: NONE, cluster_enabled: 0, uptime_in_seconds: 90_000 }
  const steps = stepsOf('replica-link-down', { info }, link)
  expect(steps[1]).toBe('slotscope cli -h r -p 1 BGSAVE SCHEDULE')
  expect(steps[2]).not.toContain('has all the writes')
})

it('reports a primary that is loading, and first keeps its replica from syncing', () => {
  expect(stepsOf('primary-loading', { info: { ...RESTARTED, loading: 1 } }).slice(0, 2)).toEqual([
    'slotscope cli -h r -p 1 CONFIG SET masteruser no-sync',
    'slotscope cli -h r -p 1 BGSAVE SCHEDULE',
  ])
})
