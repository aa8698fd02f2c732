import type { Random } from '../../../../src-main/engine/ports/random.ts'
import type { VirtualSentinels } from '../../../unit/engine/sentinel/virtual-sentinels.ts'

/** What goes wrong, when, and for how long. Plain data, so that a run can be told and repeated. */
export interface Fault {
  readonly kind:
    'kill-server' | 'stop-server' | 'kill-sentinel' | 'stop-sentinel' | 'cut' | 'isolate' | 'partition' | 'clock-jump'
  readonly atMs: number
  readonly lastsMs: number
  /** Ports of those whom it befalls. */
  readonly one: number
  readonly other: number
}

const KINDS = [
  'kill-server',
  'kill-server',
  'stop-server',
  'kill-sentinel',
  'stop-sentinel',
  'cut',
  'cut',
  'isolate',
  'partition',
  'partition',
  'clock-jump',
] as const

export function drawFaults(random: Random, group: VirtualSentinels, phaseMs: number): Fault[] {
  const [servers, sentinels] = [[...group.servers.keys()], [...group.sentinels.keys()]]
  const anyOf = (ports: readonly number[]): number => ports[random.below(ports.length)]!
  const faults = Array.from({ length: 3 + random.below(12) }, (): Fault => {
    const kind = KINDS[random.below(KINDS.length)]!
    const one = kind.endsWith('server') || kind === 'partition' ? anyOf(servers) : anyOf(sentinels)
    return {
      kind,
      one,
      other: anyOf(kind === 'partition' ? sentinels : [...servers, ...sentinels]),
      atMs: random.below(phaseMs),
      lastsMs: 200 + random.below(15_000),
    }
  })
  return faults.sort((first, second) => first.atMs - second.atMs)
}

/** Begins a fault. @returns what ends it */
export function inflict(group: VirtualSentinels, { kind, one, other, lastsMs }: Fault): () => void {
  const [server, sentinel] = [group.servers.get(one), group.sentinels.get(one)]
  switch (kind) {
    case 'kill-server':
      server!.crash()
      return () => server!.restart()
    case 'stop-server':
      server!.isStopped = true
      return () => void (server!.isStopped = false)
    case 'kill-sentinel':
      if (sentinel!.isUp) group.crash(sentinel!)
      return () => void (sentinel!.isUp || group.start(sentinel!))
    case 'stop-sentinel':
      sentinel!.isStopped = true
      return () => void (sentinel!.isStopped = false)
    case 'clock-jump':
      sentinel!.clockAheadMs += lastsMs % 2 === 0 ? lastsMs : -lastsMs
      return () => undefined
    case 'cut':
      group.cut(one, other)
      return () => group.heal(lastsMs)
    case 'isolate':
      separate(group, [one])
      return () => group.heal(lastsMs)
    case 'partition':
      separate(group, [one, other])
      return () => group.heal(lastsMs)
  }
}

/** Cuts some off from all others. */
function separate(group: VirtualSentinels, ports: readonly number[]): void {
  const others = [...group.servers.keys(), ...group.sentinels.keys()].filter((port) => !ports.includes(port))
  for (const port of ports) for (const other of others) group.cut(port, other)
}
