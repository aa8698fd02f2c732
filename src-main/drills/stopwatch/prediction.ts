import type { RunEngine, Span, StopwatchMark } from '../drill-data.ts'

/** A node looks at its timeouts ten times a second, so each of them may be noticed this much later. */
const CRON_MS = 100
/** A replica waits half a second and up to another half before it asks for votes, so that all have heard of the failure. Valkey may wait less. */
const ELECTION_DELAY = { leastMs: 500, mostMs: 1000 }

/** When the protocol's rules expect each step of a failover, in milliseconds after the primary fell silent. */
export function predictFailover(nodeTimeoutMs: number, engine: RunEngine): Record<StopwatchMark, Span> {
  // The timeout counts from a ping. The next one is due up to half a timeout after the last answer.
  const suspected = { leastMs: nodeTimeoutMs, mostMs: 1.5 * nodeTimeoutMs + 2 * CRON_MS }
  // Suspicions travel with the same pings.
  const failed = { leastMs: nodeTimeoutMs, mostMs: suspected.mostMs + nodeTimeoutMs / 2 + CRON_MS }
  const asked = {
    leastMs: failed.leastMs + (engine === 'valkey-server' ? 0 : ELECTION_DELAY.leastMs),
    mostMs: failed.mostMs + ELECTION_DELAY.mostMs + 2 * CRON_MS,
  }
  const won = { ...asked, mostMs: asked.mostMs + CRON_MS }
  return { suspected, failed, asked, voted: won, promoted: won, written: won }
}
