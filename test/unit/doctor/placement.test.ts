import { describe, expect, it } from 'vitest'
import { deploymentOf } from '../../../src-main/doctor/deployment.ts'
import { failureDomain } from '../../../src-main/doctor/rules/placement/failure-domain.ts'
import type { Snapshot } from '../../../src-main/doctor/snapshot.ts'
import { whatIf } from '../../../src-main/doctor/what-if.ts'
import { english } from '../../../src-main/shared/message.ts'
import { allocateSlots } from '../../../src-main/shared/slots.ts'
import { fields, findingsOf, server, snapshot } from '../../tools/support/snapshots.ts'

/** A word for each shard and a letter for each node's host, the primary first. A capital is down. Ports are 10, 11, … 20, 21, … */
function cluster(
  layout: string,
  parts: Record<string, Record<string, unknown>> = {},
  more: Partial<Snapshot> = {},
): Snapshot {
  const words = layout.split(' ')
  const idOf = (shard: number, at: number) => `${shard + 1}${at}`.padStart(40, '0')
  const view = words.flatMap((word, shard) =>
    [...word].map((letter, at) => {
      const flags = (at === 0 ? 'master' : 'slave') + (/[A-Z]/.test(letter) ? ',fail' : '')
      const rest =
        at === 0
          ? `- 0 0 1 connected ${allocateSlots(words.length)[shard].join('-')}`
          : `${idOf(shard, 0)} 0 0 1 connected`
      return `${idOf(shard, at)} ${letter.toLowerCase()}:${shard + 1}${at}@1 ${flags} ${rest}`
    }),
  )
  return snapshot([server('pasted', { view }), ...Object.entries(parts).map(([at, own]) => server(at, own))], {
    source: 'text',
    ...more,
  })
}

/** The primary is on host a. */
function watched(sentinelHosts: string, quorum: number, replica: object = {}): Snapshot {
  const group = {
    primary: fields({ ip: 'a', port: 1, quorum }),
    replicas: [fields({ ip: 'b', port: 2, ...replica })],
    sentinels: [...sentinelHosts.slice(1)].map((ip, at) => fields({ ip, port: 31 + at })),
  }
  return snapshot([server(`${sentinelHosts[0]}:30`, { groups: [group] })])
}

const failure = (evidence: Snapshot, domain = 'a') =>
  whatIf(deploymentOf(evidence)).failures.find(({ name }) => name === domain)
const found = (evidence: Snapshot) => findingsOf(evidence, [failureDomain])
const NEVER_SYNCED = { master_link_down_since_seconds: -1 }

describe('what if a host fails', () => {
  it('does not add up the votes of two clusters', () => {
    const view = [
      `${'a'.repeat(40)} x:1@1 myself,master - 0 0 1 connected 0-99`,
      `${'b'.repeat(40)} y:1@1 master - 0 0 2 connected 100-16383`,
    ]
    const evidence = cluster('ab ac bc', { 'x:1': { view } })
    expect(failure(evidence)).toBeUndefined()
    expect(findingsOf(evidence)).toContainEqual(
      expect.objectContaining({ rule: 'several-clusters', severity: 'warning' }),
    )
  })

  it('takes a loopback prompt for no host of its own', () => {
    const [sentinel] = watched('aac', 2).servers
    const { failures, notes } = whatIf(deploymentOf(snapshot([{ ...sentinel, address: '127.0.0.1:30' }])))
    expect(failures.map(({ name }) => name)).toEqual(['a', 'b', 'c'])
    expect(notes.map(english).join()).toContain('The host of 1 node is unknown')
  })

  it.each([
    ['ab bc ca', 'none', true, 0],
    ['ab ac bc cb', 'total', false, 0],
    ['aa bc cb', 'total', true, 1],
    ['aB bc ca', 'total', true, 1],
    ['ab Dc ca', 'total', false, 0],
  ])('%s: outage %s', (layout, outage, hasMajority, length) => {
    expect(failure(cluster(layout))).toMatchObject({ outage, hasMajority, lostData: { length } })
  })

  it.each([
    ['own', 'none', 0],
    ['other', 'none', 1],
  ])('counts a replica by its replication id: %s', (id, outage, length) => {
    const history = (master_replid: string) => ({ info: { master_replid } })
    const parts = { 'a:10': history('own'), 'b:20': history('other'), 'b:11': history(id) }
    expect(failure(cluster('ab bc ca', parts))).toMatchObject({ outage, lostData: { length } })
  })

  it('blames no host for an outage that exists', () => {
    expect(english(failure(cluster('ab bc D'))!.summary)).toBe('The cluster is down already.')
  })

  it('names the hosts at which moved nodes answer', () => {
    const view = (a: string, b: string) => [
      `<a> 10.0.1.1:1@2 master,${a} 1 connected 0-9`,
      `<b> 10.0.1.2:1@2 master,${b} 2 connected 10-16383`,
    ]
    const [own, lost] = ['myself - 0 0', 'fail? - 5 1']
    const moved = [server('10.0.2.1:1', { view: view(own, lost) }), server('10.0.2.2:1', { view: view(lost, own) })]
    expect(whatIf(deploymentOf(snapshot(moved))).failures.map(({ name }) => name)).toEqual(['10.0.2.1', '10.0.2.2'])
  })

  it('counts the keys of all databases, and minds the settings', () => {
    const own = { info: { db0: 'keys=2', db3: 'keys=5' }, config: { save: '', 'cluster-require-full-coverage': 'no' } }
    expect(failure(cluster('a b c', { 'a:10': own }))).toMatchObject({
      outage: 'partial',
      downSlots: [[0, 5460]],
      lostData: [{ keyCount: 7, isOnDisk: false }],
    })
    expect(failure(cluster('a b c'))!.lostData).toMatchObject([{ keyCount: undefined, isOnDisk: undefined }])
  })

  it.each([
    [{ info: NEVER_SYNCED }, 'total', 1],
    [{ info: NEVER_SYNCED, config: { 'cluster-replica-validity-factor': 0 } }, 'none', 1],
    [{ info: { master_link_down_since_seconds: 500 } }, 'total', 0],
    [{ config: { 'cluster-replica-no-failover': 'yes' } }, 'total', 0],
  ])('with the replica %j', (replica, outage, length) => {
    expect(failure(cluster('ab bc ca', { 'b:11': replica }))).toMatchObject({ outage, lostData: { length } })
  })

  it('prefers the zone that the user names', () => {
    const inX = { info: { availability_zone: 'x' } }
    expect(
      failure(cluster('a b c', { 'a:10': inX, 'b:20': inX }, { zones: fields({ b: 'y', c: 'x' }) }), 'x')!.nodes,
    ).toEqual(['a:10', 'c:30'])
  })

  it.each([
    ['abc', 2, {}, 'none', 0],
    ['abc', 3, {}, 'total', 1],
    ['aab', 1, {}, 'total', 1],
    ['abc', 2, { 'slave-priority': 0 }, 'total', 0],
    ['abc', 2, { ip: 'a' }, 'total', 1],
    ['abc', 2, { flags: 'slave,disconnected' }, 'total', 0],
  ])('with sentinels on %s, quorum %i and the replica %j', (hosts, quorum, replica, outage, findingCount) => {
    expect(failure(watched(hosts, quorum, replica))!.outage).toBe(outage)
    expect(found(watched(hosts, quorum, replica))).toHaveLength(findingCount)
  })

  it('promotes nobody in plain replication', () => {
    const pair = snapshot([server('a:1', { info: { role: 'master', slave0: 'ip=b,port=2,state=online' } })])
    expect(failure(pair)).toMatchObject({ outage: 'total', lostData: [], votes: undefined })
    expect([failure(pair, 'b')!.outage, found(pair)]).toEqual(['none', []])
  })
})

describe('failure-domain', () => {
  it.each(['ab bc ca', 'a b c', 'ab ba', 'aaB bc ca', 'aD bE ca'])('is silent on %s', (layout) => {
    expect(found(cluster(layout))).toEqual([])
  })

  it('does not warn of one loopback address, or of one zone', () => {
    expect(found(cluster('aa aa aa', {}, { hosts: fields({ a: '127.0.0.1' }) }))).toEqual([])
    expect(found(cluster('ab bc ca', {}, { zones: fields({ a: 'x', b: 'x', c: 'x' }) }))).toMatchObject([
      { severity: 'info' },
    ])
  })

  it('passes the machines on, and asks for more where there are too few', () => {
    const [{ remedy }] = found(cluster('ab bc ca', {}, { hosts: fields({ a: 'm', b: 'm' }) }))
    expect(english(remedy[1].text)).toContain('The present nodes are not enough.')
    expect(remedy[2].plan).toEqual({ kind: 'spread', hosts: { a: 'm', b: 'm' } })
  })

  it('is no cause of an outage unless the host is down', () => {
    const [risk] = findingsOf(cluster('aA bc cb')).filter(({ rule }) => rule === 'failure-domain')
    expect(risk).toMatchObject({ severity: 'warning', symptoms: [] })
    expect(found(cluster('Ab Ac bc'))).toMatchObject([{ severity: 'error', nodes: ['a:10', 'a:20'] }])
    expect(found(cluster('aD bD ca'))).toMatchObject([{ severity: 'warning', nodes: ['d:11', 'd:21'] }])
  })
})

it('keeps a replica on its primary’s machine if only the primary is named', () => {
  expect(failure(cluster('aa bb cc', {}, { hosts: fields({ 'a:10': 'm' }) }), 'm')).toMatchObject({
    nodes: ['a:10', 'a:11'],
    outage: 'total',
  })
})

it('says that sentinels need the CONFIG that a server has refused', () => {
  const replica = server('b:2', { refused: ['CONFIG GET'] })
  const { notes } = whatIf(deploymentOf(snapshot([...watched('abc', 2).servers, replica])))
  expect(notes.join()).toContain('has refused CONFIG')
})

it.each([
  [16_384, 'none'],
  [16_383, 'total'],
])('takes a slot in no line for moving only if the nodes serve %i: %s', (count, outage) => {
  const evidence = cluster('ab bc ca', { 'b:20': { clusterInfo: { cluster_slots_ok: count } } }, { source: 'live' })
  evidence.servers[0].view[0].slotRanges = [[1, 5460]]
  expect(failure(evidence).outage).toBe(outage)
})

it.each(['hosts', 'zones'])('keeps a server with the sentinel by which %s are named', (kind) => {
  const evidence = { ...watched('acb', 2), [kind]: fields({ 'a:30': 'm', 'c:31': 'm' }) }
  expect(failure(evidence, 'm')).toMatchObject({ nodes: expect.arrayContaining(['a:1']), outage: 'total' })
})
