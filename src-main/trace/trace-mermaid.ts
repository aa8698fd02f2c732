import { asciiUpper } from '../shared/ascii.ts'
import { formatAddress, type NodeAddress } from '../shared/address.ts'
import type { CommandTrace, Hop } from '../client/router/hop-trace.ts'
import { english } from '../shared/message.ts'

/**
 * Draws traces as one Mermaid sequence diagram. Participants are the client and every node asked. Each hop is a message and its reply.
 * Text from servers and users is escaped, so that it cannot change the diagram.
 */
export function traceMermaid(traces: readonly CommandTrace[]): string {
  const names = participants(traces)
  return [
    'sequenceDiagram',
    '  participant C as client',
    ...[...names.values()].map(({ id, label }) => `  participant ${id} as ${label}`),
    ...traces.flatMap((trace) => linesOf(trace, names)),
  ].join('\n')
}

interface Participant {
  readonly id: string
  readonly label: string
}

function participants(traces: readonly CommandTrace[]): ReadonlyMap<string, Participant> {
  const names = new Map<string, Participant>()
  for (const { node, shard } of traces.flatMap(({ hops }) => hops)) {
    const key = formatAddress(node)
    if (!names.has(key))
      names.set(key, { id: `N${names.size + 1}`, label: label(shard === undefined ? key : `${shard} ${key}`) })
  }
  return names
}

function linesOf(trace: CommandTrace, names: ReadonlyMap<string, Participant>): string[] {
  const nameOf = (node: NodeAddress): string => names.get(formatAddress(node))?.id ?? 'C'
  const lines = trace.hops.flatMap((hop) => hopLines(hop, nameOf(hop.node), trace.command))
  const change = trace.slotTableChange
  const slot = trace.slot === undefined ? '' : `, slot ${trace.slot}`
  const table =
    change === undefined ? 'slot table unchanged' : `slot table: ${change.slot} is now ${formatAddress(change.after)}`
  return [...lines, `  Note over C: ${label(`${table}${slot}, ${trace.durationMs.toFixed(2)} ms`)}`]
}

function hopLines(hop: Hop, name: string, command: string): string[] {
  const asking = hop.asking ? [`  C->>${name}: ASKING`] : []
  const arrow = hop.reply.kind === 'unreachable' ? '--x' : '-->>'
  return [
    ...asking,
    `  C->>${name}: ${label(command)}`,
    `  ${name}${arrow}C: ${label(`${answerText(hop)} (${hop.durationMs.toFixed(2)} ms)`)}`,
  ]
}

function answerText({ reply }: Hop): string {
  switch (reply.kind) {
    case 'reply':
      return reply.summary
    case 'moved':
    case 'ask':
      return `${asciiUpper(reply.kind)} ${reply.slot} ${formatAddress(reply.to)}`
    default:
      return english(reply.message)
  }
}

const MAX_LABEL_CHARS = 120

/** Escapes characters as `#code;`, as Mermaid expects. `;` would end a statement, quotes and braces could open shapes, and `<` HTML. */
function label(text: string): string {
  const short = text.length > MAX_LABEL_CHARS ? `${text.slice(0, MAX_LABEL_CHARS - 1)}…` : text
  return short.replaceAll(/[^A-Za-z0-9 .:,_/+*=@!?…()[\]-]/g, (char) => `#${char.codePointAt(0)};`)
}
