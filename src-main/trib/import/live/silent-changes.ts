import { callsIn } from '../../../client/replies/info.ts'
import { commandStatsOf } from '../../command-calls.ts'
import type { TribNode } from '../../trib-node.ts'

/**
 * Servers don't tell those who track changes of most commands on streams, and new versions bring more of them. So all count, except those
 * that only read or are known to be told.
 */
const ON_STREAMS = /^cmdstat_(?!(xadd|xdel|xtrim|xlen|xrange|xrevrange|xread|xpending|xinfo(\|\w+)?)$)x/

/** @param command as INFO commandstats names it, without the prefix */
export function changesStreamsSilently(command: string): boolean {
  return ON_STREAMS.test(`cmdstat_${command}`)
}

/** How often they were called. Compared with an earlier count, it shows whether anything may have changed silently. */
export interface SilentCalls {
  readonly streams: string
  readonly swaps: string
}

/** Undefined if this user may not ask. @throws ConnectFailure */
export async function countSilentCalls(source: TribNode): Promise<SilentCalls | undefined> {
  const stats = await commandStatsOf(source)
  return stats && silentCallsIn(stats)
}

export function silentCallsIn(stats: ReadonlyMap<string, string>): SilentCalls {
  const streams = [...stats]
    .filter(([name]) => ON_STREAMS.test(name))
    .map(([name, value]) => `${name} ${callsIn(value)}`)
  return { streams: streams.sort().join(), swaps: String(callsIn(stats.get('cmdstat_swapdb'))) }
}
