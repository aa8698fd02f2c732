import { readFileSync } from 'node:fs'
import { describe, expect, it, vi } from 'vitest'
import { keySlot } from '../../../../src-main/shared/key-slot.ts'
import { runTrib } from '../../../../src-main/trib/command-line/run.ts'
import * as hiddenKeys from '../../../../src-main/trib/preflight/hidden-keys.ts'
import * as moves from '../../../../src-main/trib/preflight/moves.ts'
import * as replicaSync from '../../../../src-main/trib/preflight/replica-sync.ts'
import type { TestNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing, type RealKind } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import type { TribCluster } from '../trib-cluster.ts'
import { leaveStrays, namesIn, operationIn, sizesOf, slotsAt, threePrimaries, writeMixed } from './filled-cluster.ts'
import { ROUNDS } from './rounds.ts'

/* trib runs in this process, without its preflight, so that real servers really lose keys. */
vi.spyOn(moves, 'preflightMoves').mockImplementation(async () => ({ keyByKey: new Map(), warnings: [] }))
vi.spyOn(replicaSync, 'refuseUnsyncedReplica').mockResolvedValue(undefined)
vi.spyOn(replicaSync, 'refuseUnfitReplica').mockResolvedValue(undefined)
vi.spyOn(hiddenKeys, 'countHiddenKeys').mockResolvedValue(0)

const WHAT = 'the verification of trib'
const KINDS = ['redis-8.8', 'redis-7.4', 'valkey-9.0', 'redis-8.6', 'redis-6.2'] as const

async function trib(
  cluster: TribCluster,
  args: readonly string[],
  onLine: (line: string, stop: () => void) => void = () => undefined,
): Promise<{ code: number; output: string }> {
  const lines: string[] = []
  let stop = (): void => undefined
  const print = (line: string): void => {
    lines.push(line)
    onLine(line, stop)
  }
  const onStop = (listener: () => void) => {
    stop = listener
    return () => undefined
  }
  const code = await runTrib(args, {
    env: { XDG_DATA_HOME: cluster.journalFolder },
    print,
    problem: print,
    paint: (line) => line,
    ask: async () => undefined,
    onStop,
  })
  return { code, output: lines.filter((line) => !/^ *Moving slot/.test(line)).join('\n') }
}

const reshard = (cluster: TribCluster, ...more: string[]) => [
  'reshard',
  cluster.address(0),
  '--to',
  cluster.ids[1]!,
  '--ranges',
  '0-999',
  '--yes',
  ...more,
]

/** Does something when the first slot has moved. Its commands are sent before trib goes on. */
async function reshardWhile(cluster: TribCluster, act: (movedSlot: number) => Promise<unknown>, ...more: string[]) {
  let acting: Promise<unknown> | undefined
  const result = await trib(cluster, reshard(cluster, ...more), (line) => {
    const slot = /^Moving slot (\d+) .*: \./.exec(line)?.[1]
    if (slot !== undefined) acting ??= act(Number(slot))
  })
  await acting
  return result
}

describe.skipIf(KINDS.some((kind) => isKindMissing(kind, WHAT)))('the verification alone', () => {
  it('stops an atomic move after its first batch if the target drops keys, and has saved those', async () => {
    const { cluster, source, target } = await threePrimaries(['redis-8.8', 'redis-8.6'])
    await writeMixed(source, namesIn(1000, 2000))
    const { code, output } = await trib(cluster, reshard(cluster))
    expect([code, output]).toEqual([
      1,
      expect.stringMatching(/\[ERR\] Verification failed: \d+ keys? unaccounted for, in slots? \d+/),
    ])
    expect(output).not.toContain('[OK] Verified')
    expect(await cluster.keyTotal()).toSatisfy((total: number) => total > 1980 && total < 2000)
    expect(readFileSync(/slot are in (\S+)/.exec(output)![1]!, 'utf8')).toMatch(
      /^slot \d+: \d+ keys before, \d+ after$/m,
    )

    const operationId = operationIn(output)
    expect(await trib(cluster, ['resume', operationId])).toEqual({
      code: 1,
      output: expect.stringContaining('--accept-missing-keys'),
    })
    expect(await trib(cluster, ['rollback', operationId])).toEqual({
      code: 0,
      output: expect.stringContaining('Not fully verified'),
    })
    expect(
      await trib(cluster, ['restore', cluster.address(0), /restore HOST:PORT (\S+)/.exec(output)![1]!]),
    ).toMatchObject({ code: 0 })
    expect([await sizesOf(source, target), await slotsAt(source)]).toEqual([[2000, 0], '0-5460'])
  })

  it('notices a failover to a replica without data', async () => {
    const { cluster, source } = await threePrimaries('redis-8.8', 1)
    const spare = cluster.nodes[3]!
    await writeMixed(source, namesIn(1000, 200))
    await spare.call('config', 'set', 'masteruser', 'nobody', 'masterauth', 'wrong')
    for (const node of cluster.nodes.slice(0, 3)) await spare.call('cluster', 'meet', '127.0.0.1', node.port)
    for (const node of cluster.nodes)
      await until(
        'all know each other',
        async () => (await node.text('cluster', 'nodes')).match(/master/g)?.length === 4,
      )
    await spare.call('cluster', 'replicate', cluster.ids[0]!)
    for (const node of cluster.nodes)
      await until('all know the replica', async () => (await node.text('cluster', 'nodes')).includes('slave'))
    const { code, output } = await trib(cluster, ['failover', cluster.address(3), '--yes'])
    expect([code, output]).toEqual([1, expect.stringContaining('Verification failed: 200 keys unaccounted for')])
    expect(output).not.toContain('[OK]')
  })

  it('notices keys that fix has left where the server hides them', async () => {
    const { cluster, source, target } = await threePrimaries('redis-8.8')
    await source.call('set', '{b}own', 'value')
    await source.call('cluster', 'setslot', 3300, 'migrating', cluster.ids[1]!)
    await leaveStrays(target, cluster.ids[0]!, ['{b}1', '{b}2', '{b}3', '{b}4'])
    const { code, output } = await trib(cluster, ['fix', cluster.address(0), '--yes'])
    expect([code, output]).toEqual([
      1,
      expect.stringContaining(`Verification failed: 4 keys left at ${cluster.address(1)}`),
    ])
    expect(output).not.toContain('[OK] Verified')
  })

  it('notices stray keys that an atomic import has deleted', async () => {
    const { cluster, target } = await threePrimaries('redis-8.8')
    await leaveStrays(target, cluster.ids[0]!, ['{b}1', '{b}2', '{b}3'])
    const { code, output } = await trib(cluster, [
      'reshard',
      cluster.address(0),
      '--to',
      cluster.ids[1]!,
      '--ranges',
      '3300',
      '--yes',
    ])
    expect([code, output]).toEqual([1, expect.stringContaining('Verification failed: 3 keys gone')])
  })

  /** A plain DEL is a client's right. These leave no such trace. */
  const REMOVALS: readonly (readonly [string, (node: TestNode, key: string) => Promise<unknown>])[] = [
    [
      'one key is deleted, and the counters are reset',
      (node, key) => Promise.all([node.call('del', key), node.call('config', 'resetstat')]),
    ],
    ['the target is flushed', (node) => node.call('flushall')],
    [
      'the target evicts',
      (node) =>
        Promise.all([
          node.call('config', 'set', 'maxmemory-policy', 'allkeys-random'),
          node.call('config', 'set', 'maxmemory', 1),
          node.call('ping'),
          node.call('config', 'set', 'maxmemory', 0),
        ]),
    ],
    ['the target loads an older snapshot', (node) => node.call('debug', 'reload', 'nosave')],
  ]
  const runs = Array.from(
    { length: Math.max(ROUNDS.length, REMOVALS.length) },
    (_, i): [RealKind, ...(typeof REMOVALS)[number]] => [KINDS[i % KINDS.length]!, ...REMOVALS[i % REMOVALS.length]!],
  )
  it.each(runs)('fails on %s if, behind the mover’s back, %s', async (kind, _, remove) => {
    const { cluster, source, target } = await threePrimaries(kind)
    const names = namesIn(1000, 3000)
    await Promise.all([writeMixed(source, names), target.call('save')])
    // If a few keys with an expiry go without a trace, they may have been due. That ends with a warning.
    await Promise.all(names.map((name) => source.call('persist', name)))
    const { code, output } = await reshardWhile(cluster, (slot) =>
      remove(
        target,
        names.find((name) => keySlot(name) === slot)!,
      ),
    )
    expect(await cluster.keyTotal()).toBeLessThan(3000)
    expect([code, output]).toEqual([1, expect.stringContaining('[ERR] Verification failed')])
    expect(output).not.toContain('[OK] Verified')
  })

  it('moves no more slots in a resume if the target has lost those that it had got', async () => {
    const { cluster, source, target } = await threePrimaries('redis-7.4')
    await writeMixed(source, namesIn(1000, 3000))
    const stopped = await trib(
      cluster,
      reshard(cluster),
      (line, stop) => void (line.startsWith('Moving slot') && stop()),
    )
    await target.call('flushall')
    const before = [await sizesOf(source), await slotsAt(source)]
    expect(await trib(cluster, ['resume', operationIn(stopped.output)])).toEqual({
      code: 1,
      output: expect.stringContaining('[ERR] Verification failed'),
    })
    expect([await sizesOf(source), await slotsAt(source)]).toEqual(before)
    expect(await trib(cluster, ['resume', operationIn(stopped.output), '--accept-missing-keys'])).toEqual({
      code: 0,
      output: expect.stringContaining('Not fully verified'),
    })
    expect(await slotsAt(source)).toBe('1000-5460')
  })

  it.each(['redis-7.4', 'redis-8.8'] as const)(
    'allows on %s for keys that expire and that clients delete, and says so',
    async (kind) => {
      const { cluster, source } = await threePrimaries(kind)
      const names = namesIn(1000, 3000)
      await Promise.all([
        writeMixed(source, names),
        source.call('function', 'load', '#!lua name=one\nredis.register_function("one", function() return 1 end)'),
      ])
      await Promise.all(namesIn(1000, 500, 'brief').map((name, i) => source.call('set', name, 'value', 'px', 1 + i)))
      const client = cluster.client()
      const { code, output } = await reshardWhile(cluster, () =>
        Promise.all(names.slice(0, 30).map((name) => client.del(name))),
      ).finally(() => client.disconnect())
      expect([code, output]).toEqual([
        0,
        expect.stringMatching(
          /(Verified|Not fully verified): .* type and expiry of \d+ keys \(hash, list, string, zset\); 1 function library\.\n +At least \d+ keys went meanwhile.* \d+ deleting commands of clients\.$/,
        ),
      ])
    },
  )

  it('counts none of trib’s own commands as a client’s', async () => {
    const { cluster, source } = await threePrimaries('redis-7.4')
    await writeMixed(source, namesIn(1000, 3000))
    const { output } = await trib(cluster, reshard(cluster, '--json'))
    expect(JSON.parse(output.split('\n').at(-1)!)).toMatchObject({
      kind: 'verified',
      isComplete: true,
      keysBefore: 3000,
      keysAfter: 3000,
      sampleCount: 1000,
      types: ['hash', 'list', 'string', 'zset'],
      meanwhile: { expired: 0, evicted: 0, deletingCommands: 0 },
      nodes: [
        { address: cluster.address(0), keysBefore: 3000, keysAfter: 0 },
        { address: cluster.address(1), keysBefore: 0, keysAfter: 3000 },
      ],
    })
  })
})
