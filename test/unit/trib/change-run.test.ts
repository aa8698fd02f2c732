import { describe, expect, it } from 'vitest'
import { ChangeRun, TribRefusal, type RunHandles, type TribEvent } from '../../../src-main/trib/api.ts'
import { tribMessages } from '../../../src-main/trib/messages/trib.ts'
import type { Step } from '../../../src-main/trib/plan/step.ts'

const STEP: Step = { do: 'replicate', nodeId: 'aaaa', primaryId: 'bbbb', previousId: null }
const MOVING = { slotsDone: 1, slotCount: 2, keysDone: 3, keyCount: 4, keysPerSecond: 5, leftMs: 6 }
const JOURNAL: TribEvent = { kind: 'journal', operationId: 'fix-1', path: '/x' }
const START = {
  status: 'running',
  operationId: undefined,
  stepCount: 0,
  stepsDone: 0,
  step: undefined,
  moving: undefined,
  lanes: [],
  slotsMoved: 0,
  migration: undefined,
  message: undefined,
  isUnfinished: false,
  recentLines: [],
}

/** @param act what the change does */
function started(act: (handles: RunHandles) => Promise<unknown>) {
  const seen: ChangeRun['progress'][] = []
  const run: ChangeRun = new ChangeRun(
    act,
    (nodeId) => `node ${nodeId}`,
    () => void seen.push(run.progress),
  )
  return { run, seen }
}
const after = async (...events: readonly TribEvent[]): Promise<ChangeRun['progress']> => {
  const { run } = started(async ({ onEvent }) => events.forEach(onEvent))
  await run.ended
  return run.progress
}

describe('a change that is being carried out', () => {
  it('has done nothing at first', async () => {
    const { run } = started(async () => undefined)
    expect([run.progress, run.isRunning]).toEqual([START, true])
    await run.ended
    expect([run.progress, run.isRunning]).toEqual([{ ...START, status: 'done' }, false])
  })

  it.each<[string, TribEvent[], object]>([
    ['its name', [JOURNAL], { operationId: 'fix-1' }],
    [
      'its step in words',
      [{ kind: 'step-begun', index: 0, stepCount: 3, step: STEP }],
      { stepCount: 3, stepsDone: 0, step: expect.stringMatching(/node aaaa.*node bbbb/) },
    ],
    [
      'steps that are done or taken back',
      [
        { kind: 'step-done', index: 0, stepCount: 3, step: STEP },
        { kind: 'step-undone', index: 0, stepCount: 4, step: STEP },
      ],
      { stepCount: 4, stepsDone: 2 },
    ],
    ['how far it is', [{ kind: 'progress', ...MOVING }], { moving: MOVING }],
    [
      'slots that have moved',
      [1, 2].map((slot) => ({ kind: 'slot-moved', slot, source: 'a', target: 'b', keyCount: 0 })),
      { slotsMoved: 2 },
    ],
    [
      "a server's own migration",
      [{ kind: 'migration', source: 'a', target: 'b', ranges: [], state: 'snapshot', message: 'x' }],
      { migration: { source: 'a', target: 'b', state: 'snapshot' } },
    ],
    ['waiting for gossip', [{ kind: 'settling', text: 'Soon', elapsedMs: 1 }], { recentLines: ['Soon'] }],
    ['what the user has to do, until that is done', [{ kind: 'request', text: 'Restart a' }], { request: 'Restart a' }],
    [
      'everything else in lines',
      [
        { kind: 'note', text: 'By the way' },
        { kind: 'ok', text: 'Done' },
      ],
      { result: 'Done', recentLines: ['By the way', '[OK] Done'] },
    ],
  ])('tells %s', async (_, events, told) =>
    expect(await after(...events)).toEqual({ ...START, status: 'done', recentLines: expect.any(Array), ...told }),
  )

  it('tells each time that something is new', async () => {
    const { run, seen } = started(async ({ onEvent }) =>
      [JOURNAL, { kind: 'note', text: 'x' } as const].forEach(onEvent),
    )
    await run.ended
    expect(seen.map(({ status, operationId }) => [status, operationId])).toEqual([
      ['running', 'fix-1'],
      ['running', 'fix-1'],
      ['done', 'fix-1'],
    ])
  })

  it('keeps the last 2000 lines, and shows the last 40', async () => {
    const { run } = started(async ({ onEvent }) => {
      for (let i = 1; i <= 2001; i++) onEvent({ kind: 'note', text: String(i) })
    })
    await run.ended
    expect([run.lines.length, run.lines[0], run.lines.at(-1)]).toEqual([2000, '2', '2001'])
    expect(run.progress.recentLines).toEqual(run.lines.slice(1960))
  })
})

describe('a change that ends early', () => {
  const endedBy = async (error: unknown, ...events: readonly TribEvent[]) => {
    const { run } = started(async ({ onEvent }) => {
      events.forEach(onEvent)
      throw error
    })
    await run.ended
    return run
  }

  it('stops at a safe point when it is asked to, once', async () => {
    const { run, seen } = started(
      ({ signal }) =>
        new Promise((_, reject) =>
          signal.addEventListener('abort', () => reject(new TribRefusal('CANCELLED', ['*** Stopped.'], 'fix-1'))),
        ),
    )
    await Promise.resolve()
    await Promise.resolve()
    run.stop()
    expect([run.progress.status, run.isRunning]).toEqual(['stopping', true])
    run.stop()
    await run.ended
    expect(seen.map(({ status }) => status)).toEqual(['stopping', 'stopped'])
    expect([run.progress, run.isRunning]).toEqual([
      {
        ...START,
        status: 'stopped',
        operationId: 'fix-1',
        message: 'Stopped.',
        isUnfinished: true,
        recentLines: ['*** Stopped.'],
      },
      false,
    ])
    run.stop()
    expect(run.progress.status).toBe('stopped')
  })

  it('says why, and how to go on', async () => {
    const { progress } = await endedBy(new TribRefusal('MOVE_FAILED', ['[ERR] No', '      Go on']), JOURNAL)
    expect(progress).toMatchObject({
      status: 'failed',
      operationId: 'fix-1',
      message: expect.stringMatching(/^No/),
      isUnfinished: true,
      recentLines: ['[ERR] No', '      Go on'],
    })
  })

  it.each([
    [new Error('broken'), 'broken'],
    ['odd', 'odd'],
  ])('has nothing to go on with before there is a journal: %s', async (error, message) => {
    expect((await endedBy(error)).progress).toEqual({ ...START, status: 'failed', message })
  })
})

describe('a change while it runs', () => {
  const running = async () => {
    let handles!: RunHandles
    const run = new ChangeRun(
      (given) => new Promise(() => void (handles = given)),
      String,
      () => undefined,
      { keysPerSecond: 100, stepsDone: 2 },
    )
    await Promise.resolve()
    return { run, ...handles }
  }

  it('begins where an earlier one stopped, and follows a new throttle', async () => {
    const { run, throttle } = await running()
    expect([run.progress, throttle]).toEqual([
      { ...START, stepsDone: 2, mostKeysPerSecond: 100 },
      { keysPerSecond: 100 },
    ])
    run.slowTo(5)
    expect([run.progress.mostKeysPerSecond, throttle.keysPerSecond]).toEqual([5, 5])
  })

  it('shows that it waits for the word to switch over, until that comes', async () => {
    const { run, askSwitchOver } = await running()
    const answer = askSwitchOver()
    expect(run.progress.awaitsSwitchOver).toBe(true)
    run.switchOver()
    expect([run.progress.awaitsSwitchOver, await answer]).toEqual([false, true])
  })

  it('either copies or follows', async () => {
    const following = { keyCount: 1, changesPerSecond: 2, waitingCount: 3, behindMs: 4 }
    const events: TribEvent[] = [
      { kind: 'progress', ...MOVING },
      { kind: 'following', ...following },
    ]
    expect([await after(...events), await after(...events.toReversed())]).toMatchObject([
      { following, moving: undefined },
      { following: undefined, moving: MOVING },
    ])
  })

  it('shows the pairs of nodes whose move has begun and not ended', async () => {
    const { run, onEvent } = await running()
    const moves = ['ab', 'ac', 'cb'].map((pair): Step => ({
      do: 'move-slots',
      sourceId: pair[0]!,
      targetId: pair[1]!,
      ranges: [],
    }))
    for (const step of [...moves, STEP]) onEvent({ kind: 'step-begun', index: 0, stepCount: 4, step })
    onEvent({ kind: 'step-done', index: 0, stepCount: 4, step: moves[0]! })
    expect(run.progress.lanes).toEqual([
      { sourceId: 'a', targetId: 'c' },
      { sourceId: 'c', targetId: 'b' },
    ])
  })

  it('fails without the commands for which the app has buttons', async () => {
    const { run } = started(() =>
      Promise.reject(
        new TribRefusal('MOVE_FAILED', ['[ERR] No. To undo: wait', tribMessages.howToGoOn('reshard-1', true)]),
      ),
    )
    await run.ended
    expect(run.progress.message).toBe('No. To undo: wait')
  })
})
