import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { ConnectFailure } from '../../../../src-main/client/connect-failure.ts'
import type { TribEvent } from '../../../../src-main/trib/event.ts'
import { Executor } from '../../../../src-main/trib/operation/executor.ts'
import type { JournalRecord, JournalState } from '../../../../src-main/trib/operation/journal-record.ts'
import type { OperationContext, StepContext } from '../../../../src-main/trib/operation/operation-context.ts'
import type { Step } from '../../../../src-main/trib/plan/step.ts'
import { importKeys } from '../../../../src-main/trib/steps/import-keys.ts'
import { closeSlot } from '../../../../src-main/trib/steps/slot-ownership.ts'
import { moveSlots } from '../../../../src-main/trib/steps/move-slots.ts'

/** `a>b` moves slots, a number closes the slot of that number. */
function stepOf(text: string): Step {
  if (text === 'import') return { do: 'import-keys', host: '127.0.0.1', port: 1, db: 0, copy: false, replace: false }
  const [sourceId = '', targetId] = text.split('>')
  return targetId === undefined
    ? { do: 'close-slot', slot: Number(text), nodeId: 'n' }
    : { do: 'move-slots', sourceId, targetId, ranges: [[0, 9]] }
}

const nameOf = (step: Step): string =>
  step.do === 'move-slots'
    ? `${step.sourceId}>${step.targetId}`
    : step.do === 'close-slot'
      ? String(step.slot)
      : step.do

/** What the steps did, in order. */
let acts: string[]
let records: JournalRecord[]
let events: TribEvent[]
let foreseen: unknown[]
/** By act: what it comes to. */
let failures: Record<string, unknown>
let unsettled: string[]
let lacking: string[]
let contexts: Map<string, StepContext>

beforeEach(() => {
  ;[acts, records, events, foreseen, unsettled, lacking] = [[], [], [], [], [], []]
  failures = {}
  contexts = new Map()
  const act =
    (what: string) =>
    async (step: Step, context: StepContext): Promise<void> => {
      const text = `${what} ${nameOf(step)}`
      acts.push(text)
      contexts.set(text, context)
      if (text in failures) throw failures[text]
    }
  for (const spec of [moveSlots, closeSlot, importKeys]) {
    vi.spyOn(spec, 'perform').mockImplementation(act('do'))
    vi.spyOn(spec, 'undo').mockImplementation(act('undo'))
  }
  vi.spyOn(moveSlots as Required<typeof moveSlots>, 'settle').mockImplementation(async (step, context) => {
    await act('settle')(step, context)
    return unsettled.includes(nameOf(step))
  })
  vi.spyOn(moveSlots as Required<typeof moveSlots>, 'lack').mockImplementation(async (step) => {
    acts.push(`look ${nameOf(step)}`)
    return lacking.includes(nameOf(step)) ? `${nameOf(step)} is not done.` : undefined
  })
})
afterEach(() => vi.restoreAllMocks())

type Past = Partial<Pick<JournalState, 'begun' | 'done' | 'undone' | 'slots' | 'copies'>>

function executorOf(steps: readonly string[], past?: Past, signal?: AbortSignal): Executor {
  const nodes = { get: async () => Promise.reject(new Error('nobody')) }
  const meter = { foresee: (...args: unknown[]) => foreseen.push(args) }
  const context = {
    nodes,
    meter,
    onEvent: (event: TribEvent) => events.push(event),
    signal,
    asideFolder: '/aside',
  } as unknown as OperationContext
  const none = {
    begun: new Set<number>(),
    done: new Set<number>(),
    undone: new Set<number>(),
    slots: new Map(),
    copies: new Map(),
  }
  return new Executor(
    steps.map(stepOf),
    { append: (record) => records.push(record) },
    context,
    past === undefined ? undefined : { ...none, ...past },
  )
}

describe('an operation', () => {
  it('does its steps in order, neighbouring moves side by side, and writes each down before it is done', async () => {
    await executorOf(['1', 'a>b', 'c>d', '2']).run()
    expect(acts).toEqual(['do 1', 'do a>b', 'do c>d', 'do 2', 'look a>b', 'look c>d'])
    expect(records).toEqual([
      { record: 'begin', step: 0 },
      { record: 'done', step: 0 },
      { record: 'begin', step: 1 },
      { record: 'begin', step: 2 },
      { record: 'done', step: 1 },
      { record: 'done', step: 2 },
      { record: 'begin', step: 3 },
      { record: 'done', step: 3 },
      { record: 'end', outcome: 'done' },
    ])
    expect(
      events.map((event) =>
        'index' in event ? `${event.kind} ${event.index + 1}/${event.stepCount} ${nameOf(event.step)}` : event.kind,
      ),
    ).toEqual([
      'step-begun 1/4 1',
      'step-done 1/4 1',
      'step-begun 2/4 a>b',
      'step-begun 3/4 c>d',
      'step-done 2/4 a>b',
      'step-done 3/4 c>d',
      'step-begun 4/4 2',
      'step-done 4/4 2',
    ])
    expect(foreseen).toEqual([[20, 0]])
  })

  it('has a step on the journal when it begins to do it', async () => {
    const onJournal: number[] = []
    vi.spyOn(closeSlot, 'perform').mockImplementation(async () => void onJournal.push(records.length))
    await executorOf(['1', '2']).run()
    expect(onJournal).toEqual([1, 3])
  })

  it('that is resumed leaves out what was done, and goes on with what was begun', async () => {
    await executorOf(['1', '2', 'a>b', 'c>d', 'e>f', '3'], {
      begun: new Set([0, 1, 2, 3]),
      done: new Set([0, 2]),
    }).run()
    expect(acts).toEqual(['do 2', 'do c>d', 'do e>f', 'do 3', 'look a>b', 'look c>d', 'look e>f'])
    expect(foreseen).toEqual([[20, 0]])
  })

  it('ends at the first failure, writes down why, and does nothing more', async () => {
    failures = { 'do 2': new ConnectFailure('lost', { host: '127.0.0.1', port: 7001 }, 'gone') }
    await expect(executorOf(['1', '2', '3']).run()).rejects.toMatchObject({ code: 'UNREACHABLE' })
    expect(acts).toEqual(['do 1', 'do 2'])
    expect(records.slice(2)).toEqual([
      { record: 'begin', step: 1 },
      {
        record: 'failed',
        step: 1,
        message: expect.stringContaining("can't connect to node 127.0.0.1:7001"),
        text: expect.stringContaining("can't connect"),
        isStopped: false,
      },
    ])
  })

  it('writes down a failure that is no error, too', async () => {
    failures = { 'do 1': 'a text' }
    await expect(executorOf(['1']).run()).rejects.toBe('a text')
    expect(records.at(-1)).toEqual({ record: 'failed', step: 0, message: 'a text', isStopped: false })
  })

  it('stops between two steps when its user says so', async () => {
    const stop = new AbortController()
    vi.spyOn(closeSlot, 'perform').mockImplementation(async () => stop.abort())
    await expect(executorOf(['1', '2'], undefined, stop.signal).run()).rejects.toMatchObject({
      code: 'CANCELLED',
      lines: ['*** Stopped at a safe point, between two steps.'],
    })
    expect(records).toEqual([
      { record: 'begin', step: 0 },
      { record: 'done', step: 0 },
    ])
  })

  it('clears away what was kept for going back once its journal says that it is done, and not before', async () => {
    vi.spyOn(importKeys as Required<typeof importKeys>, 'ended').mockImplementation(
      () => void acts.push(`clear after ${records.at(-1)!.record}`),
    )
    failures = { 'do 1': new Error('no') }
    await expect(executorOf(['import', '1']).run()).rejects.toThrow('no')
    await executorOf(['import']).run()
    expect(acts).toEqual(['do import-keys', 'do 1', 'do import-keys', 'clear after end'])
  })

  it('is not done while something of it is lacking', async () => {
    lacking = ['c>d']
    await expect(executorOf(['a>b', 'c>d']).run()).rejects.toMatchObject({
      code: 'MOVE_FAILED',
      lines: ['[ERR] Verification failed: c>d is not done.'],
    })
    expect(records.at(-1)).toEqual({ record: 'done', step: 1 })
  })
})

describe('an operation that is taken back', () => {
  it('undoes what was begun and not undone yet, the last step first', async () => {
    await executorOf(['1', '2', '3', '4', '5'], {
      begun: new Set([0, 1, 2, 3]),
      done: new Set([0, 1]),
      undone: new Set([2]),
    }).rollBack()
    expect(acts).toEqual(['undo 4', 'undo 2', 'undo 1'])
    expect(records).toEqual([
      { record: 'undone', step: 3 },
      { record: 'undone', step: 1 },
      { record: 'undone', step: 0 },
      { record: 'end', outcome: 'rolled-back' },
    ])
    expect(events.map(({ kind }) => kind)).toEqual(['step-undone', 'step-undone', 'step-undone'])
  })

  it('has nothing to undo where nothing was begun', async () => {
    await executorOf(['1', 'a>b']).rollBack()
    expect(acts).toEqual([])
    expect(records).toEqual([{ record: 'end', outcome: 'rolled-back' }])
  })

  it('stays begun when a step cannot be undone', async () => {
    failures = { 'undo 2': new Error('no') }
    await expect(executorOf(['1', '2'], { begun: new Set([0, 1]) }).rollBack()).rejects.toThrow('no')
    expect(records).toEqual([{ record: 'failed', step: 1, message: 'no', isStopped: false }])
  })

  it('leaves none of its neighbouring moves half done before the first of them goes back', async () => {
    await executorOf(['x>y', '1', 'a>b', 'c>d', 'e>f', '2'], { begun: new Set([0, 1, 2, 3, 4, 5]) }).rollBack()
    expect(acts).toEqual([
      'undo 2',
      'settle e>f',
      'settle c>d',
      'settle a>b',
      'undo e>f',
      'undo c>d',
      'undo a>b',
      'undo 1',
      'undo x>y',
    ])
  })

  it('goes no further when one of them stays half done', async () => {
    failures = { 'settle a>b': new Error('open') }
    await expect(executorOf(['a>b', 'c>d'], { begun: new Set([0, 1]) }).rollBack()).rejects.toThrow('open')
    expect(records).toEqual([{ record: 'failed', step: 0, message: 'open', isStopped: false }])
  })

  it('takes no key for a copy that came when a move was settled', async () => {
    const copies = { nodeId: 'b', ranges: [[1, 2]], ownerRun: undefined, unanswered: undefined } as const
    unsettled = ['a>b']
    await executorOf(['a>b', 'c>d'], {
      begun: new Set([0, 1]),
      copies: new Map([
        [0, copies],
        [1, copies],
      ]),
    }).rollBack()
    expect(contexts.get('settle a>b')!.copied).toBe(copies)
    expect(contexts.get('undo a>b')!.copied).toBeUndefined()
    expect(contexts.get('undo c>d')!.copied).toBe(copies)
  })
})

describe('a step', () => {
  it('knows which slots it may have touched before, and writes down those it will touch', async () => {
    await executorOf(['1', '2'], {
      slots: new Map([
        [
          1,
          [
            [7, 9],
            [1, 3],
            [3, 5],
          ],
        ],
      ]),
    }).run()
    const { touched, touch, asideFolder } = contexts.get('do 2')!
    expect(touched).toEqual([
      [1, 5],
      [7, 9],
    ])
    expect(contexts.get('do 1')!.touched).toEqual([])
    expect(asideFolder).toBe('/aside')
    touch([10, 9, 100, 2], { copiesAt: 'b', ownerRun: 'r' })
    touch([3])
    expect(records.slice(-2)).toEqual([
      {
        record: 'slots',
        step: 1,
        ranges: [
          [2, 2],
          [9, 10],
          [100, 100],
        ],
        copiesAt: 'b',
        ownerRun: 'r',
      },
      { record: 'slots', step: 1, ranges: [[3, 3]] },
    ])
  })
})
