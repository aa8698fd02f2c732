import type { ClockJump, Fault, FaultyLink, Heal, LinkFault, Links, StandingFaults } from './fault-data.ts'

/** The faults that stand after one more. Those that only start, stop or pause nodes change nothing here. */
export function withFault(standing: StandingFaults, fault: Fault, allPorts: readonly number[]): StandingFaults {
  switch (fault.kind) {
    case 'cut':
    case 'slow':
    case 'lossy':
      return { ...standing, links: withLinkFault(standing.links, fault, allPorts) }
    case 'disk-full':
      return { ...standing, fullDisks: [...new Set([...standing.fullDisks, ...fault.ports])] }
    case 'clock-jump':
      return { ...standing, clocks: withJump(standing.clocks, fault) }
    case 'heal':
      return healed(standing, fault)
    default:
      return standing
  }
}

/** Each direction that a fault is about, as the ports of its two ends. */
export function waysOf(
  { ports, others, oneWay = false }: Links,
  allPorts: readonly number[],
): (readonly [from: number, to: number])[] {
  const farPorts = others ?? allPorts.filter((port) => !ports.includes(port))
  const outward = ports.flatMap((near) => farPorts.map((far) => [near, far] as const))
  return oneWay ? outward : [...outward, ...outward.map(([near, far]) => [far, near] as const)]
}

function withLinkFault(links: readonly FaultyLink[], fault: LinkFault, allPorts: readonly number[]): FaultyLink[] {
  const change =
    fault.kind === 'cut'
      ? { isCut: true }
      : fault.kind === 'slow'
        ? { delayMs: fault.delayMs }
        : { lossPercent: fault.lossPercent }
  const byEnds = new Map(links.map((link) => [`${link.from}>${link.to}`, link]))
  for (const [from, to] of waysOf(fault, allPorts)) {
    byEnds.set(`${from}>${to}`, {
      from,
      to,
      isCut: false,
      delayMs: 0,
      lossPercent: 0,
      ...byEnds.get(`${from}>${to}`),
      ...change,
    })
  }
  return [...byEnds.values()]
}

function withJump(clocks: StandingFaults['clocks'], { ports, byMs }: ClockJump): StandingFaults['clocks'] {
  const offsetsMs = new Map(clocks.map(({ port, offsetMs }) => [port, offsetMs]))
  for (const port of new Set(ports)) offsetsMs.set(port, (offsetsMs.get(port) ?? 0) + byMs)
  return [...offsetsMs].filter(([, offsetMs]) => offsetMs !== 0).map(([port, offsetMs]) => ({ port, offsetMs }))
}

function healed(standing: StandingFaults, { ports, others }: Heal): StandingFaults {
  const isNear = (port: number): boolean => ports?.includes(port) ?? true
  const isFar = (port: number): boolean => others?.includes(port) ?? true
  const links = standing.links.filter(({ from, to }) => !(isNear(from) && isFar(to)) && !(isNear(to) && isFar(from)))
  if (others !== undefined) return { ...standing, links }
  return {
    links,
    fullDisks: standing.fullDisks.filter((port) => !isNear(port)),
    clocks: standing.clocks.filter(({ port }) => !isNear(port)),
  }
}
