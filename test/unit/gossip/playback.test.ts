import { describe, expect, it } from 'vitest'
import type { GossipSnapshot, PacketDetails } from '../../../src-main/gossip/gossip-data.ts'
import { NEWS_OF_A_KIND } from '../../../src-main/gossip/news-board.ts'
import { scenarioFor } from '../../../src-main/gossip/wanted-scenario.ts'
import { runSimulation } from '../../tools/sim/simulate.ts'
import { Played, sixNodes } from './played.ts'
import { byTier } from '../../tools/support/tier.ts'

const packetCount = ({ totals }: GossipSnapshot): number => totals.reduce((sum, { packets }) => sum + packets, 0)
const valuesOf = (packet: PacketDetails | null): Record<string, string> =>
  Object.fromEntries(packet!.fields.map(({ name, value, node }) => [name, node ?? value]))

describe('a primary is killed and comes back', () => {
  const played = new Played(sixNodes([{}]))

  it('each node suspects it on its own, a node timeout after its death at the earliest', () => {
    const [suspected, ...later] = played.spreads('suspected')
    expect([suspected!.about, later]).toEqual(['n0', []])
    expect(suspected!.firstMs).toBeGreaterThan(played.look().playback!.formedMs! + 1000 + 2000)
    for (const learner of suspected!.learners) expect(learner).toMatchObject({ way: 'timeout', from: undefined })
  })

  it('one node counts a majority, and the others hear FAIL from a node that knew it before', () => {
    const [failed] = played.spreads('failed')
    expect(failed).toMatchObject({ about: 'n0', known: 5, audience: 5, unaware: [] })
    expect(failed!.learners[0]).toMatchObject({ way: 'quorum', afterMs: 0 })
    const told = played.spread(failed!.newsId).learners.filter(({ way }) => way === 'told')
    expect(told.length).toBeGreaterThan(0)
    for (const { node, from, by, afterMs, packetId } of told) {
      expect(by).toBe('fail')
      expect(failed!.learners.find((learner) => learner.node === from)!.afterMs).toBeLessThan(afterMs)
      expect(played.packet(packetId!)).toMatchObject({
        type: 'fail',
        from,
        to: node,
        about: 'n0',
        sizeBytes: 2296,
        atMs: failed!.firstMs + afterMs,
      })
    }
  })

  it('the replica wins the election and tells all with its slots; the old primary learns it when it is back', () => {
    const [promoted] = played.spreads('promoted')
    const [first, second] = promoted!.learners
    expect([promoted!.about, first]).toEqual([
      'n3',
      expect.objectContaining({ node: 'n3', way: 'elected', by: 'auth-ack' }),
    ])
    expect(second).toMatchObject({ way: 'told', from: 'n3', by: 'pong' })
    expect(valuesOf(played.packet(second!.packetId!))).toMatchObject({
      sig: 'RCmb',
      type: '1',
      sender: 'n3',
      myslots: '0-5460',
      slaveof: '',
      flags: 'myself,master',
      configEpoch: '7',
      cport: '17000',
    })
    expect(promoted!.learners.at(-1)).toMatchObject({
      node: 'n0',
      afterMs: expect.toSatisfy((afterMs: number) => afterMs > 1000),
    })
    expect(played.spreads('follows').at(-1)).toMatchObject({ about: 'n0', primary: 'n3', known: 6 })
  })

  it('tells of each node once that it has joined, never under the id of its handshake', () => {
    expect(
      played
        .spreads('joined')
        .map(({ about, known }) => `${about} ${known}`)
        .sort(),
    ).toEqual(['n0 5', 'n1 5', 'n2 5', 'n3 5', 'n4 5', 'n5 5'])
  })

  it('keeps the rare packets among many heartbeats', () => {
    const { packets, totals } = played.look({ packets: 'auth-ack' })
    expect(packets!.map(({ from, to, epoch }) => `${from} ${to} ${epoch}`).sort()).toEqual(['n1 n3 7', 'n2 n3 7'])
    expect(totals.find(({ type }) => type === 'ping')!.packets).toBeGreaterThan(
      played.look({ packets: 'ping' }).packets!.length,
    )
  })

  it('still has the packets of a list that is held', () => {
    const { packetId } = played.look({ packets: 'meet' }).packets!.at(-1)!
    for (let count = 0; count < 3; count++) expect(played.look({ packets: 'held' }).packets).toBeUndefined()
    expect(played.packet(packetId)).toMatchObject({ type: 'meet', to: 'n0' })
    expect(played.packet(-1)).toBeNull()
  })
})

it('a node that fails twice makes news twice', () => {
  const played = new Played(
    sixNodes([
      { nodes: [4], forMs: 6000 },
      { nodes: [4], atMs: 12_000, forMs: 6000 },
    ]),
  )
  for (const kind of ['failed', 'back'] as const)
    expect(played.spreads(kind).map(({ about, known }) => `${about} ${known}`)).toEqual(['n4 5', 'n4 5'])
})

it('says why garbage is rejected, and which fault found nothing to do', () => {
  const played = new Played(
    sixNodes([
      { kind: 'garbage', amount: 3 },
      { nodes: [5], atMs: 2000, forMs: 300 },
      { nodes: [5], atMs: 2100, forMs: 300 },
    ]),
  )
  const rejections = played.look().totals.flatMap(({ type }) =>
    played
      .look({ packets: type })
      .packets!.filter(({ from }) => from === undefined)
      .map(({ packetId }) => played.packet(packetId)!.rejection),
  )
  expect(rejections).toContain('sender-id: the sender has no valid id')
  expect(played.look().playback).toMatchObject({ phase: 'over', idleFaults: [2], problem: undefined })
})

it('a seed plays the run that the tests of the simulator check', () => {
  const won: number[] = []
  runSimulation({ seed: 2, onLine: (line) => /election won/.test(line) && won.push(Number(line.split(' ')[0])) })
  const elected = new Played(scenarioFor({ from: 'seed', seed: 2 }))
    .spreads('promoted')
    .filter(({ learners }) => learners[0]!.way === 'elected')
  expect(elected.length).toBeGreaterThan(0)
  expect(Math.round(elected[0]!.firstMs)).toBe(won[0])
})

describe('steering', () => {
  it('steps by one packet, by a tick and to the next news, and changes nothing in the run', () => {
    const seen: GossipSnapshot[] = []
    const stepped = new Played(
      sixNodes([{}]),
      function* (played) {
        for (const to of ['packet', 'packet', ...Array.from({ length: 18 }, () => 'tick' as const), 'news'] as const) {
          played.steer({ do: 'step', to })
          yield
          seen.push(played.look())
        }
      },
      { isPaused: true },
    )
    expect(seen.slice(0, 2).map(packetCount)).toEqual([1, 2])
    expect(seen[0]!.packets![0]!.type).toBe('meet')
    expect(seen[3]!.nowMs - seen[2]!.nowMs).toBeCloseTo(100)
    expect(seen.at(-1)!.news[0]).toMatchObject({ kind: 'suspected', known: 1, firstMs: seen.at(-1)!.nowMs })
    expect(seen.map(({ playback }) => playback!.motion)).toEqual(seen.map(() => 'paused'))
    const straight = new Played(sixNodes([{}])).look()
    expect([stepped.look().totals, stepped.look().traffic]).toEqual([straight.totals, straight.traffic])
  })

  it.each([0.1, 5])('plays at %f times real time once the cluster is formed', (speed) => {
    const played = new Played(sixNodes([]), undefined, { speed })
    const { nowMs, playback } = played.look()
    expect(played.realMs / ((nowMs - playback!.formedMs!) / speed)).toBeCloseTo(1, 1)
  })
})

describe('traffic', () => {
  it.each([
    [6, 2000],
    [byTier(40, 60), 15_000],
  ])(
    'of %i calm nodes lies between the least and the formula, with packets of the predicted size',
    (nodes, nodeTimeoutMs) => {
      const { measured, predicted } = new Played(
        scenarioFor({ from: 'large', nodes, kill: 0, nodeTimeoutMs, seed: 1 }),
      ).look().traffic
      expect(measured!.bytesPerS).toBeLessThan(predicted!.bytesPerS)
      expect(measured!.bytesPerS).toBeGreaterThan(0.95 * predicted!.leastBytesPerS)
      expect(measured!.packetBytes / predicted!.packetBytes).toBeCloseTo(1, 1)
    },
  )

  it('adds up to the totals, and only the last two minutes are kept', () => {
    const { traffic, totals } = new Played(sixNodes([{}])).look()
    const ofSeconds = traffic.seconds.reduce(
      (sum, { heartbeatBytes, otherBytes }) => sum + heartbeatBytes + otherBytes,
      0,
    )
    const unfinished = totals.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0) - ofSeconds
    expect(unfinished).toSatisfy((sizeBytes: number) => sizeBytes >= 0 && sizeBytes < 2 * traffic.measured!.bytesPerS)
    expect(
      new Played(sixNodes([], { faultPhaseMs: 150_000, clients: 0, nodeTimeoutMs: 15_000 })).look().traffic.seconds,
    ).toHaveLength(120)
  })
})

it('keeps the newest news of a kind, and counts all', () => {
  const flaps = Array.from({ length: NEWS_OF_A_KIND + 5 }, (_, at) => ({ nodes: [5], atMs: at * 1000, forMs: 700 }))
  const { news, newsCounts } = new Played(sixNodes(flaps, { nodeTimeoutMs: 300, clients: 0 })).look({
    news: 'suspected',
  })
  expect(news).toHaveLength(NEWS_OF_A_KIND)
  expect(newsCounts.suspected).toBeGreaterThanOrEqual(flaps.length)
  expect(news[0]!.firstMs).toBeGreaterThan(flaps.at(-1)!.atMs)
})
