import { describe, expect, it } from 'vitest'
import type { PingMessage } from '../../../../src-main/engine/bus/message.ts'
import {
  FLAG_FAIL,
  FLAG_HANDSHAKE,
  FLAG_MYSELF,
  FLAG_NOADDR,
  FLAG_NOFAILOVER,
  FLAG_PFAIL,
  FLAG_PRIMARY,
} from '../../../../src-main/engine/cluster/flags.ts'
import { normalIp } from '../../../../src-main/engine/cluster/membership.ts'
import { about, id, LoneNode, sixNodes, slots } from './lone-node.ts'

const MEET = { kind: 'meet', ip: '10.0.0.9', port: 7009, busPort: 17009 } as const
const lastLink = (lone: LoneNode): number => lone.core.view.nextLinkId - 1
const pair = (settings = {}): LoneNode => new LoneNode(['1 myself,master 0', '2 master 1'], settings)

describe('the address of CLUSTER MEET', () => {
  it.each([
    '0.0.0.0',
    '255.255.255.255',
    '10.20.100.1',
    '::',
    '::1',
    'fe80::',
    '1:2:3:4:5:6:7:8',
    '1::3:4:5:6:7:8',
    '::ffff:110.20.30.40',
    '1:2:3:4:5:6:1.2.3.4',
  ])('may be %s', (ip) => {
    expect(normalIp(ip.toUpperCase())).toBe(ip)
  })

  it.each([
    '',
    'localhost',
    'abcd',
    '256.1.1.1',
    '1.01.1.1',
    '1.1.1',
    '1.1.1.1.1',
    ' 1.1.1.1',
    '1.1.1.1 ',
    '1:2:3:4:5:6:7',
    '1:2:3:4:5:6:7:8:9',
    '1::2:3:4:5:6:7:8',
    '1:2::3:4::5:6:7:8',
    '::12345',
    '1:::2',
    '::g',
    '::1.2',
    'x.::1',
    '::1.2.3.4x',
    '1:2:3:4:5:6:7:1.2.3.4',
  ])('may not be "%s"', (ip) => {
    expect(normalIp(ip)).toBeUndefined()
  })

  it.each([
    [0, false],
    [1, true],
    [65535, true],
    [65536, false],
    [1.5, false],
  ])('with port %d is accepted: %s', (port, isAccepted) => {
    for (const change of [{ port }, { busPort: port }])
      expect(pair().admin({ ...MEET, ...change })[0]).toMatch(isAccepted ? /^dial/ : /^ERR Invalid node address/)
  })
})

describe('a handshake', () => {
  it('begins once for each address', () => {
    const lone = pair()
    expect(lone.admin(MEET)).toEqual(['dial 10.0.0.9:17009', 'node-added #new 10.0.0.9 7009'])
    expect(lone.admin(MEET)).toEqual([])
    for (const other of [{ ip: '10.0.0.8' }, { port: 1 }, { busPort: 1 }, about(2)])
      expect(lone.admin({ ...MEET, ...other })).toHaveLength(2)
    expect(lone.core.nodesConf()).not.toContain('handshake')
  })

  it('ends with the first PONG, whose slots count at once, and the next cron tells everybody', () => {
    const lone = pair()
    lone.admin(MEET)
    const link = lastLink(lone)
    expect(lone.step({ kind: 'link-up', linkId: link, localIp: '10.0.0.1' })).toEqual(['meet to #new'])
    expect(
      lone.hear('pong', 9, { link, header: { slots: slots(9), configEpoch: 9n, flags: FLAG_PRIMARY | FLAG_MYSELF } }),
    ).toEqual([
      'debug: Handshake with node #9 completed.',
      'node-added #9 10.0.0.9 7009',
      'slot-map-changed',
      'slots-moved #9 1 9',
      'later: sync',
    ])
    expect(lone.line(9)).toBe('10.0.0.9:7009@17009 master - 9 9')
    expect(lone.node(9)).toMatchObject({
      flags: FLAG_PRIMARY,
      pongReceivedMs: lone.nowMs,
      link: { connected: true, inbound: false },
    })
    expect(lone.cron()).toEqual(['pong to #2', 'pong to #9'])
    expect((lone.sent[0] as PingMessage).gossip).toEqual([about(9, { pongReceivedSeconds: 1002 })])
    expect(lone.cron()).toEqual([])
  })

  it('with a node that is known already only updates its address', () => {
    const lone = pair()
    lone.admin(MEET)
    expect(lone.hear('pong', 2, { link: lastLink(lone) })).toEqual([
      'close outbound',
      'close outbound',
      'verbose: Handshake: we already know node #2, updating the address if needed.',
      'warning: Address updated for node #2, now 10.0.0.9:7002',
      'address-changed #2 10.0.0.9 7002',
      'later: save',
    ])
    lone.admin(MEET)
    lone.hear('pong', 1, { link: lastLink(lone) })
    expect([lone.core.view.nodes.size, lone.core.myself.ip]).toEqual([2, '10.0.0.1'])
  })

  it.each([
    [200, 1000],
    [3000, 3000],
  ])('with a node timeout of %i ms is given up after %i ms', (nodeTimeoutMs, limitMs) => {
    const lone = pair({ nodeTimeoutMs })
    lone.admin(MEET)
    for (let ms = 0; ms < limitMs; ms += 100) expect(lone.quietly(100)).toEqual([])
    expect(lone.quietly(100)).toEqual(['close outbound'])
  })

  it('is begun by a MEET of a stranger who can be dialled, and not by a PING', () => {
    const lone = pair()
    expect(lone.hear('ping', 9, { gossip: [about(8)] })).toEqual(['pong to a stranger'])
    expect(lone.hear('meet', 9, { header: { busPort: 0 } })).toEqual(['pong to a stranger'])
    expect(lone.hear('meet', 9, { link: lone.accept('') })).toEqual(['pong to a stranger'])
    expect(lone.hear('meet', 2, { link: lone.accept('10.0.0.2') })).toEqual(['pong to #2'])
    expect(lone.hear('meet', 9)).toEqual([
      'pong to a stranger',
      'dial 10.0.0.9:17009',
      'node-added #new 10.0.0.9 7009',
      'later: save',
    ])
    expect(lone.hear('meet', 9, { header: { busPort: 1 } })).toContain('dial 10.0.0.9:1')
    expect(lone.hear('meet', 9, { header: { announcedIp: '10.1.1.1' } })).toContain('dial 10.1.1.1:17009')
    expect(lone.hear('meet', 9, { header: { announcedIp: '10.0.0.2', busPort: 17002 } })).toContain(
      'dial 10.0.0.2:17002',
    )
    expect(lone.hear('meet', 9)).toEqual(['pong to a stranger'])
  })
})

describe('a node that is forgotten', () => {
  it('leaves no slot, open slot, report, link or replica that refers to it', () => {
    const lone = sixNodes(1)
    for (const [slot, peer] of [
      [0, 2],
      [1, 3],
    ] as const) {
      lone.admin({ kind: 'set-slot-migrating', slot, nodeId: id(peer) })
      lone.admin({ kind: 'set-slot-importing', slot: peer * 10, nodeId: id(peer) })
    }
    lone.hear('ping', 2, { link: lone.accept('10.0.0.2'), gossip: [about(3, { flags: FLAG_PFAIL })] })
    expect(lone.admin({ kind: 'forget', nodeId: id(2) })).toEqual([
      'sync',
      'close outbound',
      'close inbound',
      'slot-map-changed',
      'node-removed #2',
    ])
    expect([lone.line(1), lone.line(6)]).toEqual([
      '10.0.0.1:7001@17001 myself,master - 1 0-1 [1->-#3] [30-<-#3]',
      '10.0.0.6:7006@17006 slave - 0',
    ])
    expect([lone.node(3).failReports?.size, lone.core.view.size, lone.core.view.assignedSlots]).toEqual([0, 2, 4])
    lone.admin({ kind: 'forget', nodeId: id(5) })
    expect(lone.core.myself.replicas.map((replica) => replica.id)).toEqual([id(4)])
  })

  it.each([
    [5, 5000],
    [500, 60_000],
  ])('by a peer, for %i s, stays away for %i ms', (ttlSeconds, banMs) => {
    const lone = sixNodes(4)
    expect(
      lone.hear('pong', 2, {
        extensions: { forgotten: [1, 3, 4, 9].map((node) => ({ nodeId: id(node), ttlSeconds })) },
      }),
    ).toEqual(['close outbound', 'slot-map-changed', 'node-removed #3', 'later: save'])
    expect(lone.core.view.size).toBe(2)
    lone.nowMs += banMs
    lone.admin({ kind: 'forget', nodeId: id(5) })
    expect(lone.hear('pong', 2, { gossip: [about(3)] })).toEqual([])
    lone.nowMs++
    expect(lone.hear('pong', 2, { gossip: [about(3)] })).toEqual([
      'dial 10.0.0.3:17003',
      'node-added #3 10.0.0.3 7003',
      'later: sync',
    ])
    lone.admin({ kind: 'forget', nodeId: id(6) })
    expect([...lone.core.view.blacklist.keys()]).toEqual([id(5), id(6)])
  })
})

describe('addresses', () => {
  it.each([{ announcedIp: '10.9.9.9' }, { port: 8001 }, { busPort: 18001 }, { plainPort: 6001 }])(
    'follow a PING with %o, and so does replication',
    (header) => {
      const lone = sixNodes(4)
      const [ip, port] = [header.announcedIp ?? '10.0.0.1', header.port ?? 7001]
      const link = lone.accept('10.0.0.1')
      expect([
        lone.hear('ping', 1, { header }),
        lone.hear('pong', 1, { link, header }),
        lone.hear('ping', 1, { link }),
      ]).toEqual([['pong to #1'], [], ['pong to #1']])
      expect(lone.hear('ping', 1, { link, header })).toEqual([
        'pong to #1',
        'close outbound',
        `replicate-from #1 ${ip} ${port}`,
        `warning: Address updated for node #1, now ${ip}:${port}`,
        `address-changed #1 ${ip} ${port}`,
        'later: save',
      ])
      expect([lone.flags(1), lone.cron()]).toEqual(['master', [`dial ${ip}:${header.busPort ?? 17001}`]])
      expect(lone.hear('ping', 2, { link: lone.accept('10.0.0.2'), header }).join()).not.toContain('replicate-from')
      expect(lone.hear('ping', 3, { link: lone.accept('') })).toEqual(['pong to #3'])
    },
  )

  it('are dropped when another node answers there, until the node itself calls', () => {
    const lone = pair()
    expect(lone.hear('pong', 9, { link: lastLink(lone), header: { currentEpoch: 99n }, gossip: [about(8)] })).toEqual([
      'close outbound',
      'debug: PONG contains mismatching sender ID. About node #2, having flags 1',
      'later: save',
    ])
    expect([lone.line(2), lone.cron(), lone.core.view.currentEpoch]).toEqual([':0@0 master,noaddr - 2 1', [], 20n])
    expect(lone.core.describeNodes()).toContain(' disconnected 1')
    lone.hear('ping', 2)
    expect(lone.cron()).toEqual(['dial 10.0.0.2:17002'])
  })

  it.each([{ ip: '10.9.9.9' }, { port: 1 }, { busPort: 1 }])(
    'follow gossip of %o only if the sender reaches a node that we do not',
    (change) => {
      const lone = new LoneNode(['1 myself,master 0', '2 slave:1', '3 master,fail?', '4 master'])
      expect(
        lone.hear('pong', 2, {
          gossip: [
            about(3),
            about(4, change),
            about(3, { ...change, flags: FLAG_FAIL }),
            about(3, { ...change, flags: FLAG_NOADDR }),
          ],
        }),
      ).toEqual([])
      const moved = about(3, change)
      expect(lone.hear('pong', 2, { gossip: [moved] })).toEqual([
        'close outbound',
        `address-changed #3 ${moved.ip} ${moved.port}`,
      ])
      expect(lone.line(3)).toBe(`${moved.ip}:${moved.port}@${moved.busPort} master,fail? - 3`)
    },
  )

  it('of our own come from the configuration, else from a MEET, else from the first PING', () => {
    const lone = pair()
    const calledAt = (type: 'ping' | 'meet', localIp: string): string[] =>
      lone.hear(type, 9, { link: lone.accept('', localIp) }).slice(1)
    const configure = (changes: object): string[] =>
      lone.step({ kind: 'config', config: { ...lone.core.config, ...changes } })
    expect(
      [configure({}), calledAt('ping', '10.5.5.5'), calledAt('meet', ''), calledAt('meet', '10.0.0.1')].flat(),
    ).toEqual([])
    expect(calledAt('meet', '10.5.5.5')).toEqual([
      'warning: IP address for this node updated to 10.5.5.5',
      'later: save',
    ])
    expect(
      configure({
        announceIp: '10.6.6.6',
        announcePort: 1,
        announceBusPort: 2,
        announceHostname: 'one.example',
        replicaNoFailover: true,
      }),
    ).toEqual(['save'])
    expect([configure({}), calledAt('meet', '10.5.5.5'), lone.line(1)]).toEqual([
      [],
      [],
      '10.6.6.6:1@2,one.example myself,master,nofailover - 1 0',
    ])
    expect(lone.sent).toMatchObject([
      {
        header: { announcedIp: '10.6.6.6', port: 1, busPort: 2, state: 0, messageFlags: 0 },
        extensions: { hostname: 'one.example' },
      },
    ])
    configure({ announceIp: '', announceHostname: '', replicaNoFailover: false })
    calledAt('ping', '10.7.7.7')
    expect([lone.line(1), (lone.sent[0] as PingMessage).extensions]).toEqual(['10.7.7.7:1@2 myself,master - 1 0', {}])
  })
})

describe('what a peer says about itself', () => {
  it('holds until its next message: hostname and nofailover; its shard id stays', () => {
    const lone = sixNodes(1)
    expect(lone.core.shardId(lone.node(6))).toBe(id(2))
    lone.hear('pong', 2, {
      header: { flags: FLAG_NOFAILOVER | FLAG_FAIL },
      extensions: { hostname: 'two.example', shardId: id(77) },
    })
    expect(lone.line(2)).toBe('10.0.0.2:7002@17002,two.example master,nofailover - 2 20-21')
    lone.hear('pong', 2, { header: { flags: FLAG_PRIMARY } })
    expect([lone.line(2), lone.core.shardId(lone.node(6))]).toEqual(['10.0.0.2:7002@17002 master - 2 20-21', id(77)])
  })

  it('raises epochs and never lowers them', () => {
    const lone = pair()
    expect(lone.hear('pong', 2, { header: { currentEpoch: 30n, configEpoch: 25n } })).toEqual(['later: sync'])
    expect(lone.hear('pong', 2, { header: { currentEpoch: 29n, configEpoch: 24n } })).toEqual([])
    expect(lone.hear('ping', 1, { header: { currentEpoch: 99n, replicaOf: id(2) } })).toEqual(['pong to a stranger'])
    expect([lone.core.view.currentEpoch, lone.node(2).configEpoch]).toEqual([30n, 25n])
  })
})

describe('links', () => {
  it('from a peer replace its older one, and end when somebody else speaks on them', () => {
    const lone = pair()
    const [first, second] = [lone.accept('10.0.0.2'), lone.accept('10.0.0.2')]
    lone.hear('ping', 2, { link: first })
    expect(lone.hear('ping', 2, { link: second })).toEqual(['close inbound', 'pong to #2'])
    expect(lone.hear('ping', 2, { link: first })).toEqual([])
    expect(lone.hear('ping', 9, { link: second })).toEqual(['close inbound'])
    expect([lone.node(2).inboundLink, lone.node(2).link?.id]).toEqual([undefined, 1])
  })

  it.each([
    ['refused', true, 0],
    ['ended', false, 0],
    ['buffer-limit', false, 1],
  ] as const)('that are %s count as an unanswered ping: %s', (why, isPinged, overLimit) => {
    const lone = pair()
    const downMs = lone.nowMs
    for (const linkId of [1, 1]) lone.step({ kind: 'link-down', linkId, why })
    expect([
      lone.step({ kind: 'link-up', linkId: 1, localIp: '' }),
      lone.cron(),
      lone.core.view.linksOverBufferLimit,
    ]).toEqual([[], ['dial 10.0.0.2:17002'], overLimit])
    expect(lone.step({ kind: 'link-up', linkId: 2, localIp: '' })).toEqual(['ping to #2'])
    lone.nowMs += 50
    lone.step({ kind: 'link-down', linkId: 2, why })
    expect(lone.node(2).pingSentMs).toBe(isPinged ? downMs : downMs + 100)
  })

  it.each([
    ['10.0.0.9', '10.0.0.9'],
    ['', 'a peer'],
  ])('from "%s" that bring rubbish are named in the log', (ip, name) => {
    const lone = pair()
    expect(lone.step({ kind: 'packet', linkId: lone.accept(ip), bytes: 'rubbish' })).toEqual([
      expect.stringMatching(`^warning: Received an invalid message from ${name} `),
      expect.stringMatching(/^packet-rejected -1 \S/),
    ])
    expect([lone.core.view.packetsRejected, lone.core.view.counts.received.size]).toEqual([1, 0])
  })
})

describe('gossip', () => {
  const crowd = (size: number, ...more: string[]): LoneNode =>
    new LoneNode([
      '1 myself,master 0',
      ...Array.from({ length: size - 1 }, (_, index) => `${index + 2} master`),
      ...more,
    ])
  const toldAbout = (lone: LoneNode, link?: number): number[] => (
    lone.hear('ping', 2, link === undefined ? {} : { link }),
    (lone.sent[0] as PingMessage).gossip.map(({ nodeId }) => Number(nodeId))
  )

  it.each([
    [2, 0],
    [20, 3],
    [79, 7],
    [520, 50],
  ])('among %i nodes tells about %i others, each once', (size, count) => {
    const told = toldAbout(crowd(size))
    expect([told.length, new Set(told).size, told.includes(1)]).toEqual([count, count, false])
  })

  it('tells more during the first second of a link', () => {
    const lone = crowd(79)
    const link = lone.accept('10.0.0.2')
    expect([999, 1].map((ms) => ((lone.nowMs += ms), toldAbout(lone, link).length))).toEqual([32, 7])
  })

  it('names every suspect once, and nobody who has no address or has neither link nor slots', () => {
    const lone = crowd(3, '4 master,fail?', '5 master,noaddr 5', '6 master,fail?,noaddr', '7 master', '8 master 8')
    for (const node of [7, 8]) lone.step({ kind: 'link-down', linkId: lone.node(node).link!.id, why: 'refused' })
    const told = Array.from({ length: 20 }, () => toldAbout(lone)).flat()
    expect([new Set(told), told.filter((node) => node === 4).length]).toEqual([new Set([2, 3, 4, 8]), 20])
  })

  it('names a newcomer first, for a second', () => {
    const lone = crowd(79)
    lone.admin(MEET)
    lone.hear('pong', 99, { link: lastLink(lone) })
    lone.nowMs += 1000
    const told = toldAbout(lone)
    expect([told[0], told.length]).toEqual([99, 8])
    lone.nowMs++
    expect([toldAbout(lone).length, lone.core.view.newcomers.size]).toEqual([8, 0])
  })

  it('adds nodes that have an address, without flags that only we may set', () => {
    const lone = pair()
    expect(lone.hear('pong', 2, { gossip: [about(7, { flags: FLAG_NOADDR }), about(8, { ip: '' })] })).toEqual([])
    lone.hear('pong', 2, {
      gossip: [about(8), about(9, { flags: FLAG_PRIMARY | FLAG_PFAIL | FLAG_MYSELF | FLAG_HANDSHAKE })],
    })
    expect([lone.flags(9), [...lone.core.view.suspects].map((node) => node.id)]).toEqual(['master,fail?', [id(9)]])
  })

  it('saves a ping if its pong time is newer, not in the future, and nobody doubts the node', () => {
    const lone = sixNodes(1)
    const pongAfter = (node: number, pongReceivedSeconds: number, flags = FLAG_PRIMARY): number => (
      lone.hear('pong', 6, { gossip: [about(node, { pongReceivedSeconds, flags })] }),
      lone.node(node).pongReceivedMs / 1000
    )
    lone.nowMs += 500
    lone.hear('pong', 2, { gossip: [about(4, { flags: FLAG_PFAIL })] })
    lone.step({ kind: 'link-up', linkId: lone.node(5).link!.id, localIp: '' })
    expect([
      pongAfter(3, 1001),
      pongAfter(3, 1004),
      pongAfter(3, 1003, FLAG_PFAIL),
      pongAfter(4, 1003),
      pongAfter(5, 1003),
      pongAfter(3, 1003),
    ]).toEqual([1002, 1002, 1002, 1002, 1002, 1003])
  })
})
