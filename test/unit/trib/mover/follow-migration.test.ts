import { beforeEach, describe, expect, it, vi } from 'vitest'
import type { TribEvent } from '../../../../src-main/trib/event.ts'
import { followMigration } from '../../../../src-main/trib/mover/atomic/atomic-mover.ts'
import type {
  AtomicServer,
  MigrationEnds,
  MigrationReport,
} from '../../../../src-main/trib/mover/atomic/atomic-server.ts'
import { useStillTime } from '../../../tools/support/still-time.ts'

const BUSY = 'ERR another ASM task is already in progress'
const ENDS = {
  source: { name: 'source' },
  target: { name: 'target' },
  sourceId: 'a',
  targetId: 'b',
} as unknown as MigrationEnds
const MINUTE_MS = 60_000

type Said = Pick<MigrationReport, 'state' | 'outcome' | 'message' | 'retries' | 'pauseLeftMs'>

interface TestServer extends AtomicServer {
  cancels: number
  /** Whether it can end one migration without others. */
  canCancel: boolean
  asked: number
}

beforeEach(() => useStillTime({ ageMs: 100_000 }))

/** What a server says of one migration, one report after the other; the last stays. @param betweenMs how long it takes from one to the next */
function serverSaying(reports: readonly Said[], betweenMs = 0): TestServer {
  const server: TestServer = {
    cancels: 0,
    canCancel: true,
    asked: 0,
    command: 'CLUSTER MIGRATION IMPORT',
    hasResumedWrites: async () => false,
    begin: async () => ({ name: 'm' }),
    reports: async () => {
      vi.advanceTimersByTime(server.asked === 0 ? 0 : betweenMs)
      return [
        { name: 'other', ranges: [], ...DONE },
        { name: 'm', ranges: [[1, 2]], ...reports[Math.min(server.asked++, reports.length - 1)]! },
      ]
    },
    cancel: async () => {
      server.cancels++
      return server.canCancel
    },
  }
  return server
}

const failing = (retries: number, message: string): Said => ({ state: 'failed', outcome: 'running', message, retries })
const running = (state: string): Said => ({ state, outcome: 'running', message: '', retries: 0 })
const DONE: Said = { state: 'completed', outcome: 'success', message: '', retries: 5 }

async function run(
  server: AtomicServer,
  signal?: AbortSignal,
): Promise<{ readonly report: MigrationReport; readonly events: readonly TribEvent[] }> {
  const events: TribEvent[] = []
  return {
    report: await followMigration(server, ENDS, 'm', { onEvent: (event) => events.push(event), signal }),
    events,
  }
}

describe('a migration that its target tries again', () => {
  it('is given up after the third time', async () => {
    const server = serverSaying([failing(1, 'no'), failing(2, 'no'), failing(3, 'no'), DONE])
    expect((await run(server)).report).toMatchObject({ outcome: 'failed', message: 'no' })
    expect([server.asked, server.cancels]).toEqual([3, 1])
  })

  it('is waited for while the source is busy with another, which it may be for a moment after that was cancelled', async () => {
    const server = serverSaying([failing(1, BUSY), failing(3, BUSY), failing(4, BUSY), failing(5, 'no'), DONE])
    expect((await run(server)).report).toMatchObject({ outcome: 'success' })
    expect(server.cancels).toBe(0)
  })

  it('but not for ever', async () => {
    const server = serverSaying(
      Array.from({ length: 20 }, (_, i) => failing(i, BUSY)),
      MINUTE_MS,
    )
    expect((await run(server)).report).toMatchObject({ outcome: 'failed', retries: 12 })
  })

  it('is followed to its end where it cannot be ended without others', async () => {
    const server = serverSaying([failing(3, 'no'), failing(3, 'no'), DONE])
    server.canCancel = false
    expect((await run(server)).report).toMatchObject({ outcome: 'success' })
    expect(server.cancels).toBe(2)
  })
})

describe('a migration', () => {
  it('is told of when its state changes, or it begins anew', async () => {
    const { events } = await run(
      serverSaying([
        running('connecting'),
        running('connecting'),
        running('snapshotting'),
        failing(0, 'no'),
        failing(1, 'no'),
        DONE,
      ]),
    )
    const told = ['connecting', 'snapshotting', 'failed', 'failed', 'completed']
    expect(events).toEqual(
      told.map((state) => ({
        kind: 'migration',
        source: 'source',
        target: 'target',
        ranges: [[1, 2]],
        state,
        message: state === 'failed' ? 'no' : '',
      })),
    )
  })

  it.each([
    [59, 'success'],
    [61, 'failed'],
  ])('that says the same for %i minutes: %s', async (minutes, outcome) => {
    const server = serverSaying([running('snapshotting'), running('snapshotting'), DONE], minutes * MINUTE_MS)
    expect((await run(server)).report.outcome).toBe(outcome)
    expect(server.cancels).toBe(outcome === 'failed' ? 1 : 0)
  })

  it('may take hours as long as it goes on', async () => {
    const server = serverSaying([running('a'), running('b'), running('c'), DONE], 50 * MINUTE_MS)
    expect((await run(server)).report.outcome).toBe('success')
  })

  it('is cancelled once, and followed until that is done, when the operation is stopped', async () => {
    const server = serverSaying([running('a'), running('a'), { ...running('cancelled'), outcome: 'cancelled' }])
    expect((await run(server, AbortSignal.abort())).report.outcome).toBe('cancelled')
    expect([server.asked, server.cancels]).toEqual([3, 1])
  })

  it.each([
    [3, 0, true],
    [300, 0, undefined],
    [9000, MINUTE_MS, undefined],
  ])(
    'that ends with %i ms of the pause left at the last look, and %i ms to answer, is late: %s',
    async (pauseLeftMs, betweenMs, isLate) => {
      const { report } = await run(serverSaying([{ ...running('failover-granted'), pauseLeftMs }, DONE], betweenMs))
      expect([report.outcome, report.isLate]).toEqual(['success', isLate])
    },
  )

  it('that the server does not know any more is an error', async () => {
    const server = { ...serverSaying([DONE]), reports: async () => [] }
    await expect(run(server)).rejects.toMatchObject({
      code: 'MOVE_FAILED',
      lines: ['[ERR] The migration m from source to target is no longer known to the server. Was it restarted?'],
    })
  })
})

describe('at the very end of its time, the 5 ms between its first two looks included,', () => {
  it('a migration that says the same for an hour goes on', async () => {
    expect((await run(serverSaying([running('a'), running('a'), DONE], 60 * MINUTE_MS - 5))).report.outcome).toBe(
      'success',
    )
  })

  it('a busy source is no excuse any more', async () => {
    expect((await run(serverSaying([running('a'), failing(3, BUSY), DONE], 10 * MINUTE_MS - 5))).report.outcome).toBe(
      'failed',
    )
  })
})

describe('a migration that its source no longer reports', () => {
  function follow(primaryId: string | undefined, servedRanges: [number, number][]): Promise<MigrationReport> {
    const server = serverSaying([running('failover')])
    const forgetting = { ...server, reports: async () => (server.asked === 0 ? server.reports(ENDS) : []) }
    const nodeWith = (name: string, myself: object) => ({ name, view: async () => ({ myself }) })
    const ends = {
      ...ENDS,
      source: nodeWith('source', { primaryId }),
      target: nodeWith('target', { slotRanges: servedRanges }),
    } as unknown as MigrationEnds
    return followMigration(forgetting, ends, 'm', { onEvent: () => undefined, signal: undefined })
  }

  it('is done if the source replicates the target, which serves all its slots', async () => {
    expect(await follow('b', [[0, 5]])).toMatchObject({ outcome: 'success' })
  })

  it('has failed if the target lacks a slot, or the source is not its replica', async () => {
    await expect(follow('b', [[1, 1]])).rejects.toThrow('no longer known')
    await expect(follow(undefined, [[0, 5]])).rejects.toThrow('no longer known')
  })
})
