import type { TopologyNode } from '../../src-main/contract/model.ts'
import { formatBytes, formatSeconds } from '../../src-main/shared/format.ts'
import type { Messages } from '../i18n/en.ts'

/** How a replica's link to its primary is doing, in a few words; undefined if the server does not say. */
export function linkText({ replication, replicationLagBytes }: TopologyNode, messages: Messages): string | undefined {
  const words = messages.replication
  const link = replication?.link
  if (link === undefined) return undefined
  if (link.state === 'connected' && (replicationLagBytes ?? 0) > 0)
    return messages.topology.lag(formatBytes(replicationLagBytes ?? 0))
  if (link.state === 'sync' && link.copied !== undefined) return words.copied(`${Math.floor(link.copied * 100)}%`)
  if (link.state === 'connect' && link.downSeconds !== undefined) return words.downFor(formatSeconds(link.downSeconds))
  return words.link[link.state]
}

/** What a replica without a link will get when it comes back, in a few words. */
export function nextText({ replication }: TopologyNode, messages: Messages): string | undefined {
  const next = replication?.link?.next
  if (next === undefined) return undefined
  const words = messages.replication.next
  return next.how === 'full' ? words.full() : words.partial(formatBytes(next.missedBytes ?? 0))
}
