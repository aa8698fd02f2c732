import { describe, expect, it } from 'vitest'
import { fields, findingsOf, server, snapshot } from '../../../tools/support/snapshots.ts'

const brief = (...servers) => findingsOf(snapshot(servers)).map(({ severity, rule }) => `${severity} ${rule}`)

describe('a background save', () => {
  const saving = (runningS: number, more = {}) => ({
    role: 'master',
    used_memory: 5e6,
    rdb_current_bgsave_time_sec: runningS,
    ...more,
  })

  it('is a warning once it is overdue, and an error if a replica waits', () => {
    expect(brief(server('p:1', { info: saving(100) }))).toEqual([])
    expect(brief(server('p:1', { info: saving(200) }))).toEqual(['warning save-stalled'])
    const info = saving(200, { slave0: 'ip=r,port=1,state=wait_bgsave,offset=0,lag=0' })
    expect(brief(server('p:1', { info }))).toEqual(['error save-stalled'])
  })

  it('may take long if the data is large, the last one did, or it gets on', () => {
    expect(brief(server('p:1', { info: saving(200, { used_memory: 5e9 }) }))).toEqual([])
    expect(brief(server('p:1', { info: saving(200, { rdb_last_bgsave_time_sec: 60 }) }))).toEqual([])
    const earlier = { info: saving(199, { current_save_keys_processed: 1 }), elapsedMs: 1000 }
    expect(brief(server('p:1', { info: saving(200, { current_save_keys_processed: 1025 }), earlier }))).toEqual([])
  })
})

describe('a failover by sentinels whose new primary refuses writes', () => {
  const after = (promotedMs: number) => {
    const primary = fields({
      name: 'm',
      ip: 'old',
      port: 1,
      flags: 's_down,o_down,master,failover_in_progress',
      'failover-state': 'reconf_slaves',
    })
    const promoted = fields({
      ip: 'new',
      port: 1,
      flags: 'slave,promoted',
      'role-reported': 'master',
      'role-reported-time': promotedMs,
    })
    return brief(
      server('s:1', { groups: [{ primary, replicas: [promoted], sentinels: [] }] }),
      server('new:1', { info: { role: 'master', min_slaves_good_slaves: 0 }, config: { 'min-replicas-to-write': 1 } }),
    ).filter((each) => /failover-running|min-replicas/.test(each))
  }

  it('is under way at first, and then an error', () => {
    expect([after(2000), after(15_000)]).toEqual([
      ['info sentinel-failover-running'],
      ['error sentinel-failover-running'],
    ])
  })
})
