import { describe, expect, it } from 'vitest'
import { SENTINEL_RULES } from '../../../../src-main/doctor/rules/sentinel/index.ts'
import { fields, findingsOf, server, snapshot } from '../../../tools/support/snapshots.ts'
import { log } from '../logs/log-text.ts'

const DOWN = { flags: 's_down,o_down,master,disconnected' }
const DEAD = { flags: 's_down,sentinel,disconnected', 'last-ping-reply': 9000, 'last-ok-ping-reply': 9000 }

function group({ primary = {}, replica = {}, peers = [{}, {}] } = {}) {
  const counts = { quorum: 2, 'num-slaves': 1, 'num-other-sentinels': peers.length }
  return {
    primary: fields({
      name: 'main',
      ip: '10.0.0.1',
      port: 1,
      flags: 'master',
      'role-reported': 'master',
      ...counts,
      ...primary,
    }),
    replicas: [fields({ ip: '10.0.0.2', port: 1, flags: 'slave', ...replica })],
    sentinels: peers.map((peer, i) => fields({ ip: `10.0.1.${i}`, port: 2, flags: 'sentinel', ...peer })),
  }
}

const sentinel = (parts = {}, address = 's:2') => server(address, { groups: [group(parts)] })
const findings = (servers, logs = []) => findingsOf(snapshot(servers, { logs }), SENTINEL_RULES)
const found = (servers, logs?) => findings(servers, logs).map(({ severity, rule }) => `${severity} ${rule}`)
const commands = (...servers) =>
  findings(servers)
    .flatMap(({ remedy }) => remedy.flatMap((step) => step.commands ?? []))
    .map(({ args }) => args.join(' '))

describe('the rules for sentinels', () => {
  const electing = { flags: `${DOWN.flags},failover_in_progress`, 'failover-state': 'wait_start' }

  it.each([
    [{}, []],
    [{ peers: [{}, DEAD] }, ['warning dead-sentinels']],
    [{ primary: electing }, ['info sentinel-failover-running']],
    [{ primary: electing, peers: [{}, DEAD, DEAD] }, ['error dead-sentinels']],
    [{ primary: electing, replica: { 'slave-priority': 0 } }, ['error no-good-replica']],
    [
      {
        primary: { ...electing, 'failover-state': 'reconf_slaves' },
        replica: { flags: 's_down,slave,disconnected,promoted' },
      },
      ['error no-good-replica'],
    ],
    [{ primary: { quorum: 3 } }, ['warning sentinel-quorum']],
    [{ primary: { ...DOWN, quorum: 4 } }, ['error sentinel-quorum']],
    [{ peers: [{}] }, ['warning too-few-sentinels']],
    [{ peers: [{}, { ...DEAD, 'last-ping-reply': 100 }] }, ['warning sentinel-auth']],
    [{ primary: { 'last-ping-reply': 100, 'last-ok-ping-reply': 5000 }, peers: [] }, ['error sentinel-auth']],
    [{ primary: { 'last-ping-reply': 100, 'last-ok-ping-reply': 1100 } }, []],
    [{ primary: { 'role-reported': 'slave' } }, ['error sentinel-names-replica']],
    [{ replica: { 'role-reported': 'master', 'role-reported-time': 5000 } }, ['info sentinel-failover-running']],
    [{ replica: { 'role-reported': 'master', 'role-reported-time': 50_000 } }, ['error sentinel-split']],
  ])('find in %j: %j', (parts, expected) => {
    expect(found([sentinel(parts)])).toEqual(expected)
  })

  it('reset only the group whose primary is up, by a pattern that matches no other', () => {
    const peers = [DEAD, DEAD, {}]
    const groups = [group({ primary: DOWN, peers }), group({ primary: { name: 'm*', port: 3 }, peers })]
    expect(commands(server('s:2', { groups }))).toEqual(['SENTINEL FAILOVER main', 'SENTINEL RESET m\\*'])
  })

  it('call a split an error if the only primary refuses writes', () => {
    const primary = server('10.0.0.1:1', {
      info: { role: 'master', min_slaves_good_slaves: 0 },
      config: { 'min-replicas-to-write': 1 },
    })
    const outdated = sentinel({ primary: { ...DOWN, ip: '10.0.0.2' } }, '10.0.1.0:2')
    expect(found([sentinel(), outdated, primary])).toContain('error sentinel-split')
  })

  it('do not forget a sentinel that answers the doctor', () => {
    const alive = server('10.0.1.0:2', { info: { redis_mode: 'sentinel', uptime_in_seconds: 60 } })
    expect(found([sentinel({ peers: [DEAD, {}] }), alive])).toEqual(['warning sentinel-cannot-reach'])
  })

  it('leave the return of a sentinel to the remedy that removes its group', () => {
    const link = { master_host: '10.0.0.1', master_port: 1, master_link_status: 'down' }
    const servers = [
      sentinel({ peers: [{}, DEAD] }),
      server('10.0.0.1:1', {
        info: { role: 'master', uptime_in_seconds: 5, aof_enabled: 0, rdb_last_load_keys_loaded: 0, db0: 'keys=1' },
      }),
      server('10.0.0.2:1', { info: { role: 'slave', ...link, master_link_down_since_seconds: 20, db0: 'keys=100' } }),
    ]
    const remedies = Object.fromEntries(
      findingsOf(snapshot(servers)).map(({ rule, remedy }) => [rule, remedy.map(({ text }) => String(text)).join()]),
    )
    expect(remedies['dead-sentinels']).toMatch(
      /SENTINEL REMOVE, start them only as it says. Otherwise.*bring them back/,
    )
    expect(remedies['primary-lost-data']).toMatch(/deleted from its sentinel.conf.*MONITOR.*sentinel that was down/)
  })

  it('never lower the quorum to 1', () => {
    expect(commands(sentinel({ peers: [] }))).toEqual([])
    expect(commands(sentinel({ primary: { quorum: 5 } }))).toEqual(['SENTINEL SET main quorum 2'])
  })

  it('tell two primaries from two names of one', () => {
    const withOther = (runid: string) => [
      sentinel({ primary: { runid: 'a' } }),
      sentinel({ primary: { ip: 'db', runid } }, 't:2'),
    ]
    expect(found(withOther('a'))).toEqual([])
    expect(found(withOther('b'))).toEqual(['error sentinel-split'])
    expect(commands(...withOther('b'))).toEqual([])
  })

  it('read INFO alone', () => {
    const info = (status: string) => ({
      sentinel_masters: 1,
      redis_mode: 'sentinel',
      master0: `name=a,status=${status},address=10.0.0.1:1,slaves=2,sentinels=9`,
    })
    expect(found([server('s', { info: info('ok') })])).toEqual([])
    expect(found([server('s', { info: info('odown') })])).toEqual(['error dead-sentinels'])
  })

  it('take no lost election for an error once another log or a sentinel shows a primary', () => {
    const lost = log('x', '0 X -failover-abort-not-elected master main a 1')
    expect(found([], [lost])).toEqual(['error dead-sentinels'])
    expect(found([], [lost, log('y', '9 X +switch-master main a 1 b 1')])).toEqual([])
    expect(found([sentinel()], [lost])).toEqual([])
  })

  it('blame the replica, not the election, where one sentinel did win', () => {
    const lost = log('x', '0 X -failover-abort-not-elected master main a 1')
    const won = log('y', '0 X +elected-leader master main a 1', '9 X -failover-abort-slave-timeout master main a 1')
    expect(found([], [lost, won])).toEqual(['error sentinel-failover-unfinished'])
  })

  it('forget a failed lookup that has not been repeated', () => {
    const lines = ["0 X Failed to resolve hostname 'db'", '0 X +tilt #tilt mode entered']
    expect(found([], [log('x', ...lines)])).toEqual(['warning sentinel-hostnames', 'warning sentinel-tilt'])
    expect(found([], [log('x', ...lines, '90 X -tilt #tilt mode exited')])).toEqual([])
  })
})
