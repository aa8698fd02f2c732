import type { TopologyNode } from '../../../../src-main/contract/model.ts'
import { linkText } from '../../../ui/link-words.ts'
import type { Messages } from '../../../i18n/en.ts'
import { formatBytes, formatCount, formatSeconds } from '../../../../src-main/shared/format.ts'
import type { Fact } from './FactList.svelte'

/** What a server without cluster mode says of its replication. */
export function replicationFacts(node: TopologyNode, messages: Messages): Fact[] {
  const { replication } = node
  const words = messages.replication.details
  if (replication === undefined) return []
  const { link, backlog, resyncs, historyId, offset } = replication
  return [
    { name: words.offset, value: formatCount(offset), title: messages.replication.offsetHint },
    ...(link === undefined
      ? []
      : [{ name: words.link, value: linkText(node, messages) ?? '', bad: link.state !== 'connected' }]),
    ...(link?.next === undefined
      ? []
      : [{ name: words.next, value: words.nextText[link.next.how](messages.replication.why[link.next.why]) }]),
    ...(link?.silentSeconds === undefined
      ? []
      : [{ name: words.lastData, value: words.ago(formatSeconds(link.silentSeconds)) }]),
    ...(link === undefined ? [] : [{ name: words.writes, value: link.isReadOnly ? words.refused : words.accepted }]),
    ...(historyId === ''
      ? []
      : [{ name: words.history, value: `${historyId.slice(0, 12)}…`, mono: true, title: words.historyHint }]),
    ...(backlog === undefined
      ? []
      : [
          {
            name: words.backlog,
            value: words.held(formatBytes(backlog.heldBytes), formatBytes(backlog.sizeBytes)),
            title: messages.replication.backlogHint,
            term: 'backlog' as const,
          },
        ]),
    ...(resyncs.full + resyncs.partial === 0
      ? []
      : [{ name: words.served, value: words.counts(resyncs.full, resyncs.partial) }]),
  ]
}
