import { beforeEach, describe, expect, it } from 'vitest'
import type { TribEvent } from '../../../../src-main/trib/event.ts'
import { clearUp } from '../../../../src-main/trib/mover/clear-up.ts'
import type { StepContext } from '../../../../src-main/trib/operation/operation-context.ts'
import { DataCluster } from './data/data-cluster.ts'
import type { DataServer } from './data/data-server.ts'
import { contentOf, SLOTS, TAGS, writeTexts } from './data/people.ts'
import { useStillTime } from '../../../tools/support/still-time.ts'

let cluster: DataCluster
let source: DataServer
let target: DataServer

beforeEach(() => {
  useStillTime({ ageMs: 100_000 })
  cluster = DataCluster.start(SLOTS)
  ;({ source, target } = cluster)
})

/** The slots are open, and the target has the first keys of each, as if nobody had heard that it got them: none, two and five. */
function leaveHalfWay(): void {
  TAGS.forEach((tag, i) => {
    source.migrating.set(SLOTS[i]!, target.nodeId)
    target.importing.set(SLOTS[i]!, source.nodeId)
    writeTexts(source, tag, 6)
    writeTexts(target, tag, [0, 2, 5][i])
  })
}

const clear = (more: Partial<StepContext> = {}, slots: readonly number[] = SLOTS): Promise<void> =>
  clearUp({ sourceId: source.nodeId, targetId: target.nodeId, slots }, cluster.context(more))
const counts = (server: DataServer): number[] => SLOTS.map((slot) => server.keysIn(slot).length)
const waits = (): TribEvent[] => cluster.events.filter(({ kind }) => kind === 'waiting')

describe('after a move that was cut off', () => {
  it('each key is at one node, and none has another value', async () => {
    leaveHalfWay()
    const before = contentOf(source)
    await clear()
    expect([counts(source), counts(target)]).toEqual([
      [6, 4, 1],
      [0, 2, 5],
    ])
    expect(target.heard.filter((command) => command.includes('GETKEYSINSLOT'))).toHaveLength(2)
    expect(new Map([...contentOf(source), ...contentOf(target)])).toEqual(before)
  })

  it('keys with different values stay at both: only their user can say which one is right', async () => {
    leaveHalfWay()
    const [key] = target.keysIn(SLOTS[1]!)
    target.run('SET', key!, 'of the target')
    await clear()
    expect([counts(source), counts(target)]).toEqual([
      [6, 5, 1],
      [0, 2, 5],
    ])
    expect(source.run('GET', key!)).not.toContain('of the target')
    expect(target.run('GET', key!)).toContain('of the target')
  })

  it('other slots stay as they are', async () => {
    leaveHalfWay()
    await clear({}, SLOTS.slice(0, 2))
    expect([counts(source), counts(target)]).toEqual([
      [6, 4, 6],
      [0, 2, 5],
    ])
  })

  it('copies go that their owner had not handed over', async () => {
    leaveHalfWay()
    source.migrating.clear()
    await clear({
      copied: {
        nodeId: target.nodeId,
        ranges: SLOTS.map((slot) => [slot, slot]),
        ownerRun: undefined,
        unanswered: undefined,
      },
    })
    expect([counts(source), counts(target)]).toEqual([
      [6, 6, 6],
      [0, 0, 0],
    ])
  })
})

describe('while a node does not answer', () => {
  const started = (): number => performance.now()

  it.each(['source', 'target'] as const)('the %s is waited for, and who waits is told', async (end) => {
    leaveHalfWay()
    cluster.silent.add(cluster[end].port)
    const context = cluster.context()
    const onEvent = (event: TribEvent): void => {
      context.onEvent(event)
      if (event.kind === 'waiting') cluster.silent.clear()
    }
    await clear({ onEvent })
    expect(waits()).toEqual([
      {
        kind: 'waiting',
        text: '127.0.0.1:7001 and 127.0.0.1:7002 may both have the last keys, or clients may find them at neither. Waiting until both answer.',
        elapsedMs: 1025,
      },
    ])
    expect(counts(source)).toEqual([6, 4, 1])
  })

  it('it is given up after some seconds, for whoever goes on does the same', async () => {
    const startedAt = started()
    cluster.silent.add(source.port)
    await clear()
    expect(performance.now() - startedAt).toBe(5025)
    expect(waits()).toHaveLength(1)
  })

  it('nobody waits who was told to stop', async () => {
    const startedAt = started()
    cluster.silent.add(source.port)
    await clear({ signal: AbortSignal.abort() })
    expect(performance.now()).toBe(startedAt)
  })

  it('a cluster that is down for a moment is cleared up after it', async () => {
    leaveHalfWay()
    target.clusterState = 'fail'
    await clear({ onEvent: () => void (target.clusterState = 'ok') })
    expect(counts(source)).toEqual([6, 4, 1])
  })

  it.each(['source', 'target'] as const)(
    'about keys, as the %s thinks the cluster down, it is not asked for any',
    async (end) => {
      leaveHalfWay()
      cluster[end].clusterState = 'fail'
      await clear()
      expect(counts(source)).toEqual([6, 6, 6])
      expect([...source.heard, ...target.heard].filter((command) => !/^CLUSTER (NODES|INFO)/.test(command))).toEqual([])
    },
  )
})
