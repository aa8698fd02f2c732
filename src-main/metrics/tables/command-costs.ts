import { infoFields } from '../../client/replies/info.ts'
import { numberIn, shortText, type InfoFields } from '../asking.ts'
import { fieldsOf, type Asker } from './survey.ts'
import type { CommandCost, Rows } from './table-data.ts'

const PREFIX = 'cmdstat_'

export async function readCommandCosts(asker: Asker): Promise<Rows<CommandCost> | undefined> {
  // Before 7.0, INFO takes one section at a time.
  const [stats, latencies] = await Promise.all([asker.ask('INFO', 'commandstats'), asker.ask('INFO', 'latencystats')])
  return stats && commandCosts(infoFields(stats), infoFields(latencies), asker.mostRows)
}

/** The commands that have taken most of a node's time. */
export function commandCosts(stats: InfoFields, latencies: InfoFields, mostRows: number): Rows<CommandCost> {
  const commands = [...stats]
    .filter(([name]) => name.startsWith(PREFIX))
    .map(([name, line]) => {
      const fields = fieldsOf(line, ',')
      return { name: name.slice(PREFIX.length), fields, totalUs: numberIn(fields.get('usec')) }
    })
  const allUs = commands.reduce((sum, { totalUs = 0 }) => sum + totalUs, 0)
  const rows = commands
    .sort((a, b) => (b.totalUs ?? 0) - (a.totalUs ?? 0))
    .slice(0, mostRows)
    .map(({ name, fields, totalUs }): CommandCost => {
      const percentiles = fieldsOf(latencies.get(`latency_percentiles_usec_${name}`) ?? '', ',')
      return {
        command: shortText(name),
        callCount: numberIn(fields.get('calls')),
        totalUs,
        share: totalUs === undefined || allUs <= 0 ? undefined : totalUs / allUs,
        p50Us: numberIn(percentiles.get('p50')),
        p99Us: numberIn(percentiles.get('p99')),
        failedCount: numberIn(fields.get('failed_calls')),
        rejectedCount: numberIn(fields.get('rejected_calls')),
      }
    })
  return { rows, totalCount: commands.length }
}
