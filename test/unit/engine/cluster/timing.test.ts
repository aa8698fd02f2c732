import { describe, expect, it } from 'vitest'
import { MFLAG_FORCEACK, MFLAG_PAUSED } from '../../../../src-main/engine/bus/message.ts'
import { FLAG_NOFAILOVER, FLAG_PFAIL } from '../../../../src-main/engine/cluster/flags.ts'
import { about, id, LoneNode, sixNodes } from './lone-node.ts'

/** What the crons of a while do, each sentence with its time. */
function timeline(lone: LoneNode, untilMs: number): string[] {
  return Array.from({ length: untilMs / 100 }, (_, tick) =>
    lone.cron().map((sentence) => `${(tick + 1) * 100} ${sentence}`),
  ).flat()
}

/** Node 4, whose primary has just failed. */
function bereaved(settings = {}): LoneNode {
  const lone = sixNodes(4, settings)
  lone.hear('fail', 2, { failing: id(1) })
  return lone
}

const untilElection = (lone: LoneNode): number => lone.core.view.election.startMs - lone.nowMs

describe('a silent peer', () => {
  it('is pinged after half the node timeout, dialled again after another half, and suspected after a whole one', () => {
    const lone = new LoneNode(['1 myself,master 0', '2 master 1'])
    expect(timeline(lone, 2500)).toEqual([
      '600 ping to #2',
      '1200 close outbound',
      '1300 dial 10.0.0.2:17002',
      '1700 debug: *** NODE #2 possibly failing',
      '1700 possibly-failing #2',
      '1700 warning: Cluster state changed: fail',
      '1700 state-changed fail',
      '2400 close outbound',
      '2500 dial 10.0.0.2:17002',
    ])
    lone.hear('ping', 2)
    expect([lone.sent[0]!.header.state, lone.flags(2)]).toEqual([1, 'master,fail?'])
  })

  it('gets more time for anything else that it sends', () => {
    const lone = new LoneNode(['1 myself,master 0', '2 master'])
    timeline(lone, 1000)
    expect(lone.hear('publish', 2, { channel: 'news', message: 'hi' })).toEqual(['publish news hi false'])
    expect(timeline(lone, 1100)).toEqual([
      '600 close outbound',
      '700 dial 10.0.0.2:17002',
      '1100 save',
      '1100 fail to #2',
      '1100 debug: *** NODE #2 possibly failing',
      '1100 possibly-failing #2',
      // It is the only primary with slots, so it needs nobody's report.
      '1100 notice: Marking node #2 as failing (quorum reached).',
      '1100 failed #2 #1',
    ])
  })

  it('is pinged by chance once a second, whoever was silent longest first, and not while a ping is on its way', () => {
    const lone = new LoneNode(['1 myself,master 0', '2 master', '3 master'], { nodeTimeoutMs: 60_000 })
    lone.nowMs++
    lone.hear('pong', 2)
    expect(timeline(lone, 3000)).toEqual(['800 ping to #3', '1800 ping to #2'])
  })

  it.each([
    [200, 500],
    [1000, 1000],
    [9000, 5000],
  ])(
    'that gives us the majority back, at a node timeout of %i ms, is trusted after %i ms',
    (nodeTimeoutMs, delayMs) => {
      const lone = new LoneNode(['1 myself,master 0', '2 master,fail? 1'], { nodeTimeoutMs })
      expect([lone.hear('pong', 2), lone.flags(2), lone.core.view.suspects.size]).toEqual([
        ['reachable-again #2', 'later: save'],
        'master',
        0,
      ])
      expect([lone.quietly(delayMs - 1), lone.quietly(1)]).toEqual([
        [],
        ['warning: Cluster state changed: ok', 'state-changed ok'],
      ])
      expect(new LoneNode(['1 myself,slave:2', '2 master,fail? 1'], { nodeTimeoutMs }).hear('pong', 2)).toContain(
        'state-changed ok',
      )
    },
  )
})

describe('reports of a failure', () => {
  const gossip = [about(3, { flags: FLAG_PFAIL })]
  const doubting = (): LoneNode =>
    new LoneNode(['1 master 1', '2 master 2', '3 master,fail? 3', '4 myself,slave:1', '5 slave:1'])

  it('count from primaries, about others, until they are taken back', () => {
    const lone = doubting()
    expect(
      [lone.hear('pong', 5, { gossip }), lone.hear('pong', 1, { gossip: [about(4, { flags: FLAG_PFAIL })] })].flat(),
    ).toEqual([])
    expect([lone.hear('pong', 1, { gossip }), lone.hear('pong', 1, { gossip })]).toEqual([
      ['verbose: Node #1 reported node #3 as not reachable.'],
      [],
    ])
    expect(lone.hear('pong', 1, { gossip: [about(3), about(3)] })).toEqual([
      'verbose: Node #1 reported node #3 is back online.',
    ])
  })

  it.each([
    [2000, 'master,fail'],
    [2001, 'master,fail?'],
  ])('that are %i ms apart leave it as %s', (apartMs, flags) => {
    const lone = doubting()
    lone.hear('pong', 1, { gossip })
    lone.nowMs += apartMs
    lone.hear('pong', 2, { gossip })
    expect(lone.flags(3)).toBe(flags)
  })

  it('as a verdict are accepted once, from a known node, about another known one', () => {
    const lone = sixNodes(1)
    expect(lone.hear('fail', 9, { failing: id(3) })).toEqual([
      'notice: Ignoring FAIL message from unknown node #9 about #3',
    ])
    expect([3, 3, 1, 9].flatMap((node) => lone.hear('fail', 2, { failing: id(node) }))).toEqual([
      'notice: FAIL message received from #2 about #3',
      'failed #3 #2',
      'later: save',
    ])
  })

  it('are undone at once, but for a primary with slots after two node timeouts', () => {
    const lone = new LoneNode(['1 myself,slave:4', '2 slave,fail:4', '3 master,fail', '4 master 4', '5 master,fail 5'])
    const undone = (node: number, why: string): string[] => [
      `notice: Clear FAIL state for node #${node}: ${why}`,
      `reachable-again #${node}`,
    ]
    expect(lone.hear('pong', 2)).toEqual([...undone(2, 'replica is reachable again.'), 'later: save'])
    expect(lone.hear('pong', 3)).toEqual([...undone(3, 'master without slots is reachable again.'), 'later: save'])
    expect(lone.hear('pong', 5)).toEqual([])
    lone.nowMs++
    expect(lone.hear('pong', 5)).toEqual([
      ...undone(5, 'is reachable again and nobody is serving its slots after some time.'),
      'warning: Cluster state changed: ok',
      'state-changed ok',
      'later: save',
    ])
  })
})

describe('an election', () => {
  it.each([
    [0n, 0, 0],
    [1n, 0, 1],
    [1n, FLAG_NOFAILOVER, 0],
  ])('beside a sibling that is %i bytes ahead, with flags %i, has rank %i', (offset, flags, rank) => {
    const lone = bereaved()
    lone.hear('pong', 5, { header: { offset, flags } })
    const told = lone.quietly(100)
    const delayMs = untilElection(lone)
    expect(told).toEqual([
      'pong to #5',
      `warning: Start of election delayed for ${delayMs} milliseconds (rank #${rank}, offset 0).`,
      `election-scheduled ${delayMs} ${rank}`,
    ])
    expect(Math.floor(delayMs / 500)).toBe(1 + 2 * rank)
  })

  it('waits a second longer when a sibling turns out to be ahead, and starts on time', () => {
    const lone = bereaved()
    lone.quietly(100)
    const delayMs = untilElection(lone)
    lone.hear('pong', 5, { header: { offset: 1n } })
    expect(lone.quietly(0)).toEqual(['warning: Replica rank updated to #1, added 1000 milliseconds of delay.'])
    expect([lone.hear('auth-ack', 2), lone.quietly(delayMs + 999)].flat()).toEqual([])
    expect(lone.quietly(1)).toEqual([
      'sync',
      ...[1, 2, 3, 5, 6].map((node) => `auth-req to #${node}`),
      'warning: Starting a failover election for epoch 21.',
      'election-started 21',
    ])
    expect(lone.sent[0]!.header).toMatchObject({
      currentEpoch: 21n,
      configEpoch: 1n,
      messageFlags: 0,
      replicaOf: id(1),
    })
  })

  it.each([
    [200, 2000],
    [3000, 6000],
  ])('at a node timeout of %i ms takes votes for %i ms, and begins anew after twice that', (nodeTimeoutMs, limitMs) => {
    const votedAfter = (afterMs: number): LoneNode => {
      const lone = bereaved({ nodeTimeoutMs })
      lone.quietly(100)
      lone.quietly(untilElection(lone))
      lone.nowMs += afterMs
      for (const voter of [9, 2, 3]) lone.hear('auth-ack', voter)
      return lone
    }
    expect(votedAfter(limitMs).line(4)).toBe('10.0.0.4:7004@17004 myself,master - 21 0-1')
    const late = votedAfter(limitMs + 1)
    expect(late.quietly(limitMs - 1).join()).not.toContain('election-scheduled')
    expect(late.quietly(1).join()).toContain('election-scheduled')
    expect(late.core.view.election).toMatchObject({ sent: false, voters: new Set() })
  })

  it.each([
    [21_000, {}, true],
    [21_001, {}, false],
    [Infinity, { replicaValidityFactor: 0 }, true],
    [0, { replicaNoFailover: true }, false],
  ])('after %d ms without the primary, with %o, is planned: %s', (silenceMs, settings, isPlanned) => {
    const lone = bereaved(settings)
    lone.silenceMs = silenceMs
    expect(lone.quietly(100).length > 0).toBe(isPlanned)
  })

  it('is not held for a primary without slots', () => {
    expect(untilElection(new LoneNode(['1 master,fail', '2 myself,slave:1']))).toBe(-Infinity)
  })

  it('says what it waits for, once the failure is no longer fresh', () => {
    const lone = bereaved()
    lone.quietly(6000)
    const reasons = [0, 0, untilElection(lone), 1, 2000]
      .flatMap((ms) => lone.quietly(ms))
      .filter((sentence) => sentence.includes('unable'))
    expect(reasons).toEqual(
      [
        'Waiting the delay before I can start a new failover.',
        'Waiting for votes, but majority still not reached.',
        'Failover attempt expired.',
      ].map((text) => `warning: Currently unable to failover: ${text}`),
    )
  })
})

describe('a manual failover', () => {
  it('pauses the primary for its own replica only, pings it at each cron, and ends after five seconds', () => {
    const lone = sixNodes(1)
    expect([lone.hear('mfstart', 6), lone.hear('mfstart', 9), lone.hear('auth-req', 9)].flat()).toEqual([])
    expect(lone.hear('mfstart', 4)).toEqual([
      'ping to #4',
      `pause-writes ${lone.nowMs + 10_000}`,
      'warning: Manual failover requested by replica #4.',
      'manual-failover paused',
    ])
    expect([timeline(lone, 200), lone.sent[0]!.header.messageFlags]).toEqual([
      ['100 ping to #4', '200 ping to #4'],
      MFLAG_PAUSED,
    ])
    expect([lone.quietly(4800), lone.quietly(1)]).toEqual([
      [],
      ['resume-writes', 'warning: Manual failover timed out.', 'manual-failover timed-out'],
    ])
  })

  it('takes the first offset of our own paused primary, and asks for votes as soon as it is reached', () => {
    const lone = sixNodes(4)
    const header = { offset: 50n, messageFlags: MFLAG_PAUSED }
    expect(lone.hear('pong', 1, { header })).toEqual([])
    expect(lone.admin({ kind: 'failover', mode: 'plain' })).toEqual([
      'mfstart to #1',
      'manual-failover requested',
      'warning: Manual failover user request accepted.',
    ])
    expect([lone.hear('pong', 5, { header }), lone.hear('pong', 1), lone.core.manualFailoverPending]).toEqual([
      [],
      [],
      false,
    ])
    expect(lone.hear('pong', 1, { header })).toEqual([
      'warning: Received replication offset for paused master manual failover: 50',
    ])
    expect([lone.hear('pong', 1, { header: { ...header, offset: 0n } }), lone.core.manualFailoverPending]).toEqual([
      [],
      true,
    ])
    lone.offset = 50n
    lone.silenceMs = Infinity
    expect(lone.step({ kind: 'replication-progress' })).toEqual(
      expect.arrayContaining(['sync', 'manual-failover caught-up', 'election-scheduled 0 0', 'election-started 21']),
    )
    expect([lone.sent.at(-1)!.header.messageFlags, lone.core.manualFailoverPending]).toEqual([MFLAG_FORCEACK, false])
  })
})
