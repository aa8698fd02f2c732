import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { ClusterCore } from '../../../../src-main/engine/cluster/core.ts'
import { FailureReports } from '../../../../src-main/engine/cluster/failure-reports.ts'
import { flagNames } from '../../../../src-main/engine/cluster/flags.ts'
import {
  type ClusterNode,
  createNode,
  isFailed,
  isPrimary,
  isReplica,
  isTimedOut,
} from '../../../../src-main/engine/cluster/node.ts'
import { NodeTable } from '../../../../src-main/engine/cluster/node-table.ts'
import { ownedRanges, rangeText } from '../../../../src-main/engine/cluster/slot-ranges.ts'
import { WEATHERS } from '../../../../src-main/simulator/schedule.ts'
import type { Tampering } from '../../../../src-main/simulator/world.ts'
import { runSimulation } from '../../../tools/sim/simulate.ts'
import { id, LoneNode } from './lone-node.ts'

/* The core keeps counts and texts so that it needn't walk all nodes. Each of them is compared here with the long way. */

function recount(nodes: readonly ClusterNode[]): NodeTable['census'] {
  const owners = nodes.filter((node) => node.slotCount > 0)
  return {
    primariesWithSlots: owners.filter(isPrimary).length,
    reachablePrimaries: owners.filter((node) => isPrimary(node) && !isFailed(node) && !isTimedOut(node)).length,
    failedSlotOwners: owners.filter(isFailed).length,
    primariesWithReplicas: nodes.filter((node) => isPrimary(node) && node.replicas.length > 0).length,
  }
}

/** CLUSTER NODES without the open slots, spelled from scratch. */
function respell(core: ClusterCore): string {
  const ranges = ownedRanges(core.view.slotOwners)
  const lineOf = (node: ClusterNode): unknown[] => [
    node.id,
    [`${node.ip}:${node.port}@${node.busPort}`, node.hostname].filter(Boolean).join(','),
    flagNames(node.flags),
    node.replicaOf?.id ?? '-',
    node.pingSentMs,
    node.pongReceivedMs,
    ((isReplica(node) && node.replicaOf) || node).configEpoch,
    node.link || node === core.myself ? 'connected' : 'disconnected',
    ...ranges.filter(({ owner }) => owner === node).map(rangeText),
  ]
  return [...core.nodes].map((node) => `${lineOf(node).join(' ')}\n`).join('')
}

describe('in drawn runs with faults', () => {
  it.each(WEATHERS)(
    'the census equals a recount after every step, and each saved line is up to date: %s weather',
    (weather) => {
      const censuses = new Set<string>()
      const tampering: Tampering = {
        after({ core }) {
          const [kept, counted] = [JSON.stringify(core.view.nodes.census), JSON.stringify(recount([...core.nodes]))]
          if (kept !== counted) expect(kept).toBe(counted)
          censuses.add(kept)
        },
        effect({ core }, effect) {
          if (effect.kind === 'persist') expect(core.describeNodes().replaceAll(/ \[.*/g, '')).toBe(respell(core))
          return effect
        },
      }
      for (const seed of [1, 2, 3]) expect(runSimulation({ seed, weather, tampering }).violations).toEqual([])
      expect(censuses.size).toBeGreaterThan(10)
    },
  )
})

describe('the table of nodes', () => {
  it('counts a node only while it holds it', () => {
    const table = new NodeTable()
    const node = createNode(id(1), 1, 0)
    node.slotCount = 1
    table.add(node)
    expect(table.census.primariesWithSlots).toBe(1)
    table.delete(node)
    node.replicas = [createNode(id(2), 2, 0)]
    expect(table.census).toEqual(recount([]))
  })

  it('finds its nodes, whichever were added, renamed and deleted', async () => {
    // Ids with the same end compete for one hint.
    const ids = ['a', 'b', 'c'].flatMap((first) => [1, 2, 3].map((last) => first + id(last).slice(1)))
    const change = fc.tuple(fc.constantFrom(...ids), fc.constantFrom(...ids))
    await fc.assert(
      fc.property(fc.array(change, { minLength: 20, maxLength: 60 }), (changes) => {
        const table = new NodeTable()
        table.add(createNode(id(0), 0, 0))
        for (const [one, other] of changes) {
          const node = table.get(one)
          if (!node) table.add(createNode(one, 0, 0))
          else if (table.get(other)) table.delete(node)
          else table.rename(node, other)
          const positions = ids.map((wanted) => [...table].findIndex((known) => known.id === wanted))
          expect(table.positionsOf(ids).map((position) => position ?? -1)).toEqual(positions)
          expect(ids.map((wanted) => table.get(wanted)?.id)).toEqual(
            ids.map((wanted, at) => (positions[at] === -1 ? undefined : wanted)),
          )
        }
      }),
    )
  })
})

describe('failure reports', () => {
  it('expire as if each were looked at every time, also when the clock goes back', async () => {
    const action = fc.tuple(fc.constantFrom('add', 'delete', 'expire'), fc.constantFrom(0, 1, 7, 8, 500), fc.nat(20))
    await fc.assert(
      fc.property(fc.array(action, { minLength: 20, maxLength: 60 }), (actions) => {
        const reports = new FailureReports()
        const plain = new Map<number, number>()
        for (const [kind, reporter, atMs] of actions) {
          if (kind === 'add') {
            expect(reports.add(reporter, atMs)).toBe(!plain.has(reporter))
            plain.set(reporter, atMs)
          } else if (kind === 'delete') expect(reports.delete(reporter)).toBe(plain.delete(reporter))
          else {
            reports.expireBefore(atMs)
            for (const [known, reportedMs] of plain) if (reportedMs < atMs) plain.delete(known)
          }
          expect(reports.size).toBe(plain.size)
        }
      }),
    )
  })
})

describe("a node's line", () => {
  it.each<Partial<ClusterNode>>([
    { ip: '::1' },
    { port: 1 },
    { busPort: 2 },
    { hostname: 'a.example' },
    { configEpoch: 99n },
  ])('follows a change: %o', (change) => {
    const lone = new LoneNode(['1 myself,master 0', '2 master 1-5'])
    lone.core.describeNodes()
    Object.assign(lone.node(2), change)
    expect(lone.core.describeNodes()).toBe(respell(lone.core))
  })
})
