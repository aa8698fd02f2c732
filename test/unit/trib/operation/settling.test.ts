import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { TribEvent } from '../../../../src-main/trib/event.ts'
import { NodePool } from '../../../../src-main/trib/operation/node-pool.ts'
import { closeAtReplicas, settle, settleEpochs } from '../../../../src-main/trib/operation/settle.ts'
import { idOf, PaperCluster } from './paper-cluster.ts'
import { passTimeUntil, stopTime } from './still-time.ts'

let cluster: PaperCluster
let events: TribEvent[]
let context: Parameters<typeof settleEpochs>[0]
beforeEach(() => {
  stopTime()
  cluster = new PaperCluster('abc')
  cluster.node('a').slots = '0-8000'
  cluster.node('b').slots = '8001-16383'
  cluster.node('c').primaryId = idOf('a')
  events = []
  context = {
    nodes: new NodePool(cluster.planned(), cluster.access),
    onEvent: (event) => events.push(event),
    signal: undefined,
  }
})
afterEach(() => {
  context.nodes.close()
  vi.useRealTimers()
})

const looksAt = (letter: string): number =>
  cluster.node(letter).asked.filter((command) => command === 'CLUSTER NODES').length

describe('before the first step', () => {
  it('nobody waits where all primaries know the same epoch, whatever replicas know', async () => {
    cluster.node('c').currentEpoch = 3
    expect(await passTimeUntil(settleEpochs(context))).toBeLessThan(50)
    expect([looksAt('a'), looksAt('b'), looksAt('c')]).toEqual([1, 1, 0])
    expect(events).toEqual([])
  })

  it('a cluster that does not come to one is told of once, and left to trib check', async () => {
    cluster.node('b').currentEpoch = 6
    expect(await passTimeUntil(settleEpochs(context))).toBe(10_050)
    expect(events).toEqual([
      { kind: 'settling', text: 'The nodes do not know the same epoch yet.', elapsedMs: 2050 },
      { kind: 'warning', text: 'After 10 s the nodes do not know the same epoch yet. See: slotscope trib check' },
    ])
  })

  it('its user may stop waiting', async () => {
    cluster.node('b').currentEpoch = 6
    const stop = new AbortController()
    setTimeout(() => stop.abort(), 500)
    expect(await passTimeUntil(settleEpochs({ ...context, signal: stop.signal }))).toBe(500)
    expect(events).toEqual([])
  })

  it('a node that cannot be reached, hangs, or is in no cluster is not waited for', async () => {
    const odd = new PaperCluster('abcd')
    odd.node('b').isDown = true
    odd.node('c').currentEpoch = 1
    odd.node('c').replies['CLUSTER NODES'] = `${idOf('c')} 127.0.0.1:7003@17003 myself,master - 0 0 1 connected\n`
    odd.node('d').currentEpoch = 2
    odd.node('d').replies['CLUSTER NODES'] = () => undefined
    const nodes = new NodePool(odd.planned(), odd.access)
    expect(await passTimeUntil(settleEpochs({ ...context, nodes }))).toBe(2000)
    expect(events).toEqual([])
    nodes.close()
  })
})

describe('after the last step', () => {
  it.each([
    [
      'a replica has heard of the new owners',
      () => {
        const { replies } = cluster.node('c')
        replies['CLUSTER NODES'] = cluster.linesFor(cluster.node('c'))
        cluster.node('a').slots = '0-7999'
        cluster.node('b').slots = '8000-16383'
        return () => delete replies['CLUSTER NODES']
      },
    ],
    [
      'the primaries know the same epoch',
      () => {
        cluster.node('b').currentEpoch = 6
        return () => (cluster.node('a').currentEpoch = 6)
      },
    ],
  ])('it is over when %s', async (_, begin) => {
    const end = begin()
    setTimeout(end, 1000)
    expect(await passTimeUntil(settle(context))).toBeGreaterThanOrEqual(1000)
    expect(await passTimeUntil(settle(context))).toBeLessThan(50)
    expect(events).toEqual([])
  })

  it('a replica may know of an older epoch', async () => {
    cluster.node('c').currentEpoch = 3
    expect(await passTimeUntil(settle(context))).toBeLessThan(50)
  })

  it('waits only a second for who has stopped the operation, and otherwise says what for', async () => {
    cluster.node('a').replies['CLUSTER NODES'] = cluster.linesFor(cluster.node('a')).replace('0-8000', '0-7000')
    const stopped = { ...context, signal: AbortSignal.abort() }
    expect(await passTimeUntil(settle(stopped))).toBe(1050)
    expect(await passTimeUntil(settle(context))).toBe(10_050)
    expect(events).toMatchObject([
      { kind: 'settling', text: 'The nodes do not agree on the slots yet.' },
      { kind: 'warning', text: 'After 10 s the nodes do not agree on the slots yet. See: slotscope trib check' },
    ])
  })
})

describe('slots that only a replica still has open', () => {
  const setSlots = (letter: string): string[] =>
    cluster.node(letter).asked.filter((command) => command.startsWith('CLUSTER SETSLOT'))
  const openAt = (letter: string, open: string): void => {
    cluster.node(letter).replies['CLUSTER NODES'] = cluster
      .linesFor(cluster.node(letter))
      .replace(/(myself.*connected.*)/, `$1 ${open}`)
  }

  it('are closed by its primary, which leaves its own open', async () => {
    openAt('a', `[5->-${idOf('b')}] [9000-<-${idOf('b')}]`)
    openAt('c', `[5->-${idOf('b')}] [6->-${idOf('b')}] [9000-<-${idOf('b')}] [9001-<-${idOf('b')}]`)
    await closeAtReplicas(context)
    expect(setSlots('a')).toEqual(['CLUSTER SETSLOT 9001 STABLE', 'CLUSTER SETSLOT 6 STABLE'])
    expect([...setSlots('b'), ...setSlots('c')]).toEqual([])
  })

  it('are no matter where the primary has them open, too, or cannot be asked', async () => {
    openAt('a', `[5->-${idOf('b')}]`)
    openAt('c', `[5->-${idOf('b')}]`)
    await closeAtReplicas(context)
    context.nodes.close()
    cluster.node('a').isDown = true
    await closeAtReplicas(context)
    expect(setSlots('a')).toEqual([])
  })

  it('are left to who looks next where they cannot be closed', async () => {
    openAt('c', `[6->-${idOf('b')}]`)
    cluster.node('a').replies['INFO server'] = () => {
      for (const { stream } of cluster.node('a').clients) stream.destroy()
      return undefined
    }
    await expect(closeAtReplicas(context)).resolves.toBeUndefined()
  })
})
