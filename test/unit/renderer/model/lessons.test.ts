import { describe, expect, it } from 'vitest'
import type { Topology, TopologyNode } from '../../../../src-main/contract/model.ts'
import { keySlot } from '../../../../src-main/shared/key-slot.ts'
import { en } from '../../../../src-renderer/i18n/en.ts'
import { stepWords } from '../../../../src-renderer/features/learn/trial-words.ts'
import { zhCN } from '../../../../src-renderer/i18n/zh-CN.ts'
import {
  lessonAt,
  type LessonId,
  type LessonPlace,
  LESSONS,
} from '../../../../src-renderer/features/learn/lessons/lessons.ts'
import { TAG_SLOT } from '../../../../src-renderer/features/learn/lessons/routing.ts'
import { KEY, KEY_SLOT } from '../../../../src-renderer/features/learn/lessons/scene.ts'
import { type LessonStep, type LessonStepId, READ } from '../../../../src-renderer/features/learn/lessons/steps.ts'
import type { TrialFacts } from '../../../../src-renderer/features/learn/trial-step.ts'
import { nodeId, sampleNode, sampleTopology, sandboxOf } from '../topology-samples.ts'
import { at, hop, OK, trace } from '../trace-samples.ts'

/* In this cluster 7002 owns the lesson's key, and 7005 is its replica. */
const CLUSTER = sampleTopology(3)
const SANDBOX: LessonPlace = {
  topology: CLUSTER,
  connection: { readOnly: false, environment: 'none' },
  sandbox: sandboxOf(6),
  isChanging: false,
  emptySlot: 16383,
}
const ALONE: Topology = {
  ...CLUSTER,
  state: 'fail',
  slotsAssigned: 0,
  slotsServed: 0,
  shards: [],
  nodes: [sampleNode(0)],
}
const EMPTY: LessonPlace = { ...SANDBOX, topology: ALONE, sandbox: { ...sandboxOf(6), mode: 'empty' } }

function stepsOf(id: LessonId, place = id === 'byHand' ? EMPTY : SANDBOX): readonly LessonStep[] {
  const steps = lessonAt(id, place)
  if (typeof steps === 'string') throw new Error(`${id} can't take place: ${steps}`)
  return steps
}

function isDone(lesson: LessonId, step: LessonStepId, facts: Partial<TrialFacts> = {}): boolean {
  return stepsOf(lesson)
    .find(({ id }) => id === step)!
    .isDone({ topology: CLUSTER, traces: [], isChecked: false, isChanging: false, ...facts })
}

const commandsOf = (steps: readonly LessonStep[]): string[] => steps.flatMap(({ command }) => command ?? [])
const withNode = (port: number, change: Partial<TopologyNode>): Topology => ({
  ...CLUSTER,
  nodes: CLUSTER.nodes.map((node) => (node.port === port ? { ...node, ...change } : node)),
})
const ownedBy = (number: number): Topology => ({
  ...CLUSTER,
  shards: CLUSTER.shards.with(2, { ...CLUSTER.shards[2]!, primaryId: nodeId(number) }),
})
const OPEN = withNode(7000, { importing: [{ slot: KEY_SLOT, fromNodeId: nodeId(2) }] })

describe('where lessons take place', () => {
  it.each<[string, Partial<LessonPlace>]>([
    ['no sandbox', { sandbox: undefined }],
    ['read-only', { connection: { readOnly: true, environment: 'none' } }],
    ['production', { connection: { readOnly: false, environment: 'production' } }],
  ])('a cluster that is %s only gets those that read', (_, change) => {
    const place = { ...SANDBOX, ...change }
    const offered = LESSONS.filter((id) => typeof lessonAt(id, place) !== 'string')
    expect(offered).toEqual(['redirects', 'tags'])
    for (const command of offered.flatMap((id) => commandsOf(stepsOf(id, place))))
      expect(command).toMatch(/^(GET|MGET|CLUSTER KEYSLOT) /)
    expect(lessonAt('byHand', { ...EMPTY, ...change })).toBe('notEmpty')
  })

  it('no primary is killed that could not be replaced', () => {
    expect(lessonAt('election', { ...SANDBOX, topology: sampleTopology(3, 0) })).toBe('noReplica')
    expect(lessonAt('election', { ...SANDBOX, topology: sampleTopology(2) })).toBe('noReplica')
    expect(lessonAt('election', { ...SANDBOX, topology: withNode(7005, { health: 'fail' }) })).toBe('notWhole')
  })

  it('none begins while slots move', () => {
    expect(lessonAt('migration', { ...SANDBOX, topology: OPEN })).toBe('notWhole')
    expect(lessonAt('repair', { ...SANDBOX, isChanging: true })).toBe('changing')
  })

  it('building goes on where it was left, unless the slots were shared in another way', () => {
    expect(stepsOf('byHand', { ...EMPTY, topology: { ...ALONE, shards: CLUSTER.shards.slice(0, 1) } })).toHaveLength(14)
    expect(lessonAt('byHand', { ...EMPTY, topology: { ...ALONE, shards: sampleTopology(2).shards.slice(0, 1) } })).toBe(
      'notEmpty',
    )
    expect(lessonAt('byHand', SANDBOX)).toBe('notEmpty')
  })
})

describe('the keys of lessons', () => {
  it('are in the slots that the texts name', () => {
    expect([keySlot(KEY), keySlot('{lesson}:name')]).toEqual([KEY_SLOT, TAG_SLOT])
  })

  it('replace no key, and expire', () => {
    const writes = LESSONS.flatMap((id) => commandsOf(stepsOf(id))).filter(
      (command) => !/^(GET|MGET|WAIT|CLUSTER) /.test(command),
    )
    expect([...new Set(writes)]).toEqual([`SET ${KEY} hello NX EX 3600`, `MIGRATE 127.0.0.1 7000 ${KEY} 0 5000`])
  })

  it('a slot is only dropped if it is empty', () => {
    expect(commandsOf(stepsOf('repair'))).toContain('CLUSTER DELSLOTS 16383')
    expect(commandsOf(stepsOf('repair', { ...SANDBOX, emptySlot: undefined })).join()).not.toContain('DELSLOTS')
  })
})

describe('a step is noticed', () => {
  it('by the node that was asked, the key and the kind of redirect', () => {
    const read = (port: number, kind: 'ask' | 'moved', command: string): boolean =>
      isDone('migration', 'followAsk', {
        traces: [trace([hop(port, { kind, slot: KEY_SLOT, to: at(7000) }), hop(7000, OK)], { command })],
      })
    expect(read(7002, 'ask', READ.toLowerCase())).toBe(true)
    expect([read(7001, 'ask', READ), read(7002, 'moved', READ), read(7002, 'ask', `${READ}s`)]).toEqual([
      false,
      false,
      false,
    ])
  })

  it('only when a replica has confirmed', () => {
    const waited = (summary: string): boolean =>
      isDone('election', 'awaitCopy', {
        traces: [trace([hop(7002, { kind: 'reply', summary })], { command: 'WAIT 1 5000' })],
      })
    expect(['(integer) 0', '(integer) 1'].map(waited)).toEqual([false, true])
  })

  it('at each stage of a failover, also if the page missed the stage before', () => {
    const stages = (topology: Topology): number =>
      (['killOwner', 'awaitFail', 'awaitElection'] as const).filter((step) => isDone('election', step, { topology }))
        .length
    expect(
      [CLUSTER, withNode(7002, { health: 'pfail' }), withNode(7002, { health: 'fail' }), ownedBy(5)].map(stages),
    ).toEqual([0, 1, 2, 3])
  })

  it('when its plan is over and had the effect', () => {
    expect(isDone('migration', 'finishMove')).toBe(false)
    expect(isDone('migration', 'finishMove', { topology: ownedBy(0), isChanging: true })).toBe(false)
    expect(isDone('migration', 'finishMove', { topology: ownedBy(0) })).toBe(true)
    expect([OPEN, CLUSTER].map((topology) => isDone('repair', 'mend', { topology }))).toEqual([false, true])
  })

  it('when the new shard has its share, not its first slots', () => {
    const grown = (slotCount: number): Topology => ({
      ...CLUSTER,
      shards: [...CLUSTER.shards, { ...CLUSTER.shards[0]!, primaryId: nodeId(6), slotCount }],
    })
    expect([CLUSTER, grown(100), grown(4096)].map((topology) => isDone('growth', 'awaitShare', { topology }))).toEqual([
      false,
      false,
      true,
    ])
  })

  it('when a handshake is over', () => {
    const met = (node: TopologyNode): boolean =>
      isDone('byHand', 'meetFirst', { topology: { ...ALONE, nodes: [sampleNode(0), node] } })
    expect([sampleNode(1, { nodeId: nodeId(99), health: 'handshake' }), sampleNode(1)].map(met)).toEqual([false, true])
  })
})

describe('the texts of steps', () => {
  it('have no gap where a name belongs, and name the same nodes in both languages', () => {
    for (const step of LESSONS.flatMap((id) => stepsOf(id))) {
      const [english = '', chinese = ''] = [en, zhCN].map((messages) =>
        Object.values(stepWords(step, messages)).join('\n'),
      )
      expect(english).not.toMatch(/^ | [ .,]/m)
      expect(new Set(chinese.match(/700\d/g))).toEqual(new Set(english.match(/700\d/g)))
    }
  })

  it('are not mixed up with those of other trials', () => {
    expect(Object.keys(en.lessons.steps).filter((id) => id in en.trials.steps)).toEqual([])
  })
})
