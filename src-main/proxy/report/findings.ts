import { settingFor } from './library-settings.ts'
import type { LibraryTally } from './library-tally.ts'
import type { FindingCode, HotSlot, ProxyCounts, ProxyFinding, ProxyMode } from './report-data.ts'

/** Fewer commands say nothing about rates. */
const LEAST_COMMANDS = 100
const HOT_SHARE = 0.2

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
    code: 'moved-loop', level: 'problem', isAboutRouting: true, countOf: ({ loops }) => loops, holds: (count) => count > 0,
    seen: 'Commands came back to a node that had already answered MOVED',
    advice: 'Nodes disagree about a slot, or the client ignores MOVED. Run `trib check`. For the moment after a reshard, let the client wait before it tries again.',
  },
  {
    code: 'stale-table', level: 'problem', isAboutRouting: true, countOf: ({ staleMoved }) => staleMoved, holds: (count) => count >= 3,
    seen: 'Commands went to the wrong node more than a second after MOVED had named the right one',
    advice: 'The client does not keep its slot table up to date. Let it read the table again after MOVED, and keep one client for the life of the process.',
  },
  {
    code: 'redirects', level: 'problem', isAboutRouting: true, countOf: ({ moved, ask }) => moved + ask, holds: (count, { commands }) => commands >= LEAST_COMMANDS && count >= commands / 100,
    seen: 'Redirects, each of which costs a round trip',
    advice: 'That is normal while slots move. At other times the client has no slot table, or an old one.',
  },
  {
    code: 'crossslot', level: 'problem', isAboutRouting: false, countOf: ({ crossSlot }) => crossSlot, holds: (count) => count > 0,
    seen: 'Commands were refused because their keys are in several slots',
    advice: 'Give keys that are used together a common hash tag, as in {user:1}:name, or send one command for each slot.',
  },
  {
    code: 'replica-moved', level: 'problem', isAboutRouting: true, countOf: ({ replicaMoved }) => replicaMoved, holds: (count, { commands }) => count >= 10 && count >= commands / 100,
    seen: 'Replicas sent commands on to their primaries',
    advice: 'That is normal right after a failover. At other times the client sends writes to replicas, or reads without READONLY.',
  },
  {
    code: 'churn', level: 'problem', isAboutRouting: false, countOf: ({ shortConnections }) => shortConnections, holds: (count, { commands }) => count >= 30 && commands < 50 * count,
    seen: 'Connections were closed within a second',
    advice: 'Each new connection costs a handshake and a login, and often the whole slot table. Create the client once and use it for all requests.',
  },
  {
    code: 'replica-reads', level: 'note', isAboutRouting: true, countOf: ({ replicaReads }) => replicaReads, holds: (count) => count > 0,
    seen: 'Reads were answered by replicas',
    advice: 'A replica may lack the latest writes, the application\'s own included. If that matters, read from primaries.',
  },
]

/** What the counts give cause to say, the gravest first. @param slots the busiest first */
export function findingsOf(mode: ProxyMode, libraries: readonly LibraryTally[], slots: readonly HotSlot[]): ProxyFinding[] {
  const rules = RULES.filter(({ isAboutRouting }) => mode === 'recording' || !isAboutRouting)
  const found = rules.flatMap((rule) => libraries.flatMap((library) => findingBy(rule, library)))
  return [...found, ...hotSlotFinding(slots, libraries.reduce((sum, { counts }) => sum + counts.commands, 0))].sort((a, b) => Number(a.level === 'note') - Number(b.level === 'note'))
}

function findingBy({ code, level, countOf, holds, seen, advice }: Rule, { name, counts, examples }: LibraryTally): ProxyFinding[] {
  const count = countOf(counts)
  if (!holds(count, counts)) return []
  const share = Math.min(1, count / Math.max(1, code === 'churn' ? counts.connections : counts.commands))
  return [{ code, level, library: name, count, share, example: examples.get(code), seen, advice, setting: settingFor(name, code) }]
}

function hotSlotFinding(slots: readonly HotSlot[], total: number): ProxyFinding[] {
  const [hottest] = slots
  if (hottest === undefined || total < LEAST_COMMANDS || hottest.commands < HOT_SHARE * total) return []
  return [{
    code: 'hot-slot', level: 'problem', library: '', count: hottest.commands, share: hottest.commands / total, example: hottest.key, setting: undefined,
    seen: 'Commands went to one and the same slot',
    advice: 'One node serves a slot, so more nodes will not help. Spread the key or its hash tag over several, or cache it in the application.',
  }]
}
