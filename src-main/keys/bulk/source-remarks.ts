import { readDatabases } from '../../explorer/reach/databases.ts'
import type { Reach } from '../../explorer/reach/reach.ts'
import type { Job } from './job.ts'

const MOST_NAMED = 32

/** What an export or a copy has to say of its source, so that nobody takes it for more than it is. Call it before the scan, and its result after. */
export function watchSource(source: Reach): (job: Job) => Promise<void> {
  const replicationOf = (nodeId: string) => source.topology.nodes.find((node) => node.nodeId === nodeId)?.replication
  const replicas = source.keyspace.fromReplica === true ? source.primaries.filter(({ role }) => role === 'replica') : []
  const historyIds = replicas.map(({ nodeId }) => replicationOf(nodeId)?.historyId)
  return async (job) => {
    replicas.forEach((node, at) => {
      job.remark({ text: 'This replica was read in place of its primary, so the latest writes may be missing.', node, isGap: false })
      const now = replicationOf(node.nodeId)
      if (now !== undefined && historyIds[at] !== undefined && ![now.historyId, now.earlier?.historyId].includes(historyIds[at])) job.remark({ text: 'This replica took other data from a primary while it was read, so keys may be missing.', node, isGap: true })
    })
    if (!job.isHalted()) await remarkOnOtherDatabases(job)
  }
}

async function remarkOnOtherDatabases(job: Job): Promise<void> {
  const { source, order } = job.options
  const { db } = source.keyspace
  const { count, filled, isCounted } = await readDatabases(source)
  // A copy's own keys are no news.
  const targetDb = order.kind === 'copy' && order.targetId === job.options.connectionId && job.options.target?.keyspace.group === source.keyspace.group ? job.options.target?.keyspace.db : undefined
  const others = filled.filter((each) => each.db !== db && each.db !== targetDb).map((each) => `${each.keyCount} in database ${each.db}`)
  if (others.length > 0) job.remark({ text: `Only database ${db} was read. Keys in other databases are not included: ${others.slice(0, MOST_NAMED).join(', ')}${others.length > MOST_NAMED ? ', …' : ''}.`, isGap: false })
  else if (!isCounted && count !== 1 && job.isFlawless) job.remark({ text: `Only database ${db} was read. The keys of other databases could not be counted.`, isGap: false })
}
