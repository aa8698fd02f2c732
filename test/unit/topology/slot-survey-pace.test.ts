import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { RespValue } from '../../../src-main/resp/reply-value.ts'
import type { NodeAddress } from '../../../src-main/shared/address.ts'
import { SlotSurvey, type NodeAsker } from '../../../src-main/topology/slots/slot-survey.ts'
import type { Topology } from '../../../src-main/topology/topology.ts'
import { sampleTopology } from '../renderer/topology-samples.ts'
import { withoutWaiting } from '../client/no-waiting.ts'

const pauses = withoutWaiting()
const now = (): number => pauses.reduce((sum, pause) => sum + pause, 0)
let surveys: SlotSurvey[]
beforeEach(() => {
  surveys = []
  vi.spyOn(Date, 'now').mockImplementation(() => 1_000_000 + now())
})
afterEach(() => {
  surveys.forEach((survey) => survey.stop())
  vi.restoreAllMocks()
})

/** Primaries with as many slots each. */
function topologyOf(shardCount: number, slotCount: number): Topology {
  const known = sampleTopology(shardCount, 0)
  return {
    ...known,
    shards: known.shards.map((shard, i) => ({
      ...shard,
      slotRanges: [[i * slotCount, (i + 1) * slotCount - 1]] as const,
      slotCount,
    })),
  }
}

/** Answers after a moment, and notes when each command came, and how many nodes were asked at once. */
class SlowAsker implements NodeAsker {
  readonly heard: {
    readonly atMs: number
    readonly port: number
    readonly command: string
    readonly timeoutMs: number | undefined
  }[] = []
  mostAtOnce = 0
  private readonly measures: boolean
  private readonly asking = new Set<number>()

  constructor(measures: boolean) {
    this.measures = measures
  }

  async sendTo({ port }: NodeAddress, args: readonly string[], timeoutMs?: number): Promise<RespValue> {
    this.heard.push({ atMs: now(), port, command: args.slice(1).join(' '), timeoutMs })
    this.asking.add(port)
    this.mostAtOnce = Math.max(this.mostAtOnce, this.asking.size)
    await new Promise(setImmediate)
    this.asking.delete(port)
    if (args[1] === 'COUNTKEYSINSLOT') return { type: 'integer', value: 1n }
    return this.measures ? { type: 'array', items: [] } : { type: 'error', message: 'ERR unknown subcommand' }
  }
}
function survey(asker: NodeAsker, topology: Topology | undefined): SlotSurvey {
  const made = new SlotSurvey(asker, () => topology)
  surveys.push(made)
  return made
}
/** Waits until nobody waits any more. */
async function rested(): Promise<void> {
  for (let [before, turns] = [-1, 0]; turns < 20; turns++) {
    if (pauses.length !== before) [before, turns] = [pauses.length, 0]
    await new Promise(setImmediate)
  }
}

describe('how often the load of the slots is read', () => {
  it('is every two seconds where servers measure it, for eight seconds after somebody looked', async () => {
    const asker = new SlowAsker(true)
    const read = survey(asker, topologyOf(1, 3))
    read.look('keys', undefined)
    read.look('keys', undefined)
    await rested()
    expect(asker.heard.map(({ atMs }) => atMs)).toEqual([0, 2000, 4000, 6000])
    expect(asker.heard[0]).toMatchObject({ port: 7000, command: 'SLOT-STATS SLOTSRANGE 0 16383', timeoutMs: 5000 })
    expect([now(), read.look('keys', undefined).takenAtMs]).toEqual([8000, 1_006_000])
  })

  it('is every six seconds where slots are counted, 256 at a time with a pause after them', async () => {
    const asker = new SlowAsker(false)
    survey(asker, topologyOf(1, 300)).look('keys', undefined)
    await rested()
    const counts = asker.heard.filter(({ command }) => command.startsWith('COUNTKEYSINSLOT'))
    expect(
      Map.groupBy(counts, ({ atMs }) => atMs)
        .entries()
        .map(([atMs, { length }]) => [atMs, length])
        .toArray(),
    ).toEqual([
      [0, 256],
      [15, 44],
      [6030, 256],
      [6045, 44],
    ])
    expect(new Set(counts.map(({ timeoutMs }) => timeoutMs))).toEqual(new Set([5000]))
  })

  it('is four nodes at once, and none without slots', async () => {
    const asker = new SlowAsker(true)
    const known = topologyOf(7, 2)
    survey(asker, {
      ...known,
      shards: known.shards.map((shard, i) => (i === 6 ? { ...shard, slotRanges: [], slotCount: 0 } : shard)),
    }).look('keys', undefined)
    await rested()
    expect([asker.mostAtOnce, new Set(asker.heard.map(({ port }) => port)).size]).toEqual([4, 6])
  })

  it('is never after the end, nor while the cluster is unknown', async () => {
    const asker = new SlowAsker(true)
    const ended = survey(asker, topologyOf(1, 3))
    ended.stop()
    ended.look('keys', undefined)
    const early = survey(asker, undefined)
    early.look('keys', undefined)
    await rested()
    expect([asker.heard, early.look('keys', undefined).takenAtMs]).toEqual([[], 0])
  })
})
