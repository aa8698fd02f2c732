import { formatAddress } from '../../shared/address.ts'
import { argumentText } from '../../client/commands/command-text.ts'
import type { ProxyFinding, ProxyOutage, ProxyReport } from './report-data.ts'

const NOT_SEEN = 'The proxy does not see commands that a client refuses itself, or gives up on before it sends them.'
const SEE_TRACE = 'Some commands ended in an error: --trace shows them. '

/** A report for a shell. */
export function reportLines({ totals, libraries, hotSlots, tableFailure, outages, findings }: ProxyReport): string[] {
  const rows: readonly (readonly [string, string])[] = [
    ['Commands', `${number(totals.commands)} (${number(totals.errors)} ended in an error at the proxy)`],
    [
      'Redirects',
      `${number(totals.moved)} MOVED, ${number(totals.ask)} ASK (${percent((totals.moved + totals.ask) / Math.max(1, totals.commands))} of the commands)`,
    ],
    ['Stale table', number(totals.staleMoved)],
    ['MOVED loops', number(totals.loops)],
    ['CROSSSLOT', number(totals.crossSlot)],
    ['Replica reads', number(totals.replicaReads)],
    ['Connections', `${number(totals.connections)} (${number(totals.shortConnections)} closed within a second)`],
    ['Libraries', libraries.map(({ name }) => name || 'unnamed').join(', ') || 'none'],
    ...hotSlots
      .slice(0, 3)
      .map(
        ({ slot, commands, key, owner }, at) =>
          [
            at === 0 ? 'Busiest slots' : '',
            `${slot}: ${number(commands)}, with keys such as ${key}${owner ? ` at ${argumentText(formatAddress(owner))}` : ''}`,
          ] as const,
      ),
  ]
  const remarks = [
    ...(tableFailure === undefined
      ? []
      : ['', `[WARNING] The proxy cannot read the slot table, and may miss failovers. ${tableFailure}`]),
    ...outages.flatMap(outageLines),
    ...findings.flatMap(findingLines),
  ]
  return [
    ...rows.map(([name, value]) => `${name.padEnd(15)}${value}`),
    ...remarks,
    '',
    `${remarks.length > 0 ? '' : totals.errors > 0 ? SEE_TRACE : 'Nothing stands out. '}${NOT_SEEN}`,
  ]
}

function outageLines({ node, successor, sinceMs, lengthMs, isOver, closedConnections }: ProxyOutage): string[] {
  const [from, to] = [node, successor].map((each) => each && argumentText(formatAddress(each)))
  const length = `${(lengthMs / 1000).toFixed(1)} s`
  const what =
    to === undefined
      ? `${from} could not be reached for ${length}${isOver ? '' : ', and has answered no command since'}.`
      : `Failover from ${from} to ${to}${lengthMs === 0 ? '' : `, after ${length} without an answer`}.`
  return [
    '',
    `[NOTE] ${new Date(sinceMs).toISOString()}: ${what}${closedConnections === 0 ? '' : ` Connections that the proxy closed because of it: ${number(closedConnections)}.`}`,
    '    Errors, redirects and new connections around that time follow from it, and are no fault of the application.',
  ]
}

function findingLines({ level, library, seen, count, share, example, advice, setting }: ProxyFinding): string[] {
  return [
    '',
    `${level === 'problem' ? '[WARNING]' : '[NOTE]'} ${library === '' ? '' : `${library}: `}${seen}: ${number(count)} (${percent(share)}).`,
    ...(example === undefined ? [] : [`    For example: ${example}`]),
    `    ${advice}`,
    ...(setting === undefined ? [] : [`    In ${library}: ${setting}`]),
  ]
}

function number(count: number): string {
  return count.toLocaleString('en-US')
}

function percent(share: number): string {
  return `${(100 * share).toFixed(1)} %`
}
