import { historyIdsIn } from '../../../topology/replication/replication-info.ts'
import type { TribNode } from '../../trib-node.ts'
import { infoOf } from './info-of.ts'

/** INFO gives the uptime in whole seconds, and clocks drift. */
const SLACK_MS = 2000

/** Which process answered at an address, and when. Without the right to INFO it has no ids. */
export interface ServerMark {
  readonly runId: string | undefined
  readonly historyIds: readonly string[]
  /** Both by this machine's clock. */
  readonly seenAtMs: number
  readonly startedAtMs: number
}

/** @throws ConnectFailure */
export async function markOf(node: TribNode): Promise<ServerMark> {
  const [server, replication] = await Promise.all([infoOf(node, 'server'), infoOf(node, 'replication')])
  const seenAtMs = Date.now()
  return {
    runId: server.get('run_id'),
    historyIds: historyIdsIn(replication),
    seenAtMs,
    startedAtMs: seenAtMs - Number(server.get('uptime_in_seconds') ?? 0) * 1000,
  }
}

/** Whether both ran at the same time, so that the second is not the first after a restart. */
export function ranBeside(before: ServerMark, now: ServerMark): boolean {
  return before.runId !== now.runId && now.startedAtMs < before.seenAtMs - SLACK_MS
}

/**
 * same: the process, as far as this user can tell. related: it has had the same data. other: it ran at the same time, with other data.
 * new: it has started since, so it may be the same server after a restart.
 */
export function relationOf(before: ServerMark, now: ServerMark): 'same' | 'related' | 'other' | 'new' {
  if (before.runId === undefined || before.runId === now.runId) return 'same'
  if (now.historyIds.some((id) => before.historyIds.includes(id))) return 'related'
  return ranBeside(before, now) ? 'other' : 'new'
}
