import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { FaultyLink, SandboxInfo } from '../../../../src-main/contract/model.ts'
import { en } from '../../../../src-renderer/i18n/en.ts'
import { faultText, standingText } from '../../../../src-renderer/features/sandbox/faults/fault-words.ts'
import { zhCN } from '../../../../src-renderer/i18n/zh-CN.ts'
import { sceneOf } from '../../../../src-renderer/features/actions/action.ts'
import { anyNodeActions } from '../../../../src-renderer/features/actions/actions.ts'
import {
  faultActions,
  healAll,
  linkActions,
  setActions,
} from '../../../../src-renderer/features/sandbox/faults/fault-actions.ts'
import { distanceToBox } from '../../../../src-renderer/ui/geometry.ts'
import { caughtBy, lassoOutline } from '../../../../src-renderer/features/topology/lasso.ts'
import { areDrawn, linkLines } from '../../../../src-renderer/features/topology/link-lines.ts'
import { layoutTopology } from '../../../../src-renderer/features/topology/ring-or-grid.ts'
import { marksByPort, standingFaults } from '../../../../src-renderer/features/sandbox/faults/standing-faults.ts'
import { sampleTopology, sandboxOf } from '../topology-samples.ts'

const TOPOLOGY = sampleTopology(3)
const PORTS = [7000, 7001, 7002, 7003, 7004, 7005]
const way = (from: number, to: number, more: Partial<FaultyLink> = { isCut: true }): FaultyLink => ({
  from,
  to,
  isCut: false,
  delayMs: 0,
  lossPercent: 0,
  ...more,
})
const cut = (ports: number[], others: number[]): FaultyLink[] =>
  ports.flatMap((from) => others.flatMap((to) => [way(from, to), way(to, from)]))
const faulty = (faults: Partial<SandboxInfo['faults']>, sandbox = sandboxOf(6)): SandboxInfo => ({
  ...sandbox,
  faults: { ...sandbox.faults, ...faults },
})
const paused = (port: number, sandbox = sandboxOf(6)): SandboxInfo => ({
  ...sandbox,
  nodes: sandbox.nodes.map((node) => (node.port === port ? { ...node, status: 'paused' } : node)),
})
const scene = (sandbox: SandboxInfo) => sceneOf(TOPOLOGY, true, sandbox)

describe('the faults that are offered', () => {
  it('stop those of a set that run, and resume those that are paused', () => {
    const acts = Object.fromEntries(
      setActions([7000, 7001, 7002], scene(paused(7002, sandboxOf(6, [7001])))).map((action) => [
        action.name,
        'act' in action && action.act,
      ]),
    )
    expect(acts['sandbox-kill']).toMatchObject({ faults: [{ kind: 'kill', ports: [7000, 7002] }] })
    expect(acts['sandbox-resume']).toMatchObject({ faults: [{ kind: 'resume', ports: [7002] }] })
    expect(acts['fault-cut']).toMatchObject({ faults: [{ kind: 'cut', ports: [7000, 7001, 7002] }] })
    expect(acts).not.toHaveProperty('fault-heal')
  })

  it('cut nothing where there is no other side', () => {
    expect(setActions(PORTS, scene(sandboxOf(6))).map(({ name }) => name)).not.toContain('fault-cut')
  })

  it('say why real servers can’t have some, and the palette leaves those out', () => {
    const real = scene({
      ...sandboxOf(6),
      barredFaults: {
        cut: 'needs-relay',
        slow: 'needs-relay',
        'disk-full': 'embedded-only',
        'clock-jump': 'embedded-only',
      },
    })
    expect(faultActions([7000], real).map((action) => 'whyNot' in action && action.whyNot)).toEqual([
      false,
      'needs-relay',
      'needs-relay',
      'embedded-only',
      'embedded-only',
    ])
    expect(
      anyNodeActions(real)
        .map(({ name }) => name)
        .filter((name) => name.startsWith('fault')),
    ).toEqual(['fault-restart-empty'])
  })

  it('are there while no node answers, but not through a read-only connection', () => {
    const dead = sandboxOf(6, PORTS)
    expect(setActions(PORTS, sceneOf(TOPOLOGY, false, dead, true))[0]).toMatchObject({ name: 'sandbox-start' })
    expect(setActions(PORTS, sceneOf(TOPOLOGY, false, dead))).toEqual([])
  })

  it('heal a link only if it is faulty, and cut it only if a way is left', () => {
    const names = (links: FaultyLink[]) => linkActions(7000, 7001, scene(faulty({ links }))).map(({ name }) => name)
    expect(names([])).toEqual(['fault-cut-link', 'fault-links'])
    expect(names([way(7001, 7000)])).toEqual(['fault-cut-link', 'fault-links', 'fault-heal'])
    expect(names(cut([7000], [7001]))).toEqual(['fault-links', 'fault-heal'])
  })

  it('end a pause, too, when all is healed', () => {
    expect(healAll(scene(sandboxOf(6)))).toBeUndefined()
    expect(healAll(scene(paused(7001, faulty({ fullDisks: [7000] }))))).toMatchObject({
      act: { faults: [{ kind: 'heal' }, { kind: 'resume', ports: [7001] }] },
    })
  })
})

describe('standing faults', () => {
  const told = (sandbox: SandboxInfo): string[] => standingFaults(sandbox).map((fault) => standingText(fault, en))

  it('tell a partition by its smaller side', () => {
    expect(told(faulty({ links: cut([7001, 7002, 7004, 7005], [7000, 7003]) }))).toEqual([
      'Cut: 7000, 7003 ↔ all others',
    ])
  })

  it('mark only the smaller side of a partition, whichever way it goes', () => {
    const inward = PORTS.slice(1).map((from) => way(from, 7000))
    for (const links of [cut([7000], PORTS.slice(1)), inward])
      expect([...marksByPort(faulty({ links }))]).toEqual([[7000, ['cut']]])
  })

  it('tell each kind with its amount', () => {
    const sandbox = paused(
      7005,
      faulty({
        links: [way(7000, 7003, { delayMs: 1500, lossPercent: 5 })],
        fullDisks: [7001],
        clocks: [{ port: 7002, offsetMs: -7_200_000 }],
      }),
    )
    expect(told(sandbox)).toEqual([
      'Slow 1,500 ms: 7000 → 7003',
      'Lossy 5%: 7000 → 7003',
      'Paused: 7005',
      'Disk full: 7001',
      'Clock −2 h: 7002',
    ])
    expect([...marksByPort(sandbox)].sort()).toEqual([
      [7000, ['slow', 'lossy']],
      [7001, ['disk-full']],
      [7002, ['clock-jump']],
      [7003, ['slow', 'lossy']],
      [7005, ['pause']],
    ])
  })

  it('add up to exactly the ways that are cut', async () => {
    const all = PORTS.flatMap((from) => PORTS.filter((to) => to !== from).map((to) => way(from, to)))
    await fc.assert(
      fc.property(fc.subarray(all), (links) => {
        const ways = standingFaults(faulty({ links })).flatMap((fault) => {
          if (fault.kind !== 'cut') throw new Error(fault.kind)
          const others = fault.others ?? PORTS.filter((port) => !fault.ports.includes(port))
          return fault.ports.flatMap((from) =>
            others.flatMap((to) => (fault.oneWay ? [`${from}>${to}`] : [`${from}>${to}`, `${to}>${from}`])),
          )
        })
        expect(ways.sort()).toEqual(links.map(({ from, to }) => `${from}>${to}`).sort())
      }),
    )
  })
})

it('a fault is told as an order in both languages', () => {
  const slow = { kind: 'slow', ports: [7000], others: [7003], oneWay: true, delayMs: 2000 } as const
  expect([faultText(slow, en), faultText(slow, zhCN)]).toEqual([
    'Slow the way from 7000 to 7003 by 2 s',
    '让从 7000 到 7003 的单向链路延迟 2 秒',
  ])
  expect(faultText({ kind: 'kill', ports: [...PORTS, 7006, 7007] }, en)).toBe(
    'Kill 7000, 7001, 7002, 7003, 7004, 7005 and 2 more',
  )
})

describe('the lasso', () => {
  const places = new Map([
    [1, { x: 0, y: 0, width: 20, height: 20 }],
    [2, { x: 80, y: 0, width: 20, height: 20 }],
    [3, { x: 0, y: 80, width: 20, height: 20 }],
  ])
  const caught = (...points: [number, number][]) => caughtBy(lassoOutline(points.map(([x, y]) => ({ x, y }))), places)

  it('spans a rectangle when it is drawn straight', () => expect(caught([110, 30], [50, 16], [-5, -5])).toEqual([1, 2]))
  it('holds what a loop encloses, and not what is only in its corner', () =>
    expect(caught([90, -20], [-20, 90], [20, 120], [120, 20], [110, -5])).toEqual([2, 3]))
  it('keeps what it has circled twice', () =>
    expect(caught([0, 0], [30, 0], [30, 30], [0, 30], [0, 0], [30, 0], [30, 30], [0, 30])).toEqual([1]))
})

describe('the lines of links', () => {
  const placesIn = (width: number, height: number) =>
    new Map(
      layoutTopology(TOPOLOGY, width, height).nodes.map((box) => [
        TOPOLOGY.nodes.find(({ nodeId }) => nodeId === box.nodeId)!.port,
        box,
      ]),
    )

  it('show the worst of both ways, and which way has it', () => {
    const lines = linkLines(
      [way(7000, 7001, { delayMs: 9 }), way(7001, 7000), ...cut([7000], [7002])],
      [
        [7000, 7001],
        [7000, 7003],
      ],
      placesIn(900, 500),
    )
    expect(lines).toMatchObject([
      { from: 7001, to: 7000, trouble: 'cut', isOneWay: true },
      { to: 7002, trouble: 'cut', isOneWay: false },
      { to: 7003, trouble: undefined },
    ])
  })

  it.each([
    [900, 500],
    [820, 280],
    [550, 300],
  ])('have their buttons beside the nodes and apart, in %i by %i', (width, height) => {
    const places = placesIn(width, height)
    for (const port of PORTS) {
      const handles = linkLines(
        [],
        PORTS.filter((other) => other !== port).map((other) => [port, other]),
        places,
      ).map(({ handle }) => handle)
      expect(handles.flatMap((handle) => [...places.values()].filter((box) => distanceToBox(handle, box) < 5))).toEqual(
        [],
      )
      expect(handles.filter((a) => handles.some((b) => a !== b && Math.hypot(a.x - b.x, a.y - b.y) < 12))).toEqual([])
    }
  })

  it('are left out where there are too many', () => {
    const many = cut(
      [7000],
      Array.from({ length: 41 }, (_, index) => 7001 + index),
    )
    expect([areDrawn(many), areDrawn(many.slice(2))]).toEqual([false, true])
    expect(linkLines(many, [[7000, 7001]], placesIn(900, 500))).toMatchObject([{ to: 7001, trouble: 'cut' }])
  })
})
