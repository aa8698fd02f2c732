import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { RespValue } from '../../../src-main/resp/reply-value.ts'
import type { NodeLabel } from '../../../src-main/topology/connections/connections-data.ts'
import type { MetricHistory, MetricRound } from '../../../src-main/metrics/history/history-data.ts'
import { Sampler, type SampledConnections } from '../../../src-main/metrics/history/sampler.ts'
import { nodeAt, replyOf } from './samples.ts'

/** Nodes in virtual time. Each runs as many commands a second as its port says. */
class Scene {
  readonly askedPorts: number[] = []
  readonly delaysMs = new Map<number, number>()
  readonly sampler: Sampler

  constructor(nodes: readonly NodeLabel[], failedIds: readonly string[] = []) {
    const send = async (port: number): Promise<RespValue> => {
      this.askedPorts.push(port)
      if (this.delaysMs.has(port)) await new Promise((resolve) => setTimeout(resolve, this.delaysMs.get(port)))
      return replyOf(`used_memory:${port}\r\ntotal_commands_processed:${(port * performance.now()) / 1000}\r\n`)
    }
    const topology = {
      nodes: nodes.map(({ nodeId }) => ({ nodeId, health: failedIds.includes(nodeId) ? 'fail' : 'ok' })),
    }
    const reach = { nodes, topology, sharedTo: async ({ port }: NodeLabel) => ({ send: () => send(port) }) }
    this.sampler = new Sampler(reach as unknown as SampledConnections, (line) => expect.unreachable(line))
  }

  /** Looks at the charts once a second. */
  async watch(seconds: number): Promise<MetricHistory> {
    for (let second = 0; second < seconds; second++)
      await Promise.all([this.sampler.history(Infinity), vi.advanceTimersByTimeAsync(1000)])
    return this.sampler.history(0)
  }
}

const column = ({ rounds }: MetricHistory, place: number): unknown[] =>
  rounds.map(({ figures }) => figures[place] && figures[place].opsPerS)

describe('sampling', () => {
  beforeEach(() => void vi.useFakeTimers())
  afterEach(() => void vi.useRealTimers())

  it('is quick while somebody looks, slow afterwards, and over once it is stopped', async () => {
    const scene = new Scene([nodeAt(10)])
    await vi.advanceTimersByTimeAsync(60_000)
    expect(scene.askedPorts).toEqual([])
    expect(column(await scene.watch(6), 0)).toEqual([undefined, 10, 10, 10])
    await vi.advanceTimersByTimeAsync(60_000)
    scene.askedPorts.length = 0
    await vi.advanceTimersByTimeAsync(60_000)
    expect(scene.askedPorts).toHaveLength(4)
    scene.sampler.stop()
    expect(vi.getTimerCount()).toBe(0)
  })

  it('leaves a gap for a node that hangs, asks it only once, and goes on with the others', async () => {
    const scene = new Scene([nodeAt(10), nodeAt(20)])
    await scene.watch(3)
    scene.delaysMs.set(20, 5000)
    const during = await scene.watch(4)
    expect(during.silences).toMatchObject([{ kind: 'unanswered', node: { port: 20 }, trouble: { kind: 'timeout' } }])
    expect(await scene.sampler.glance()).toMatchObject({ answeredCount: 1, nodeCount: 2, opsPerS: 10, usedBytes: 10 })
    scene.delaysMs.clear()
    const after = await scene.watch(4)
    expect([column(after, 0), column(after, 1), after.silences]).toEqual([
      [undefined, 10, 10, 10, 10, 10],
      [undefined, 20, null, null, null, 20],
      [],
    ])
    expect(scene.askedPorts.filter((port) => port === 20)).toHaveLength(4)
  })

  it('fills in a node that is far away, and does not call it silent meanwhile', async () => {
    const scene = new Scene([nodeAt(10), nodeAt(20)])
    scene.delaysMs.set(20, 1500)
    expect(await scene.watch(5)).toMatchObject({ rounds: [{}, {}, { figures: [{}, null] }], silences: [] })
    expect(await scene.sampler.glance()).toMatchObject({ answeredCount: 2, opsPerS: 30 })
    expect(column(await scene.watch(1), 1)).toEqual([undefined, 20, 20])
  })

  it('counts a server once if a failed node had its address', async () => {
    const scene = new Scene([{ ...nodeAt(10), nodeId: 'old' }, nodeAt(10)], ['old'])
    expect((await scene.watch(1)).nodes.map(({ node }) => node.nodeId)).toEqual(['id10'])
    expect(await scene.sampler.glance()).toMatchObject({ nodeCount: 1, usedBytes: 10 })
  })

  it('asks a large cluster less often, and hands its history over in portions', async () => {
    const scene = new Scene(Array.from({ length: 100 }, (_, at) => nodeAt(at + 1)))
    let answer = await scene.watch(149)
    expect([answer.everyMs, scene.askedPorts.length, answer.rounds.length, answer.hasMore]).toEqual([
      5000,
      3000,
      20,
      true,
    ])
    const rounds: MetricRound[] = [...answer.rounds]
    answer = await scene.sampler.history(rounds.at(-1)!.atMs)
    expect([new Set([...rounds, ...answer.rounds].map(({ atMs }) => atMs)).size, answer.hasMore]).toEqual([30, false])
  })
})
