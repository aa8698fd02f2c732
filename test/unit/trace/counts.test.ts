import { describe, expect, it } from 'vitest'
import type { RedirectReport } from '../../../src-main/engine/redirect-batches.ts'
import { ClientRedirectLog } from '../../../src-main/trace/client-redirect-log.ts'
import type { CommandTrace, Hop, HopReply } from '../../../src-main/client/router/hop-trace.ts'
import { TraceTally } from '../../../src-main/client/router/trace-tallies.ts'

const at = (port: number) => ({ host: 'redis', port })
const OK: HopReply = { kind: 'reply', summary: 'OK' }
const MOVED: HopReply = { kind: 'moved', slot: 5, to: at(2) }
const ASK: HopReply = { kind: 'ask', slot: 5, to: at(2) }
const DOWN: HopReply = { kind: 'clusterdown', message: 'x' }

function trace(
  slot: number | undefined,
  ...hops: readonly (readonly [port: number, reply: HopReply, durationMs: number, shard?: string])[]
): CommandTrace {
  const all = hops.map(([port, reply, durationMs, shard]): Hop => ({
    node: at(port),
    nodeId: undefined,
    shard,
    reason: 'connected',
    asking: false,
    sentAtMs: 0,
    durationMs,
    reply,
  }))
  return {
    id: 1,
    startedAtMs: 0,
    command: '',
    slot,
    keys: [],
    hops: all,
    outcome: all.at(-1)!.reply.kind,
    durationMs: 1,
    slotTableChange: undefined,
  }
}

describe('commands counted', () => {
  it('by slot and by node, the busiest slots first', () => {
    const tally = new TraceTally()
    for (const one of [
      trace(7, [1, OK, 4]),
      trace(5, [1, MOVED, 2, 'A'], [2, OK, 10]),
      trace(5, [1, ASK, 6], [2, DOWN, 20]),
      trace(3, [1, OK, 4]),
      trace(undefined, [1, MOVED, 4]),
    ])
      tally.count(one)
    expect(tally.tallies).toEqual({
      slots: [
        { slot: 5, commands: 2, moved: 1, ask: 1, errors: 1 },
        { slot: 3, commands: 1, moved: 0, ask: 0, errors: 0 },
        { slot: 7, commands: 1, moved: 0, ask: 0, errors: 0 },
      ],
      slotCount: 3,
      nodes: [
        { node: at(1), shard: 'A', hops: 5, moved: 2, ask: 1, errors: 0, slowestMs: 6, meanMs: 4 },
        { node: at(2), shard: undefined, hops: 2, moved: 0, ask: 0, errors: 1, slowestMs: 20, meanMs: 15 },
      ],
    })
    tally.clear()
    expect(tally.tallies).toEqual({ slots: [], slotCount: 0, nodes: [] })
  })

  it('stay few to show, however many slots and nodes there are', () => {
    const tally = new TraceTally()
    for (let i = 0; i < 2100; i++) tally.count(trace(i, [i + 1, OK, 1]))
    tally.count(trace(5, [1, OK, 1]))
    const { slots, slotCount, nodes } = tally.tallies
    expect([slots.length, slots[0]?.slot, slotCount, nodes.length, nodes[0]!.hops]).toEqual([200, 5, 2100, 2000, 2])
  })
})

describe('redirects given to applications', () => {
  const report = (clientName: string, message: string, more: Partial<RedirectReport> = {}): RedirectReport => ({
    key: '7000',
    atMs: 1,
    clientId: 5,
    clientName,
    clientAddress: '10.0.0.9:5000',
    libName: '',
    userName: 'default',
    args: ['get', 'k'],
    message,
    ...more,
  })

  it('are counted by kind, for each application and in all, the most redirected first', () => {
    const log = new ClientRedirectLog('redis')
    log.record(
      [
        report('shop', 'MOVED 5 redis:2'),
        report('bank', 'ASK 5 redis:2', { atMs: 3 }),
        report('bank', 'TRYAGAIN x', { clientId: 6, atMs: 4 }),
        report('bank', 'CROSSSLOT x', { key: '7001', atMs: 9 }),
      ],
      2,
    )
    log.record([], 1)
    expect([log.totals, log.recorded]).toEqual([
      {
        redirects: 4,
        moved: 1,
        ask: 1,
        refused: 2,
        dropped: 3,
        applications: [
          { label: 'bank', connections: 3, moved: 0, ask: 1, refused: 2, repeated: 0, lastAtMs: 9 },
          { label: 'shop', connections: 1, moved: 1, ask: 0, refused: 0, repeated: 0, lastAtMs: 1 },
        ],
      },
      4,
    ])
    log.clear()
    expect(log.totals).toEqual({ redirects: 0, moved: 0, ask: 0, refused: 0, dropped: 0, applications: [] })
  })

  it('are put into words when they are read', () => {
    const log = new ClientRedirectLog('redis')
    log.record(
      [
        report('caf\xc3\xa9', 'MOVED 5 :7001', { libName: 'jedis', atMs: 8 }),
        report('x', 'TRYAGAIN wait'),
        report('x', 'ERR odd'),
      ],
      0,
    )
    const shown = log.newest(3)
    expect(shown[0]).toEqual({
      id: 1,
      atMs: 8,
      node: { host: 'redis', port: 7000 },
      client: { id: 5, name: 'café', address: '10.0.0.9:5000', library: 'jedis', user: 'default' },
      command: 'get k',
      slot: 5,
      reply: { kind: 'moved', slot: 5, to: { host: 'redis', port: 7001 } },
    })
    expect(shown.slice(1).map(({ slot, reply }) => [slot, reply])).toEqual([
      [undefined, { kind: 'tryagain', message: 'TRYAGAIN wait' }],
      [undefined, { kind: 'error', code: 'ERR', message: 'ERR odd' }],
    ])
    expect(log.newest(3)[0]).toBe(shown[0])
  })

  it('forget the application that was redirected longest ago where there are too many', () => {
    const log = new ClientRedirectLog('redis')
    for (let i = 0; i < 200; i++) log.record([report(`app-${i}`, 'MOVED 5 redis:2', { atMs: i === 7 ? 0 : i + 1 })], 0)
    log.record(
      [
        report('newest', 'MOVED 5 redis:2', { atMs: 500 }),
        report('app-7', 'MOVED 5 redis:2'),
        report('app-0', 'MOVED 5 redis:2'),
      ],
      0,
    )
    expect(log.totals.applications.filter(({ moved }) => moved > 1)).toEqual([])
  })
})
