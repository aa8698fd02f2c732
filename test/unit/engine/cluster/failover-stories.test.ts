import { describe, expect, it } from 'vitest'
import { MFLAG_FORCEACK } from '../../../../src-main/engine/bus/message.ts'
import { isFailed, isPrimary } from '../../../../src-main/engine/cluster/node.ts'
import { foundedCluster, sendBare, toldBy } from './founded-cluster.ts'
import type { VirtualCluster } from './virtual-cluster.ts'

describe('what nodes tell of a failover', () => {
  it('after the death of a primary: doubt, verdict, votes and the new owner', () => {
    const cluster = foundedCluster()
    cluster.kill(7000)
    cluster.run(6000)
    expect(toldBy(cluster, 7003)).toEqual({
      log: [
        'verbose: Node 7002 reported node 7000 as not reachable.',
        'notice: FAIL message received from 7001 about 7000',
        'warning: Cluster state changed: fail',
        expect.stringMatching(
          /^warning: Start of election delayed for [5-9]\d\d milliseconds \(rank #0, offset 100\)\.$/,
        ),
        'verbose: Node 7001 reported node 7000 as not reachable.',
        'warning: Starting a failover election for epoch 4.',
        "warning: Failover election won: I'm the new master.",
        'warning: configEpoch set to 4 after successful failover',
        'warning: Cluster state changed: ok',
      ],
      events: [
        'possibly-failing nodeId=7000',
        'failed nodeId=7000 reportedBy=7001',
        expect.stringMatching(/^election-scheduled delayMs=[5-9]\d\d rank=0$/),
        'election-started epoch=4',
        'vote-received nodeId=7001 epoch=4 votes=1',
        'vote-received nodeId=7002 epoch=4 votes=2',
        'election-won epoch=4',
        'config-epoch nodeId=7003 configEpoch=4 why=election',
        'role-changed nodeId=7003 replicaOf=undefined',
      ],
    })
    expect(toldBy(cluster, 7001).log).toContain('notice: Marking node 7000 as failing (quorum reached).')
    expect(toldBy(cluster, 7001).events).toEqual([
      'possibly-failing nodeId=7000',
      'failed nodeId=7000 reportedBy=7001',
      'vote-granted nodeId=7003 epoch=4',
      'role-changed nodeId=7003 replicaOf=undefined',
      'slots-moved nodeId=7003 slotCount=5461 configEpoch=4',
    ])
    cluster.at(7000).effects.length = 0
    cluster.start(7000)
    cluster.run(3000)
    expect(toldBy(cluster, 7000)).toEqual({
      log: [
        'warning: Configuration change detected. Reconfiguring myself as a replica of 7003',
        'warning: Cluster state changed: ok',
      ],
      events: [
        'role-changed nodeId=7003 replicaOf=undefined',
        'slots-moved nodeId=7003 slotCount=5461 configEpoch=4',
        'role-changed nodeId=7000 replicaOf=7003',
      ],
    })
  })

  it('that an operator asked for', () => {
    const cluster = foundedCluster()
    cluster.admin(7003, { kind: 'failover', mode: 'plain' })
    cluster.run(1000)
    expect(toldBy(cluster, 7000)).toEqual({
      log: [
        'warning: Manual failover requested by replica 7003.',
        'warning: Failover auth granted to 7003 for epoch 4',
        'warning: Configuration change detected. Reconfiguring myself as a replica of 7003',
      ],
      events: [
        'manual-failover phase=paused',
        'vote-granted nodeId=7003 epoch=4',
        'role-changed nodeId=7003 replicaOf=undefined',
        'slots-moved nodeId=7003 slotCount=5461 configEpoch=4',
        'role-changed nodeId=7000 replicaOf=7003',
      ],
    })
    expect(toldBy(cluster, 7003).log.slice(0, 5)).toEqual([
      'warning: Manual failover user request accepted.',
      'warning: Received replication offset for paused master manual failover: 100',
      'warning: All master replication stream processed, manual failover can start.',
      'warning: Start of election delayed for 0 milliseconds (rank #0, offset 100).',
      'warning: Starting a failover election for epoch 4.',
    ])
    expect(toldBy(cluster, 7003).events.slice(0, 4)).toEqual([
      'manual-failover phase=requested',
      'manual-failover phase=caught-up',
      'election-scheduled delayMs=0 rank=0',
      'election-started epoch=4',
    ])
  })

  it('that ran out of time, because the replica lacks what the primary wrote last', () => {
    const cluster = foundedCluster()
    cluster.at(7003).followedPort = undefined
    cluster.at(7003).offset = 50n
    cluster.admin(7003, { kind: 'failover', mode: 'plain' })
    cluster.run(6000)
    expect(toldBy(cluster, 7000)).toEqual({
      log: ['warning: Manual failover requested by replica 7003.', 'warning: Manual failover timed out.'],
      events: ['manual-failover phase=paused', 'manual-failover phase=timed-out'],
    })
  })

  it('that nobody was asked about', () => {
    const cluster = foundedCluster()
    cluster.admin(7003, { kind: 'failover', mode: 'takeover' })
    expect(toldBy(cluster, 7003)).toEqual({
      log: ['warning: Taking over the master (user request).', 'warning: New configEpoch set to 4'],
      events: ['config-epoch nodeId=7003 configEpoch=4 why=bump', 'role-changed nodeId=7003 replicaOf=undefined'],
    })
  })

  it('that cannot be: the reason, once in five minutes', () => {
    const reasonsFor = (prepare: (cluster: VirtualCluster) => void): string[] => {
      const cluster = foundedCluster()
      cluster.kill(7000)
      prepare(cluster)
      cluster.run(20_000)
      return toldBy(cluster, 7003)
        .log.filter((line) => line.includes('Currently unable'))
        .map((line) => line.slice('warning: Currently unable to failover: '.length))
    }
    expect(reasonsFor((cluster) => (cluster.at(7003).flaw = 'a key is missing'))).toEqual([
      'This replica lacks data of its master, as said in this log.',
    ])
    expect(reasonsFor((cluster) => (cluster.at(7003).lastPrimaryContactMs = cluster.nowMs - 60_000))).toEqual([
      "Disconnected from master for longer than allowed. Please check the 'cluster-replica-validity-factor' configuration option.",
    ])
  })
})

describe('a vote', () => {
  const ask = (cluster: VirtualCluster, from: number, epoch: bigint, changes = {}): void =>
    sendBare(cluster, 'auth-req', from, 7002, { currentEpoch: epoch, messageFlags: MFLAG_FORCEACK, ...changes })

  it.each<[string, string, (cluster: VirtualCluster) => void]>([
    ['stale-epoch', '7003: reqEpoch (2) < curEpoch(3)', (cluster) => ask(cluster, 7003, 2n)],
    ['primary-up', '7003: its master is up', (cluster) => ask(cluster, 7003, 4n, { messageFlags: 0 })],
    ['not-a-replica', '7000: it is a master node', (cluster) => ask(cluster, 7000, 4n)],
    [
      'newer-slot-owner',
      '7003: slot 0 epoch (1) > reqEpoch (0)',
      (cluster) => ask(cluster, 7003, 4n, { configEpoch: 0n }),
    ],
    [
      'already-voted',
      '7004: already voted for epoch 4',
      (cluster) => {
        ask(cluster, 7003, 4n)
        ask(cluster, 7004, 4n)
      },
    ],
    [
      'voted-recently',
      "7003: can't vote about this master before 1500 milliseconds",
      (cluster) => {
        ask(cluster, 7003, 4n)
        cluster.run(500)
        ask(cluster, 7003, 5n)
      },
    ],
  ])('is refused, and why is told: %s', (why, text, request) => {
    const cluster = foundedCluster()
    request(cluster)
    const { log, events } = toldBy(cluster, 7002)
    expect(log.at(-1)).toBe(`warning: Failover auth denied to ${text}`)
    expect(events.at(-1)).toMatch(new RegExp(`^vote-denied nodeId=${text.slice(0, 4)} epoch=\\d why=${why}$`))
  })

  it('is given again about the same primary after two node timeouts, and by primaries alone', () => {
    const cluster = foundedCluster()
    ask(cluster, 7003, 4n)
    cluster.run(2000)
    ask(cluster, 7003, 5n)
    expect(toldBy(cluster, 7002).events.filter((event) => String(event).startsWith('vote'))).toEqual([
      'vote-granted nodeId=7003 epoch=4',
      'vote-granted nodeId=7003 epoch=5',
    ])
    sendBare(cluster, 'auth-req', 7003, 7004, { currentEpoch: 6n, messageFlags: MFLAG_FORCEACK })
    expect(toldBy(cluster, 7004).events.filter((event) => String(event).startsWith('vote'))).toEqual([])
  })

  it('counts once for each primary, and not from replicas', () => {
    const cluster = foundedCluster()
    const candidate = cluster.at(7003).core
    cluster.kill(7000)
    cluster.runUntil(() => isFailed(candidate.myself.replicaOf!), 5000)
    cluster.cut([7003], [7001, 7002, 7004, 7005])
    cluster.runUntil(() => candidate.view.election.sent, 5000)
    const currentEpoch = candidate.view.currentEpoch
    for (const port of [7001, 7001, 7004, 7005]) sendBare(cluster, 'auth-ack', port, 7003, { currentEpoch })
    cluster.run(200)
    expect(isPrimary(candidate.myself)).toBe(false)
    sendBare(cluster, 'auth-ack', 7002, 7003, { currentEpoch })
    expect(isPrimary(candidate.myself)).toBe(true)
  })
})

it('a replica with less of the data lets the better one go first', () => {
  const cluster = foundedCluster(4)
  cluster.at(7003).followedPort = undefined
  cluster.at(7003).offset = 50n
  cluster.run(1500)
  cluster.at(7003).lastPrimaryContactMs = cluster.nowMs
  cluster.kill(7000)
  cluster.runUntil(() => isPrimary(cluster.at(7006).core.myself), 10_000)
  expect(toldBy(cluster, 7003).log.find((line) => line.includes('Start of election'))).toMatch(
    /delayed for 1[5-9]\d\d milliseconds \(rank #1, offset 50\)/,
  )
})
