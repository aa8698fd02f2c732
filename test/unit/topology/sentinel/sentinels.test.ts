import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { LatestAnswers } from '../../../../src-main/topology/latest-answers.ts'
import { idOfAddress } from '../../../../src-main/topology/replication/plain-line.ts'
import { PrimaryFinder, type PrimaryFinderOptions } from '../../../../src-main/topology/sentinel/primary-finder.ts'
import { SentinelWatch } from '../../../../src-main/topology/sentinel/sentinel-watch.ts'
import { Subscriptions, type PublishedMessage } from '../../../../src-main/topology/subscriptions.ts'
import type { SentinelNote } from '../../../../src-main/topology/topology-change.ts'
import { NodePool } from '../../../../src-main/client/node-pool.ts'
import { MemoryNodes, nodeAt, OK, type Said } from '../../client/memory-nodes.ts'
import { stopWatches, watchOf } from '../watched-nodes.ts'
import { answerTo, HOST, primaryRow, row, SENTINELS } from './shop-sentinels.ts'

const NOW = 1_000_000
const HELLO = '__sentinel__:hello'

let nodes: MemoryNodes
let said: Record<string, Said>

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'Date'], now: NOW })
  said = {}
  nodes = new MemoryNodes((words, port) => answerTo(words, port, said))
})

afterEach(() => {
  stopWatches()
  vi.useRealTimers()
})

/** Lets time pass, and everything arrive that is on its way. */
async function pass(ms = 0): Promise<void> {
  await vi.advanceTimersByTimeAsync(ms)
  for (let turn = 0; turn < 10; turn++) await new Promise(setImmediate)
}

const subscribed = (): string[] => nodes.heard.filter((line) => /subscribe/i.test(line))

function publish(port: number, channel: string, text: string): Promise<void> {
  nodes.tell(port, ['pmessage', '*', channel, text], /^PSUBSCRIBE/)
  return pass()
}

function openConnections(): NodePool {
  const connections = new NodePool({ path: nodes.path(), credentials: undefined, commandTimeoutMs: 2000 })
  onTestFinished(() => connections.close())
  return connections
}

function sentinelWatch(notes: SentinelNote[] = []): SentinelWatch {
  const watch = new SentinelWatch({ connections: openConnections(), onSentinelEvent: (note) => void notes.push(note) })
  onTestFinished(() => watch.close())
  return watch
}

function finderOf(own: Partial<PrimaryFinderOptions> = {}): PrimaryFinder {
  const finder = new PrimaryFinder({ name: 'shop', sentinels: [nodeAt(11)], path: nodes.path(), ...own })
  onTestFinished(() => finder.close())
  return finder
}

const LOCAL = [{ host: '127.0.0.1', port: 11 }]
const localFinder = (): PrimaryFinder => finderOf({ sentinels: LOCAL, path: nodes.path({ seeds: LOCAL }) })

describe('asking sentinels for the primary', () => {
  it('logs in, and leaves no connection open', async () => {
    said['AUTH secret'] = OK
    expect(await finderOf({ credentials: { password: 'secret' } }).find()).toEqual(nodeAt(1))
    await pass()
    expect([nodes.heard[0], nodes.openCount]).toEqual(['11 AUTH secret', 0])
  })

  it('learns of the other sentinels, and begins with the one that answered last', async () => {
    said['11 SENTINEL SENTINELS shop'] = ['odd', row(0), row(11), ['name', 'x', 'port', '12', 'ip', HOST]]
    const finder = finderOf()
    await finder.find()
    nodes.down.add(11)
    await finder.find()
    await finder.find()
    expect(nodes.dials).toEqual([11, 12, 11, 12, 11, 13, 12, 11, 13])
  })

  it.each<[Said, string, string]>([
    [{ wire: '*-1\r\n' }, 'refused', 'this sentinel watches no primary named shop'],
    [{ error: "ERR unknown command 'SENTINEL'" }, 'refused', 'it is no sentinel'],
    [{ error: 'ERR busy' }, 'refused', 'ERR busy'],
    [{ error: 'NOAUTH no' }, 'no-auth', 'NOAUTH no'],
  ])('says why there is none: %j', async (answer, reason, detail) => {
    said = { 'SENTINEL GET-MASTER-ADDR-BY-NAME shop': answer, 'SENTINEL SENTINELS shop': answer }
    await expect(finderOf().find()).rejects.toMatchObject({ reason, detail, address: nodeAt(11) })
  })

  it('takes neither a primary nor a sentinel on a machine that the user never named', async () => {
    const finder = localFinder()
    await expect(finder.find()).rejects.toMatchObject({
      reason: 'foreign',
      address: nodeAt(1),
      detail: expect.stringContaining('another machine'),
    })
    nodes.down.add(11)
    await expect(finder.find()).rejects.toMatchObject({ reason: 'unreachable' })
    expect(nodes.dials).toEqual([11, 11])
  })
})

describe('waiting for a failover', () => {
  const NAMED = 'SENTINEL GET-MASTER-ADDR-BY-NAME shop'

  it('tells each new primary once, also while one sentinel is down', async () => {
    const [told, finder] = [[], finderOf({ sentinels: [nodeAt(11), nodeAt(12)] })]
    finder.onSwitch(({ port }) => told.push(port))
    await finder.find()
    await pass(1000)
    nodes.down.add(11)
    await nodes.hangUp(11)
    said[`12 ${NAMED}`] = [HOST, '2']
    for (let count = 0; count < 8; count++) await pass(250)
    expect(told).toEqual([1, 2])
  })

  it.each([0, 250, 1000])('ends for good when it is closed after %i ms', async (afterMs) => {
    const finder = finderOf()
    finder.onSwitch(() => undefined)
    await finder.find()
    await pass(afterMs)
    finder.close()
    await pass()
    const dialCount = nodes.dials.length
    await pass(5000)
    expect([nodes.dials.length, nodes.openCount]).toEqual([dialCount, 0])
  })
})

const CALM = {
  primary: `${HOST}:1`,
  isSuspected: false,
  isDown: false,
  isFailingOver: false,
  configEpoch: 3,
  othersKnown: 2,
  agreeingIds: [],
}
const HEALTHY = { isSuspected: false, isDown: false, isConnected: true }
const look = (watch = sentinelWatch()) => watch.look(nodeAt(11), [])
const silent = (port: number) => ({
  sentinelId: `id${port}`,
  ...nodeAt(port),
  reason: expect.stringContaining(`No server answers at ${HOST}:${port}`),
  trouble: { kind: 'unreachable', at: `${HOST}:${port}`, detail: 'Connection refused' },
})

describe('what sentinels believe', () => {
  it('is asked of all of them, starting from any', async () => {
    expect(await sentinelWatch().look(nodeAt(12), [])).toEqual({
      groups: [
        {
          name: 'shop',
          primaryId: idOfAddress(nodeAt(1)),
          quorum: 2,
          downAfterMs: 5000,
          failoverTimeoutMs: 60_000,
          sentinels: SENTINELS.map((port) => ({ sentinelId: `id${port}`, ...nodeAt(port), opinion: CALM })),
        },
      ],
      watched: [
        { address: nodeAt(1), runId: 'id1', ...HEALTHY },
        { address: nodeAt(2), runId: 'id2', primary: nodeAt(1), ...HEALTHY },
      ],
    })
  })

  it('has a server down as soon as one of them says so, and tells who agrees', async () => {
    said['12 SENTINEL MASTERS'] = [primaryRow(1, { flags: 's_down,o_down,master,failover_in_progress' })]
    said['12 SENTINEL SENTINELS shop'] = [row(11), row(13, { flags: 'sentinel,master_down' })]
    said['SENTINEL SLAVES shop'] = [row(2, { flags: 'slave,disconnected' }), row(0)]
    const { groups, watched } = await look()
    expect(groups[0]!.sentinels.map(({ opinion }) => opinion)).toEqual([
      CALM,
      { ...CALM, isSuspected: true, isDown: true, isFailingOver: true, agreeingIds: ['id13'] },
      CALM,
    ])
    expect(watched).toMatchObject([
      { isSuspected: true, isDown: true },
      { ...HEALTHY, isConnected: false },
    ])
  })

  it('follows the first one with the newest configuration', async () => {
    said['12 SENTINEL MASTERS'] = [primaryRow(2, { 'config-epoch': '4' })]
    said['13 SENTINEL MASTERS'] = [primaryRow(3, { 'config-epoch': '4' })]
    expect((await look()).groups).toMatchObject([{ primaryId: idOfAddress(nodeAt(2)) }])
  })

  it('has 0 for what is no number, and no group without a name or an address', async () => {
    said['SENTINEL MASTERS'] = [
      primaryRow(1, { quorum: '-2', 'down-after-milliseconds': '5s', 'failover-timeout': '1'.repeat(16) }),
      primaryRow(0, { name: 'blog' }),
      row(5),
    ]
    expect((await look()).groups).toMatchObject([{ name: 'shop', quorum: 0, downAfterMs: 0, failoverTimeoutMs: 0 }])
  })

  it('is read for 256 names at most', async () => {
    said['SENTINEL MASTERS'] = Array.from({ length: 257 }, (_, i) => primaryRow(1, { name: `shop${i}` }))
    expect((await look()).groups).toHaveLength(256)
  })
})

describe('the sentinels of a group', () => {
  it('stay when they fall silent, each with its reason', async () => {
    const watch = sentinelWatch()
    nodes.down.add(13)
    expect((await look(watch)).groups[0]!.sentinels).toMatchObject([{ opinion: CALM }, { opinion: CALM }, silent(13)])
    nodes.down.add(11).add(12)
    for (const port of SENTINELS) await nodes.hangUp(port)
    const { groups, watched } = await look(watch)
    expect([groups[0]!.name, groups[0]!.sentinels, watched]).toEqual(['shop', SENTINELS.map(silent), []])
  })

  it('appear once, at the address that the others use, by host and then by port', async () => {
    said['SENTINEL SENTINELS shop'] = [
      row(14, { ip: 'a.invalid' }),
      row(11, { ip: 'b.invalid' }),
      row(12, { ip: 'c.invalid' }),
      row(13, { ip: 'a.invalid' }),
      row(0),
    ]
    const watch = sentinelWatch()
    await look(watch)
    expect(watch.addresses.map(({ host, port }) => `${host}:${port}`)).toEqual([
      'a.invalid:13',
      'a.invalid:14',
      'b.invalid:11',
      'c.invalid:12',
    ])
  })

  it('have the id that others tell where they cannot tell their own, or none', async () => {
    said = {
      'SENTINEL MYID': { error: 'ERR Unknown sentinel subcommand' },
      'SENTINEL SENTINELS shop': [['ip', HOST, 'port', '12'], row(13)],
    }
    expect((await look()).groups[0]!.sentinels.map(({ port, sentinelId }) => [port, sentinelId])).toEqual([
      [11, ''],
      [12, ''],
      [13, 'id13'],
    ])
  })

  it('are not asked again once they are silent and nobody names them', async () => {
    const watch = sentinelWatch()
    nodes.down.add(13)
    await look(watch)
    said['SENTINEL SENTINELS shop'] = []
    await look(watch)
    nodes.dials.length = 0
    await look(watch)
    expect([nodes.dials, watch.addresses]).toEqual([[], [nodeAt(11), nodeAt(12)]])
  })

  it('are asked up to 64, however many are named', async () => {
    const ports = Array.from({ length: 66 }, (_, i) => 100 + i)
    for (const port of ports) nodes.down.add(port)
    said['SENTINEL SENTINELS shop'] = ports.map((port) => row(port))
    expect((await look()).groups[0]!.sentinels.at(-1)).toEqual({ sentinelId: 'id165', ...nodeAt(165) })
    expect(nodes.dials).toEqual([11, ...ports.slice(0, 64)])
  })
})

describe('listening to sentinels', () => {
  it('finds them by their hello at a server, and leaves out what else they watch', async () => {
    said['SENTINEL MASTERS'] = [primaryRow(5, { name: 'blog' }), primaryRow(1)]
    const watch = sentinelWatch()
    watch.listen(nodeAt(2))
    await pass()
    for (const text of ['odd', `${HOST},12,id12,0,shop,${HOST},1,3`]) await publish(2, HELLO, text)
    nodes.down.add(12)
    expect((await watch.look(undefined, [nodeAt(2)])).groups).toEqual([])
    nodes.down.clear()
    expect((await watch.look(undefined, [nodeAt(2)])).groups).toMatchObject([
      { name: 'shop', sentinels: { length: 3 } },
    ])
    expect(subscribed()).toEqual([`2 PSUBSCRIBE ${HELLO}`])
  })

  it('tells their events but for routine, and votes by address', async () => {
    const notes: SentinelNote[] = []
    const watch = sentinelWatch(notes)
    await look(watch)
    watch.listen(nodeAt(11))
    await pass()
    await publish(12, '+role-change', 'master shop h 1')
    await publish(12, '+vote-for-leader', 'id13 4')
    await publish(11, '+vote-for-leader', 'stranger 4')
    expect(subscribed()).toEqual(SENTINELS.map((port) => `${port} PSUBSCRIBE *`))
    expect(notes).toMatchObject([
      { kind: 'sentinel', atMs: NOW, sentinel: `${HOST}:12`, event: { leader: `${HOST}:13` } },
      { sentinel: `${HOST}:11`, event: { leader: 'stranger' } },
    ])
  })
})

describe('subscriptions', () => {
  let messages: PublishedMessage[]
  let subscriptions: Subscriptions
  const listenTo = (...ports: number[]): Promise<void> => {
    subscriptions.listenTo(ports.map(nodeAt))
    return pass()
  }

  beforeEach(() => {
    messages = []
    subscriptions = new Subscriptions(openConnections(), '*', (message) => void messages.push(message))
    return () => subscriptions.close()
  })

  it('have one connection to each wanted server, and none to others', async () => {
    await Promise.all([listenTo(1, 2), listenTo(1, 2)])
    await listenTo(2)
    await publish(2, 'news', 'text')
    expect([nodes.dials, nodes.openCount, messages]).toEqual([
      [1, 2],
      1,
      [{ from: nodeAt(2), channel: 'news', text: 'text' }],
    ])
  })

  it('are tried again where a server was down or hung up, but not where it forbids them', async () => {
    nodes.down.add(1)
    said['3 PSUBSCRIBE *'] = { error: 'NOPERM no' }
    await listenTo(1, 2, 3)
    await nodes.hangUp(2)
    await listenTo(1, 2, 3)
    expect(nodes.dials).toEqual([1, 2, 3, 1, 2])
  })

  it('close also what is still being opened', async () => {
    await listenTo(1)
    const opening = listenTo(1, 2)
    subscriptions.close()
    await opening
    expect([nodes.openCount, subscribed()]).toEqual([0, ['1 PSUBSCRIBE *']])
  })
})

describe('a watch of servers with sentinels', () => {
  it('makes one entry of each burst of events, and looks again at once', async () => {
    const onChange = vi.fn()
    const watch = watchOf(nodes, { seed: nodeAt(11), allowStandalone: true, onChange })
    await watch.start()
    expect(subscribed()).toEqual([])
    await pass(2000)
    nodes.heard.length = 0
    for (const [channel, thenMs] of [
      ['+sdown', 49],
      ['+odown', 1],
      ['+try-failover', 50],
    ] as const) {
      await publish(12, channel, 'master shop h 1')
      await pass(thenMs)
    }
    expect(watch.history.since(0).entries).toMatchObject([
      { atMs: NOW + 2000, changes: [{ event: { name: '+sdown' } }, { event: { name: '+odown' } }] },
      { atMs: NOW + 2050, changes: [{ event: { name: '+try-failover' } }] },
    ])
    expect([onChange.mock.calls.length, nodes.heard.includes('1 DBSIZE')]).toEqual([3, true])
  })

  it('goes on at another sentinel when its own is gone', async () => {
    const watch = watchOf(nodes, { seed: nodeAt(11), allowStandalone: true })
    await watch.refresh()
    nodes.down.add(11)
    await nodes.hangUp(11)
    expect(await watch.refresh()).toMatchObject({ kind: 'sentinel', viewOf: `${HOST}:12` })
  })

  it('finds the sentinels of a lone server, and closes all connections when it stops', async () => {
    said = { '1 INFO': 'role:master', 'SENTINEL SLAVES shop': [] }
    const watch = watchOf(nodes, { allowStandalone: true })
    expect(await watch.start()).toMatchObject({ kind: 'standalone', sentinelGroups: undefined })
    await pass(2000)
    await publish(1, HELLO, `${HOST},12,id12,0,shop,${HOST},1,3`)
    expect(await watch.refresh()).toMatchObject({ kind: 'replication', sentinelGroups: [{ name: 'shop' }] })
    await pass()
    watch.stop()
    await pass()
    expect(nodes.openCount).toBe(0)
  })

  it('keeps two servers in one shard while both believe to be its primary', async () => {
    said = { '1 INFO': 'role:master', '2 INFO': 'role:master' }
    expect((await watchOf(nodes, { seed: nodeAt(11), allowStandalone: true }).refresh()).shards).toMatchObject([
      { primaryId: idOfAddress(nodeAt(1)), replicaIds: [idOfAddress(nodeAt(2))] },
    ])
  })

  it.each([
    ['s_down,disconnected', 'ok', 'pfail', 'suspected'],
    ['s_down,o_down', 'fail', 'fail', 'down'],
  ])(
    'shows their word %s of one of two primaries, and its own reason if it has one',
    async (flags, state, health, kind) => {
      said = { 'SENTINEL MASTERS': [primaryRow(1), primaryRow(3, { name: 'blog', flags })], '3 INFO': 'role:master' }
      const seen = () => watchOf(nodes, { seed: nodeAt(11), allowStandalone: true }).refresh()
      expect(await seen()).toMatchObject({ state, nodes: [{}, {}, { health, trouble: { kind } }] })
      nodes.down.add(3)
      expect((await seen()).nodes[2]).toMatchObject({ health, trouble: { kind: 'unreachable' } })
    },
  )
})

describe('a watch of replication', () => {
  it('is let in by a sentinel that needs no password although its servers do', async () => {
    said = {
      'AUTH secret': { error: 'ERR Client sent AUTH, but no password is set' },
      '11 INFO server': 'server_mode:sentinel',
      '1 INFO server': 'redis_mode:standalone',
    }
    const seen = (port: number) =>
      watchOf(nodes, { seed: nodeAt(port), allowStandalone: true, credentials: { password: 'secret' } }).refresh()
    expect((await seen(11)).kind).toBe('sentinel')
    await expect(seen(1)).rejects.toMatchObject({ reason: 'wrong-password' })
  })

  it('finds the replicas for a user who may not run INFO', async () => {
    said = {
      INFO: { error: 'NOPERM no' },
      '1 ROLE': ['master', 5, [[HOST, '2', '5']]],
      '2 ROLE': ['slave', HOST, 1, 'connected', 5],
    }
    expect((await watchOf(nodes, { allowStandalone: true }).refresh()).nodes).toMatchObject([
      { role: 'primary', linkState: 'connected' },
      { role: 'replica', linkState: 'connected' },
    ])
  })

  it.each([
    ['down', { how: 'full', why: 'no-backlog', missedBytes: 30 }],
    ['up', undefined],
  ])('says what a replica would get only while it has no link: %s', async (link, next) => {
    said = {
      '1 INFO': 'role:master\r\nmaster_repl_offset:100',
      '2 INFO': `role:slave\r\nmaster_host:${HOST}\r\nmaster_port:1\r\nmaster_link_status:${link}\r\nslave_repl_offset:70`,
    }
    expect((await watchOf(nodes, { seed: nodeAt(2), allowStandalone: true }).refresh()).nodes).toMatchObject([
      { replication: { offset: 100 } },
      { linkState: 'disconnected', replication: { offset: 70, link: { next } } },
    ])
  })

  it('asks a slow server once at a time, and shows its last answer meanwhile', async () => {
    const questions: ((answer: string) => void)[] = []
    const answers = new LatestAnswers(() => new Promise<string>((resolve) => questions.push(resolve)))
    const ask = async () => (await Promise.all([answers.from(nodeAt(1)), pass(700)]))[0]
    await ask()
    expect([(await ask()).failure, questions.length]).toMatchObject([
      { reason: 'timeout', detail: 'no answer within 700 ms' },
      1,
    ])
    questions[0]!('late')
    await pass()
    expect([await ask(), questions.length]).toEqual([{ report: 'late' }, 2])
  })
})
