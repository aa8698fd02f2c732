import { seededRandom } from '../../../unit/engine/cluster/seeded-random.ts'
import { VirtualSentinels } from '../../../unit/engine/sentinel/virtual-sentinels.ts'
import { drawFaults, type Fault, inflict } from './faults.ts'
import { SentinelInvariants, type Violation } from './invariants.ts'

const PHASE_MS = 60_000
/** Long enough for two failovers that fail and one that works, after a TILT. */
const MENDING_MS = 150_000

export interface SentinelRun {
  readonly seed: number
  readonly violations: readonly Violation[]
  readonly faults: readonly Fault[]
  /** How often a leader was elected. */
  readonly leaders: number
  /** For how long a replaced primary accepted writes although a sentinel could reach it. */
  readonly twoPrimariesMs: number
  /** Of each sentinel, what it told. */
  readonly told: ReadonlyMap<number, readonly string[]>
}

/** Runs a group of sentinels whose size, timing and faults are drawn from the seed. The same seed gives the same run. */
export function simulateSentinels(
  seed: number,
  tamper: (group: VirtualSentinels) => void = () => undefined,
): SentinelRun {
  const random = seededRandom(seed)
  const sentinels = 3 + 2 * random.below(2)
  const writeGuard = random.below(2) === 0 ? undefined : { replicas: 1, maxLagSeconds: 1 + random.below(10) }
  const lines = [`parallel-syncs main ${1 + random.below(2)}`]
  const group = new VirtualSentinels({
    seed,
    sentinels,
    replicas: 1 + random.below(3),
    quorum: 1 + random.below(sentinels),
    writeGuard,
    lines,
  })
  const all = [...group.sentinels.values()]
  group.until('all know each other', () =>
    all.every(
      (each) =>
        group.primaryOf(each).sentinels.size === sentinels - 1 &&
        group.primaryOf(each).replicas.size === group.servers.size - 1,
    ),
  )
  const invariants = new SentinelInvariants(group, writeGuard)
  tamper(group)
  const faults = drawFaults(random, group, PHASE_MS)
  runFaults(group, faults)
  group.run(MENDING_MS)
  invariants.checkEnd()
  const { violations, leaders, twoPrimaries } = invariants
  return {
    seed,
    faults,
    violations,
    leaders,
    twoPrimariesMs: twoPrimaries.longestMs,
    told: new Map(all.map(({ port, events }) => [port, events])),
  }
}

/** Lets faults begin and end as drawn. In the end all is mended. */
function runFaults(group: VirtualSentinels, faults: readonly Fault[]): void {
  const startMs = group.nowMs
  const ends: { readonly atMs: number; readonly end: () => void }[] = []
  const runTo = (atMs: number): void => {
    ends.sort((one, other) => one.atMs - other.atMs)
    while (ends.length > 0 && ends[0]!.atMs <= atMs) {
      const { atMs: endMs, end } = ends.shift()!
      group.run(Math.max(0, startMs + endMs - group.nowMs))
      end()
    }
    group.run(Math.max(0, startMs + atMs - group.nowMs))
  }
  for (const fault of faults) {
    runTo(fault.atMs)
    ends.push({ atMs: fault.atMs + fault.lastsMs, end: inflict(group, fault) })
  }
  runTo(PHASE_MS + 20_000)
  group.heal()
}
