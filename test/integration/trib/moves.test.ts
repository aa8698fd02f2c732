import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Redis } from 'ioredis'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { ConnectFailure } from '../../../src-main/client/connect-failure.ts'
import {
  backup,
  carryOutSaved,
  DEFAULT_MOVE_SETTINGS,
  type MoveSettings,
  type OperationPlan,
  type TribListener,
  reshard,
  restore,
  resumeOperation,
  rollBackOperation,
  TribRefusal,
} from '../../../src-main/trib/api.ts'
import { TribNode } from '../../../src-main/trib/trib-node.ts'
import { Seeded } from '../../tools/fuzz/seeded.ts'
import { beforeCommand } from '../../tools/support/before-command.ts'
import { inEnglish } from '../../tools/support/in-english.ts'
import { asExpected, compareKeys, readServers } from '../../tools/support/people-data/compare-keys.ts'
import type { KeyState } from '../../tools/support/people-data/key-state.ts'
import { drawPeopleKeys } from '../../tools/support/people-data/people-keys.ts'
import { ServerData } from '../../tools/support/people-data/server-data.ts'
import { tagOfSlot } from '../../tools/support/people-data/slot-tags.ts'
import { QuickCluster, type QuickNode } from '../../tools/support/quick-cluster.ts'

const SLOTS = [0, 1, 2, 3, 4]
const BY_MIGRATE: Partial<MoveSettings> = { batchKeys: 20 }

let cluster: QuickCluster
let servers: ServerData[]
let folder: string
let source: QuickNode
let target: QuickNode
let third: QuickNode

beforeAll(async () => {
  cluster = await QuickCluster.start()
  servers = cluster.nodes.map(({ port }) => new ServerData(port))
  folder = mkdtempSync(join(tmpdir(), 'slotscope-moves-'))
  ;[source, target, third] = cluster.nodes as [QuickNode, QuickNode, QuickNode]
})
afterAll(async () => {
  for (const server of servers) server.close()
  await cluster.stop()
  rmSync(folder, { recursive: true, force: true })
})
beforeEach(async () => {
  await source.redis.flushall()
})
afterEach(() => vi.restoreAllMocks())

function request(settings: Partial<MoveSettings> = {}) {
  return {
    seed: { host: '127.0.0.1', port: third.port },
    journalFolder: folder,
    onEvent: () => undefined,
    settings: { ...DEFAULT_MOVE_SETTINGS, migration: 'keys' as const, ...settings },
  }
}

/** The lowest slots of `source` go to `target`; what was source is target the next time. */
async function move(settings: Partial<MoveSettings> = {}, onEvent: TribListener = () => undefined): Promise<void> {
  await reshard({ ...request(settings), onEvent, from: [source.nodeId], to: target.nodeId, slotCount: SLOTS.length })
  ;[source, target] = [target, source]
}

/** @returns why it failed */
async function failToMove(settings: Partial<MoveSettings> = {}, onEvent?: TribListener): Promise<TribRefusal> {
  const error = await move(settings, onEvent).then(
    () => undefined,
    (reason: unknown) => reason,
  )
  expect(error).toBeInstanceOf(TribRefusal)
  return error as TribRefusal
}

async function openSlots(): Promise<string[]> {
  const texts = await Promise.all(cluster.nodes.map(({ redis }) => redis.cluster('NODES') as Promise<string>))
  return texts.flatMap((text) =>
    text
      .split('\n')
      .filter((line) => line.includes('myself'))
      .flatMap((line) => line.match(/\[[^\]]+\]/g) ?? []),
  )
}

const keysOf = (slot: number, count: number): string[] =>
  Array.from({ length: count }, (_, i) => `{${tagOfSlot(slot)}}:${i}`)
const lost = (node: TribNode): never => {
  throw new ConnectFailure('lost', node.address, 'Server closed the connection')
}

const drawnKeys = (seed: number) =>
  drawPeopleKeys(new Seeded(seed), {
    slots: SLOTS,
    databases: 1,
    hasFieldExpiry: true,
    nowMs: Date.now() + 60_000,
    keyCount: 600,
  }).filter(({ slot }) => SLOTS.includes(slot))

describe.each([
  ['copied', {}],
  ['by MIGRATE', BY_MIGRATE],
] as const)('slots that go %s', (_, settings) => {
  it('bring data of every kind, each key once, with its value and its end', async () => {
    await servers[cluster.nodes.indexOf(source)]!.write(drawnKeys(1))
    const expected: Map<string, KeyState> = asExpected(await readServers(servers))
    await move(settings)
    expect(compareKeys(expected, await readServers(servers))).toEqual([])
    expect(await target.redis.dbsize()).toBe(0)
    expect(await openSlots()).toEqual([])
  })

  it('are known to all primaries at once', async () => {
    await move(settings)
    const ranges = (await third.redis.cluster('SLOTS')) as unknown as [number, number, [string, number]][]
    expect(ranges.find(([first]) => first === 0)![2][1]).toBe(source.port)
  })
})

describe('a client that comes between a copy and its handing over', () => {
  const [changed, ending, deleted, untouched] = keysOf(3, 4) as [string, string, string, string]
  const EXPIRY_MS = Math.round(Date.now() / 1000 + 500) * 1000
  /** MIGRATE takes along how much time is left, and may be a few milliseconds on its way. */
  const endOf = async (redis: Redis, key: string): Promise<number> => {
    const atMs = Number(await redis.call('PEXPIRETIME', key))
    return Math.abs(atMs - EXPIRY_MS) < 500 ? EXPIRY_MS : atMs
  }

  it.each([
    ['strings that stay', 'EVAL', false],
    ['strings of which some end', 'EVAL', true],
  ] as const)('is heard: %s', async (_, command, hasEnds) => {
    const { redis } = source
    for (const key of [changed, ending, deleted, untouched]) await redis.set(key, 'before')
    if (hasEnds) await redis.pexpireat(untouched, EXPIRY_MS)
    const between = beforeCommand(new RegExp(`^${command}`), async () => {
      await redis.set(changed, 'after')
      await redis.pexpireat(ending, EXPIRY_MS)
      await redis.del(deleted)
      await redis.set(`${untouched}:new`, 'new')
    })
    await move()
    expect(between.happened()).toBe(true)
    const now = source.redis
    expect(await now.mget(changed, ending, deleted, untouched, `${untouched}:new`)).toEqual([
      'after',
      'before',
      null,
      'before',
      'new',
    ])
    expect(await endOf(now, ending)).toBe(EXPIRY_MS)
    expect(await endOf(now, untouched)).toBe(hasEnds ? EXPIRY_MS : -1)
    expect(await target.redis.dbsize()).toBe(0)
  })
})

describe('a slot that somebody had moved half way', () => {
  /** The target gets a key of its own. */
  async function openHalfWay(key: string, value: string): Promise<void> {
    await target.redis.cluster('SETSLOT', 2, 'IMPORTING', source.nodeId)
    await source.redis.cluster('SETSLOT', 2, 'MIGRATING', target.nodeId)
    await Promise.all([target.redis.call('ASKING'), target.redis.set(key, value)])
  }

  it('is not gone over: different values stop the move, and both stay', async () => {
    const [key] = keysOf(2, 1) as [string]
    await source.redis.set(key, 'of the source')
    await openHalfWay(key, 'of the target')
    // What is open is for fix to settle; a move that began before that goes on.
    await expect(move()).rejects.toMatchObject({ code: 'NEEDS_FIX' })
    await source.redis.cluster('SETSLOT', 2, 'STABLE')
    await target.redis.cluster('SETSLOT', 2, 'STABLE')
    const refusal = await failToMove()
    expect(refusal.code).toBe('BUSY_KEYS')
    expect(refusal.lines).toContain(`    - ${key}`)
    expect(await source.redis.get(key)).toBe('of the source')
    expect((await Promise.all([target.redis.call('ASKING'), target.redis.get(key)]))[1]).toBe('of the target')
    await Promise.all([target.redis.call('ASKING'), target.redis.del(key)])
    await resumeOperation(refusal.operationId!, request())
    ;[source, target] = [target, source]
    expect(await source.redis.get(key)).toBe('of the source')
  })
})

describe('an operation that lost its connection', () => {
  const moments = [
    ['before a slot is handed over', /^EVAL/],
    ['before the new owner knows', /SETSLOT \d+ NODE/],
    ['before copies are made', /RESTORE-ASKING (?!slotscope:probe)/],
  ] as const
  const ways = [
    ['resumed', resumeOperation],
    ['taken back', rollBackOperation],
  ] as const

  it.each(moments.flatMap(([moment, command]) => ways.map(([way, end]) => ({ moment, command, way, end }))))(
    '$moment is $way, and all keys are there',
    async ({ command, way, end }) => {
      for (const slot of SLOTS) for (const key of keysOf(slot, 30)) await source.redis.set(key, key)
      beforeCommand(command, lost)
      const { operationId } = await failToMove()
      vi.restoreAllMocks()
      await end(operationId!, request())
      if (way === 'resumed') [source, target] = [target, source]
      for (const slot of SLOTS) expect(await source.redis.mget(keysOf(slot, 30))).toEqual(keysOf(slot, 30))
      expect(await target.redis.dbsize()).toBe(0)
      expect(await openSlots()).toEqual([])
    },
  )
})

describe('a key that arrived although nobody heard of it', () => {
  const atTarget = async (...command: [string, ...string[]]): Promise<unknown> =>
    (await Promise.all([target.redis.call('ASKING'), target.redis.call(...command)]))[1]
  /** MIGRATE brings the key, and its answer is lost. @param beforeClearing what a client does before anything is done about it */
  const failAfterArrival = async (key: string, beforeClearing: () => unknown = () => undefined): Promise<string> => {
    beforeCommand(
      /MIGRATE 127.*KEYS ./,
      async (node) => {
        await source.redis.call('MIGRATE', '127.0.0.1', target.port, key, 0, 5000, 'COPY')
        vi.restoreAllMocks()
        beforeCommand(/MIGRATE 127.*KEYS .|DEL/, beforeClearing)
        lost(node)
      },
      source.port,
    )
    const { operationId } = await failToMove(BY_MIGRATE)
    vi.restoreAllMocks()
    return operationId!
  }

  it('is at one node alone again, so that a client can delete it', async () => {
    const [key, other] = keysOf(1, 2) as [string, string]
    await source.redis.mset(key, 'value', other, 'value')
    const operationId = await failAfterArrival(key)
    expect(await source.redis.get(key).catch(String)).toContain('ASK')
    expect(await atTarget('DEL', key)).toBe(1)
    await resumeOperation(operationId, request(BY_MIGRATE))
    ;[source, target] = [target, source]
    expect(await source.redis.mget(key, other)).toEqual([null, 'value'])
  })

  it('stays as a client has it that deletes it and writes it anew meanwhile', async () => {
    const [key] = keysOf(1, 1) as [string]
    await source.redis.set(key, 'value')
    const operationId = await failAfterArrival(key, async () => {
      await source.redis.del(key)
      await atTarget('SET', key, 'value')
    })
    expect(await atTarget('GET', key)).toBe('value')
    await resumeOperation(operationId, request(BY_MIGRATE))
    ;[source, target] = [target, source]
    expect(await source.redis.get(key)).toBe('value')
  })
})

describe('a copied slot that its owner has opened, with the keys still there', () => {
  it("goes on with the owner's values, and others are kept on disk", async () => {
    const keys = keysOf(3, 30)
    for (const key of keys) await source.redis.set(key, key)
    beforeCommand(
      /^EVAL/,
      async (node) => {
        await source.redis.cluster('SETSLOT', 3, 'MIGRATING', target.nodeId)
        await Promise.all([target.redis.call('ASKING'), target.redis.set(keys[0]!, 'another')])
        lost(node)
      },
      source.port,
    )
    const notes: string[] = []
    const { operationId } = await failToMove({}, (event) =>
      notes.push(event.kind === 'note' ? inEnglish(event.text) : ''),
    )
    vi.restoreAllMocks()
    expect(notes.join('\n')).toContain('had copies of 1 key(s)')
    await resumeOperation(operationId!, request())
    ;[source, target] = [target, source]
    expect(await source.redis.mget(keys)).toEqual(keys)
    expect(await target.redis.dbsize()).toBe(0)
  })
})

describe('a slot that has a key with different values at both nodes, whose move is cut off', () => {
  it('keeps both values: only its user can say which one stays', async () => {
    const [key] = keysOf(2, 1) as [string]
    await source.redis.set(key, 'of the source')
    beforeCommand(/MIGRATE 127.*KEYS ./, lost, source.port)
    const { operationId } = await failToMove(BY_MIGRATE)
    vi.restoreAllMocks()
    await Promise.all([target.redis.call('ASKING'), target.redis.set(key, 'of the target')])
    beforeCommand(/MIGRATE 127.*KEYS ./, lost, source.port)
    await expect(resumeOperation(operationId!, request(BY_MIGRATE))).rejects.toBeInstanceOf(TribRefusal)
    vi.restoreAllMocks()
    expect(await source.redis.get(key)).toBe('of the source')
    expect((await Promise.all([target.redis.call('ASKING'), target.redis.get(key)]))[1]).toBe('of the target')
    await Promise.all([target.redis.call('ASKING'), target.redis.del(key)])
    await resumeOperation(operationId!, request(BY_MIGRATE))
    ;[source, target] = [target, source]
  })
})

describe('a node that others have not heard the epoch of', () => {
  const LOOKS = 30

  /** The next looks at a node show an epoch that nobody else knows. */
  function hideEpoch(port: number): { readonly isHeard: () => boolean } {
    let looks = 0
    const view = TribNode.prototype.view
    vi.spyOn(TribNode.prototype, 'view').mockImplementation(async function (this: TribNode) {
      const seen = await view.call(this)
      if (this.address.port !== port || ++looks > LOOKS) return seen
      return { ...seen, myself: { ...seen.myself, configEpoch: '999999' } }
    })
    return { isHeard: () => looks > LOOKS }
  }

  it('gives no slot away until they have: else it could take it back from the new owner, which would delete its keys', async () => {
    const epoch = hideEpoch(source.port)
    let wasHeard: boolean | undefined
    beforeCommand(/SETSLOT \d+ IMPORTING/, () => (wasHeard = epoch.isHeard()), target.port)
    await move()
    expect(wasHeard).toBe(true)
  })

  it('nor when it has just been given one by the operation that is taken back', async () => {
    for (const key of keysOf(1, 5)) await source.redis.set(key, key)
    beforeCommand(/SETSLOT \d+ NODE/, lost)
    const { operationId } = await failToMove()
    vi.restoreAllMocks()
    const epoch = hideEpoch(target.port)
    let wasHeard: boolean | undefined
    beforeCommand(/SETSLOT \d+ IMPORTING/, () => (wasHeard = epoch.isHeard()), source.port)
    await rollBackOperation(operationId!, request())
    expect(wasHeard).toBe(true)
    expect(await source.redis.mget(keysOf(1, 5))).toEqual(keysOf(1, 5))
  })
})

describe('a backup', () => {
  it('brings back data of every kind, each key with its value and its end', async () => {
    await servers[cluster.nodes.indexOf(source)]!.write(drawnKeys(2))
    const expected = asExpected(await readServers(servers))
    const kept = join(folder, 'backup')
    await backup({ ...request(), folder: kept })
    await source.redis.flushall()
    await restore({ ...request(), folder: kept })
    expect(compareKeys(expected, await readServers(servers))).toEqual([])
  })
})

describe('a plan', () => {
  it('is refused once a source no longer serves what it is to give', async () => {
    let plan: OperationPlan | undefined
    await reshard({
      ...request(),
      from: [source.nodeId],
      to: target.nodeId,
      slotCount: SLOTS.length,
      isDryRun: true,
      savePlan: (one) => (plan = one),
    })
    await move()
    await expect(carryOutSaved(plan!, request())).rejects.toMatchObject({ code: 'BAD_PLAN' })
  })

  it('is not done where a slot was taken from its new owner before the end', async () => {
    const between = beforeCommand(
      /SETSLOT 0 NODE/,
      async () => {
        for (const { redis } of [source, target]) await redis.cluster('SETSLOT', 0, 'NODE', source.nodeId)
      },
      third.port,
    )
    const { lines } = await failToMove()
    expect(between.happened()).toBe(true)
    expect(lines.join()).toContain(`Verification failed: 127.0.0.1:${target.port} does not serve slot 0.`)
  })
})
