import type { Fault, FaultyLink, SandboxInfo, StandingFaults } from '../../../../src-main/contract/model.ts'

/* The faults of a sandbox that last, in the forms in which the page shows them. */

export type LinkTrouble = 'cut' | 'slow' | 'lossy'
export type FaultMark = LinkTrouble | 'disk-full' | 'clock-jump' | 'pause'
export type StandingFault = Fault & { readonly kind: FaultMark; readonly ports: readonly number[] }
type Sandbox = Pick<SandboxInfo, 'faults' | 'nodes'>

export function isFaulty({ links, fullDisks, clocks }: StandingFaults): boolean {
  return links.length + fullDisks.length + clocks.length > 0
}

/** A cut hides that a link is also slow. */
export function troublesOf({ isCut, delayMs, lossPercent }: FaultyLink): LinkTrouble[] {
  return isCut ? ['cut'] : [...(delayMs > 0 ? ['slow' as const] : []), ...(lossPercent > 0 ? ['lossy' as const] : [])]
}

/** What is wrong at each node. A link counts for both of its ends, but a partition only for its smaller side, or all nodes would look alike. */
export function marksByPort(sandbox: Sandbox): ReadonlyMap<number, readonly FaultMark[]> {
  const marks = new Map<number, FaultMark[]>()
  for (const fault of standingFaults(sandbox)) {
    const others = ('others' in fault && fault.others) || []
    const isPartition = others.length > 0 && fault.ports.length + others.length === sandbox.nodes.length
    for (const port of isPartition ? others : [...fault.ports, ...others])
      marks.set(port, [...new Set([...(marks.get(port) ?? []), fault.kind])])
  }
  return marks
}

/** A few faults that together are what stands: the 16 ways of a partition become one cut between two sets. */
export function standingFaults({ faults: { links, fullDisks, clocks }, nodes }: Sandbox): StandingFault[] {
  const paused = nodes.filter(({ status }) => status === 'paused').map(({ port }) => port)
  const whole = links.filter(({ isCut }) => !isCut)
  const between = (ways: readonly FaultyLink[]) => sidesOf(ways, nodes.length)
  return [
    ...between(links.filter(({ isCut }) => isCut)).map((sides) => ({ kind: 'cut' as const, ...sides })),
    ...[
      ...Map.groupBy(
        whole.filter(({ delayMs }) => delayMs > 0),
        ({ delayMs }) => delayMs,
      ),
    ].flatMap(([delayMs, ways]) => between(ways).map((sides) => ({ kind: 'slow' as const, delayMs, ...sides }))),
    ...[
      ...Map.groupBy(
        whole.filter(({ lossPercent }) => lossPercent > 0),
        ({ lossPercent }) => lossPercent,
      ),
    ].flatMap(([lossPercent, ways]) =>
      between(ways).map((sides) => ({ kind: 'lossy' as const, lossPercent, ...sides })),
    ),
    ...(paused.length === 0 ? [] : [{ kind: 'pause' as const, ports: paused }]),
    ...(fullDisks.length === 0 ? [] : [{ kind: 'disk-full' as const, ports: fullDisks }]),
    ...[...Map.groupBy(clocks, ({ offsetMs }) => offsetMs)].map(([byMs, shifted]) => ({
      kind: 'clock-jump' as const,
      byMs,
      ports: shifted.map(({ port }) => port),
    })),
  ]
}

interface Sides {
  readonly ports: readonly number[]
  readonly others: readonly number[] | undefined
  readonly oneWay: boolean
}

function sidesOf(ways: readonly FaultyLink[], nodeCount: number): Sides[] {
  const known = new Set(ways.map(({ from, to }) => `${from}>${to}`))
  const hasWayBack = ({ from, to }: FaultyLink): boolean => known.has(`${to}>${from}`)
  return [false, true].flatMap((oneWay) => {
    const sides: Sides[] = []
    let left = ways.filter((way) => hasWayBack(way) !== oneWay)
    while (left.length > 0) {
      const { ports, others } = widestGroup(left)
      sides.push({
        ports,
        others: ports.length + others.length === nodeCount && ports.length <= others.length ? undefined : others,
        oneWay,
      })
      const taken = new Set(ports)
      left = left.filter(({ from, to }) => !taken.has(from) && (oneWay || !taken.has(to)))
    }
    return sides
  })
}

/** The nodes that reach for the most others, and for the same ones. */
function widestGroup(ways: readonly FaultyLink[]): { readonly ports: number[]; readonly others: number[] } {
  const senders = [...Map.groupBy(ways, ({ from }) => from)]
    .map(([port, own]) => ({ port, others: own.map(({ to }) => to).sort((a, b) => a - b) }))
    .sort((a, b) => b.others.length - a.others.length || a.port - b.port)
  const { others } = senders[0]!
  const key = others.join()
  return {
    ports: senders
      .filter((sender) => sender.others.length === others.length && sender.others.join() === key)
      .map(({ port }) => port),
    others,
  }
}
