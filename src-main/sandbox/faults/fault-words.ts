import type { FaultyLink, StandingFaults } from './fault-data.ts'

/** A line for each fault that stands. Links with the same trouble and the same far ends share one. */
export function standingInWords({ links, fullDisks, clocks }: StandingFaults): string[] {
  const lines = [
    ...[...Map.groupBy(links, troubleOf)].flatMap(([trouble, alike]) =>
      waysInWords(alike).map((ways) => `${ways}: ${trouble}`),
    ),
    ...fullDisks.map((port) => `${port}: disk full`),
    ...clocks.map(
      ({ port, offsetMs }) => `${port}: clock ${Math.abs(offsetMs)} ms ${offsetMs > 0 ? 'ahead' : 'behind'}`,
    ),
  ]
  return lines.length === 0 ? ['All links, disks and clocks are sound.'] : lines
}

function troubleOf({ isCut, delayMs, lossPercent }: FaultyLink): string {
  return isCut
    ? 'cut'
    : [delayMs > 0 && `${delayMs} ms slower`, lossPercent > 0 && `${lossPercent} % lost`].filter(Boolean).join(', ')
}

function waysInWords(links: readonly FaultyLink[]): string[] {
  const senders = [...Map.groupBy(links, ({ from }) => from)].map(([from, own]) => ({
    from,
    targets: listed(own.map(({ to }) => to)),
  }))
  return [...Map.groupBy(senders, ({ targets }) => targets)].map(
    ([targets, alike]) => `${listed(alike.map(({ from }) => from))} -> ${targets}`,
  )
}

function listed(ports: readonly number[]): string {
  return ports.toSorted((a, b) => a - b).join(' ')
}
