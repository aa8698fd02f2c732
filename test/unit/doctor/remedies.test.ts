import { expect, it } from 'vitest'
import type { Problem } from '../../../src-main/doctor/finding.ts'
import type { Rule } from '../../../src-main/doctor/rule.ts'
import { slotsUncovered } from '../../../src-main/doctor/rules/cluster/slots-uncovered.ts'
import { replicaAuth } from '../../../src-main/doctor/rules/replication/replica-auth.ts'
import { usersDiffer } from '../../../src-main/doctor/rules/replication/users-differ.ts'
import { topologyPolling } from '../../../src-main/doctor/rules/server/topology-polling.ts'
import { english } from '../../../src-main/shared/message.ts'
import { findingsOf, server, snapshot } from '../../tools/support/snapshots.ts'

const REPLICA = { role: 'slave', master_host: 'p', master_port: 1, master_link_status: 'up' }
const VIEW = ['<a> a:1@2 myself,master - 0 0 1 connected 0-9', '<b> b:1@2 master - 0 0 2 connected 10-16383']

function reported(...problems: Partial<Problem>[]) {
  const plain: Problem = { severity: 'error', nodes: [], summary: '', impact: '', cause: '', evidence: [], remedy: [] }
  const rule: Rule = {
    name: 'r',
    reference: { finds: '', remedy: '' },
    needs: [],
    check: () => problems.map((problem) => ({ ...plain, ...problem })),
  }
  return findingsOf(snapshot([]), [rule])
}

it.each([
  ['on nopass +@all', 'off -@all', 0],
  ['on nopass +@all', 'on nopass -@all', 0],
  ['on nopass +@all', undefined, 0],
  ['on +@all', 'off +@all', 0],
  ['on +@all', 'on +get', 1],
  ['off nopass +@all', 'on nopass +@all', 1],
])('copies the user "%s" over "%s" with %i commands', (theirs, own, count) => {
  const servers = [
    server('p:1', { info: { role: 'master' }, users: { app: theirs } }),
    server('r:1', { info: REPLICA, users: own ? { app: own } : {} }),
  ]
  const [{ remedy }] = findingsOf(snapshot(servers), [usersDiffer])
  expect(remedy.flatMap(({ shell }) => shell)).toHaveLength(count)
  expect(english(remedy[1].text).includes('open by mistake')).toBe(count === 0)
})

it.each([
  ['on', 1],
  ['on nopass', 0],
])('grants PSYNC to the user "%s" with %i commands', (sync, count) => {
  const servers = [
    server('p:1', { info: { role: 'master' }, users: { sync } }),
    server('r:1', { info: REPLICA, config: { masteruser: 'sync', masterauth: 'x' } }),
  ]
  const [{ remedy }] = findingsOf(snapshot(servers), [replicaAuth])
  expect(remedy.flatMap(({ shell }) => shell)).toHaveLength(count)
})

it('comments out a command with a placeholder, and the ACL commands after it', () => {
  const lines = [
    'ACL SETUSER b on',
    'CONFIG SET masterauth <password>',
    'PING',
    'ACL SETUSER a #<hash-1>',
    'ACL SETUSER default off',
  ]
  const [{ remedy }] = reported({
    remedy: lines.map((line) => ({ text: '', commands: [{ node: 'a:1', args: line.split(' ') }] })),
  })
  expect(remedy.flatMap(({ shell }) => shell).map((line) => line.startsWith('# '))).toEqual([
    false,
    true,
    false,
    true,
    true,
  ])
})

it('gives no slots to a lone node beside a cluster', () => {
  const lone = server('c:1', { view: ['<c> c:1@2 myself,master - 0 0 0 connected 5'] })
  const plans = (...servers) =>
    findingsOf(snapshot(servers), [slotsUncovered])[0].remedy.flatMap(({ plan }) => plan ?? [])
  expect(plans(lone)).toEqual([{ kind: 'fix' }])
  expect(plans(lone, server('a:1', { view: VIEW }))).toEqual([])
})

it('does not blame clients for the CLUSTER commands of a reshard on Redis 6', () => {
  const info = { uptime_in_seconds: 10, cmdstat_cluster: 'calls=9000,usec=9000' }
  const found = (view: string[]) =>
    findingsOf(snapshot([server('a:1', { info, view: VIEW, earlier: { elapsedMs: 1000, view } })]), [topologyPolling])
  expect(found(VIEW)).toHaveLength(1)
  expect(found([VIEW[0].replace('0-9', '0-10'), VIEW[1].replace('10-', '11-')])).toEqual([])
})

it('puts refused writes before other errors', () => {
  expect(reported({}, { mark: 'refuses-writes' }).map(({ mark }) => mark)).toEqual(['refuses-writes', undefined])
})

it.each([
  ['from another version', '6.2.6', 'on +@scripting'],
  ['with a binary pattern', '8.8.0', 'on ~\uFFFD* +get'],
])('copies no user %s', (_, version, rules) => {
  const servers = [
    server('p:1', { info: { role: 'master', redis_version: version }, users: { app: rules } }),
    server('r:1', { info: { ...REPLICA, redis_version: '8.8.0' }, users: { app: 'on +eval' } }),
  ]
  expect(findingsOf(snapshot(servers), [usersDiffer])[0].remedy.flatMap(({ shell }) => shell)).toEqual([])
})

it.each([
  [{ redis_version: '7.4.7' }, { redis_version: '8.0.2' }, true],
  [{ redis_version: '8.0.1' }, { redis_version: '8.0.2' }, false],
  [{ redis_version: '8.0.2' }, { redis_version: '7.4.7' }, false],
  [{ redis_version: '8.8.0' }, { valkey_version: '8.1.1' }, true],
  [{ valkey_version: '8.1.1' }, { redis_version: '7.2.11' }, false],
])('knows whether a replica %j may skip commands of %j', (own, theirs, maySkip) => {
  const servers = [
    server('p:1', { info: { role: 'master', ...theirs } }),
    server('r:1', { info: { ...REPLICA, master_link_status: 'up', ...own } }),
  ]
  expect(findingsOf(snapshot(servers)).some(({ rule }) => rule === 'older-replica')).toBe(maySkip)
})
