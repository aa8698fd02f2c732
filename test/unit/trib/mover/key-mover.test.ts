import { describe, expect, it, vi } from 'vitest'
import { KeyMover } from '../../../../src-main/trib/mover/key-mover.ts'
import type { MoveSettings } from '../../../../src-main/trib/mover/move-settings.ts'
import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'
import { ModelCluster } from './model/model-cluster.ts'
import { failed, SILENCE } from './model/reply.ts'

const SLOTS = [1, 2, 3]
const keysOf = (slot: number, count: number): string[] =>
  Array.from({ length: count }, (_, i) => `{${tagOfSlot(slot)}}:${i}`)

/** Half-moved slots, and a mover for their keys. */
async function start(
  settings: Partial<MoveSettings> = {},
): Promise<{ readonly cluster: ModelCluster; readonly move: (...keys: readonly string[][]) => Promise<void> }> {
  const cluster = ModelCluster.start(SLOTS)
  cluster.open(SLOTS)
  const mover = new KeyMover(
    {
      source: await cluster.node(cluster.source),
      target: await cluster.node(cluster.target),
      targetAddress: { host: '127.0.0.1', port: 7001 },
      owner: 'source',
    },
    cluster.context(settings),
  )
  return {
    cluster,
    move: (...keys) => {
      for (const key of keys.flat()) cluster.source.keys().set(key, key)
      return mover.move(keys)
    },
  }
}

/** How many keys each MIGRATE had, and how long it might wait for the target. */
function migrated({ source }: ModelCluster): (readonly [count: number, timeoutMs: number])[] {
  const commands = source.heard.filter((command) => command.startsWith('MIGRATE')).map((command) => command.split(' '))
  return commands.map((words) => [words.length - words.indexOf('KEYS') - 1, Number(words[5])])
}

describe('keys on their way', () => {
  it('go no more at a time than the throttle allows in a second', async () => {
    const { cluster, move } = await start({ batchKeys: 100, keysPerSecond: 20 })
    await move(keysOf(1, 25))
    expect(migrated(cluster).map(([count]) => count)).toEqual([1, 20, 5])
  })

  it('are looked at for far expiry times before each MIGRATE, although the source had none a moment ago', async () => {
    const { cluster, move } = await start({ batchKeys: 2 })
    await move(keysOf(1, 4))
    const asked = cluster.source.heard.flatMap((command) => /^(INFO keyspace|MIGRATE)/.exec(command)?.[0] ?? [])
    expect(asked).toEqual(Array.from({ length: 3 }, () => ['INFO keyspace', 'MIGRATE']).flat())
  })

  it('wait for a cluster that is down when their expiry is asked for', async () => {
    const { cluster, move } = await start({ batchKeys: 2 })
    cluster.source.when(/^INFO keyspace/, () => 'db0:keys=1,expires=1,')
    cluster.source.when(/^PTTL/, () => failed('CLUSTERDOWN The cluster is down'))
    await move(keysOf(1, 1))
    const asked = cluster.source.heard.flatMap((command) => /^(PTTL|MIGRATE)/.exec(command)?.[0] ?? [])
    expect(asked.slice(0, 3)).toEqual(['PTTL', 'PTTL', 'MIGRATE'])
  })

  it('go as many at a time as was asked for, one alone first: its node stands still if the target is out of reach', async () => {
    const { cluster, move } = await start({ batchKeys: 3 })
    await move(keysOf(1, 5), keysOf(2, 2), [], keysOf(3, 1))
    expect(migrated(cluster)).toEqual([
      [1, 1500],
      [3, 60_000],
      [2, 60_000],
      [1, 60_000],
      [1, 60_000],
      [1, 60_000],
    ])
    expect([...cluster.target.keys().keys()]).toEqual([...keysOf(1, 5), ...keysOf(2, 2), ...keysOf(3, 1)])
    expect(cluster.source.keys().size).toBe(0)
    expect(cluster.meter.progress().keysDone).toBe(8)
  })

  it('are more at a time as long as that is quick, and few once it is slow', async () => {
    const [quick, slow] = [await start(), await start()]
    await quick.move(keysOf(1, 500))
    expect(migrated(quick.cluster).map(([count]) => count)).toEqual([1, 128, 256, 116])
    vi.advanceTimersByTime(1000)
    slow.cluster.source.when(/KEYS (\S+ ){100}/, () => void vi.advanceTimersByTime(384))
    await slow.move(keysOf(1, 270))
    expect(migrated(slow.cluster).map(([count]) => count)).toEqual([1, 128, 5, 100, 37])
  })

  it('are held back to what was asked for', async () => {
    const { move } = await start({ batchKeys: 10, keysPerSecond: 5 })
    await move(keysOf(1, 30))
    expect(performance.now()).toBe(5000)
  })

  it.each([
    [{ migrateTimeoutMs: 800 }, 800],
    [{ moveBigKeys: true }, 60_000],
  ])('may take so long from the first on with %o', async (settings, timeoutMs) => {
    const { cluster, move } = await start(settings)
    await move(keysOf(1, 1))
    expect(migrated(cluster)).toEqual([
      [1, timeoutMs],
      [1, timeoutMs],
    ])
  })

  it('are given up when the source says nothing for longer than they may take', async () => {
    const { cluster, move } = await start()
    cluster.source.when(/MIGRATE/, () => {
      setImmediate(() => vi.advanceTimersByTime(200_000))
      return SILENCE
    })
    await expect(move(keysOf(1, 1))).rejects.toMatchObject({ detail: 'no reply within 150000 ms' })
  })
})

describe('a refusal that may pass', () => {
  it.each([
    ['CLUSTERDOWN The cluster is down', 15, 13_500],
    ['IOERR error or timeout writing to target instance', 3, 1500],
  ])('is sat out: %s', async (error, times, waitedMs) => {
    const { cluster, move } = await start()
    cluster.source.when(/MIGRATE/, () => failed(error), times)
    await move(keysOf(1, 2))
    expect(cluster.target.keys().size).toBe(2)
    expect(performance.now()).toBe(waitedMs)
  })

  it('sends one key alone again once the target was out of reach', async () => {
    const { cluster, move } = await start({ batchKeys: 2 })
    cluster.source.when(/KEYS \S+:2 /, () => failed('IOERR error or timeout'))
    await move(keysOf(1, 6))
    expect(migrated(cluster)).toEqual([
      [1, 1500],
      [2, 60_000],
      [2, 60_000],
      [2, 1500],
      [1, 1500],
      [2, 60_000],
    ])
  })

  it.each([
    [
      'CLUSTERDOWN The cluster is down',
      16,
      'MOVE_FAILED',
      ['[ERR] Moving keys from 127.0.0.1:7000 to 127.0.0.1:7001 failed: CLUSTERDOWN The cluster is down'],
    ],
    [
      'IOERR timeout',
      4,
      'MOVE_FAILED',
      [
        '[ERR] Node 127.0.0.1:7000 does not reach node 127.0.0.1:7001 at 127.0.0.1:7001: IOERR timeout',
        '      MIGRATE connects to that address: it must be open to the other nodes, not only to you.',
      ],
    ],
    ['ERR no', 1, 'MOVE_FAILED', ['[ERR] Moving keys from 127.0.0.1:7000 to 127.0.0.1:7001 failed: ERR no']],
    [
      'ERR Target instance replied with error: OOM',
      1,
      'TARGET_REFUSES',
      [
        '[ERR] Node 127.0.0.1:7001 does not take keys: ERR Target instance replied with error: OOM',
        '      Its memory is full: raise maxmemory or free some memory, then continue.',
      ],
    ],
  ])('ends the move when it does not: %s', async (error, attempts, code, lines) => {
    const { cluster, move } = await start()
    cluster.source.when(/MIGRATE/, () => failed(error), Infinity)
    await expect(move(keysOf(1, 1))).rejects.toMatchObject({ code, lines })
    expect(migrated(cluster)).toHaveLength(attempts)
  })
})

describe('keys that the target has already', () => {
  it('are replaced when they have the same value', async () => {
    const { cluster, move } = await start()
    const [same] = keysOf(1, 1)
    cluster.target.keys().set(same!, same!)
    await move(keysOf(1, 3))
    expect(cluster.events).toEqual(
      ['*** Target key exists', '*** Checking key values on both nodes...', '*** Replacing target keys...'].map(
        (text) => ({ kind: 'note', text }),
      ),
    )
    expect(cluster.target.heardOf(/^EXISTS/)).toEqual([])
    expect([cluster.source.keys().size, cluster.target.keys().size]).toEqual([0, 3])
  })

  it('stay at both nodes, and are named, when their values differ', async () => {
    const { cluster, move } = await start()
    const [first, second] = keysOf(1, 2) as [string, string]
    cluster.target.keys().set(second, 'another')
    await expect(move([first, second])).rejects.toMatchObject({
      code: 'BUSY_KEYS',
      lines: [
        '*** Found 1 key(s) in both source node and target node having different values.',
        '    Source node: 127.0.0.1:7000',
        '    Target node: 127.0.0.1:7001',
        '    Keys(s):',
        `    - ${second}`,
        'Please fix the above key(s) manually and try again or relaunch the command',
        "with --replace: then the source node's values stay and the target node's are saved to disk.",
      ],
    })
    expect([cluster.source.keys().get(second), cluster.target.keys().get(second)]).toEqual([second, 'another'])
  })

  it("are lost where the source's were asked for", async () => {
    const { cluster, move } = await start({ replace: true })
    const [key] = keysOf(1, 1) as [string]
    cluster.target.keys().set(key, 'another')
    await move([key])
    expect(cluster.target.keys().get(key)).toBe(key)
    expect(cluster.said).toEqual(['*** Target key exists', '*** Replacing target keys...'])
  })

  it('are told of when replacing them fails', async () => {
    const { cluster, move } = await start({ replace: true })
    cluster.target.keys().set(keysOf(1, 1)[0]!, 'another')
    cluster.source.when(/REPLACE/, () => failed('ERR no'))
    await expect(move(keysOf(1, 1))).rejects.toThrow('Moving keys from 127.0.0.1:7000 to 127.0.0.1:7001 failed: ERR no')
  })
})

it('a batch that is sent again overwrites nothing', async () => {
  const { cluster, move } = await start()
  cluster.target.keys().set(keysOf(1, 1)[0]!, 'another')
  cluster.source.when(/MIGRATE/, () => failed('IOERR timeout'))
  await expect(move(keysOf(1, 1))).rejects.toMatchObject({ code: 'BUSY_KEYS' })
})

it('no keys need no command', async () => {
  const { cluster, move } = await start()
  await move([])
  expect(cluster.source.heard).toEqual([])
})
