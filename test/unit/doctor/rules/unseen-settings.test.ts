import { expect, it } from 'vitest'
import { anonymize } from '../../../../src-main/doctor/anonymize.ts'
import { deploymentOf } from '../../../../src-main/doctor/deployment.ts'
import { evidenceText } from '../../../../src-main/doctor/evidence-file.ts'
import { whatIf } from '../../../../src-main/doctor/what-if.ts'
import { fields, findingsOf, server, snapshot } from '../../../tools/support/snapshots.ts'

const REPLICA = { role: 'slave', master_host: 'db-a', master_port: 1, master_link_status: 'up' }
const rulesOf = (...servers) => findingsOf(snapshot(servers)).map(({ severity, rule }) => `${severity} ${rule}`)

it('knows that Valkey evicts nothing in import mode', () => {
  const info = { role: 'master', used_memory: 21e6, maxmemory: 2e7, maxmemory_policy: 'allkeys-lru', db0: 'keys=9' }
  expect(rulesOf(server('db-a:1', { info }))).toEqual(['info memory-full'])
  expect(rulesOf(server('db-a:1', { info, config: { 'import-mode': 'yes' } }))).toEqual(['error memory-full'])
})

it.each([
  [10, true],
  [11, false],
])('finds that a repl-timeout of %i s ends before a ping every 10 s: %s', (timeoutS, isFound) => {
  const primary = server('db-a:1', { info: { role: 'master' }, config: { 'repl-ping-replica-period': 10 } })
  const replica = server('db-b:1', { info: REPLICA, config: { 'repl-timeout': timeoutS } })
  expect(rulesOf(primary, replica).includes('warning short-repl-timeout')).toBe(isFound)
})

it.each([
  ['<secret-1>', false],
  ['<secret-2>', true],
  [undefined, false],
])('finds that auth-pass %s is outdated: %s', (password, isFound) => {
  const primary = fields({ name: 'm', ip: 'db-a', port: 1, ...(password && { 'auth-pass': password }) })
  const sentinel = server('s:1', { groups: [{ primary, replicas: [], sentinels: [] }] })
  const node = server('db-a:1', { info: { role: 'master' }, config: { requirepass: '<secret-1>' } })
  expect(rulesOf(sentinel, node).includes('warning sentinel-old-password')).toBe(isFound)
})

it('takes a name and its IP for one host, and says so if it cannot tell', () => {
  const evidence = (hostIp?: string) =>
    snapshot([server('db-a:1', { info: { role: 'master' }, hostIp }), server('10.0.0.1:2', { info: REPLICA })])
  const [resolved, unresolved] = [evidence('10.0.0.1'), evidence()].map((each) => whatIf(deploymentOf(each)))
  expect(resolved).toMatchObject({ failures: [{ name: '10.0.0.1', lostData: [{ primary: 'db-a:1' }] }], notes: [] })
  expect(unresolved.notes.map(String)).toEqual([expect.stringContaining('use --machine')])
  expect(evidenceText(anonymize(evidence('fd00::1')))).not.toContain('fd00')
})

it('warns of a full node that may evict hardly any key', () => {
  const info = { role: 'master', used_memory: 2e7, maxmemory: 2e7, maxmemory_policy: 'volatile-lru' }
  const found = [3, 300].flatMap((count) =>
    rulesOf(server('db-a:1', { info: { ...info, db0: `keys=1000,expires=${count}` } })),
  )
  expect(found).toEqual(['warning memory-full', 'info memory-full'])
})

it('knows that Valkey 9.1 cannot send expiring hash fields to Valkey 8', () => {
  const replica = server('db-b:1', { info: { ...REPLICA, valkey_version: '8.1.0' } })
  const isFound = (count: number) => {
    const info = { role: 'master', valkey_version: '9.1.0', db0: `keys=1,expires=0,keys_with_volatile_items=${count}` }
    return rulesOf(server('db-a:1', { info }), replica).includes('warning incompatible-versions')
  }
  expect([isFound(0), isFound(1)]).toEqual([false, true])
})

it.each([
  ['memory-full', { used_memory: 2e7, maxmemory: 2e7 }],
  ['min-replicas', { min_slaves_good_slaves: 0 }],
])('holds the remedy for %s at a primary whose replica may have taken over', (name, info) => {
  const group = {
    primary: fields({ name: 'm', ip: 'db-a', port: 1 }),
    replicas: [fields({ ip: 'db-b', port: 1 })],
    sentinels: [],
  }
  const servers = [
    server('s:1', { groups: [group] }),
    server('db-a:1', { info: { role: 'master', ...info } }),
    server('db-b:1', { failure: { reason: 'timeout', text: '' } }),
  ]
  const { remedy } = findingsOf(snapshot(servers)).find(({ rule }) => rule === name)!
  expect(remedy.flatMap(({ shell }) => shell)).toEqual([expect.stringMatching(/^# .* CONFIG SET/)])
})
