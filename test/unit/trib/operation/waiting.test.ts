import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { TribEvent } from '../../../../src-main/trib/event.ts'
import { NodePool } from '../../../../src-main/trib/operation/node-pool.ts'
import { presentPrimary } from '../../../../src-main/trib/operation/present-primary.ts'
import { waitFor } from '../../../../src-main/trib/operation/wait-joined.ts'
import { idOf, PaperCluster } from './paper-cluster.ts'
import { passTimeUntil, stopTime } from './still-time.ts'

let events: TribEvent[]
const onEvent = (event: TribEvent): void => void events.push(event)
beforeEach(() => {
  events = []
  stopTime()
})
afterEach(() => void vi.useRealTimers())

describe('waiting for a cluster', () => {
  it('ends at once where nothing is lacking', async () => {
    expect(await passTimeUntil(waitFor({ onEvent, signal: AbortSignal.abort() }, async () => undefined))).toBeLessThan(
      10,
    )
  })

  it('looks again every 25 ms, and says every three seconds what is lacking', async () => {
    const startedAt = performance.now()
    let looks = 0
    await passTimeUntil(
      waitFor({ onEvent, signal: undefined }, async () => {
        looks++
        return performance.now() - startedAt < 7000 ? 'B has not joined.' : undefined
      }),
    )
    expect(looks).toBe(7000 / 25 + 1)
    expect(events).toEqual([
      { kind: 'waiting', text: 'B has not joined.', elapsedMs: 3025 },
      { kind: 'waiting', text: 'B has not joined.', elapsedMs: 6050 },
    ])
  })

  it('is given up after a minute, or what was said', async () => {
    const lack = async (): Promise<string> => 'B has not joined.'
    const all = waitFor({ onEvent, signal: undefined }, lack)
    const short = waitFor({ onEvent, signal: undefined }, lack, 1600, 100)
    const outcomes = Promise.allSettled([short.catch((error: unknown) => [Math.round(performance.now()), error]), all])
    const startedAt = Math.round(performance.now())
    expect(await passTimeUntil(outcomes)).toBe(60_025)
    expect(await outcomes).toMatchObject([
      {
        value: [
          startedAt + 1700,
          { code: 'JOIN_TIMEOUT', lines: ['[ERR] Gave up after 2 s.', '      B has not joined.'] },
        ],
      },
      { reason: { code: 'JOIN_TIMEOUT', lines: ['[ERR] Gave up after 60 s.', '      B has not joined.'] } },
    ])
  })

  it('ends when its user says so', async () => {
    await expect(
      waitFor({ onEvent, signal: AbortSignal.abort() }, async () => 'B has not joined.'),
    ).rejects.toMatchObject({ code: 'CANCELLED', lines: ['*** Stopped while waiting.', '      B has not joined.'] })
  })
})

describe('who has the slots of a planned primary now', () => {
  const [A, C] = [idOf('a'), idOf('c')]
  let cluster: PaperCluster
  let context: { nodes: NodePool; onEvent: typeof onEvent; signal: undefined }
  beforeEach(() => {
    cluster = new PaperCluster('abcd')
    for (const replica of ['b', 'c']) cluster.node(replica).primaryId = A
    context = { nodes: new NodePool(cluster.planned(), cluster.access), onEvent, signal: undefined }
  })
  afterEach(() => context.nodes.close())

  it('is the node itself, or the primary that it follows by now', async () => {
    expect(await presentPrimary(A, context)).toBe(A)
    cluster.node('a').primaryId = C
    cluster.node('c').primaryId = undefined
    expect(await presentPrimary(A, context)).toBe(C)
    for (const role of ['slave -', `master ${C}`]) {
      cluster.node('a').replies['CLUSTER NODES'] = `${A} 127.0.0.1:7001@17001 myself,${role} 0 0 1 connected\n`
      expect(await presentPrimary(A, context)).toBe(A)
    }
  })

  it('is the replica that takes its place, once it has', async () => {
    cluster.node('a').isDown = true
    const found = presentPrimary(A, context)
    setTimeout(() => (cluster.node('c').primaryId = undefined), 4000)
    expect(await passTimeUntil(found)).toBeGreaterThanOrEqual(4000)
    expect(await found).toBe(C)
    expect(events).toMatchObject([
      { kind: 'waiting', text: '127.0.0.1:7001 does not answer, and no replica has taken its place yet.' },
    ])
  })

  it('is the node again where only the connection was lost', async () => {
    cluster.node('a').isDown = true
    const found = presentPrimary(A, context)
    setTimeout(() => (cluster.node('a').isDown = false), 100)
    await passTimeUntil(found)
    expect(await found).toBe(A)
  })

  it('is told by the replicas that answer', async () => {
    cluster.node('a').isDown = cluster.node('b').isDown = true
    cluster.node('c').primaryId = undefined
    expect(await presentPrimary(A, context)).toBe(C)
  })

  it('is nobody where no replica takes its place in time', async () => {
    cluster.node('a').isDown = true
    const found = presentPrimary(A, context, 1000)
    const refused = expect(found).rejects.toMatchObject({
      code: 'JOIN_TIMEOUT',
      lines: ['[ERR] Gave up after 1 s.', expect.stringContaining('127.0.0.1:7001 does not answer')],
    })
    await passTimeUntil(found)
    await refused
  })

  it.each([
    ['has no replica', ['d'], 'd'],
    ['has none that answers', ['a', 'b', 'c'], 'a'],
  ])('is nobody where it %s', async (_, down, asked) => {
    for (const letter of down) cluster.node(letter).isDown = true
    const found = presentPrimary(idOf(asked), context)
    const refused = expect(found).rejects.toMatchObject({
      code: 'UNREACHABLE',
      message: expect.stringContaining(context.nodes.nameOf(idOf(asked))),
    })
    expect(await passTimeUntil(found)).toBeLessThan(50)
    await refused
  })
})
