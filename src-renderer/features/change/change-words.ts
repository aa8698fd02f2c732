import type { NodeName, SentinelNote, TopologyChange } from '../../../src-main/contract/model.ts'
import type { SlotRange } from '../../../src-main/shared/slots.ts'
import { formatSlotRanges } from '../../ui/slot-ranges.ts'
import type { Messages } from '../../i18n/en.ts'

const RANGES_SHOWN = 4

/** One change of a cluster as a sentence. */
export function changeText(change: TopologyChange, messages: Messages): string {
  const words = messages.timeLine.change
  const { topology } = messages
  switch (change.kind) {
    case 'joined':
      return words.joined(nameText(change.node), topology.role[change.role])
    case 'left':
      return words.left(nameText(change.node))
    case 'promoted':
      return words.promoted(nameText(change.node), change.configEpoch)
    case 'demoted':
      return words.demoted(nameText(change.node), nameText(change.primary))
    case 'follows':
      return words.follows(nameText(change.node), nameText(change.primary))
    case 'unlinked':
    case 'linked':
      return words[change.kind](nameText(change.node), nameText(change.primary))
    case 'resynced':
      return words.resynced[change.how](
        nameText(change.replica),
        nameText(change.primary),
        change.why === undefined ? '' : messages.replication.why[change.why],
      )
    case 'sentinel':
      return messages.sentinelEvents.told(change.sentinel, eventText(change, messages))
    case 'health':
      return words.health(nameText(change.node), topology.health[change.after], messages.render(change.reason ?? ''))
    case 'epoch':
      return words.epoch(nameText(change.node), change.before, change.after)
    case 'address':
      return words.address(nameText(change.node), change.before)
    case 'version':
      return words.version(nameText(change.node), change.before, change.after)
    case 'slots':
      return words.slots(
        words.slotNames(slotsText(change.ranges), change.count),
        change.from ?? words.nobody,
        change.to ?? words.nobody,
      )
    case 'opened':
    case 'closed':
      return words[change.kind](
        words.slotNames(slotsText(change.slots), change.count),
        nameText(change.from),
        nameText(change.to),
      )
    case 'state':
      return words.state(stateText(change.after, messages))
    case 'viewer':
      return words.viewer(change.before, change.after)
  }
}

/** What a sentinel told, without its name. */
export function eventText({ event }: SentinelNote, messages: Messages): string {
  const { known, other } = messages.sentinelEvents
  const sentence = Object.hasOwn(known, event.name) ? known[event.name as keyof typeof known] : undefined
  if (sentence === undefined) return other(event.name, event.detail)
  return sentence({
    who: event.about?.address ?? '',
    other: event.successor ?? event.leader ?? '',
    epoch: String(event.epoch ?? ''),
    quorum: /^#quorum (\d+\/\d+)/.exec(event.detail)?.[1] ?? '',
    isPrimary: event.detail.endsWith('master'),
  })
}

/** What stands where changes will be told, by what kind of server it is. */
export function nothingChangedText(kind: string | undefined, messages: Messages): string {
  return kind === 'cluster' ? messages.timeLine.nothing : messages.withoutCluster.nothingChanged
}

/** `B 127.0.0.1:7001`; empty for nobody. */
export function nameText(node: NodeName | undefined): string {
  if (node === undefined) return ''
  return node.shard === undefined ? node.address : `${node.shard} ${node.address}`
}

function slotsText(ranges: readonly SlotRange[]): string {
  const { text, hiddenCount } = formatSlotRanges(ranges, RANGES_SHOWN)
  return hiddenCount === 0 ? text : `${text} …`
}

function stateText(state: string, messages: Messages): string {
  return state === 'ok' || state === 'fail' ? messages.topology.states[state] : messages.topology.states.unknown
}
