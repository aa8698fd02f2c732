import { formatAddress, type NodeAddress } from '../../shared/address.ts'
import type { ServerReport } from './server-report.ts'

/** One server that was asked. */
export interface Visit {
  /** The address by which the other servers know it, if they name it. */
  readonly address: NodeAddress
  /** Undefined if it did not answer. */
  readonly report: ServerReport | undefined
}

/** Far more servers than replicate from each other in practice. Limits what a hostile server can make us ask. */
const MAX_SERVERS = 256

/**
 * Asks servers, then those that they copy or that copy them, and so on. A server with several addresses appears once: a seed may be
 * given by another name than the one by which its replicas know it.
 * @returns the servers by address; several addresses may lead to the same one
 */
export async function walkServers(
  starts: readonly NodeAddress[],
  ask: (address: NodeAddress) => Promise<ServerReport | undefined>,
): Promise<ReadonlyMap<string, Visit>> {
  const reports = new Map<string, { readonly address: NodeAddress; readonly report: ServerReport | undefined }>()
  const named = new Set<string>()
  let next = [...starts]
  while (next.length > 0) {
    const due = new Map(
      next
        .filter((address) => !reports.has(formatAddress(address)))
        .slice(0, MAX_SERVERS - reports.size)
        .map((address) => [formatAddress(address), address]),
    )
    const answers = await Promise.all(
      [...due.values()].map(async (address) => ({ address, report: await ask(address) })),
    )
    for (const answer of answers) reports.set(formatAddress(answer.address), answer)
    next = answers.flatMap(({ report }) => (report === undefined ? [] : neighboursOf(report)))
    for (const address of next) named.add(formatAddress(address))
  }
  return withoutAliases(reports, named)
}

function neighboursOf({ primary, replicas }: ServerReport): NodeAddress[] {
  return [...(primary === undefined ? [] : [primary]), ...replicas.map(({ address }) => address)]
}

/** Two addresses with the same run id lead to the same server. */
function withoutAliases(reports: ReadonlyMap<string, Visit>, named: ReadonlySet<string>): ReadonlyMap<string, Visit> {
  const byRunId = new Map<string, Visit>()
  for (const [key, visit] of reports) {
    const runId = visit.report?.runId ?? ''
    if (runId !== '' && (named.has(key) || !byRunId.has(runId))) byRunId.set(runId, visit)
  }
  return new Map([...reports].map(([key, visit]) => [key, byRunId.get(visit.report?.runId ?? '') ?? visit]))
}
