import { describe, expect, it } from 'vitest'
import { metricAlerts } from '../../../src-main/doctor/watch/metric-alerts.ts'
import { metricsOf, lagBytes, type Reading } from '../../../src-main/metrics/history/reading.ts'
import { RoundRing } from '../../../src-main/metrics/history/round-ring.ts'
import { nodeAt } from './samples.ts'

const START = {
  run_id: 'a',
  total_commands_processed: 100,
  total_connections_received: 9,
  total_net_input_bytes: 1000,
  total_net_output_bytes: 5000,
  keyspace_hits: 10,
  keyspace_misses: 10,
  evicted_keys: 0,
  rejected_connections: 0,
  used_cpu_sys: 1,
  used_cpu_user: 2,
  used_memory: 500,
  connected_clients: 3,
}

function reading(
  atMs: number,
  changes: Readonly<Record<string, string | number>> = {},
  start: object = START,
): Reading {
  return {
    atMs,
    fields: new Map(Object.entries({ ...start, ...changes }).map(([name, value]) => [name, String(value)])),
  }
}

describe('the figures of two readings', () => {
  const later = {
    total_commands_processed: 300,
    total_net_input_bytes: 3000,
    total_net_output_bytes: 5100,
    keyspace_hits: 40,
    keyspace_misses: 20,
    evicted_keys: 8,
    used_cpu_sys: 1.25,
    used_cpu_user: 2.75,
  }

  it('are what the counters grew by in a second', () => {
    expect(metricsOf(reading(2000, later), reading(0))).toEqual({
      usedBytes: 500,
      clientCount: 3,
      opsPerS: 100,
      inBytesPerS: 1000,
      outBytesPerS: 50,
      hitShare: 0.75,
      evictionsPerS: 4,
      cpuShare: 0.5,
    })
  })

  it('have no hit rate if no key was looked up', () => {
    expect(metricsOf(reading(2000), reading(0))).toMatchObject({ opsPerS: 0, hitShare: undefined })
  })

  it('have no rates across a restart, even if the counters are higher than before', () => {
    expect(metricsOf(reading(2000, { ...later, run_id: 'b' }), reading(0))).toEqual({ usedBytes: 500, clientCount: 3 })
  })

  it('keep only the processor across CONFIG RESETSTAT, even if the busy counters have passed their old values', () => {
    expect(metricsOf(reading(2000, { ...later, total_connections_received: 0 }), reading(0))).toEqual({
      usedBytes: 500,
      clientCount: 3,
      cpuShare: 0.5,
    })
  })

  it.each([
    ['an answer was held up', 1_000_000, 200],
    ['its clock was set forward', 3_600_000_000, 100],
    ['its clock was set back', -5_000_000, 100],
  ])('are right if %s', (_what, serverStepUs, opsPerS) => {
    expect(
      metricsOf(
        reading(2000, { ...later, server_time_usec: 1e15 + serverStepUs }),
        reading(0, { server_time_usec: 1e15 }),
      ).opsPerS,
    ).toBe(opsPerS)
  })

  it.each(['', 'NaN', '-1', '1e999', '0x10', '=1+1', '9'.repeat(400)])(
    'are unknown where the server says %j',
    (text) => {
      expect(metricsOf(reading(2000, { used_memory: text, total_commands_processed: text }), reading(0))).toMatchObject(
        { usedBytes: undefined, opsPerS: undefined, clientCount: 3 },
      )
    },
  )

  it('begin with the rates that the server measures itself', () => {
    expect(
      metricsOf(reading(0, { instantaneous_ops_per_sec: 7, instantaneous_input_kbps: '1.50' }), undefined),
    ).toEqual({ usedBytes: 500, clientCount: 3, opsPerS: 7, inBytesPerS: 1536 })
  })
})

describe('the lag of a replica', () => {
  const primary = reading(0, { master_replid: 'new', master_replid2: 'old', master_repl_offset: 900 })

  it.each([
    ['is the difference of the offsets', 0, 'new', 600, 300],
    ['holds after a failover', 0, 'old', 600, 300],
    ['is never below zero', 5, 'new', 950, 0],
    ['is unknown before a full resync', 0, 'other', 1, undefined],
    ['is unknown if the two answered far apart', -1500, 'new', 600, undefined],
  ])('%s', (_what, atMs, history, offset, expected) => {
    expect(lagBytes(reading(atMs, { master_replid: history, slave_repl_offset: offset }), primary)).toBe(expected)
  })
})

describe('alerts', () => {
  const found = (changes: Record<string, string | number>, lag = 0): unknown => {
    const primary = { role: 'master', master_replid: 'r', master_repl_offset: 1 + lag }
    const { host, port } = nodeAt(2)
    const replica = { role: 'slave', master_host: host, master_port: port, master_replid: 'r', slave_repl_offset: 1 }
    return metricAlerts([
      { node: nodeAt(1), now: reading(2000, { ...replica, ...changes }), before: reading(0, replica) },
      { node: nodeAt(2), now: reading(2000, primary), before: reading(0, primary) },
    ]).map(({ kind, value }) => [kind, value])
  }

  it('are not raised for a node that is well, or has no limits', () => {
    expect(
      found({ maxmemory: 0, maxclients: 100, rdb_last_bgsave_status: 'ok', slave_repl_offset: 500 }, 1000),
    ).toEqual([])
    expect(found({ maxmemory: 500, mem_not_counted_for_evict: 100 })).toEqual([])
  })

  it('name each trouble with its figure', () => {
    expect(
      found(
        { maxmemory: 500, maxclients: 3, evicted_keys: 6, rejected_connections: 2, aof_last_write_status: 'err' },
        2 ** 21,
      ),
    ).toEqual([
      ['save-failed', 1],
      ['rejected', 1],
      ['memory', 1],
      ['clients', 1],
      ['evictions', 3],
      ['lag', 2 ** 21],
    ])
  })
})

describe('the ring of rounds', () => {
  const timesIn = (ring: RoundRing): number[] => ring.from(0, [], Infinity).rounds.map(({ atMs }) => atMs)

  it('tells a silent node from one that told nothing, and from zero', () => {
    const round = new RoundRing().begin(0, ['a', 'b', 'c'])
    round.note('a', { opsPerS: 0 })
    round.note('b', {})
    expect([round.of('a'), round.of('b'), round.of('c'), round.sum('opsPerS'), round.sum('usedBytes')]).toEqual([
      { opsPerS: 0 },
      {},
      null,
      0,
      undefined,
    ])
  })

  it('keeps an hour, and drops what lies in the future after the clock was set back', () => {
    const ring = new RoundRing()
    for (let minute = 0; minute <= 100; minute++) ring.add(ring.begin(minute * 60_000, ['a']))
    expect([timesIn(ring).length, timesIn(ring)[0]]).toEqual([60, 41 * 60_000])
    ring.add(ring.begin(42.5 * 60_000, ['a']))
    expect(timesIn(ring).map((atMs) => atMs / 60_000)).toEqual([41, 42, 42.5])
    expect(ring.from(100 * 60_000, [], 5).rounds).toEqual([{ atMs: 42.5 * 60_000, figures: [] }])
  })
})
