import { infoFields, databaseSizesIn } from '../../client/replies/info.ts'
import { rounds } from './rounds.ts'
import { type ToolRun, twoPlaces, unlessError } from './tool.ts'

const HEADING =
  '------- data ------ --------------------- load -------------------- - child -\nkeys       mem      clients blocked requests            connections          \n'
const ROWS_PER_HEADING = 20
const INFO_TIMEOUT_MS = 10_000
const CHILDREN = [
  ['rdb_bgsave_in_progress', 'SAVE'],
  ['aof_rewrite_in_progress', 'AOF'],
  ['loading', 'LOAD'],
] as const

/** --stat. For a cluster, each row has the sums of its primaries. */
export async function stat(run: ToolRun): Promise<number> {
  const infos = rounds(run, { pauseMs: run.options.intervalMs || 1000, atOnce: 32 }, async (connection) =>
    infoFields(unlessError(await connection.send(['INFO'], INFO_TIMEOUT_MS), 'ERROR')),
  )
  let rowCount = 0
  let lastRequests: number | undefined
  for await (const nodes of infos) {
    const sum = (field: string): number => nodes.reduce((total, fields) => total + Number(fields.get(field) ?? 0), 0)
    const requests = sum('total_commands_processed')
    const cells = [
      String(nodes.reduce((total, fields) => total + keyCountOf(fields), 0)).padEnd(11),
      `${sizeText(sum('used_memory')).padEnd(8)} `,
      String(sum('connected_clients')).padEnd(8),
      String(sum('blocked_clients')).padEnd(8),
      // A node that has restarted counts from 0 again.
      `${`${requests} (+${Math.max(0, requests - (lastRequests ?? requests))})`.padEnd(19)} `,
      String(sum('total_connections_received')).padEnd(12),
      CHILDREN.filter(([field]) => sum(field) > 0)
        .map(([, word]) => word)
        .join('+'),
    ]
    run.print(`${rowCount++ % ROWS_PER_HEADING === 0 ? HEADING : ''}${cells.join('')}\n`)
    lastRequests = requests
  }
  return 0
}

function keyCountOf(fields: ReadonlyMap<string, string>): number {
  return databaseSizesIn(fields).reduce((total, { keyCount }) => total + keyCount, 0)
}

export function sizeText(sizeBytes: number): string {
  const power = Math.min(4, Math.floor(Math.log2(sizeBytes) / 10))
  return power >= 1 ? `${twoPlaces(sizeBytes / 1024 ** power)}${' KMGT'[power]}` : `${sizeBytes}B`
}
