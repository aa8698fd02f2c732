import { describe, expect, it } from 'vitest'
import type { Finding } from '../../../../src-main/doctor/finding.ts'
import { CLUSTER_RULES } from '../../../../src-main/doctor/rules/cluster/index.ts'
import type { ServerSnapshot } from '../../../../src-main/doctor/snapshot.ts'
import { english } from '../../../../src-main/shared/message.ts'
import { fields, findingsOf, server, snapshot } from '../../../tools/support/snapshots.ts'

type Lines = Record<string, string | undefined>

const at = (name: string) => `10.0.0.${parseInt(name, 16)}:6379`
const primary = (slots: string, epoch = 1, flags = '', pingSentAtMs = 0) =>
  `master${flags} - ${pingSentAtMs} 900000 ${epoch} connected ${slots}`
const replica = (of: string, flags = '') => `slave${flags} <${of}> 0 900000 1 connected`
const HEALTHY: Lines = {
  a: primary('0-5460'),
  b: primary('5461-10922', 2),
  c: primary('10923-16383', 3),
  d: replica('a'),
  e: replica('b'),
  f: replica('c'),
}
const A_FAILED = { a: primary('0-5460', 1, ',fail') }
const TWO_SUSPECTED = { a: primary('0-5460', 1, ',fail?'), b: primary('5461-10922', 2, ',fail?') }

function lines(own: string, changes: Lines = {}, base = HEALTHY): string[] {
  return Object.entries({ ...base, ...changes }).flatMap(([name, rest]) =>
    rest ? [`<${name}> ${at(name)}@16379 ${name === own ? 'myself,' : ''}${rest}`] : [],
  )
}

const node = (name: string, changes: Lines = {}, parts = {}) =>
  server(at(name), { view: lines(name, changes), ...parts })
const unasked = (name: string, reason: string) => server(at(name), { failure: { reason, text: reason } })
const keys = (count: number) => ({ cluster_enabled: 1, ...(count > 0 && { db0: `keys=${count},expires=0` }) })
const unlinked = (seconds: number, keyCount = 5, offset = 1) => ({
  info: {
    role: 'slave',
    master_link_status: 'down',
    master_link_down_since_seconds: seconds,
    slave_repl_offset: offset,
    ...keys(keyCount),
  },
})
const live = (...servers: ServerSnapshot[]) => findingsOf(snapshot(servers), CLUSTER_RULES)
const pasted = (...servers: ServerSnapshot[]) => findingsOf(snapshot(servers, { source: 'text' }), CLUSTER_RULES)
const brief = (findings: Finding[]) => findings.map(({ severity, rule }) => `${severity} ${rule}`)
const plans = (findings: Finding[]) => findings.flatMap(({ remedy }) => remedy.flatMap(({ plan }) => plan ?? []))

describe('partial evidence', () => {
  it('gives no error for any selection of lines of a healthy cluster', () => {
    expect(pasted(node('a'))).toEqual([])
    for (const own of ['a', 'd'])
      for (let mask = 1; mask < 64; mask++) {
        const view = lines(own).filter((_, i) => mask & (1 << i))
        expect(brief(pasted(server('text', { view }))).join(), view.join('\n')).not.toContain('error')
      }
  })

  it('takes the myself lines of all nodes for one cluster', () => {
    expect(pasted(...[...'abcdef'].map((name, i) => server(at(name), { view: [lines(name)[i]] })))).toEqual([])
  })

  it.each([
    [16384, 10923, 'no-majority'],
    [16384, 5461, 'primary-down'],
    [16000, 0, 'slots-uncovered'],
    [0, 0, 'cluster-not-created'],
  ])('reads CLUSTER INFO with %i slots assigned and %i suspected as %s', (assigned, suspected, rule) => {
    const clusterInfo = { cluster_state: 'fail', cluster_slots_assigned: assigned, cluster_slots_pfail: suspected }
    expect(pasted(server('text', { clusterInfo }))[0]).toMatchObject({ rule, severity: 'error' })
  })

  it('cannot tell from one view whether an open slot is abandoned', () => {
    const [finding] = pasted(node('a', { a: primary('0-5460 [7->-<b>]') }))
    expect(finding).toMatchObject({ rule: 'slots-open', severity: 'warning', value: 1 })
    expect(english(finding.cause)).toContain('cannot tell')
  })

  it('takes a failed shard without slots in CLUSTER SHARDS for an outage', () => {
    const viewer = node('c', A_FAILED, { viewSource: 'shards' })
    const view = viewer.view.map((line) => (line.flags.has('fail') ? { ...line, slotRanges: [] } : line))
    expect(brief(pasted({ ...viewer, view }))).toContain('error slots-uncovered')
  })

  it('prefers a current view to an old nodes.conf', () => {
    expect(pasted(node('b'), node('c', A_FAILED, { viewSource: 'nodes.conf' }))).toEqual([])
  })
})

describe('a node that does not answer', () => {
  it.each(['timeout', 'wrong-password', 'tls'])('is only unchecked while the others reach it: %s', (reason) => {
    const findings = live(node('b'), unasked('a', reason))
    expect([brief(findings), plans(findings)]).toEqual([['warning node-unreachable'], []])
  })

  it('is down once their pings are overdue', () => {
    expect(brief(live(node('b', { a: primary('0-5460', 1, '', 895_000) }), unasked('a', 'timeout')))).toEqual([
      'error primary-down',
    ])
  })
})

describe('promotion', () => {
  it('chooses the replica with the highest offset', () => {
    const view = { ...A_FAILED, 1: replica('a') }
    expect(plans(live(node('d', view, unlinked(2, 5, 10)), node('1', view, unlinked(2, 5, 20))))).toEqual([
      { kind: 'failover', nodeId: '1'.repeat(40), mode: 'force', onlyIfDown: true },
    ])
  })

  it('is never planned for an empty replica', () => {
    const findings = live(node('d', A_FAILED, unlinked(-1, 0)))
    expect([findings[0].rule, plans(findings)]).toEqual(['stale-replica', []])
  })

  it('is not offered during a partition whose other side answers', () => {
    expect(live(node('c', TWO_SUSPECTED), node('a'), node('b'))).toEqual([])
    const findings = live(...[...'cdef'].map((name) => node(name, TWO_SUSPECTED)), node('a'), node('b'))
    expect([findings[0].rule, plans(findings)]).toEqual(['no-majority', []])
  })

  it('is not offered for a primary that runs but refuses our login', () => {
    expect(plans(live(node('c', TWO_SUSPECTED), unasked('a', 'wrong-password'), unasked('b', 'tls')))).toEqual([])
  })

  it.each([
    [175, 10, []],
    [176, 10, ['cannot-take-over']],
    [-1, 10, ['cannot-take-over']],
    [-1, 0, []],
  ])('after %i s without a link, with validity factor %i, has the marks %j', (seconds, factor, marks) => {
    const config = { 'cluster-replica-validity-factor': factor }
    expect(live(node('d', {}, { ...unlinked(seconds), config })).map(({ mark }) => mark)).toEqual(marks)
  })

  it('that is long overdue points to a stale replica', () => {
    const [finding] = pasted(node('b', { a: primary('0-5460', 1, ',fail', 1) }))
    expect(finding.rule).toBe('stale-replica')
    expect(english(finding.summary)).toContain('probably')
  })
})

describe('two claims', () => {
  const promoted = { a: primary('', 1, ',fail'), d: primary('0-5460', 7) }

  it('are no conflict in views from before and after a failover', () => {
    expect(brief(pasted(node('a'), node('d', { ...promoted, a: replica('d') })))).not.toContain('error slot-conflict')
  })

  it('are not brought together unasked if the winner is empty', () => {
    const [{ rule, remedy }] = live(node('a', {}, { info: keys(9) }), node('d', promoted, { info: keys(0) }))
    expect(rule).toBe('slot-conflict')
    expect(remedy.flatMap(({ isFallback, commands = [] }) => (isFallback ? [] : commands))).toEqual([
      { node: at('a'), args: ['BGSAVE'] },
    ])
  })

  it('of two clusters are a merge once a view has both', () => {
    const other = { 1: primary('0-16383', 9), 2: replica('1') }
    const apart = [node('a'), server(at('1'), { view: lines('1', {}, other) })]
    expect(brief(pasted(...apart))).toEqual(['warning too-few-primaries'])
    const both = node('b', { ...other, a: replica('1'), b: replica('1'), c: replica('1') })
    expect(brief(pasted(...apart, both))).toEqual(['error merged-clusters'])
  })
})

describe('the layout', () => {
  it.each([
    ['no-replica', { d: replica('b') }, 1, 'replicate'],
    ['no-slots', { 1: primary('') }, 1, 'rebalance'],
    ['slots-uneven', { a: primary('0-999'), b: primary('1000-10922') }, 9923, 'rebalance'],
    ['slots-uncovered', { a: primary('10-5460') }, 10, 'fix'],
  ])('shows %s in one view', (rule, changes, value, kind) => {
    const findings = pasted(node('c', changes))
    expect([findings, plans(findings)]).toMatchObject([[{ rule, value }], [{ kind }]])
  })

  it.each([
    ['nothing is special', {}, 1],
    ['its shard needs it for writes', { b: { 'min-replicas-to-write': 1 } }, 0],
    ['it has the only files of its shard', { d: { appendonly: 'yes' } }, 0],
    ['the primary has more memory', { a: { maxmemory: 9000 } }, 0],
  ])('decides on moving a spare replica if %s', (_, settings, moveCount) => {
    const servers = [...'abcdef'].map((name) =>
      node(name, { d: replica('b') }, { config: { appendonly: 'no', save: '', maxmemory: 1000, ...settings[name] } }),
    )
    expect(plans(live(...servers))).toHaveLength(moveCount)
  })

  it.each([
    [' [7-<-<a>]', 'warning'],
    ['', 'error'],
  ])('rates an open slot whose target has the marks "%s" as %s', (marks, severity) => {
    const ends = [node('a', { a: primary('0-5460 [7->-<b>]') }), node('b', { b: primary(`5461-10922${marks}`, 2) })]
    expect(brief(live(...ends))).toEqual([`${severity} slots-open`])
  })

  it('shows views that differ', () => {
    expect(live(node('a'), node('b'), node('f', { a: primary('0-5461'), b: primary('5462-10922') }))).toMatchObject([
      { rule: 'views-differ', value: 2 },
    ])
  })

  it('shows shard ids that differ in a nodes.conf', () => {
    const shardIds = fields({ ['a'.repeat(40)]: 'one', ['d'.repeat(40)]: 'other' })
    expect(brief(pasted(node('b', {}, { viewSource: 'nodes.conf', shardIds })))).toEqual(['warning corrupt-nodes-conf'])
  })
})

describe('faults between nodes', () => {
  const all = (...servers: ServerSnapshot[]) => findingsOf(snapshot(servers))

  it('holds a takeover while a replica of another shard only seems too stale to be elected', () => {
    const findings = live(
      node('c', TWO_SUSPECTED),
      node('d', TWO_SUSPECTED, unlinked(2)),
      node('e', TWO_SUSPECTED, unlinked(-1, 0)),
    )
    const { remedy } = findings.find(({ rule }) => rule === 'no-majority')!
    expect(remedy.flatMap(({ shell }) => shell)).toEqual([
      expect.stringMatching(/^slotscope .* 10.0.0.14 .* cluster-replica-no-failover yes$/),
      expect.stringMatching(/^# slotscope trib failover --takeover --only-if-down/),
    ])
  })

  it('holds a longer node timeout, which would let a stale replica be elected', () => {
    const config = { 'cluster-node-timeout': 15_000 }
    const slowCommands = [{ name: 'KEYS', durationMs: 12_000, atMs: 0 }]
    const findings = all(
      node('b', A_FAILED, { config, slowCommands }),
      node('d', A_FAILED, { config, ...unlinked(300) }),
    )
    const lines = findings.find(({ rule }) => rule === 'stalled-primary')!.remedy.flatMap(({ shell }) => shell)
    expect(lines.filter((line) => line.includes('cluster-node-timeout'))).toEqual(
      Array(2).fill(expect.stringMatching(/^# /)),
    )
  })

  it.each([
    ['b', 'warning slots-open'],
    ['e', 'error slots-open'],
  ])('judges a slot that migrates to %s', (peer, expected) => {
    expect(brief(live(node('a', { a: primary(`0-5460 [7->-<${peer}>]`) })))).toEqual([expected])
  })

  it.each([
    [30_000, []],
    [30_001, ['warning timeouts-differ']],
  ])('compares a node timeout of %i ms with that of the other primaries', (timeoutMs, expected) => {
    const withTimeout = (name: string, ms: number) => node(name, {}, { config: { 'cluster-node-timeout': ms } })
    expect(brief(all(withTimeout('a', 15_000), withTimeout('b', timeoutMs)))).toEqual(expected)
  })
})

it.each(['d', 'f'])('moves the spare replica %s, which shares its primary’s host', (near) => {
  const view = lines('a', { f: replica('a') }).map((line) => line.replace(at(near), '10.0.0.10:6380'))
  const [{ remedy }] = live(server(at('a'), { view }))
  expect(english(remedy.at(-1).text)).toContain('spare replica 10.0.0.10:6380')
})
