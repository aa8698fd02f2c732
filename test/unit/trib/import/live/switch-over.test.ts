import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { CopyRecord } from '../../../../../src-main/trib/import/live/copy-record.ts'
import { HeldWrites } from '../../../../../src-main/trib/import/live/source-lock.ts'
import { undoStep } from '../../../../../src-main/trib/steps/step-specs.ts'
import { TribNode } from '../../../../../src-main/trib/trib-node.ts'
import { UNDIALLED_HOST } from '../../../../tools/support/undialled-address.ts'
import {
  A,
  at,
  atLastMoment,
  B,
  C,
  changeStep,
  contextOf,
  first,
  inCluster,
  LAG,
  LOCKED,
  locks,
  NO,
  old,
  replica,
  replicaInfo,
  replicasInfo,
  run,
  setUp,
  source,
  step,
  third,
  told,
  write,
} from './live-import-lab.ts'

beforeEach(setUp)

describe('the switch-over', () => {
  it('copies the last changes, locks the replicas and theirs, and lets the writes go', async () => {
    source.info = replicasInfo(7002)
    replica.info = `${replicaInfo(7001)}\r\n${replicasInfo(7001, 7002, 7003)}`
    third.info = replicaInfo(7002)
    const lockedThen: unknown[] = []
    source.next(/^CLIENT UNPAUSE$/, () => lockedThen.push(...locks()))
    atLastMoment(() => write(A, 'last'))
    await run()
    expect([inCluster()[A], lockedThen, source.config.get(LAG), told('warning'), replica.openConnections]).toEqual([
      'last',
      [LOCKED, LOCKED, LOCKED],
      '7',
      [],
      0,
    ])
  })

  it('warns of replicas that it cannot reach, and of servers that will forget their lock', async () => {
    source.info = `${replicasInfo(7002, 7003)}\r\nslave2:ip=${UNDIALLED_HOST},port=7004`
    replica.info = third.info = replicaInfo(7001)
    for (const node of [source, third]) node.next(/^CONFIG REWRITE/, NO)
    third.next(/^CONFIG SET/, NO)
    await run()
    expect([locks(), told('warning')]).toEqual([
      [LOCKED, LOCKED, '0'],
      [
        expect.stringMatching(/:7004 can't be reached \(.*another machine.*If it becomes the primary, it takes writes/),
        expect.stringContaining('After a restart, 127.0.0.1:7001 would take writes again'),
      ],
    ])
  })

  it.each<[string, () => unknown]>([
    ['Databases were swapped.', () => (source.info = 'cmdstat_swapdb:calls=1')],
    ['A database was emptied.', () => source.tell('invalidate', null)],
    ["The source has 3 keys that don't expire, and 2 of them were copied.", () => source.keysIn().set(B, 'b')],
    [
      "The cluster was given 2 keys that don't expire, and has only 1. Does it evict keys? See maxmemory and maxmemory-policy.",
      () => first.empty(),
    ],
    ['Other nodes serve the cluster now.', () => first.next(/^INFO server$/, 'run_id:restarted', Infinity)],
    ['The sentinels have chosen another primary.', () => source.next(/^INFO$/, replicaInfo(7002))],
  ])('opens the source again and compares all keys: %s', async (why, act) => {
    let lockBetween: unknown
    atLastMoment(act)
    atLastMoment(() => (lockBetween = locks()[0]))
    await run()
    expect([told('warning'), told('step').length, lockBetween]).toEqual([
      [`${why} Comparing all keys again before the switch-over.`],
      2,
      '0',
    ])
    expect(inCluster()).toEqual(Object.fromEntries(source.keysIn()))
  })

  it('needs no right to count keys in the cluster', async () => {
    first.next(/^INFO keyspace/, NO, Infinity)
    await run()
    expect([told('warning'), locks()[0]]).toEqual([[], LOCKED])
  })
})

describe('a switch-over that takes long', () => {
  const limitsMissed = (): number[] =>
    told('note')
      .flatMap((text) => /^Too much has changed to copy it in (\d+) ms/.exec(text)?.[1] ?? [])
      .map(Number)

  it.each([
    [/^PING/, 500, []],
    [/^PING/, 501, [500]],
    [/^INFO keyspace/, 501, [500]],
    [/ 1000000000$/, 1000, []],
    [/ 1000000000$/, 1001, [500]],
  ])(
    'is tried again only if writes waited too long or may have gone on: %s takes %d ms',
    async (command, tookMs, missed) => {
      atLastMoment(() => source.next(command, () => void vi.advanceTimersByTime(tookMs)))
      await run()
      expect([limitsMissed(), told('step').length, locks()[0]]).toEqual([missed, 1, LOCKED])
    },
  )

  it('gets twice the time with each of six attempts, and then leaves the source as it was', async () => {
    atLastMoment(() => vi.advanceTimersByTime(1001), Infinity)
    await expect(run()).rejects.toMatchObject({
      code: 'MOVE_FAILED',
      lines: ['[ERR] 127.0.0.1:7001 could not be switched over. It serves as before.'],
    })
    const record = await CopyRecord.open(step.recordPath)
    record.close()
    expect([limitsMissed(), locks()[0], record.oldSettings, record.isSwitched]).toEqual([
      [500, 1000, 2000, 4000, 8000, 16_000],
      '0',
      [],
      false,
    ])
  })

  it('gives up with the last reason, and sets nothing back that it has not changed', async () => {
    atLastMoment(() => {
      source.tell('invalidate', null)
      source.config.set('min-replicas-to-write', LOCKED)
    }, Infinity)
    await expect(run()).rejects.toMatchObject({ lines: [expect.any(String), '      A database was emptied.'] })
    expect(locks()[0]).toBe(LOCKED)
  })

  it('remembers settings that a server did not take back', async () => {
    source.info = replicasInfo(7002)
    replica.info = replicaInfo(7001)
    replica.next(/ 1000000000$/, () => void (replica.isDown = true))
    source.next(/ 1000000000$/, () => void vi.advanceTimersByTime(1001))
    await run()
    await expect(undoStep(step, contextOf())).rejects.toThrow(/did not get their old settings: +- 127.0.0.1:7002/)
  })

  it('renews its hold four times a second up to the limit, and is safe for one second more', async () => {
    vi.useFakeTimers({ toFake: ['performance', 'setInterval', 'clearInterval'] })
    const node = await TribNode.connect(at(source), old.context().access)
    onTestFinished(() => node.close())
    const [startedAt, heldAt] = [performance.now(), [] as number[]]
    atLastMoment(() => heldAt.push(performance.now() - startedAt), Infinity)
    const held = await HeldWrites.start(node, 500, undefined)
    await vi.advanceTimersByTimeAsync(1500)
    expect([heldAt, held.isSafe]).toEqual([[0, 250, 500], true])
    vi.advanceTimersByTime(1)
    await held.end()
    expect([held.isSafe, vi.getTimerCount()]).toEqual([false, 0])
  })
})

describe('taking a live import back', () => {
  const KEEPS = 'The cluster keeps 1 key. What clients wrote there does not come back to 127.0.0.1:7001.'

  it('deletes nothing if a proxy for the cluster answers at the address of the source', async () => {
    source.keysIn().delete(C)
    await run()
    source.next(/^EXISTS /, () => Number(first.keysIn().has(A)), Infinity)
    await expect(undoStep(step, contextOf())).rejects.toThrow('may lead to the cluster itself')
    expect(inCluster()).toEqual({ [A]: 'a' })
  })

  it.each<[string, () => unknown, number, string[]]>([
    ['nothing has changed', () => undefined, 2, []],
    ['a key has expired on both sides', () => [source, first].map((node) => node.keysIn().delete(A)), 2, []],
    ['a client has written a new key', () => first.keysIn().set(B, 'b'), 2, [KEEPS]],
    ['a copy is the last one', () => source.keysIn().delete(A), 1, [`${KEEPS} Copied before, and changed since: ${A}`]],
    ['--replace had nothing to overwrite', () => changeStep({ replace: true }), 2, []],
  ])('says what is gone and what stays when %s', async (_, act, deletedCount, warnings) => {
    await run()
    act()
    await undoStep(step, contextOf())
    expect([told('ok').at(-1), told('warning')]).toEqual([
      `127.0.0.1:7001 takes writes again. ${deletedCount} copies were deleted in the cluster.`,
      warnings,
    ])
  })
})

it('a key of the cluster is in the way no longer once the source has none of that name', async () => {
  first.keysIn().set(A, 'of the cluster')
  await run(() => write(A))
  expect([inCluster(), locks()[0]]).toEqual([{ [A]: 'of the cluster', [C]: 'c' }, LOCKED])
})

it('there is no switch-over if the last write, of a key that expires, meets a key of the cluster', async () => {
  first.keysIn().set(B, 'of the cluster')
  atLastMoment(() => {
    write(B, 'last')
    source.next(/^PEXPIRETIME/, 5000)
    source.next(/^INFO keyspace$/, 'db0:keys=3,expires=1')
  })
  await expect(run()).rejects.toMatchObject({ code: 'BUSY_KEYS' })
  expect([inCluster()[B], locks()[0]]).toEqual(['of the cluster', '0'])
})
