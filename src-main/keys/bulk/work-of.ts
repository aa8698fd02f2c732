import { replyBytes } from '../../engine/resp/reply-value.ts'
import { ConnectFailure } from '../../explorer/connect-failure.ts'
import { bytesFromExact } from '../../explorer/exact-text.ts'
import type { Reach } from '../../explorer/reach/reach.ts'
import { deleteKeys, expireKeys } from './change-keys.ts'
import { copyKeys } from './copy-keys.ts'
import { ExportFile } from './export-file.ts'
import { exportKeys } from './export-keys.ts'
import { importKeys } from './import-keys.ts'
import type { Job, JobOptions } from './job.ts'
import type { Spool } from './spool.ts'
import { BulkRefusal } from './trouble.ts'

/** Prepares the work of an order. What stands against it is said now, before there is a job. @throws BulkRefusal */
export async function workOf({ order, source, target }: JobOptions, takeSpool: () => Spool): Promise<(job: Job) => Promise<void>> {
  switch (order.kind) {
    case 'delete':
      return (job) => deleteKeys(job, order.filter)
    case 'expire':
      return (job) => expireKeys(job, order.filter, order.seconds)
    case 'copy': {
      const isSame = await isSamePlace(source, target!)
      if (isSame && bytesFromExact(order.oldPrefix) === bytesFromExact(order.newPrefix)) throw new BulkRefusal('each key would be copied onto itself; choose another prefix or other servers')
      return (job) => copyKeys(job, order, isSame)
    }
    case 'export': {
      const file = await ExportFile.create(order.path, order.format)
      return (job) => exportKeys(job, order, file)
    }
    case 'import': {
      const spool = takeSpool()
      return (job) => importKeys(job, spool, order.replaces)
    }
  }
}

/** Two connections may lead to the same servers by different addresses. */
async function isSamePlace(one: Reach, other: Reach): Promise<boolean> {
  if (one === other) return true
  const [ids, otherIds] = await Promise.all([identitiesOf(one), identitiesOf(other)])
  return ids.some((id) => otherIds.includes(id))
}

async function identitiesOf(reach: Reach): Promise<string[]> {
  const [primary] = reach.primaries
  if (reach.topology.kind === 'cluster' || primary === undefined) return reach.nodes.map(({ nodeId }) => nodeId)
  try {
    const info = replyBytes(await (await reach.sharedTo(primary)).send(['INFO', 'server'])) ?? ''
    return [/^run_id:(\w+)/m.exec(info)?.[1] ?? primary.nodeId]
  } catch (error) {
    throw error instanceof ConnectFailure ? new BulkRefusal(error.message) : error
  }
}
