import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { Progress } from '../../../../../src-main/trib/event.ts'
import { AtomicMover, type AtomicOutcome } from '../../../../../src-main/trib/mover/atomic/atomic-mover.ts'
import { type UnsafeWrite, UnsafeWrites } from '../../../../../src-main/trib/mover/atomic/unsafe-writes.ts'
import type { StepContext } from '../../../../../src-main/trib/operation/operation-context.ts'
import { DataCluster } from '../data/data-cluster.ts'
import type { DataServer } from '../data/data-server.ts'
import { bulk, failed, integer } from '../data/replies.ts'
import { useStillTime } from '../../../../tools/support/still-time.ts'
import { serveExports } from './valkey-exports.ts'

const SLOTS = [3, 1, 2, 9]
const BUSY = 'ERR I am exporting slots: already in progress'
const MIGRATE = /^CLUSTER MIGRATESLOTS/

let cluster: DataCluster
let source: DataServer
let target: DataServer

beforeEach(() => {
  useStillTime({ ageMs: 100_000 })
  // Slot 7 is not to go.
  cluster = DataCluster.start([...SLOTS, 7])
  ;({ source, target } = cluster)
})

/** What the source has of each slot, whatever its keys are. */
function count(keys: Readonly<Record<number, number>>): void {
  source.when(/^CLUSTER COUNTKEYSINSLOT/, ([, , slot]) => integer(keys[Number(slot)] ?? 0), Infinity)
}

async function move(
  context: StepContext = cluster.context(),
  dialect: 'valkey' | 'redis' = 'valkey',
): Promise<AtomicOutcome> {
  return (
    await AtomicMover.prepare({ sourceId: source.nodeId, targetId: target.nodeId, slots: [...SLOTS] }, context, dialect)
  ).run()
}

const begun = (): string[] =>
  source.heard
    .filter((command) => MIGRATE.test(command))
    .map((command) => command.replace('CLUSTER MIGRATESLOTS SLOTSRANGE ', '').replace(` NODE ${target.nodeId}`, ''))

describe('slots that go as a whole', () => {
  it('go together, are journalled before, and counted and told of after', async () => {
    serveExports(source, cluster.servers)
    count({ 1: 5, 9: 2 })
    const context = cluster.context()
    let atFirst: Progress | undefined
    expect(
      await move({
        ...context,
        onEvent: (event) => {
          atFirst ??= context.meter.progress()
          context.onEvent(event)
        },
      }),
    ).toBe('moved')
    expect(atFirst).toMatchObject({ slotsDone: 0, slotCount: 4, keysDone: 0, keyCount: 7 })
    expect(begun()).toEqual(['1 3 9 9'])
    expect(SLOTS.map((slot) => target.owners.get(slot))).toEqual(SLOTS.map(() => target.nodeId))
    expect(cluster.touched).toEqual([{ slots: [1, 2, 3, 9], copies: undefined }])
    expect(context.meter.progress()).toMatchObject({ slotsDone: 4, slotCount: 4, keysDone: 7, keyCount: 7 })
    expect(cluster.events.filter(({ kind }) => kind === 'slot-moved')).toEqual(
      [
        [1, 5],
        [2, 0],
        [3, 0],
        [9, 2],
      ].map(([slot, keyCount]) => ({
        kind: 'slot-moved',
        slot,
        source: '127.0.0.1:7001',
        target: '127.0.0.1:7002',
        keyCount,
      })),
    )
  })

  it('do not go again after a crash', async () => {
    serveExports(source, cluster.servers)
    for (const { owners } of cluster.servers) for (const slot of [1, 2]) owners.set(slot, target.nodeId)
    expect(await move()).toBe('moved')
    expect(begun()).toEqual(['3 3 9 9'])
    expect(await move()).toBe('moved')
    expect(begun()).toHaveLength(1)
  })

  it.each([
    [{ 1: 100_000, 2: 100_000, 3: 1, 9: 199_999 }, ['1 2', '3 3 9 9']],
    [{ 1: 100_000, 2: 100_001, 3: 99_999, 9: 1 }, ['1 1', '2 3', '9 9']],
    [{ 1: 900_000, 2: 1, 3: 1, 9: 1 }, ['1 1', '2 3 9 9']],
  ])('go in parts where there are very many keys: %j', async (keys, parts) => {
    serveExports(source, cluster.servers)
    count(keys)
    expect(await move()).toBe('moved')
    expect(begun()).toEqual(parts)
    expect(
      cluster.events.flatMap((event) => (event.kind === 'slot-moved' ? [[event.slot, event.keyCount]] : [])),
    ).toEqual(Object.entries(keys).map(([slot, keyCount]) => [Number(slot), keyCount]))
  })

  it('have moved once the source knows it, of which it hears a moment later', async () => {
    serveExports(source, [target])
    const startedAt = performance.now()
    // The first question is which slots have gone already.
    source.when(/^CLUSTER NODES/, () => undefined, 2)
    for (const slot of SLOTS) source.when(/^CLUSTER NODES/, () => void source.owners.set(slot, target.nodeId))
    await move()
    expect(SLOTS.map((slot) => source.owners.get(slot))).toEqual(SLOTS.map(() => target.nodeId))
    expect(performance.now() - startedAt).toBeLessThan(1000)
  })

  it('nor is that waited for longer than some seconds, even if it has forgotten the target', async () => {
    serveExports(source, [target])
    source.when(
      /^CLUSTER NODES/,
      () => bulk(`${source.nodeId} 127.0.0.1:7001@17001 myself,master - 0 0 1 connected 1-9\n`),
      Infinity,
    )
    const startedAt = performance.now()
    expect(await move()).toBe('moved')
    // One look at the migration, and then the wait for gossip.
    expect(performance.now() - startedAt).toBe(5 + 10_000)
  })
})

describe('a server that does not move slots', () => {
  it('says why, and nothing more is begun', async () => {
    source.when(MIGRATE, () => failed('ERR not now'))
    expect(await move()).toEqual({ refusal: 'ERR not now' })
    expect(cluster.events).toEqual([])
  })

  it('since another migration is in progress is asked again', async () => {
    const startedAt = performance.now()
    source.when(MIGRATE, () => failed(BUSY), 3)
    serveExports(source, cluster.servers)
    expect(await move(cluster.context({ signal: new AbortController().signal }))).toBe('moved')
    expect(begun()).toEqual(Array.from({ length: 4 }, () => '1 3 9 9'))
    expect(performance.now() - startedAt).toBe(3 * 5 + 5)
  })

  it('is asked five times a second once that has gone on for a while', async () => {
    const askedAtMs: number[] = []
    source.when(MIGRATE, () => (askedAtMs.push(performance.now()), failed(BUSY)), 100)
    serveExports(source, cluster.servers)
    expect(await move()).toBe('moved')
    expect(askedAtMs[99] - askedAtMs[96]).toBe(600)
  })

  it('is left alone when that takes too long', async () => {
    source.when(
      MIGRATE,
      () => {
        vi.advanceTimersByTime(240_000)
        return failed(BUSY)
      },
      Infinity,
    )
    expect(await move()).toEqual({ refusal: BUSY })
    expect(begun()).toHaveLength(3)
  })

  it.each([
    ['failed', 'no password', '127.0.0.1:7001 to 127.0.0.1:7002 failed: no password'],
    ['failed', '', '127.0.0.1:7001 to 127.0.0.1:7002 failed'],
    ['cancelled', '', '127.0.0.1:7001 to 127.0.0.1:7002 was cancelled'],
  ])('or begins and ends in vain (%s, "%s") leaves them to others', async (state, message, refusal) => {
    serveExports(source, cluster.servers, ['connecting', state], message)
    count({ 1: 200_000 })
    expect(await move()).toEqual({ refusal })
    expect(begun()).toHaveLength(1)
    expect(cluster.events.some(({ kind }) => kind === 'slot-moved')).toBe(false)
  })
})

it('slots that go key by key after all count once in the progress', async () => {
  count({ 1: 5, 9: 2 })
  source.when(MIGRATE, () => failed('ERR not now'))
  const context = cluster.context()
  expect(await move(context)).toEqual({ refusal: 'ERR not now' })
  context.meter.expect(4, 7)
  expect(context.meter.progress()).toMatchObject({ slotCount: 4, keyCount: 7 })
})

it('a migration that waits for its turn does not begin after another move has lost keys', async () => {
  source.when(MIGRATE, () => failed(BUSY), Infinity)
  const refuseAfterLoss = vi
    .fn()
    .mockReturnValueOnce(undefined)
    .mockImplementation(() => {
      throw new Error('keys are missing')
    })
  await expect(move(cluster.context({ verification: { firstBatch: () => [], refuseAfterLoss } }))).rejects.toThrow(
    'keys are missing',
  )
  expect(begun()).toHaveLength(1)
})

describe('writes that a migration may drop', () => {
  const DROPPED = { command: 'MSETEX', isDropped: true }
  const UNPROVEN = { command: 'JSON.SET', isDropped: false }
  const CANCEL = 'CLUSTER CANCELSLOTMIGRATIONS'
  afterEach(() => vi.restoreAllMocks())

  function whileClientsSend(write: UnsafeWrite | undefined, migration?: 'atomic') {
    vi.spyOn(UnsafeWrites, 'watch').mockResolvedValue({ seen: async () => write })
    const doubts: string[] = []
    const verification = {
      firstBatch: () => [],
      afterBatch: vi.fn(),
      refuseAfterLoss: vi.fn(),
      doubtForGood: (text) => doubts.push(text),
    }
    const context = cluster.context({ verification })
    return { doubts, moved: move({ ...context, settings: { ...context.settings, migration } }) }
  }

  it.each([
    [DROPPED, undefined],
    [DROPPED, 'atomic'],
    [UNPROVEN, undefined],
  ] as const)('cancel it, so that the slots can go key by key: %j, %s', async (write, migration) => {
    serveExports(source, cluster.servers, ['connecting', 'connecting', 'cancelled'])
    expect(await whileClientsSend(write, migration).moved).toEqual({
      refusal: `clients send ${write.command} to 127.0.0.1:7001, which an atomic migration may drop`,
    })
    expect(source.heard).toContain(CANCEL)
  })

  it('fail the move if it has ended before they were seen', async () => {
    serveExports(source, cluster.servers, ['success'])
    const { moved, doubts } = whileClientsSend(DROPPED)
    await expect(moved).rejects.toMatchObject({ code: 'MOVE_FAILED' })
    expect(doubts).toEqual([expect.stringContaining('Clients sent MSETEX to 127.0.0.1:7001')])
  })

  it('only leave a doubt if they are unproven, and the user has asked for an atomic migration', async () => {
    serveExports(source, cluster.servers)
    const { moved, doubts } = whileClientsSend(UNPROVEN, 'atomic')
    expect([await moved, doubts]).toEqual(['moved', [expect.stringContaining('may not pass that command on')]])
    expect(source.heard).not.toContain(CANCEL)
  })

  it('are not blamed then for a migration that fails', async () => {
    serveExports(source, cluster.servers, ['failed'])
    expect(await whileClientsSend(UNPROVEN, 'atomic').moved).toEqual({
      refusal: '127.0.0.1:7001 to 127.0.0.1:7002 failed',
    })
  })

  it('leave no doubt if there are none', async () => {
    serveExports(source, cluster.servers)
    const { moved, doubts } = whileClientsSend(undefined)
    expect([await moved, doubts]).toEqual(['moved', []])
  })
})

it('Redis is not asked to migrate while its function libraries are not known; Valkey sends none', async () => {
  source.when(/^FUNCTION LIST/, () => failed('NOPERM no permissions'), Infinity)
  expect(await move(cluster.context(), 'redis')).toEqual({ refusal: expect.stringContaining('may not list function') })
  expect(target.heard.filter((command) => command.startsWith('CLUSTER MIGRATION IMPORT'))).toEqual([])
  serveExports(source, cluster.servers)
  expect(await move()).toBe('moved')
})

it('a migration that another one has displaced is begun again', async () => {
  const states = ['cancelled']
  serveExports(source, cluster.servers, states, 'new import requested')
  const onEvent = (): unknown => states.fill('success')
  expect(await move(cluster.context({ onEvent }))).toBe('moved')
  expect(begun()).toHaveLength(2)
})

describe('an operation that is stopped', () => {
  const CANCELLED = { code: 'CANCELLED', lines: ['*** Stopped at a safe point: no slot is open.'] }

  it('begins no more', async () => {
    serveExports(source, cluster.servers)
    await expect(move(cluster.context({ signal: AbortSignal.abort() }))).rejects.toMatchObject(CANCELLED)
    expect(begun()).toEqual([])
    expect(cluster.touched).toEqual([])
  })

  it('waits for its turn no longer', async () => {
    const stop = new AbortController()
    source.when(MIGRATE, () => {
      stop.abort()
      return failed(BUSY)
    })
    await expect(move(cluster.context({ signal: stop.signal }))).rejects.toMatchObject(CANCELLED)
    expect(begun()).toHaveLength(1)
  })

  it('ends the migration that it has begun', async () => {
    const stop = new AbortController()
    serveExports(source, cluster.servers, ['connecting', 'connecting', 'cancelled'])
    await expect(move(cluster.context({ signal: stop.signal, onEvent: () => stop.abort() }))).rejects.toMatchObject(
      CANCELLED,
    )
    expect(source.heard).toContain('CLUSTER CANCELSLOTMIGRATIONS')
  })
})

it('a server that is busy for exactly ten minutes is asked once more', async () => {
  source.when(MIGRATE, () => {
    vi.advanceTimersByTime(600_000)
    return failed(BUSY)
  })
  serveExports(source, cluster.servers)
  expect(await move()).toBe('moved')
})
