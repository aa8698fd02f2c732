import { Redis } from 'ioredis'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import type { GossipSnapshot, GossipQuery, GossipSource, NewsKind, Spread } from '../../../src-main/contract/gossip.ts'
import { Player } from '../../../src-main/gossip/player.ts'
import { freePortRow } from '../../tools/support/free-ports.ts'
import { isMissing } from '../../tools/support/program.ts'
import { until } from '../../tools/support/until.ts'
import { BridgePage } from './bridge-page.ts'
import { WorkbenchLab } from './workbench-lab.ts'

let lab: WorkbenchLab

beforeAll(async () => void (lab = await WorkbenchLab.open({ name: 'gossip' })))
afterAll(() => lab.close())

const look = (of: GossipSource, query: Partial<GossipQuery> = {}, page = lab.page): Promise<GossipSnapshot> =>
  page.value('gossip.look', { of, packets: 'all', news: 'all', ...query })
const threadCount = (): number => (process.report.getReport() as { workers: unknown[] }).workers.length

async function spreadOf(kind: NewsKind, about: string, known: number): Promise<Spread> {
  const { newsId } = await until(
    `${kind} ${about}`,
    async () =>
      (await look('sandbox', { news: kind })).news.find((news) => news.about === about && news.known >= known),
    60_000,
  )
  return (await lab.page.value('gossip.spread', { of: 'sandbox', newsId }))!
}

function clientOf(port: number): Redis {
  const client = new Redis({ port })
  onTestFinished(() => client.disconnect())
  return client
}

describe('a sandbox', () => {
  it('shows the packets that its nodes count themselves, and only the start of a large one', async () => {
    const { page, connectionId, sandbox } = lab
    expect(await page.call('gossip.look', { of: 'sandbox', packets: 'all', news: 'all' })).toMatchObject({
      ok: false,
      code: 'NOT_FOUND',
    })
    expect(await page.value('gossip.watch', { connectionId })).toBe('built-in')
    await until('all nodes report', async () => (await look('sandbox')).traffic.predicted?.nodes === 6)
    const [{ port, nodeId }] = sandbox.nodes as [(typeof sandbox.nodes)[0]]
    const client = clientOf(port)
    await client.publish('新闻', 'x'.repeat(1_000_000))
    const sent = Number(/cluster_stats_messages_publish_sent:(\d+)/.exec(await client.cluster('INFO'))![1])
    const { packets, totals } = await until('all have heard it', async () =>
      look('sandbox', { packets: 'publish' }).then((picture) => picture.packets!.length === sent && picture),
    )
    expect(totals).toContainEqual({ type: 'publish', packets: 5, sizeBytes: 5 * (2256 + 8 + 6 + 1_000_000) })
    const packet = await page.value('gossip.packet', { of: 'sandbox', packetId: packets![0]!.packetId })
    expect(packet).toMatchObject({ from: String(port), isCut: true })
    expect(Object.fromEntries(packet!.fields.map(({ name, value }) => [name, value]))).toMatchObject({
      sender: nodeId,
      port: String(port),
      'publish.channel': '新闻',
      'publish.message': 'x'.repeat(256),
    })
  })

  it('goes on reporting to one page when another has left', async () => {
    const other = await BridgePage.open(lab.shell.url)
    await other.value('gossip.watch', { connectionId: lab.connectionId })
    await other.value('gossip.unwatch', {})
    other.close()
    const { nowMs } = await look('sandbox')
    await until('a later packet', async () => (await look('sandbox')).packets![0]!.atMs > nowMs + 500)
  })

  it(
    'tells how a failure and a new primary become known, and what the node learns when it starts again',
    { timeout: 120_000 },
    async () => {
      const { sandboxId, nodes } = lab.sandbox
      const { port } = nodes.find(({ role }) => role === 'primary')!
      await lab.page.value('sandbox.fault', { sandboxId, fault: { kind: 'kill', ports: [port] } })
      const failed = await spreadOf('failed', String(port), 5)
      expect([failed.audience, failed.learners[0]!.way]).toEqual([5, 'quorum'])
      const { about } = await until('a new primary', async () => (await look('sandbox', { news: 'promoted' })).news[0])
      const { learners } = await spreadOf('promoted', about, 5)
      expect(learners.map(({ way, from }) => (way === 'told' ? from : way))).toEqual([
        'elected',
        about,
        about,
        about,
        about,
      ])
      await lab.page.value('sandbox.fault', { sandboxId, fault: { kind: 'restart', ports: [port] } })
      expect((await spreadOf('promoted', about, 6)).learners.at(-1)!.node).toBe(String(port))
    },
  )

  it('says why there are no packets elsewhere', { timeout: 120_000 }, async () => {
    const accessOf = (connectionId = ''): Promise<string> => lab.page.value('gossip.watch', { connectionId })
    const replication = await lab.page.value('sandbox.up', {
      name: 'copies',
      mode: 'replication',
      replicas: 1,
      port: await freePortRow(2),
    })
    expect(await accessOf(replication.connectionId)).toBe('no-bus')
    expect(await lab.page.call('gossip.look', { of: 'sandbox', packets: 'all', news: 'all' })).toMatchObject({
      ok: false,
      code: 'NOT_FOUND',
    })
    await lab.page.value('sandbox.stop', { sandboxId: replication.sandboxId })
  })

  it.skipIf(isMissing('redis-server', 'the gossip inspector on real servers'))(
    'of real servers has none',
    { timeout: 120_000 },
    async () => {
      const { sandboxId, connectionId = '' } = await lab.page.value('sandbox.up', {
        name: 'real',
        engine: 'redis-server',
        replicas: 0,
        port: await freePortRow(3),
      })
      expect(await lab.page.value('gossip.watch', { connectionId })).toBe('real-servers')
      await lab.page.value('sandbox.stop', { sandboxId })
    },
  )
})

describe('the simulator', () => {
  const LARGE = { from: 'large', seed: 1, nodes: 40, kill: 4, nodeTimeoutMs: 5000 } as const

  it(
    'waits in a pause, takes a step, survives a refused scenario, and answers when it is over',
    { timeout: 120_000 },
    async () => {
      const { page } = lab
      const plan = await page.value('gossip.play', { what: LARGE, speed: 'max', isPaused: true })
      expect(plan.faults).toMatchObject([{ kind: 'blackout', nodes: ['n0', 'n1', 'n2', 'n3'] }])
      expect(await look('simulator')).toMatchObject({
        nowMs: 0,
        totals: [],
        playback: { phase: 'forming', motion: 'paused' },
      })
      await page.value('gossip.steer', { do: 'step', to: 'packet' })
      expect(
        (
          await until('the step', () =>
            look('simulator').then((picture) => picture.playback!.motion === 'paused' && picture),
          )
        ).packets,
      ).toHaveLength(1)
      expect(await page.call('gossip.play', { what: { ...LARGE, kill: 10 }, speed: 1, isPaused: false })).toMatchObject(
        { ok: false, message: expect.stringContaining('at most 9') },
      )
      await page.value('gossip.steer', { do: 'resume' })
      const over = await until(
        'the end',
        () => look('simulator', { news: 'promoted' }).then((picture) => picture.playback!.phase === 'over' && picture),
        100_000,
      )
      expect(over.news.map(({ about, known }) => `${about} ${known}`).sort()).toEqual([
        'n20 36',
        'n21 36',
        'n22 36',
        'n23 36',
      ])
      expect([over.running, over.playback!.problem]).toEqual([36, undefined])
      await page.value('gossip.stop', {})
      expect(await page.call('gossip.steer', { do: 'resume' })).toMatchObject({ ok: false, code: 'NOT_FOUND' })
    },
  )

  it('ends alone when it needs too much memory, and says so', { timeout: 120_000 }, async () => {
    const player = new Player(
      { scenario: { about: '', large: { ...LARGE, nodes: 400 } }, speed: 'max', isPaused: false },
      48,
    )
    onTestFinished(() => player.stop())
    const failure = await until(
      'its end',
      () =>
        player.ask({ kind: 'steer', steering: { do: 'resume' } }).then(
          () => undefined,
          (error: Error) => error,
        ),
      100_000,
    )
    expect(failure.message).toContain('needs more than 48 MB')
  })

  it('has one thread a page, which ends with the page', async () => {
    const before = threadCount()
    const other = await BridgePage.open(lab.shell.url)
    for (const isPaused of [false, true]) {
      await other.value('gossip.play', { what: LARGE, speed: 1, isPaused })
      await look('simulator', {}, other)
    }
    await until('one thread more', () => threadCount() === before + 1)
    other.close()
    await until('its end', () => threadCount() === before)
  })
})
