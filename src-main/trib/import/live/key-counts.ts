import { infoFields } from '../../../client/replies/info.ts'
import type { Message } from '../../../shared/message.ts'
import { importMessages } from '../../messages/import.ts'
import type { TribNode } from '../../trib-node.ts'

/**
 * Keys without an expiry time. The others can't be compared by number: a server counts expired keys until it has removed them.
 * @returns undefined if INFO doesn't say
 */
export function lastingKeysIn(keyspace: ReadonlyMap<string, string>, db: number): number {
  const [, keys = '0', expiring = '0'] = /^keys=(\d+),expires=(\d+)/.exec(keyspace.get(`db${db}`) ?? '') ?? []
  return Number(keys) - Number(expiring)
}

/** Undefined if this user may not ask. @throws ConnectFailure */
export async function countLastingKeys(node: TribNode, db: number): Promise<number | undefined> {
  const reply = await node.send(['INFO', 'keyspace'])
  return reply.type === 'error' ? undefined : lastingKeysIn(infoFields(reply), db)
}

export interface LastingCounts {
  readonly source: number | undefined
  /** How many this import has copied. */
  readonly copied: number
  /** All that the cluster has, whoever wrote them. */
  readonly cluster: number | undefined
  /** How many of the source's may go at any moment all the same: hashes whose fields expire. */
  readonly volatileHashes?: number | undefined
}

/** What the numbers say against a switch-over; undefined for nothing. */
export function whatIsMissing({ source, copied, cluster, volatileHashes = 0 }: LastingCounts): Message | undefined {
  if (source !== undefined && Math.abs(source - copied) > volatileHashes)
    return importMessages.copiedCountDiffers(source, copied)
  if (cluster !== undefined && cluster < copied - volatileHashes)
    return importMessages.clusterCountDiffers(copied, cluster)
  return undefined
}
