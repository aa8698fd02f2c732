import type { CommandTrace, Hop, Topology } from '../../../src-main/contract/model.ts'
import { displayAddress } from '../../../src-main/shared/address.ts'
import {
  endsServer,
  type Place,
  placeAt,
  placeOf,
  replyLabel,
  replyTone,
  routesByTable,
  type StoryTone,
} from './trace-story.ts'

/** One row of a sequence diagram. `lane` is the index of the node; the client is to the left of lane 0. */
export type SequenceRow =
  | { readonly kind: 'request'; readonly lane: number; readonly text: string; readonly hop: Hop; readonly place: Place }
  | { readonly kind: 'asking'; readonly lane: number; readonly text: 'ASKING'; readonly place: Place }
  | {
      readonly kind: 'reply'
      readonly lane: number
      readonly text: string
      readonly tone: StoryTone
      readonly hop: Hop
      readonly place: Place
      readonly to: Place | undefined
      readonly ended: boolean
    }
  /** `isRead`: the client has read the whole table again, because a node did not answer. `isUsed`: the client uses the table for routing. */
  | {
      readonly kind: 'table'
      readonly change: { readonly slot: number; readonly after: Place } | undefined
      readonly isRead: boolean
      readonly isUsed: boolean
    }

export interface Sequence {
  /** The nodes, in the order in which they were first asked. */
  readonly lanes: readonly Place[]
  readonly rows: readonly SequenceRow[]
}

/** Turns a trace into the messages between client and nodes. A change of the slot table follows the reply that caused it. */
export function sequenceOf(trace: CommandTrace, topology: Topology | undefined): Sequence {
  const lanes: Place[] = []
  const laneByAddress = new Map<string, number>()
  const laneOf = (place: Place): number => {
    const address = displayAddress(place.address)
    const known = laneByAddress.get(address)
    if (known !== undefined) return known
    laneByAddress.set(address, lanes.length)
    return lanes.push(place) - 1
  }
  const change = trace.slotTableChange && {
    slot: trace.slotTableChange.slot,
    after: placeAt(trace.slotTableChange.after, topology),
  }
  const readAfter = trace.tableReadAfterHop === undefined ? undefined : trace.hops[trace.tableReadAfterHop - 1]
  const changedBy =
    change === undefined ? undefined : (readAfter ?? trace.hops.findLast(({ reply }) => reply.kind === 'moved'))
  const isUsed = routesByTable(trace)
  const rows = trace.hops.flatMap((hop): SequenceRow[] => {
    const place = placeOf(hop, topology)
    const lane = laneOf(place)
    const to = hop.reply.kind === 'moved' || hop.reply.kind === 'ask' ? placeAt(hop.reply.to, topology) : undefined
    return [
      ...(hop.asking ? [{ kind: 'asking' as const, lane, text: 'ASKING' as const, place }] : []),
      { kind: 'request', lane, text: trace.command, hop, place },
      {
        kind: 'reply',
        lane,
        text: replyLabel(hop.reply),
        tone: replyTone(hop.reply),
        hop,
        place,
        to,
        ended: hop.reply.kind === 'unreachable' && endsServer(trace),
      },
      ...(hop === changedBy || hop === readAfter
        ? [{ kind: 'table' as const, change, isRead: hop === readAfter, isUsed }]
        : []),
    ]
  })
  const isTold = changedBy !== undefined || readAfter !== undefined || rows.length === 0
  // Without cluster mode there are no slots, so there is no slot table.
  const hasSlots = topology === undefined || topology.kind === 'cluster'
  return { lanes, rows: isTold || !hasSlots ? rows : [...rows, { kind: 'table', change, isRead: false, isUsed }] }
}
