import { isDeepStrictEqual } from 'node:util'
import type { Fault, FaultyLink, LinkFault } from '../../sandbox/faults/fault-data.ts'
import { waysOf, withFault } from '../../sandbox/faults/standing.ts'
import type { Operation } from '../drill-data.ts'
import type { Stage } from '../stage/stage.ts'

export interface Notice {
  /** Whether it has happened, whoever did it. */
  hasHappened(): boolean | Promise<boolean>
  readonly everyMs: number
}

/** A stopwatch starts when its fault is noticed, and the sandbox's own state costs nothing to look at. */
const IN_SANDBOX_MS = 5
const ON_THE_WIRE_MS = 100

/** How a guided drill notices that the user has done a step. It goes by the result, so any way of getting there counts. */
export async function noticeOf(stage: Stage, action: Fault | Operation): Promise<Notice> {
  if (action.kind === 'failover')
    return {
      everyMs: ON_THE_WIRE_MS,
      hasHappened: async () => (await stage.links.myself(action.port))?.role === 'primary',
    }
  if (action.kind !== 'restart' && action.kind !== 'restart-empty')
    return { everyMs: IN_SANDBOX_MS, hasHappened: inSandbox(stage, action) }
  const runIds = (): Promise<(string | undefined)[]> => Promise.all(action.ports.map((port) => runIdOf(stage, port)))
  const before = await runIds()
  return {
    everyMs: ON_THE_WIRE_MS,
    hasHappened: async () => (await runIds()).every((runId, index) => runId !== undefined && runId !== before[index]),
  }
}

/** A server draws a new one at each start. Undefined if it doesn't run. */
async function runIdOf(stage: Stage, port: number): Promise<string | undefined> {
  const ask = async (): Promise<string | undefined> => (await stage.links.fields(port, 'INFO', 'server')).get('run_id')
  // The first try may find that the connection has ended with an earlier run.
  return stage.statusOf(port) === 'running' ? ((await ask()) ?? ask()) : undefined
}

function inSandbox(stage: Stage, action: Fault | Operation): () => boolean {
  const faults = () => stage.sandbox.snapshot.faults
  const allAre =
    (ports: readonly number[], ...statuses: readonly string[]) =>
    (): boolean =>
      ports.every((port) => statuses.includes(stage.statusOf(port) ?? ''))
  switch (action.kind) {
    case 'kill':
    case 'shutdown':
      return allAre(action.ports, 'stopped', 'crashed')
    case 'pause':
      return allAre(action.ports, 'paused')
    case 'resume':
      return allAre(action.ports, 'running')
    case 'cut':
    case 'slow':
    case 'lossy':
      return () =>
        waysOf(action, stage.ports).every(([from, to]) =>
          faults().links.some((link) => link.from === from && link.to === to && hasFault(link, action)),
        )
    case 'clock-jump': {
      const offsetOf = (port: number): number => faults().clocks.find((clock) => clock.port === port)?.offsetMs ?? 0
      const before = action.ports.map(offsetOf)
      return () => action.ports.every((port, index) => offsetOf(port) !== before[index])
    }
    case 'disk-full':
    case 'heal':
      return () => isDeepStrictEqual(withFault(faults(), action, stage.ports), faults())
    default:
      return () => false
  }
}

function hasFault({ isCut, delayMs, lossPercent }: FaultyLink, { kind }: LinkFault): boolean {
  return kind === 'cut' ? isCut : kind === 'slow' ? delayMs > 0 : lossPercent > 0
}
