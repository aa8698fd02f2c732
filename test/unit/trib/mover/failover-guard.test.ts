import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { readStoredLine } from '../../../../src-main/trib/backup/stored-key.ts'
import { CONFIRMED_MS, FailoverGuard } from '../../../../src-main/trib/mover/failover-guard.ts'
import { DEFAULT_MOVE_SETTINGS, type MoveSettings } from '../../../../src-main/trib/mover/move-settings.ts'
import { ReplicaWatch, type ShardLook } from '../../../../src-main/trib/replica-watch.ts'
import { useStillTime } from '../../../tools/support/still-time.ts'
import { DataCluster } from './data/data-cluster.ts'
import { SLOTS, TAGS } from './data/people.ts'
import { array } from './data/replies.ts'

const KEY = `{${TAGS[0]}}:moved`
const IN_SYNC: ShardLook = { replicas: [], offset: 100, replicatedOffset: 100 }
const BEHIND: ShardLook = { ...IN_SYNC, replicatedOffset: 99 }
const ALONE: ShardLook = { ...IN_SYNC, replicatedOffset: Infinity }

let cluster: DataCluster
let parent: string
let lookCount: number

beforeEach(() => {
  useStillTime({ stopsTimeouts: true })
  cluster = DataCluster.start(SLOTS)
  for (const { owners } of cluster.servers) for (const slot of SLOTS) owners.set(slot, cluster.target.nodeId)
  cluster.target.run('SET', KEY, 'value')
  parent = mkdtempSync(join(tmpdir(), 'slotscope-guard-'))
  lookCount = 0
})
afterEach(() => {
  vi.restoreAllMocks()
  rmSync(parent, { recursive: true })
})

/** A guard of a target whose replica is seen as `look` says, at each look from the first. Without it there is no replica. */
async function guardOf(look?: (count: number) => ShardLook, settings: Partial<MoveSettings> = {}) {
  const watch = {
    replicaIds: look ? [cluster.third.nodeId] : [],
    addNewReplicas: vi.fn(),
    look: () => Promise.resolve(++lookCount).then(look),
  }
  vi.spyOn(ReplicaWatch, 'of').mockResolvedValue(watch)
  const context = cluster.context({
    asideFolder: join(parent, 'aside'),
    settings: { ...DEFAULT_MOVE_SETTINGS, ...settings },
  })
  return FailoverGuard.of((await cluster.ends()).target, context)
}

/** The same, after the target has received the key. */
async function guardWithKey(look: (count: number) => ShardLook): Promise<FailoverGuard> {
  const guard = await guardOf(look)
  guard.received(() => [KEY])
  return guard
}

function replicaThat(role: string, slotRanges: number[][], flagOfTarget: string): ShardLook {
  const lines = [{ nodeId: cluster.target.nodeId, flags: new Set([flagOfTarget]) }]
  return { ...IN_SYNC, replicas: [{ name: '127.0.0.1:7003', myself: { role, slotRanges }, lines }] }
}
const replaced = (): ShardLook => replicaThat('primary', [[0, 1]], 'slave')
const suspected = (): ShardLook => replicaThat('replica', [], 'fail?')

function savedKeys(): string[] {
  return readdirSync(parent, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .flatMap(({ parentPath, name }) => readFileSync(join(parentPath, name), 'utf8').trim().split('\n'))
    .map((line) => readStoredLine(line)!.key)
}
const said = (kind: string): string[] => cluster.events.filter((event) => event.kind === kind).map(({ text }) => text)

describe('the limits of MIGRATE', () => {
  it.each<[string, string | undefined, Partial<MoveSettings>, number, number]>([
    ['a usual node timeout', '15000', {}, 3750, 3],
    ['a short one', '4000', {}, 1500, 2],
    ['a very short one', '1000', {}, 750, 1],
    ['one that is not told', undefined, {}, 1500, 1],
    ['big keys', '20000', { moveBigKeys: true }, 15_000, 1],
    ['big keys, and a node timeout that is not told', undefined, { moveBigKeys: true }, 11_250, 1],
    ['a timeout that the user gives', '20000', { migrateTimeoutMs: 7000 }, 7000, 2],
  ])('end before a replica could replace the target: %s', async (_, told, settings, timeoutMs, commandsAtOnce) => {
    if (told) cluster.target.when(/^CONFIG GET cluster-node-timeout/, () => array(['cluster-node-timeout', told]))
    expect(await guardOf(() => IN_SYNC, settings)).toMatchObject({ timeoutMs, commandsAtOnce })
    expect(said('warning')).toEqual([])
  })

  it('are told to a user who has asked for more', async () => {
    await guardOf(() => IN_SYNC, { migrateTimeoutMs: 30_000 })
    expect(said('warning')).toEqual([expect.stringContaining('MIGRATE waits only 11250 ms for 127.0.0.1:7002')])
  })
})

describe('a target without replicas', () => {
  it('has the usual limits, and no keys to watch', async () => {
    const guard = await guardOf()
    guard.received(() => [KEY])
    await guard.finish()
    expect([guard.timeoutMs, guard.commandsAtOnce, lookCount]).toEqual([60_000, Infinity, 0])
  })

  it('is asked whether it is still there, at first and then twice a second', async () => {
    const guard = await guardOf()
    const pingCounts: number[] = []
    for (const waitMs of [0, CONFIRMED_MS - 1, 1]) {
      vi.advanceTimersByTime(waitMs)
      await guard.confirm()
      pingCounts.push(cluster.target.heard.filter((command) => command === 'PING').length)
    }
    expect(pingCounts).toEqual([1, 1, 2])
  })
})

describe('keys that a target has received', () => {
  it('are safe once a replica has the offset of the first look, although clients go on writing', async () => {
    const guard = await guardWithKey((count) => ({ replicas: [], offset: 99 + count, replicatedOffset: 97 + count }))
    await guard.finish()
    await guard.finish()
    expect([lookCount, savedKeys(), cluster.events]).toEqual([3, [], []])
  })

  it('are saved after half a second without a replica that has them, until one has', async () => {
    const saved: number[] = []
    vi.advanceTimersByTime(100_000)
    const guard = await guardWithKey((count) => {
      saved.push(savedKeys().length)
      return count < 60 ? BEHIND : IN_SYNC
    })
    await guard.confirm()
    // A look every 10 ms: the 52nd is the first after 500 ms.
    expect([saved.indexOf(1), savedKeys()]).toEqual([52, []])
    expect(said('warning')).toEqual([expect.stringContaining('so 1 of them are saved until one has')])
  })

  it('stay saved if the replica goes away instead', async () => {
    await (await guardWithKey((count) => (count < 60 ? BEHIND : ALONE))).confirm()
    expect(savedKeys()).toEqual([KEY])
  })

  it('are not saved if the replica has them by the first look that is late', async () => {
    const guard = await guardWithKey(() => {
      vi.advanceTimersByTime(2000)
      return IN_SYNC
    })
    await guard.confirm()
    expect(cluster.events).toEqual([])
  })

  it('are saved at once while the target is suspected', async () => {
    let saved: string[] = []
    const guard = await guardWithKey((count) => {
      saved = savedKeys()
      return count === 1 ? suspected() : IN_SYNC
    })
    await guard.confirm()
    expect([saved, lookCount]).toEqual([[KEY], 2])
  })

  it('are saved if a replica has replaced the target, and the move fails', async () => {
    await expect((await guardWithKey(replaced)).finish()).rejects.toMatchObject({
      code: 'MOVE_FAILED',
      lines: [
        '[ERR] Node 127.0.0.1:7002 was replaced by its replica 127.0.0.1:7003 while it received keys.',
        expect.stringContaining(`trib restore HOST:PORT ${join(parent, 'aside-unreplicated-127_0_0_1_7002-db0')}`),
      ],
    })
    expect(savedKeys()).toEqual([KEY])
  })

  it.each([
    [() => BEHIND, 'No replica of 127.0.0.1:7002 keeps up with it'],
    [suspected, '127.0.0.1:7002 was away, and a replica may be about to replace it'],
  ])('are not waited for without end, and the reason is told (%#)', async (look, reason) => {
    const guard = await guardWithKey(() => {
      vi.advanceTimersByTime(20_000)
      return look()
    })
    await expect(guard.confirm()).rejects.toMatchObject({
      code: 'JOIN_TIMEOUT',
      lines: ['[ERR] Gave up after 60 s.', expect.stringContaining(reason)],
    })
    expect(savedKeys()).toEqual([KEY])
  })
})

describe('while the mover does not ask', () => {
  it('the replica is looked at once, half a second after the first keys', async () => {
    const guard = await guardWithKey(() => IN_SYNC)
    const timerCount = vi.getTimerCount()
    guard.received(() => [KEY])
    expect(vi.getTimerCount()).toBe(timerCount)
    await vi.advanceTimersByTimeAsync(CONFIRMED_MS - 1)
    expect(lookCount).toBe(0)
    await vi.advanceTimersByTimeAsync(1)
    expect([lookCount, vi.getTimerCount()]).toEqual([1, timerCount - 1])
  })

  it('it is looked at again if a recent look came before the keys', async () => {
    const guard = await guardWithKey(() => IN_SYNC)
    await vi.advanceTimersByTimeAsync(CONFIRMED_MS - 1)
    await guard.confirm()
    guard.received(() => [KEY])
    await vi.advanceTimersByTimeAsync(1)
    expect(lookCount).toBe(1)
    await vi.advanceTimersByTimeAsync(CONFIRMED_MS)
    expect(lookCount).toBe(2)
  })

  it('it is not looked at for keys that are known to be safe', async () => {
    await (await guardWithKey(() => IN_SYNC)).confirm()
    await vi.advanceTimersByTimeAsync(CONFIRMED_MS)
    expect(lookCount).toBe(1)
  })

  it('nor after the connection was closed', async () => {
    await guardWithKey(() => IN_SYNC)
    cluster.nodes.close()
    await vi.advanceTimersByTimeAsync(CONFIRMED_MS)
    expect(lookCount).toBe(0)
  })

  it('a failover is noticed, and the mover learns of it at the end', async () => {
    const guard = await guardWithKey(replaced)
    await vi.advanceTimersByTimeAsync(CONFIRMED_MS)
    await expect(guard.finish()).rejects.toMatchObject({ code: 'MOVE_FAILED' })
    expect(savedKeys()).toEqual([KEY])
  })
})
