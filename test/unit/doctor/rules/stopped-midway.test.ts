import { expect, it } from 'vitest'
import { pauseSync } from '../../../../src-main/doctor/safeguards/pause-sync.ts'
import { MARK_PREFIX, SWITCHOVER_MARK } from '../../../../src-main/trib/operation/connection-marks.ts'
import { fields, findingsOf, server, snapshot } from '../../../tools/support/snapshots.ts'

const REPLICA = { role: 'slave', master_host: 'a', master_port: 1, master_link_status: 'up' }
const listed = (ip: string, state: string) => `ip=${ip},port=1,state=${state},offset=0,lag=0`
const firstRule = (...servers: Parameters<typeof snapshot>[0]) => findingsOf(snapshot(servers))[0].rule

it.each([
  [1, 'failover-running'],
  [70, 'min-replicas'],
])('takes a switchover that is idle for %i s for %s', (idle, rule) => {
  const blocked = server('a:1', { info: { role: 'master', min_slaves_good_slaves: 0 } })
  expect(firstRule({ ...blocked, clients: [fields({ name: SWITCHOVER_MARK, idle })] })).toBe(rule)
})

it.each([
  ['disabled', {}, true],
  ['flush-before-load', {}, false],
  ['disabled', { slave1: listed('c', 'online') }, false],
])('ends a sync that has begun, with diskless load %s and %j: %s', (load, others, isEnded) => {
  const { commands } = pauseSync({
    primary: server('a:1', { info: { role: 'master', slave0: listed('b', 'wait_bgsave'), ...others } }),
    replica: server('b:1', {
      info: { ...REPLICA, master_link_status: 'down' },
      config: { 'repl-diskless-load': load },
    }),
  })
  expect(commands.at(-1).args.includes('KILL')).toBe(isEnded)
})

it.each([
  [1, 'info'],
  [70, 'warning'],
])('rates a trib operation that is idle for %i s as %s', (idle, severity) => {
  const node = server('a:1', { view: [`${'a'.repeat(40)} a:1@2 myself,master - 0 0 1 connected 0-16383`] })
  const findings = findingsOf(snapshot([{ ...node, clients: [fields({ name: `${MARK_PREFIX}reshard`, idle })] }]))
  expect(findings.find(({ rule }) => rule === 'reshard-running').severity).toBe(severity)
})
