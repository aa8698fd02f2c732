import { asciiLower } from '../../../../../shared/ascii.ts'
import type { Bytes } from '../../../../../shared/bytes.ts'
import { persistenceInfo } from '../../../../persistence/info.ts'
import type { NodeServices } from '../../../../node-services.ts'
import { replicationInfo } from '../../../../replication/info.ts'
import type { CommandContext } from '../../../context.ts'
import { clientsLines } from './clients.ts'
import { commandstatsLines } from './commandstats.ts'
import { keysizesLines } from './keysizes.ts'
import { keyspaceLines } from './keyspace.ts'
import { latencystatsLines } from './latencystats.ts'
import { memoryLines } from './memory.ts'
import { cpuLines, serverLines } from './server.ts'
import { errorstatsLines, statsLines, threadsLines } from './stats.ts'

interface InfoSection {
  /** The argument of INFO that selects this section. `title` is the heading. */
  readonly name: string
  readonly title: string
  /** Whether INFO without arguments includes it. */
  readonly isDefault: boolean
  lines(ctx: CommandContext): readonly string[]
}

/** In the order in which INFO shows them (genRedisInfoString). */
const SECTIONS: readonly InfoSection[] = [
  { name: 'server', title: 'Server', isDefault: true, lines: serverLines },
  { name: 'clients', title: 'Clients', isDefault: true, lines: clientsLines },
  { name: 'memory', title: 'Memory', isDefault: true, lines: memoryLines },
  {
    name: 'persistence',
    title: 'Persistence',
    isDefault: true,
    lines: ({ node }) => [...loadingLines(node), ...persistenceInfo(node.persistence, node.appendOnlyFile, node)],
  },
  { name: 'threads', title: 'Threads', isDefault: true, lines: threadsLines },
  { name: 'stats', title: 'Stats', isDefault: true, lines: statsLines },
  {
    name: 'replication',
    title: 'Replication',
    isDefault: true,
    lines: ({ node }) => replicationInfo(node.replication, node),
  },
  { name: 'cpu', title: 'CPU', isDefault: true, lines: cpuLines },
  { name: 'modules', title: 'Modules', isDefault: true, lines: () => [] },
  { name: 'commandstats', title: 'Commandstats', isDefault: false, lines: commandstatsLines },
  { name: 'errorstats', title: 'Errorstats', isDefault: true, lines: errorstatsLines },
  { name: 'latencystats', title: 'Latencystats', isDefault: false, lines: latencystatsLines },
  {
    name: 'cluster',
    title: 'Cluster',
    isDefault: true,
    lines: ({ node }) => [`cluster_enabled:${node.cluster === undefined ? 0 : 1}`],
  },
  { name: 'keyspace', title: 'Keyspace', isDefault: true, lines: keyspaceLines },
  { name: 'keysizes', title: 'Keysizes', isDefault: true, lines: keysizesLines },
]

/** The text of INFO with the requested sections. `default`, `all` and `everything` select several sections, and unknown names are ignored. */
export function infoText(ctx: CommandContext, asked: readonly Bytes[]): string {
  const names = new Set(asked.length === 0 ? ['default'] : asked.map((name) => asciiLower(name)))
  const isAll = names.has('all') || names.has('everything')
  return SECTIONS.filter(({ name, isDefault }) => isAll || names.has(name) || (isDefault && names.has('default')))
    .map(({ title, lines }) => [`# ${title}`, ...lines(ctx)].map((line) => `${line}\r\n`).join(''))
    .join('\r\n')
}

/** Whether a dataset is being loaded: in place of the old one (`loading`), or next to it until it is complete (`async_loading`). */
function loadingLines(node: NodeServices): readonly string[] {
  return [`loading:${node.isLoading ? 1 : 0}`, `async_loading:${node.replication.isLoadingAside ? 1 : 0}`]
}
