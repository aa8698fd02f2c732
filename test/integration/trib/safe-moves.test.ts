import { afterEach, describe, expect, it } from 'vitest'
import { slotscope, startSlotscope, isMissing } from '../../tools/support/program.ts'
import type { TestNode } from '../../tools/support/redis-nodes.ts'
import { isKindMissing, REAL_KINDS, type ServerKind } from '../../tools/support/server-kinds.ts'
import { variants } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { itOn } from './on-kinds.ts'
import { KeyLedger, tagsOf } from './safe-moves/key-ledger.ts'
import { countWrongKeys, TribCluster, writeKeys } from './trib-cluster.ts'

const KINDS: readonly ServerKind[] = [...REAL_KINDS, 'slotscope']

let cluster: TribCluster
afterEach(() => cluster.stop())

/** Every test ends like this: each key once, no slot open, and the server's own tool agrees. */
async function expectWhole(ledger: KeyLedger): Promise<void> {
  expect(await ledger.faults()).toEqual([])
  await until('the servers’ own tool finds nothing', async () => {
    const { code, stdout } = await cluster.redisCliCheck()
    if (code !== 0 || /slots are open|\[(ERR|WARNING)\]/.test(stdout)) throw new Error(stdout)
    return true
  })
}

async function succeed(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await cluster.trib(...args)
  expect(code, `trib ${args.join(' ')}: ${stdout}${stderr}`).toBe(0)
  return stdout
}

/** Runs trib until so many slots have moved, then stops it with a signal. It tells of up to 512 at a time, so there must be more. @returns the operation's name */
async function interrupted(signal: NodeJS.Signals, slots: number, ...args: string[]): Promise<string> {
  let moved = 0
  const { stdout, stderr } = await slotscope(['trib', ...args], {
    env: { XDG_DATA_HOME: cluster.journalFolder },
    timeoutMs: 120_000,
    onOutput: (text, child) => {
      const before = moved
      moved += text.split('\nMoving slot ').length - 1
      if (before < slots && moved >= slots) child.kill(signal)
    },
  })
  const operation = /^[a-z-]+-\d{8}-\S+/m.exec((await cluster.trib('resume')).stdout)?.[0]
  expect(operation, `it ended before it was interrupted: ${stdout.slice(-500)}${stderr}`).toBeDefined()
  return operation!
}

/** Lets its replica take the place of the first node. */
async function failOverFirst(): Promise<void> {
  const replicas = await Promise.all(
    cluster.nodes.map(async (node) =>
      (await node.text('cluster', 'nodes')).includes(`myself,slave ${cluster.ids[0]!}`),
    ),
  )
  const replica = cluster.nodes[replicas.indexOf(true)]!
  let askedAtMs = -Infinity
  await until(
    'its replica has taken over',
    async () => {
      // Each request begins the failover anew, so it needs time before the next one.
      if (performance.now() - askedAtMs > 5000) {
        askedAtMs = performance.now()
        await replica.call('cluster', 'failover').catch(() => undefined)
      }
      return (await replica.text('role')).startsWith('master')
    },
    30_000,
  )
}

const isAbsent = (kind: ServerKind): boolean =>
  isKindMissing(kind, 'moving keys safely') || isMissing('redis-cli', 'moving keys safely')

describe.skipIf(isMissing('redis-cli', 'moving keys safely'))('moving slots', () => {
  itOn(variants(KINDS, 'redis-8', 'valkey-8'), 'keeps keys that expire all the time (%s)', async (kind) => {
    cluster = await TribCluster.start(kind, { primaries: 3 })
    const ledger = new KeyLedger(cluster)
    await ledger.fill(cluster.nodes[0]!, { slots: 10, keysPerSlot: 2500, endsWithinMs: 200_000 })
    await succeed(
      'reshard',
      cluster.address(0),
      '--from',
      cluster.ids[0]!,
      '--to',
      cluster.ids[1]!,
      '--slots',
      '10',
      '--yes',
      '--migration',
      'keys',
    )
    await expectWhole(ledger)
  })

  itOn(variants(KINDS, 'redis-server'), 'gives everything back after two interruptions (%s)', async (kind) => {
    cluster = await TribCluster.start(kind, { primaries: 3 })
    const ledger = new KeyLedger(cluster)
    await ledger.fill(cluster.nodes[0]!, { slots: 1800, keysPerSlot: 2 })
    const operation = await interrupted(
      'SIGINT',
      60,
      'reshard',
      cluster.address(0),
      '--from',
      cluster.ids[0]!,
      '--to',
      cluster.ids[1]!,
      '--slots',
      '1800',
      '--yes',
      '--throttle',
      '700',
    )
    await interrupted('SIGKILL', 60, 'resume', operation, '--throttle', '700')
    await succeed('rollback', operation)
    await expectWhole(ledger)
    expect(Number(await cluster.nodes[0]!.text('dbsize'))).toBe(3600)
  })

  itOn(variants(KINDS, 'valkey-8', 'valkey-9'), 'drains a primary that has a replica (%s)', async (kind) => {
    cluster = await TribCluster.start(kind, { primaries: 3, replicas: 1 })
    const ledger = new KeyLedger(cluster)
    await ledger.fill(cluster.nodes[0]!, { slots: 100, keysPerSlot: 20 })
    await succeed('rebalance', cluster.address(1), '--weight', `${cluster.ids[0]!}=0`, '--yes')
    await expectWhole(ledger)
  })
})

describe.each(['valkey-8', 'valkey-9'] as const)('a slot left half moved on nodes of %s', (kind) => {
  it.skipIf(isAbsent(kind))('is repaired, and all primaries go on', async () => {
    cluster = await TribCluster.start(kind, { primaries: 3, replicas: 1 })
    const [source, target] = [cluster.nodes[0]!, cluster.nodes[1]!]
    const ledger = new KeyLedger(cluster)
    await ledger.fill(source, { slots: 1, keysPerSlot: 13 })
    await target.call('cluster', 'setslot', 0, 'importing', cluster.ids[0]!)
    await source.call('cluster', 'setslot', 0, 'migrating', cluster.ids[1]!)
    const keys = (await source.call('cluster', 'getkeysinslot', 0, 10)) as string[]
    await source.call('migrate', '127.0.0.1', target.port, '', 0, 5000, 'keys', ...keys)
    await succeed('fix', cluster.address(0), '--yes')
    await expectWhole(ledger)
    for (const node of cluster.nodes) expect(await node.text('ping')).toBe('PONG')
  })
})

describe('numbered databases', () => {
  it.skipIf(isAbsent('valkey-9'))(
    'move with their slots, key by key: as a whole, the server would mix up writes',
    async () => {
      cluster = await TribCluster.start('valkey-9', { primaries: 3, extra: ['--cluster-databases', '4'] })
      const ledger = new KeyLedger(cluster)
      await ledger.fill(cluster.nodes[0]!, { slots: 20, keysPerSlot: 10 })
      await ledger.fill(cluster.nodes[0]!, { slots: 20, keysPerSlot: 10, database: 3, endsWithinMs: 600_000 })
      for (const choice of [['--migration', 'keys'], []])
        await succeed(
          'reshard',
          cluster.address(0),
          '--from',
          cluster.ids[0]!,
          '--to',
          cluster.ids[1]!,
          '--slots',
          '10',
          '--yes',
          ...choice,
        )
      await expectWhole(ledger)
      expect(await cluster.nodes[0]!.text('info', 'keyspace')).not.toContain('db')
      const refused = await cluster.trib(
        'reshard',
        cluster.address(0),
        '--from',
        cluster.ids[1]!,
        '--to',
        cluster.ids[0]!,
        '--slots',
        '20',
        '--yes',
        '--migration',
        'atomic',
      )
      expect(refused.stdout + refused.stderr).toContain('has keys in several databases')
    },
  )
})

describe.each(variants(['redis-server', 'valkey-8'], 'redis-server'))(
  'a newcomer on nodes of %s that was killed while three primaries gave it slots',
  (kind) => {
    it.skipIf(isAbsent(kind))(
      'gives all of them back, though it holds keys of one when it loses the last slot of another',
      async () => {
        cluster = await TribCluster.start(kind, { primaries: 3, spare: 1 })
        const client = cluster.client()
        await writeKeys(client, 20_000)
        const newcomer = cluster.nodes[3]!
        const growth = startSlotscope(
          [
            'trib',
            'grow',
            '--yes',
            '--migration',
            'keys',
            '--pipeline',
            '5',
            '--throttle',
            '300',
            cluster.address(0),
            cluster.address(3),
          ],
          { env: { XDG_DATA_HOME: cluster.journalFolder } },
        )
        await until('it has keys of all three', async () => Number(await newcomer.text('dbsize')) >= 60, 30_000)
        await growth.stop('SIGKILL')
        const operation = /^grow-\S+/m.exec((await cluster.trib('resume')).stdout)![0]
        await succeed('rollback', operation)
        expect(await countWrongKeys(client, 20_000)).toBe(0)
        expect(await cluster.nodes[0]!.text('cluster', 'nodes')).not.toContain(cluster.ids[3])
        expect(await newcomer.text('dbsize')).toBe('0')
        client.disconnect()
      },
    )
  },
)

describe.each(variants(['redis-server', 'valkey-8', 'slotscope'], 'redis-server', 'valkey-8'))(
  'slots left open at several places on nodes of %s, when a replica has taken the place of their owner',
  (kind) => {
    it.skipIf(isAbsent(kind))('are all repaired', async () => {
      cluster = await TribCluster.start(kind, { primaries: 3, replicas: 1 })
      const [source, target] = [cluster.nodes[0]!, cluster.nodes[1]!]
      const ledger = new KeyLedger(cluster)
      await ledger.fill(source, { slots: 3, keysPerSlot: 10 })
      for (const slot of [0, 1, 2]) {
        await target.call('cluster', 'setslot', slot, 'importing', cluster.ids[0]!)
        await source.call('cluster', 'setslot', slot, 'migrating', cluster.ids[1]!)
        const keys = (await source.call('cluster', 'getkeysinslot', slot, 4)) as string[]
        await source.call('migrate', '127.0.0.1', target.port, '', 0, 5000, 'keys', ...keys)
        if (slot > 0) await source.call('cluster', 'setslot', slot, 'stable')
      }
      await failOverFirst()
      await succeed('fix', cluster.address(2), '--yes')
      await expectWhole(ledger)
    })
  },
)

describe.each(variants(['redis-server', 'slotscope'], 'redis-server'))(
  'a slot that was handed over when trib was killed, on nodes of %s',
  (kind) => {
    it.skipIf(isAbsent(kind))(
      'is within reach of clients after a failover, though the target takes no more keys',
      async () => {
        cluster = await TribCluster.start(kind, { primaries: 3, replicas: 1 })
        const [source, target] = [cluster.nodes[0]!, cluster.nodes[1]!]
        const ledger = new KeyLedger(cluster)
        await ledger.fill(source, { slots: 6, keysPerSlot: 100 })
        const move = startSlotscope(
          [
            'trib',
            'reshard',
            cluster.address(2),
            '--from',
            cluster.ids[0]!,
            '--to',
            cluster.ids[1]!,
            '--slots',
            '6',
            '--yes',
            '--migration',
            'keys',
            '--throttle',
            '50',
          ],
          { env: { XDG_DATA_HOME: cluster.journalFolder } },
        )
        await until('a slot is handed over', async () => Number(await source.text('dbsize')) < 600, 30_000)
        await move.stop('SIGKILL')
        await failOverFirst()
        await target.call('config', 'set', 'maxmemory', 1)
        const operation = /^reshard-\S+/m.exec((await cluster.trib('resume')).stdout)![0]
        const client = cluster.client()
        for (const _ of [1, 2]) {
          const refused = await cluster.trib('resume', operation, '--throttle', '100000')
          expect(refused.stdout + refused.stderr).toContain('0 B left under maxmemory')
          const values = await Promise.all(
            tagsOf(6).flatMap((tag, slot) =>
              Array.from({ length: 100 }, (_, i) => client.get(`{${tag}}:0:${i * 6 + slot}`)),
            ),
          )
          expect(values.filter((value) => value === null)).toHaveLength(0)
        }
        client.disconnect()
        await target.call('config', 'set', 'maxmemory', 0)
        await succeed('resume', operation, '--throttle', '100000')
        await expectWhole(ledger)
      },
    )
  },
)

describe('a target that takes no keys', () => {
  itOn(
    variants(['redis-server', 'valkey-8'], 'valkey-8'),
    'is found out before a slot is opened (%s)',
    async (kind) => {
      cluster = await TribCluster.start(kind, { primaries: 3 })
      const ledger = new KeyLedger(cluster)
      await ledger.fill(cluster.nodes[0]!, { slots: 20, keysPerSlot: 50 })
      await cluster.nodes[1]!.call('config', 'set', 'maxmemory', '1')
      const refused = await cluster.trib(
        'reshard',
        cluster.address(0),
        '--from',
        cluster.ids[0]!,
        '--to',
        cluster.ids[1]!,
        '--slots',
        '20',
        '--yes',
      )
      expect(refused.code).toBe(1)
      expect(refused.stdout + refused.stderr).toContain('0 B left under maxmemory')
      for (const node of cluster.nodes) expect(await node.text('cluster', 'nodes')).not.toMatch(/\[\d+-[<>]-/)
      await cluster.nodes[1]!.call('config', 'set', 'maxmemory', '0')
      await expectWhole(ledger)
    },
  )

  itOn(
    variants(['redis-server', 'valkey-8', 'valkey-9'], 'redis-server'),
    'gives back what it had taken of a slot (%s)',
    async (kind) => {
      cluster = await TribCluster.start(kind, { primaries: 3 })
      const ledger = new KeyLedger(cluster)
      // One slot larger than what is copied as a whole, so that the interruption leaves it open.
      await ledger.fill(cluster.nodes[0]!, { slots: 1, keysPerSlot: 26_000 })
      const tag = tagsOf(1)[0]!
      const before = Number(/used_memory:(\d+)/.exec(await cluster.nodes[1]!.text('info', 'memory'))![1])
      const moving = cluster.trib(
        'reshard',
        cluster.address(0),
        '--from',
        cluster.ids[0]!,
        '--to',
        cluster.ids[1]!,
        '--slots',
        '1',
        '--yes',
        '--migration',
        'keys',
        '--throttle',
        '8000',
      )
      // A limit that is there from the start is found by the preflight.
      await until('the first keys have come', async () => Number(await cluster!.nodes[1]!.text('dbsize')) > 0, 60_000)
      await cluster.nodes[1]!.call('config', 'set', 'maxmemory', before + 1_500_000)
      const failed = await moving
      expect(failed.code, failed.stdout).toBe(1)
      expect(Number(await cluster.nodes[1]!.text('dbsize'))).toBeGreaterThan(0)
      const operation = /rollback (\S+)/.exec(failed.stdout + failed.stderr)![1]!
      expect((await cluster.trib('resume', operation)).code).toBe(1)
      // Clients still reach what has gone ahead and what has not.
      expect(await ledger.faults()).toEqual([])
      await succeed('rollback', operation)
      expect(Number(await cluster.nodes[0]!.text('dbsize'))).toBe(26_000)
      expect(await cluster.nodes[0]!.text('get', `{${tag}}:0:19999`)).toBe(`value of {${tag}}:0:19999`)
      await cluster.nodes[1]!.call('config', 'set', 'maxmemory', '0')
      await expectWhole(ledger)
    },
  )
})

describe.each(variants(['redis-server', 'valkey-8', 'valkey-9', 'slotscope'], 'valkey-8', 'slotscope'))(
  'a slot on nodes of %s that somebody had moved half way',
  (kind) => {
    it.skipIf(isAbsent(kind))('loses no key when the repair finds the target full', async () => {
      cluster = await TribCluster.start(kind, { primaries: 3 })
      const ledger = new KeyLedger(cluster)
      const [source, target] = cluster.nodes as [TestNode, TestNode]
      await ledger.fill(source, { slots: 1, keysPerSlot: 60 })
      await target.call('cluster', 'setslot', 0, 'importing', cluster.ids[0]!)
      await source.call('cluster', 'setslot', 0, 'migrating', cluster.ids[1]!)
      const gone = (await source.call('cluster', 'getkeysinslot', 0, 40)) as string[]
      await source.call('migrate', '127.0.0.1', target.port, '', 0, 5000, 'keys', ...gone)
      // The repair finishes the move, for the target has more of the keys.
      await source.call('cluster', 'setslot', 0, 'stable')
      await target.call('config', 'set', 'maxmemory', 1)
      await cluster.trib('fix', cluster.address(0), '--yes')
      await target.call('config', 'set', 'maxmemory', 0)
      await succeed('fix', cluster.address(0), '--yes')
      await expectWhole(ledger)
    })
  },
)

describe.each(variants(['redis-server', 'valkey-8', 'valkey-9'], 'valkey-9'))(
  'many slots without an owner on nodes of %s',
  (kind) => {
    it.skipIf(isAbsent(kind))('are repaired with the keys that several nodes have of them', async () => {
      cluster = await TribCluster.start(kind, { primaries: 3 })
      const [first, second] = [cluster.nodes[0]!, cluster.nodes[1]!]
      const slots = Array.from({ length: 30 }, (_, slot) => slot)
      const tags = tagsOf(slots.length)
      for (const slot of slots) {
        for (const name of ['a', 'b']) await first.call('set', `{${tags[slot]!}}${name}`, name)
        await second.call('cluster', 'setslot', slot, 'importing', cluster.ids[0]!)
        await second.callAsking('set', `{${tags[slot]!}}c`, 'c')
        await second.call('cluster', 'setslot', slot, 'stable')
      }
      for (const node of cluster.nodes) await node.call('cluster', 'delslots', ...slots)
      await succeed('fix', cluster.address(0), '--yes')
      expect(await Promise.all(cluster.nodes.map((node) => node.text('dbsize')))).toEqual(['90', '0', '0'])
    })
  },
)
