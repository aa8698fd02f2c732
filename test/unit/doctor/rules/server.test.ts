import { describe, expect, it } from 'vitest'
import { SERVER_RULES } from '../../../../src-main/doctor/rules/server/index.ts'
import { findingsOf, server, snapshot } from '../../../tools/support/snapshots.ts'

const DAY_MS = 86_400_000
const FULL = { maxmemory: 1e9, used_memory: 1e9 + 1, maxmemory_policy: 'noeviction' }
const UNSAVED = { rdb_last_bgsave_status: 'err' }
const earlier = (info: object) => ({ earlier: { elapsedMs: 1000, info } })
const slots = (calls: number) => ({ 'cmdstat_cluster|slots': `calls=${calls},usec=${calls * 50}` })
const check = (info: object, parts = {}) =>
  findingsOf(snapshot([server('a:1', { info, ...parts })], { takenAtMs: 100 * DAY_MS }), SERVER_RULES)

describe('a server', () => {
  it.each<[string, string, object, object?]>([
    ['over its limit', 'error memory-full', FULL],
    ['over it only by replica buffers', '', { ...FULL, mem_not_counted_for_evict: 2e8 }],
    ['just below it after OOM', 'error memory-full', { ...FULL, used_memory: 999e6, errorstat_OOM: 'count=1' }],
    ['well below it after OOM', 'warning memory-full', { ...FULL, used_memory: 91e7, errorstat_OOM: 'count=1' }],
    [
      'full with expiring keys',
      'info memory-full',
      { ...FULL, maxmemory_policy: 'volatile-lru', db3: 'keys=9,expires=4' },
    ],
    [
      'that refuses large writes',
      'error memory-full',
      { ...FULL, used_memory: 6e8, errorstat_OOM: 'count=2' },
      earlier({ errorstat_OOM: 'count=1' }),
    ],
    [
      'far over it despite eviction',
      'warning memory-full',
      { ...FULL, used_memory: 2e9, maxmemory_policy: 'allkeys-lru' },
    ],
    ['full with unknown keys', 'info memory-full', { ...FULL, maxmemory_policy: 'volatile-lru' }],
    ['with a damaged number', '', { ...FULL, maxmemory: 'x' }],
    ['that cannot save', 'error save-failed', UNSAVED],
    ['that need not save', 'warning save-failed', UNSAVED, { config: { save: '' } }],
    ['that cannot save as a replica', 'error save-failed', { ...UNSAVED, role: 'slave' }],
    ['with many bus links', 'warning max-clients', { maxclients: 100, connected_clients: 50, cluster_connections: 40 }],
    [
      'that rejects clients',
      'error rejected-connections',
      { rejected_connections: 9 },
      earlier({ rejected_connections: 5 }),
    ],
    ['that once rejected and evicted', '', { rejected_connections: 9, evicted_keys: 9 }],
    ['that fills its machine', 'warning fork-memory', { used_memory_rss: 9e9, total_system_memory: 1e10 }],
    [
      'that fills it and never forks',
      '',
      { used_memory_rss: 9e9, total_system_memory: 1e10 },
      { config: { save: '', appendonly: 'no' } },
    ],
    ['polled since its start', 'warning topology-polling', { ...slots(1e6), uptime_in_seconds: 1000 }],
    ['polled only earlier', '', { ...slots(1e6), uptime_in_seconds: 1000 }, earlier(slots(1e6))],
    ['idle but for a poll a second', '', { ...slots(1e6), uptime_in_seconds: 1e6 }],
    ['just started', '', { total_connections_received: 3000, uptime_in_seconds: 2 }],
    ['with a certificate for a year', '', {}, { certificateExpiresAtMs: 465 * DAY_MS }],
    ['with one for a week', 'warning certificate-expiry', {}, { certificateExpiresAtMs: 107 * DAY_MS }],
    ['with an expired one', 'error certificate-expiry', {}, { certificateExpiresAtMs: 99 * DAY_MS }],
  ])('%s gets "%s"', (_, expected, info, parts = {}) => {
    expect(
      check(info, parts)
        .map(({ severity, rule }) => `${severity} ${rule}`)
        .join(),
    ).toBe(expected)
  })

  it.each([
    [{ config_file: '' }, ['SET']],
    [{ config_file: '/etc/redis.conf' }, ['SET']],
    [{ total_system_memory: 12e8 }, []],
  ])('that is full with %j gets only commands that can work', (info, expected) => {
    const [{ remedy }] = check({ ...FULL, ...info })
    expect(remedy.flatMap(({ commands = [] }) => commands.map(({ args }) => args[1]))).toEqual(expected)
  })
})

it('blames the buffers of clients where they fill the memory', () => {
  const [{ cause, remedy }] = check({ ...FULL, mem_clients_normal: 9e8 })
  expect([String(cause), remedy.flatMap(({ shell }) => shell)]).toEqual([expect.stringContaining('buffers'), []])
})
