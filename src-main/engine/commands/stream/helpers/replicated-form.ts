import type { Bytes } from '../../../../shared/bytes.ts'
import type { ConsumerGroup, PendingEntry } from '../../../keyspace/types/stream/consumer-group.ts'
import { idText } from '../../../keyspace/types/stream/stream-id.ts'

/** The command that tells replicas who owns a pending entry. Running it twice does no harm (streamPropagateXCLAIM). */
export function claimAsReplicated(
  key: Bytes,
  group: ConsumerGroup,
  entry: PendingEntry,
  id = idText(entry.id),
): readonly Bytes[] {
  const { consumer, deliveredAtMs, deliveryCount } = entry
  return [
    'XCLAIM',
    key,
    group.name,
    consumer.name,
    '0',
    id,
    'TIME',
    String(deliveredAtMs),
    'RETRYCOUNT',
    String(deliveryCount),
    'FORCE',
    'JUSTID',
    'LASTID',
    idText(group.lastId),
  ]
}

/** The command that tells replicas how far a group has read, and how many entries that are (streamPropagateGroupID). */
export function groupPositionAsReplicated(key: Bytes, group: ConsumerGroup): readonly Bytes[] {
  return ['XGROUP', 'SETID', key, group.name, idText(group.lastId), 'ENTRIESREAD', String(group.entriesRead ?? -1)]
}
