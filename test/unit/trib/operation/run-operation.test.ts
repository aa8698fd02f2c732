import { appendFileSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { TribEvent } from '../../../../src-main/trib/event.ts'
import { DEFAULT_MOVE_SETTINGS } from '../../../../src-main/trib/mover/move-settings.ts'
import type { StepContext } from '../../../../src-main/trib/operation/operation-context.ts'
import { linesOf } from '../../../../src-main/trib/transcript/lines.ts'
import { readOperationLog } from '../../../../src-main/trib/operation/operation-log.ts'
import {
  resumeOperation,
  rollBackOperation,
  runOperation,
  runUnjournalled,
  type RunRequest,
} from '../../../../src-main/trib/operation/run-operation.ts'
import type { OperationPlan } from '../../../../src-main/trib/plan/operation-plan.ts'
import { TribRefusal } from '../../../../src-main/trib/refusal.ts'
import { Journal } from '../../../../src-main/trib/operation/journal.ts'
import { RoomWatch } from '../../../../src-main/trib/preflight/room-watch.ts'
import { importLive } from '../../../../src-main/trib/steps/import-live.ts'
import { closeSlot } from '../../../../src-main/trib/steps/slot-ownership.ts'
import { idOf, PaperCluster } from './paper-cluster.ts'
import { passTimeUntil, stopTime } from './still-time.ts'

let cluster: PaperCluster
let journalFolder: string
let events: TribEvent[]
let plan: OperationPlan
beforeEach(() => {
  journalFolder = mkdtempSync(join(tmpdir(), 'slotscope-run-'))
  cluster = new PaperCluster('abc')
  events = []
  const was = { state: 'migrating', peerId: idOf('b') } as const
  plan = {
    version: 1,
    kind: 'fix',
    nodes: cluster.planned(),
    steps: [
      { do: 'close-slot', slot: 1, nodeId: idOf('a'), was },
      { do: 'close-slot', slot: 2, nodeId: idOf('a'), was },
    ],
  }
})
afterEach(() => {
  vi.restoreAllMocks()
  vi.useRealTimers()
  rmSync(journalFolder, { recursive: true, force: true })
})

const request = (more: Partial<RunRequest> = {}): RunRequest => ({
  ...cluster.access,
  journalFolder,
  onEvent: (event) => events.push(event),
  ...more,
})
const setSlots = (): string[] =>
  cluster
    .node('a')
    .asked.filter((command) => command.startsWith('CLUSTER SETSLOT'))
    .map((command) => command.slice(16, 27))
const journalText = (operationId: string): string => readFileSync(join(journalFolder, `${operationId}.jsonl`), 'utf8')
const journalOf = (operationId: string): { record: string }[] =>
  journalText(operationId)
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line) as { record: string })
const leftBehind = (): unknown[] => [
  readdirSync(join(journalFolder, 'locks')),
  [...cluster.nodes.values()].flatMap(({ clients }) => [...clients]),
]

/** Slot 2 is refused. */
async function failHalfWay(settings = DEFAULT_MOVE_SETTINGS): Promise<TribRefusal> {
  cluster.node('a').replies['CLUSTER SETSLOT 2'] = new Error('ERR not now')
  const failure = (await runOperation(plan, request({ settings })).catch((error: unknown) => error)) as TribRefusal
  delete cluster.node('a').replies['CLUSTER SETSLOT 2']
  return failure
}

/** What the steps are given. */
function contextsOfSteps(): StepContext[] {
  const contexts: StepContext[] = []
  vi.spyOn(closeSlot, 'perform').mockImplementation(async (_, context) => void contexts.push(context))
  return contexts
}

describe('an operation', () => {
  it('is carried out under a journal, and leaves no lock or connection behind', async () => {
    await runOperation(plan, request())
    expect(setSlots()).toEqual(['1 STABLE', '2 STABLE'])
    const [journal] = events as [Extract<TribEvent, { kind: 'journal' }>]
    expect(journal).toEqual({
      kind: 'journal',
      operationId: expect.stringMatching(/^fix-/),
      path: join(journalFolder, `${journal.operationId}.jsonl`),
    })
    expect(journalOf(journal.operationId).map(({ record }) => record)).toEqual([
      'operation',
      'begin',
      'done',
      'begin',
      'done',
      'end',
    ])
    await expect.poll(leftBehind).toEqual([[], []])
  })

  it('holds its nodes, and is known by its connections, while it runs', async () => {
    let second: Promise<unknown> | undefined
    let names: string[] = []
    vi.spyOn(closeSlot, 'perform').mockImplementation(async () => {
      names = [...cluster.nodes.values()].flatMap(({ clients }) => [...clients].map(({ name }) => name))
      second ??= runOperation(plan, request()).catch((error: unknown) => error)
      await second
    })
    await runOperation(plan, request())
    expect(await second).toMatchObject({ code: 'LOCKED' })
    expect(new Set(names)).toEqual(new Set([expect.stringMatching(/^slotscope-trib:fix-/)]))
  })

  it('begins once all primaries know the same epoch', async () => {
    stopTime()
    cluster.node('b').currentEpoch = 4
    setTimeout(() => (cluster.node('b').currentEpoch = 5), 500)
    let begunAt = 0
    vi.spyOn(closeSlot, 'perform').mockImplementation(async () => void (begunAt ||= performance.now()))
    const startedAt = performance.now()
    await passTimeUntil(runOperation(plan, request()))
    expect(begunAt - startedAt).toBeGreaterThanOrEqual(500)
  })

  it('names connections that it makes later, too', async () => {
    cluster.node('c').primaryId = idOf('a')
    let names: string[] = []
    vi.spyOn(closeSlot, 'perform').mockImplementation(async (_, { nodes }) => {
      await nodes.get(idOf('c'))
      names = [...cluster.node('c').clients].map(({ name }) => name)
    })
    await runOperation({ ...plan, nodes: cluster.planned() }, request())
    expect(names).toEqual([expect.stringMatching(/^slotscope-trib:fix-/)])
  })

  it('keeps the pace of its settings, unless it is given a throttle', async () => {
    stopTime()
    const waitedMs: number[] = []
    vi.spyOn(closeSlot, 'perform').mockImplementation(async ({ slot }, { meter }) => {
      const startedAt = performance.now()
      for (let batch = 0; batch < 3; batch++) await meter.admit(10)
      if (slot === 1) waitedMs.push(performance.now() - startedAt)
    })
    for (const throttle of [undefined, { keysPerSecond: undefined }])
      await passTimeUntil(
        runOperation(plan, request({ settings: { ...DEFAULT_MOVE_SETTINGS, keysPerSecond: 10 }, throttle })),
      )
    expect(waitedMs.map((ms) => ms >= 1000)).toEqual([true, false])
  })

  it('that is done is taken back only if it was a live import, and only once', async () => {
    const undo = vi.spyOn(importLive, 'undo').mockResolvedValue()
    const journal = Journal.create(
      journalFolder,
      'import-1',
      {
        ...plan,
        kind: 'import',
        steps: [{ do: 'import-live', source: { host: 'a', port: 1, db: 0 }, replace: false, recordPath: '' }],
      },
      DEFAULT_MOVE_SETTINGS,
    )
    for (const record of [
      { record: 'begin', step: 0 },
      { record: 'done', step: 0 },
      { record: 'end', outcome: 'done' },
    ] as const)
      journal.append(record)
    journal.close()
    await rollBackOperation('import-1', request())
    await expect(rollBackOperation('import-1', request())).rejects.toThrow('it was rolled back')
    expect(undo).toHaveBeenCalledOnce()
  })

  it('needs only the nodes that its steps need', async () => {
    cluster.node('c').isDown = true
    await runOperation(plan, request())
    expect(setSlots()).toHaveLength(2)
  })

  it('tells how many keys have come while slots go as a whole', async () => {
    stopTime()
    cluster.node('b').keys.set(7, 40)
    vi.spyOn(closeSlot, 'perform').mockImplementationOnce(async (_, { meter, onEvent }) => {
      meter.expect(1, 100)
      onEvent({
        kind: 'migration',
        source: '127.0.0.1:7001',
        target: '127.0.0.1:7002',
        ranges: [[7, 7]],
        state: 'snapshotting',
        message: '',
      })
      await new Promise((resolve) => setTimeout(resolve, 1500))
    })
    await passTimeUntil(runOperation(plan, request()))
    expect(events.map((event) => (event.kind === 'progress' ? event.keysDone : event.kind))).toEqual([
      'journal',
      'step-begun',
      'migration',
      40,
      'step-done',
      'step-begun',
      'step-done',
      'verified',
    ])
    await vi.advanceTimersByTimeAsync(5000)
    expect(events.filter(({ kind }) => kind === 'progress')).toHaveLength(1)
  })
})

describe('an operation that failed half way', () => {
  it('says how to go on, and how to take it back', async () => {
    const { code, lines, operationId } = await failHalfWay()
    expect(code).toBe('COMMAND_FAILED')
    expect(lines).toEqual([
      '[ERR] Node 127.0.0.1:7001 replied to CLUSTER SETSLOT 2 STABLE: ERR not now',
      `      To continue: slotscope trib resume ${operationId}`,
      `      To undo:     slotscope trib rollback ${operationId}`,
    ])
    expect(journalOf(operationId!).at(-1)).toMatchObject({ record: 'failed', step: 1 })
    await expect.poll(leftBehind).toEqual([[], []])
  })

  it('goes on where it stopped, and then has ended', async () => {
    const operationId = (await failHalfWay()).operationId!
    await resumeOperation(operationId, request())
    expect(setSlots()).toEqual(['1 STABLE', '2 STABLE', '2 STABLE'])
    expect(
      journalOf(operationId)
        .map(({ record }) => record)
        .slice(5),
    ).toEqual(['resumed', 'begin', 'done', 'end'])
    for (const again of [resumeOperation, rollBackOperation])
      await expect(again(operationId, request())).rejects.toMatchObject({
        code: 'NO_JOURNAL',
        lines: [`[ERR] Operation ${operationId} has ended: it was carried out.`],
      })
  })

  it('is taken back, last step first, and then has ended', async () => {
    const operationId = (await failHalfWay()).operationId!
    await rollBackOperation(operationId, request())
    expect(setSlots()).toEqual(['1 STABLE', '2 STABLE', '2 MIGRATING', '1 MIGRATING'])
    expect(
      journalOf(operationId)
        .map(({ record }) => record)
        .slice(5),
    ).toEqual(['rolling-back', 'undone', 'undone', 'end'])
    for (const undone of events.filter(({ kind }) => kind === 'step-undone'))
      expect(readOperationLog(journalFolder, operationId).join()).toContain(linesOf(undone)[0])
    for (const again of [resumeOperation, rollBackOperation])
      await expect(again(operationId, request())).rejects.toMatchObject({
        code: 'NO_JOURNAL',
        lines: [`[ERR] Operation ${operationId} has ended: it was rolled back.`],
      })
  })

  it.each([resumeOperation, rollBackOperation])(
    'is left alone if another process has ended it while this one connected',
    async (finish) => {
      const { operationId = '' } = await failHalfWay()
      const before = setSlots()
      const finishing = finish(operationId, request())
      appendFileSync(join(journalFolder, `${operationId}.jsonl`), '{"record":"end","outcome":"done"}\n')
      await expect(finishing).rejects.toMatchObject({ code: 'NO_JOURNAL' })
      expect(setSlots()).toEqual(before)
    },
  )

  it('has its steps, commands, warnings and the reason in its log', async () => {
    const { operationId = '' } = await failHalfWay()
    vi.spyOn(closeSlot, 'perform').mockImplementation(async (_, { onEvent }) => {
      onEvent({ kind: 'note', text: 'By the way' })
      onEvent({ kind: 'warning', text: 'Careful' })
    })
    await resumeOperation(operationId, request())
    const [first, second] = [1, 2].map((slot) => `Step ${slot} of 2: close slot ${slot} at 127.0.0.1:7001`)
    expect(readOperationLog(journalFolder, operationId).map((line) => line.slice(line.indexOf(' ') + 1))).toEqual([
      first,
      '127.0.0.1:7001> CLUSTER SETSLOT 1 STABLE',
      second,
      '127.0.0.1:7001> CLUSTER SETSLOT 2 STABLE',
      expect.stringContaining('ERR not now'),
      second,
      '[WARNING] Careful',
      expect.stringContaining('[OK] Verified'),
    ])
  })

  it('advises no resume after a rollback that has failed', async () => {
    const operationId = (await failHalfWay()).operationId!
    vi.spyOn(closeSlot, 'undo').mockRejectedValueOnce(new TribRefusal('COMMAND_FAILED', ['[ERR] No']))
    await expect(rollBackOperation(operationId, request())).rejects.toMatchObject({
      lines: ['[ERR] No', `      To undo:     slotscope trib rollback ${operationId}`],
    })
  })

  it('does not go on once it is being taken back', async () => {
    const operationId = (await failHalfWay()).operationId!
    vi.spyOn(closeSlot, 'undo').mockRejectedValueOnce(new Error('no'))
    await expect(rollBackOperation(operationId, request())).rejects.toThrow('no')
    const written = journalText(operationId)
    await expect(resumeOperation(operationId, request())).rejects.toMatchObject({
      code: 'BAD_PLAN',
      lines: [`[ERR] Operation ${operationId} is being rolled back: slotscope trib rollback ${operationId}`],
    })
    expect(journalText(operationId)).toBe(written)
    await rollBackOperation(operationId, request())
  })

  describe('whose rollback of moves has failed', () => {
    /** How a resume of a move and a `last` step ends, after `undone` of them were taken back. */
    async function resumeAfter(undone: number, last = plan.steps[0]!): Promise<unknown> {
      const move = { do: 'move-slots', sourceId: idOf('a'), targetId: idOf('b'), ranges: [[1, 1]] } as const
      const steps = [move, last.do === 'move-slots' ? move : last]
      const journal = Journal.create(journalFolder, 'reshard-1', { ...plan, steps }, DEFAULT_MOVE_SETTINGS)
      for (const step of [0, 1]) for (const record of ['begin', 'done'] as const) journal.append({ record, step })
      journal.append({ record: 'rolling-back' })
      for (const step of [1, 0].slice(0, undone)) journal.append({ record: 'undone', step })
      journal.append({ record: 'failed', step: 0, message: 'no' })
      journal.close()
      vi.spyOn(RoomWatch, 'over').mockRejectedValue(new Error('it goes on'))
      return resumeOperation('reshard-1', request()).catch(({ lines, message }: TribRefusal) => lines ?? message)
    }
    const REFUSED = ['[ERR] Operation reshard-1 is being rolled back: slotscope trib rollback reshard-1']

    it.each([0, 1])('may go on if nothing but moves was taken back (%i steps)', async (undone) => {
      expect(await resumeAfter(undone, undone === 0 ? undefined : { do: 'move-slots' })).toBe('it goes on')
    })

    it.each([1, 2])('does not if another kind of step was taken back (%i steps)', async (undone) => {
      expect(await resumeAfter(undone)).toEqual(REFUSED)
    })

    it.each([`[1->-${idOf('b')}]`, `[1-<-${idOf('b')}]`])('nor while a slot is open: %s', async (open) => {
      cluster.node('c').slots = open
      expect(await resumeAfter(0)).toEqual(REFUSED)
    })

    it('nor if the target has become a replica of another shard', async () => {
      cluster.node('b').primaryId = idOf('a')
      expect(await resumeAfter(0)).toEqual(REFUSED)
    })
  })

  it('keeps its settings, where no others are given', async () => {
    const operationId = (await failHalfWay({ ...DEFAULT_MOVE_SETTINGS, batchKeys: 7 })).operationId!
    const contexts = contextsOfSteps()
    vi.spyOn(closeSlot, 'perform').mockImplementationOnce(async (_, context) => {
      contexts.push(context)
      throw new Error('once more')
    })
    await expect(resumeOperation(operationId, request())).rejects.toThrow('once more')
    await resumeOperation(operationId, request({ settings: { ...DEFAULT_MOVE_SETTINGS, batchKeys: 8 } }))
    expect(contexts.map(({ settings }) => settings.batchKeys)).toEqual([7, 8])
    expect(contexts[0]).toMatchObject({
      asideFolder: join(journalFolder, 'aside', operationId),
      access: cluster.access,
    })
  })
})

describe('an operation without a journal', () => {
  it('does the same, and leaves no file', async () => {
    await runUnjournalled(plan, request())
    expect(setSlots()).toEqual(['1 STABLE', '2 STABLE'])
    expect(readdirSync(journalFolder)).toEqual([])
    await expect.poll(() => cluster.node('a').clients.size).toBe(0)
  })

  it('fails as others do, without advice that nobody could follow', async () => {
    cluster.node('a').isDown = true
    await expect(runUnjournalled(plan, request())).rejects.toMatchObject({
      code: 'UNREACHABLE',
      lines: ["[ERR] Sorry, can't connect to node 127.0.0.1:7001", expect.any(String)],
    })
  })

  it('takes the usual settings, or those it is given', async () => {
    const contexts = contextsOfSteps()
    await runUnjournalled(plan, request())
    await runUnjournalled(plan, request({ settings: { ...DEFAULT_MOVE_SETTINGS, replace: true } }))
    expect(contexts.map(({ settings, access }) => [settings.replace, access.path])).toEqual([
      [false, cluster.access.path],
      [false, cluster.access.path],
      [true, cluster.access.path],
      [true, cluster.access.path],
    ])
  })
})
