import { expect, it } from 'vitest'
import { anonymize } from '../../../src-main/doctor/anonymize.ts'
import { evidenceText, readEvidence } from '../../../src-main/doctor/evidence-file.ts'
import { fields, findingsOf, server, snapshot } from '../../tools/support/snapshots.ts'

const VIEW = [
  '<a> 10.1.2.3:6379@16379,shop-0.corp myself,master - 0 0 1 connected 0-8000 [5->-<b>]',
  '<b> fd00::7:6379@16379,master master,fail - 0 0 2 disconnected 8001-16383',
]
const CLUSTER = snapshot([
  server('10.1.2.3:6379', {
    view: VIEW,
    earlier: { view: VIEW, elapsedMs: 1000 },
    info: { role: 'master', slave0: 'ip=10.1.2.33,port=6379,state=online', config_file: '/etc/shop-0.corp/redis.conf' },
    config: { bind: '10.1.9.9 -fd00::9', 'cluster-announce-human-nodename': 'shop-zero' },
    users: { constructor: 'on' },
    clients: [fields({ addr: '[fd00::8]:50000' })],
  }),
  server('fd00::7:6379', { failure: { reason: 'tls', text: 'the certificate is for other.corp' } }),
])

it('reads back what it wrote', () => {
  expect(readEvidence(evidenceText(CLUSTER))).toEqual({ ...CLUSTER, isCollected: true })
})

it('names what is wrong with a file', () => {
  const text = evidenceText(CLUSTER)
  expect(() => readEvidence(text.slice(0, 500))).toThrow('damaged or incomplete')
  expect(() => readEvidence(text.replace('[0,8000]', '[0,99999]'))).toThrow('servers.0.view.0.slotRanges')
  expect(() => readEvidence(text.replace('"format":1', '"format":2'))).toThrow('newer Slotscope')
})

it('replaces every host of a cluster, and keeps the findings', () => {
  const replaced = anonymize(CLUSTER)
  const rules = (evidence) => findingsOf(evidence).map(({ rule }) => rule)
  expect(evidenceText(replaced)).not.toMatch(/10\.1\.|fd00|corp|shop/)
  expect(replaced.servers[0].info.get('role')).toBe('master')
  expect(rules(replaced)).toEqual(rules(CLUSTER))
  expect(rules(replaced)).toContain('primary-down')
})

it('replaces the hosts that a sentinel names', () => {
  const row = (ip: string) => fields({ name: `${ip}:1`, ip, port: 1, 'master-host': 'old.corp' })
  const groups = [{ primary: row('a.corp'), replicas: [row('b.corp')], sentinels: [row('c.corp')] }]
  const info = { master1: 'name=other,status=ok,address=d.corp:1,slaves=0' }
  expect(evidenceText(anonymize(snapshot([server('e.corp:1', { groups, info })])))).not.toContain('corp')
})
