import { hashTagRange } from '../../shared/key-slot.ts'
import { settingFor } from './library-settings.ts'
import type { FindingCode, HotSlot, ProxyCounts, ProxyFinding, ProxyMode } from './report-data.ts'

/** Fewer commands say nothing about rates. */
const MIN_COMMANDS = 100
const HOT_SHARE = 0.2

/** What a library has done by itself, and not because of a failover. */
export interface LibraryFacts {
  readonly name: string
  readonly counts: ProxyCounts
  readonly examples: ReadonlyMap<FindingCode, string>
}

interface Rule {
  readonly code: FindingCode
  readonly level: ProxyFinding['level']
  /** Behind a single endpoint, routing is the proxy's work and not the application's. */
  readonly isAboutRouting: boolean
  readonly countOf: (counts: ProxyCounts) => number
  readonly holds: (count: number, counts: ProxyCounts) => boolean
  readonly seen: string
  readonly advice: string
}

const RULES: readonly Rule[] = [
  {
    code: 'moved-loop',
    level: 'problem',
    isAboutRouting: true,
    countOf: ({ loops }) => loops,
    holds: (count) => count > 0,
    seen: 'Commands came back to a node that had already answered MOVED',
    advice:
      'Nodes disagree about a slot, or the client ignores MOVED. Run `trib check`. For the moment after a reshard, let the client wait before it tries again.',
  },
  {
    code: 'stale-table',
    level: 'problem',
    isAboutRouting: true,
    countOf: ({ staleMoved }) => staleMoved,
    holds: (count) => count >= 3,
    seen: 'Commands went to the wrong node more than a second after MOVED had named the right one',
    advice:
      'The client does not keep its slot table up to date. Let it read the table again after MOVED, and keep one client for the life of the process.',
  },
  {
    code: 'redirects',
    level: 'problem',
    isAboutRouting: true,
    countOf: ({ moved, ask }) => moved + ask,
    holds: (count, { commands }) => commands >= MIN_COMMANDS && count >= commands / 100,
    seen: 'Redirects, each of which costs a round trip',
    advice: 'That is normal while slots move. At other times the client has no slot table, or an old one.',
  },
  {
    code: 'crossslot',
    level: 'problem',
    isAboutRouting: false,
    countOf: ({ crossSlot, crossSlotScripts, crossSlotTransactions }) =>
      crossSlot - crossSlotScripts - crossSlotTransactions,
    holds: (count) => count > 0,
    seen: 'Commands were refused because their keys are in several slots',
    advice:
      'Give keys that are used together a common hash tag, as in {user:1}:name, or send one command for each slot.',
  },
  {
    code: 'crossslot-script',
    level: 'problem',
    isAboutRouting: false,
    countOf: ({ crossSlotScripts }) => crossSlotScripts,
    holds: (count) => count > 0,
    seen: 'Scripts were refused because their keys are in several slots',
    advice:
      'A script runs at one node, so all its keys need the same hash tag. If a queue or lock library sends it, put one into its prefix, as in {bull}.',
  },
  {
    code: 'crossslot-transaction',
    level: 'problem',
    isAboutRouting: false,
    countOf: ({ crossSlotTransactions }) => crossSlotTransactions,
    holds: (count) => count > 0,
    seen: 'Transactions were refused because their keys are in several slots',
    advice:
      'Give their keys the same hash tag, or put one into the prefix of your framework. If the commands need not be one step, send them as a pipeline without MULTI.',
  },
  {
    code: 'disconnected',
    level: 'problem',
    isAboutRouting: false,
    countOf: ({ disconnected }) => disconnected,
    holds: (count) => count > 0,
    seen: 'The proxy disconnected clients',
    advice:
      'The example is the last reason. If it is memory, let the client read its replies and send less at once, or give the proxy more.',
  },
  {
    code: 'not-available',
    level: 'problem',
    isAboutRouting: false,
    countOf: ({ notAvailable }) => notAvailable,
    holds: (count) => count > 0,
    seen: 'Commands were refused because a single endpoint does not offer them',
    advice: 'They are about one server. Send them to a node itself, or turn off what sends them.',
  },
  {
    code: 'abandoned',
    level: 'problem',
    isAboutRouting: false,
    countOf: ({ abandoned }) => abandoned,
    holds: (count) => count > 0,
    seen: 'Connections were closed while commands had to wait, which then did not run',
    advice: 'Let the client read its replies before it closes, and give it a longer timeout if nodes are slow.',
  },
  {
    code: 'replica-moved',
    level: 'problem',
    isAboutRouting: true,
    countOf: ({ replicaMoved }) => replicaMoved,
    holds: (count, { commands }) => count >= 10 && count >= commands / 100,
    seen: 'Replicas sent commands on to their primaries',
    advice:
      'That is normal right after a failover. At other times the client sends writes to replicas, or reads without READONLY.',
  },
  {
    code: 'churn',
    level: 'problem',
    isAboutRouting: false,
    countOf: ({ shortConnections }) => shortConnections,
    holds: (count, { commands }) => count >= 30 && commands < 50 * count,
    seen: 'Connections were closed within a second',
    advice:
      'Each new connection costs a handshake and a login, and often the whole slot table. Create the client once and use it for all requests.',
  },
  {
    code: 'replica-reads',
    level: 'note',
    isAboutRouting: true,
    countOf: ({ replicaReads }) => replicaReads,
    holds: (count) => count > 0,
    seen: 'Reads were answered by replicas',
    advice:
      "A replica may lack the latest writes, the application's own included. If that matters, read from primaries.",
  },
]

/** What the counts give cause to say, the gravest first. @param slots the busiest first */
export function findingsOf(
  mode: ProxyMode,
  libraries: readonly LibraryFacts[],
  slots: readonly HotSlot[],
): ProxyFinding[] {
  const rules = RULES.filter(({ isAboutRouting }) => mode === 'recording' || !isAboutRouting)
  const found = rules.flatMap((rule) => libraries.flatMap((library) => findingBy(rule, library, mode)))
  return [
    ...found,
    ...hotSlotFinding(
      slots,
      libraries.reduce((sum, { counts }) => sum + counts.commands, 0),
    ),
  ].sort((a, b) => Number(a.level === 'note') - Number(b.level === 'note'))
}

function findingBy(
  { code, level, countOf, holds, seen, advice }: Rule,
  { name, counts, examples }: LibraryFacts,
  mode: ProxyMode,
): ProxyFinding[] {
  const count = countOf(counts)
  if (!holds(count, counts)) return []
  const share = Math.min(
    1,
    count / Math.max(1, ['churn', 'disconnected', 'abandoned'].includes(code) ? counts.connections : counts.commands),
  )
  return [
    {
      code,
      level,
      library: name,
      count,
      share,
      example: examples.get(code),
      seen,
      advice,
      setting: settingFor(name, code, mode),
    },
  ]
}

function hotSlotFinding(slots: readonly HotSlot[], total: number): ProxyFinding[] {
  const [hottest] = slots
  if (hottest === undefined || total < MIN_COMMANDS || hottest.commands < HOT_SHARE * total) return []
  const found = {
    library: '',
    count: hottest.commands,
    share: hottest.commands / total,
    example: hottest.key,
    setting: undefined,
  }
  if (hashTagRange(hottest.key) !== undefined) {
    return [
      {
        ...found,
        code: 'hot-tag',
        level: 'note',
        seen: 'Commands went to keys with one and the same hash tag',
        advice:
          'Queues, scripts and transactions need their keys in one slot, so keep the tag. One node serves it: if that gets too busy, give each queue or customer a tag of its own.',
      },
    ]
  }
  return [
    {
      ...found,
      code: 'hot-slot',
      level: 'problem',
      seen: 'Commands went to one and the same slot',
      advice:
        'One node serves a slot, so more nodes will not help. If the key is mostly read, cache it in the application. A counter or queue can be split into several keys.',
    },
  ]
}
