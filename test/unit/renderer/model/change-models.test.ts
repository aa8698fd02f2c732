import { describe, expect, it } from 'vitest'
import type { ChangeInfo, ChangePreview } from '../../../../src-main/contract/trib.ts'
import { effectsOf, graveActionOf, type WantedChange } from '../../../../src-renderer/features/change/change-effects.ts'
import { historyOf } from '../../../../src-renderer/features/change/change-history.ts'
import { canSlow, nextPace, shareDone } from '../../../../src-renderer/features/change/change-progress.ts'
import { runbook } from '../../../../src-renderer/features/change/runbook.ts'
import { readSlotRanges } from '../../../../src-renderer/features/change/typed-ranges.ts'

const MOVING = { slotsDone: 5, slotCount: 10, keysDone: 30, keyCount: 40, keysPerSecond: 800, leftMs: undefined }
const CHANGE: ChangeInfo = {
  changeId: 'c1',
  connectionId: 'x',
  kind: 'reshard',
  operationKind: 'reshard',
  startedAtMs: 1000,
  endedAtMs: undefined,
  clients: undefined,
  status: 'running',
  operationId: 'reshard-1',
  stepCount: 4,
  stepsDone: 1,
  step: 'reset a',
  moving: undefined,
  lanes: [],
  slotsMoved: 0,
  mostKeysPerSecond: undefined,
  migration: undefined,
  message: undefined,
  isUnfinished: false,
  recentLines: [],
}

describe('what clients notice', () => {
  const preview = (dos: readonly string[], ways: readonly ('keys' | 'atomic')[] = []): ChangePreview => ({
    kind: 'reshard',
    steps: dos.map((kind) => ({ do: kind, words: '' })),
    ways: ways.map((way) => ({ source: '', target: '', slotCount: 1, way, command: undefined, why: '' })),
    moves: dos
      .filter((kind) => kind === 'move-slots')
      .map(() => ({ sourceId: 'a', targetId: 'b', ranges: [], cost: undefined })),
    estimate: undefined,
    bigKeys: [],
    repairs: [],
    warnings: [],
    nodes: [],
    lines: [],
    command: '',
  })
  const failover = (mode: 'plain' | 'force' | 'takeover'): WantedChange => ({ kind: 'failover', nodeId: 'a', mode })
  it.each<[WantedChange, ChangePreview, string[]]>([
    [{ kind: 'rebalance' }, preview(['move-slots'], ['keys']), ['asked']],
    [{ kind: 'rebalance' }, preview(['move-slots', 'move-slots'], ['atomic', 'keys']), ['asked', 'whole']],
    [{ kind: 'rebalance' }, preview(['move-slots'], ['atomic']), ['whole']],
    [{ kind: 'rebalance' }, preview([]), []],
    [failover('plain'), preview(['failover']), ['paused']],
    [failover('takeover'), preview(['failover']), ['unvoted']],
    [{ kind: 'fix' }, preview(['failover']), ['forced']],
    [{ kind: 'restart' }, preview(['restart', 'failover', 'agreed', 'restart']), ['restarted']],
    [{ kind: 'del-node', nodeId: 'a' }, preview(['replicate', 'forget', 'reset']), ['leaves']],
    [{ kind: 'add-node', host: 'h', port: 1, asReplica: true }, preview(['meet', 'joined', 'replicate']), ['copied']],
    [{ kind: 'add-node', host: 'h', port: 1 }, preview(['meet', 'joined']), ['nothing']],
  ])('%j', (wanted, seen, effects) => expect(effectsOf(wanted, seen)).toEqual(effects))

  it.each<[WantedChange, string | undefined]>([
    [failover('takeover'), 'takeover'],
    [failover('force'), undefined],
    [{ kind: 'forget', nodeId: 'a' }, 'forget'],
    [{ kind: 'shrink', nodeIds: ['a'], shutdown: true }, 'shutdown'],
    [{ kind: 'del-node', nodeId: 'a' }, undefined],
    [{ kind: 'fix', givesUpLost: true }, 'givesUpLost'],
    [{ kind: 'rebalance' }, undefined],
  ])('and what can not be taken back: %j', (wanted, action) => expect(graveActionOf(wanted)).toBe(action))
})

describe('the progress of a change', () => {
  it('is that of its keys, else of its slots, else of its steps', () => {
    expect([
      shareDone({ ...CHANGE, moving: MOVING }),
      shareDone({ ...CHANGE, moving: { ...MOVING, keyCount: 0 } }),
      shareDone(CHANGE),
      shareDone({ ...CHANGE, stepCount: 0 }),
    ]).toEqual([0.75, 0.5, 0.25, 0])
  })

  it('can be slowed down where keys move one by one', () => {
    const migration = { source: 'a', target: 'b', state: 'snapshotting' }
    expect([
      canSlow({ ...CHANGE, moving: MOVING }),
      canSlow(CHANGE),
      canSlow({ ...CHANGE, moving: MOVING, migration }),
      canSlow({ ...CHANGE, moving: MOVING, status: 'stopping' }),
    ]).toEqual([true, false, false, false])
  })

  it('gets slower from what it is, and faster until nothing limits it', () => {
    const at = (mostKeysPerSecond: number | undefined) => ({ ...CHANGE, moving: MOVING, mostKeysPerSecond })
    expect([nextPace(at(undefined), 'slower'), nextPace(at(200), 'slower'), nextPace(at(1), 'slower')]).toEqual([
      200, 50, 1,
    ])
    expect([
      nextPace(at(50), 'faster'),
      nextPace(at(12_000), 'faster'),
      nextPace(at(48_000), 'faster'),
      nextPace(at(undefined), 'faster'),
    ]).toEqual([200, 48_000, null, null])
  })
})

describe('the history of a cluster', () => {
  const journal = (operationId: string, startedAt: string) => ({
    operationId,
    kind: 'reshard',
    startedAt,
    stepCount: 1,
    steps: ['s'],
    command: undefined,
  })
  it('begins with what is not over, and has each change once', () => {
    const entries = historyOf({
      changes: [
        { ...CHANGE, changeId: 'c4', operationId: 'now' },
        { ...CHANGE, changeId: 'c3', operationId: 'done-1', status: 'done' },
        { ...CHANGE, changeId: 'c2', operationId: undefined, status: 'failed', message: 'no', startedAtMs: 5000 },
      ],
      unfinished: [
        {
          ...journal('left', '1970-01-01T00:00:03Z'),
          stepsDone: 0,
          isRollingBack: false,
          isUnderWay: false,
          failure: 'why',
        },
        {
          ...journal('shell', '1970-01-01T00:00:02Z'),
          stepsDone: 0,
          isRollingBack: false,
          isUnderWay: true,
          failure: undefined,
        },
      ],
      ended: [
        { ...journal('done-1', '1970-01-01T00:00:01Z'), endedAt: '1970-01-01T00:00:04Z', outcome: 'done' },
        { ...journal('old', '1970-01-01T00:00:09Z'), endedAt: undefined, outcome: 'rolled-back' },
      ],
    })
    expect(entries.map(({ id, state, endedAtMs, message }) => [id, state, endedAtMs, message])).toEqual([
      ['now', 'running', undefined, undefined],
      ['left', 'unfinished', undefined, 'why'],
      ['shell', 'elsewhere', undefined, undefined],
      ['old', 'rolled-back', undefined, undefined],
      ['c2', 'failed', undefined, 'no'],
      ['done-1', 'done', 4000, undefined],
    ])
  })
})

describe('a runbook', () => {
  const words = {
    title: 'Move *slots*: <shop>',
    facts: [['Cluster', 'a | `b`\n# c']] as const,
    steps: 'Steps',
    command: 'Command',
    log: 'Log',
    render: (text: string) => text.toUpperCase(),
  }
  it('has steps, command and log, and text stays text', () => {
    expect(runbook({ steps: ['move 1_2'] }, 'npx slotscope', ['one', '```` two'], words)).toBe(
      [
        String.raw`# Move \*slots\*: \<shop\>`,
        '',
        '- Cluster: a \\| \\`b\\` \\# c',
        '',
        '## Steps',
        '',
        String.raw`1. MOVE 1\_2`,
        '',
        '## Command',
        '',
        '```sh',
        'npx slotscope',
        '```',
        '',
        '## Log',
        '',
        '`````text',
        'one',
        '```` two',
        '`````',
        '',
      ].join('\n'),
    )
  })

  it('leaves out what it does not know', () =>
    expect(runbook({ steps: [] }, undefined, [], words).match(/^##/gm)).toBeNull())
})

describe('ranges of slots as people type them', () => {
  it.each([
    [
      '0-99, 300',
      [
        [0, 99],
        [300, 300],
      ],
    ],
    [
      '5–7，9',
      [
        [5, 7],
        [9, 9],
      ],
    ],
    ['', undefined],
    ['7-5', undefined],
    ['16384', undefined],
    ['1-2-3', undefined],
    ['a', undefined],
  ])('%s', (text, ranges) => expect(readSlotRanges(text)).toEqual(ranges))
})
