import { displayAddress } from '../../../src-main/shared/address.ts'
import { tagAdvice } from '../lab/key-lookup.ts'
import type { Explanation, Place } from './trace-story.ts'
import type { Messages } from '../../i18n/en.ts'
import { inSequence } from '../../i18n/in-sequence.ts'

/** The sentence, or two, that say why a command went the way it did. */
export function explain(explanation: Explanation, messages: Messages): string {
  const { why, trace } = messages
  switch (explanation.kind) {
    case 'direct':
      return why.direct(placeName(explanation.at), explanation.slot)
    case 'moved':
      return explainMoved(explanation, messages)
    case 'replica-moved':
      return inSequence(
        why.replicaMoved(placeName(explanation.from), placeName(explanation.to)),
        ...(explanation.finalOk ? [] : [why.movedFailed]),
      )
    case 'replica-read':
      return why.replicaRead(placeName(explanation.at), explanation.slot)
    case 'replica-refused':
      return why.replicaRefused(
        placeName(explanation.at),
        explanation.primary === undefined ? '' : displayAddress(explanation.primary),
      )
    case 'ended':
      return why.ended(placeName(explanation.at))
    case 'ask':
      return why.ask(explanation.slot, placeName(explanation.from), placeName(explanation.to))
    case 'tryagain':
      return inSequence(why.tryagain(explanation.slot), explanation.succeeded ? why.tryagainDone : why.tryagainGaveUp)
    case 'crossslot':
      return explanation.keys.length < 2
        ? why.crossslot
        : inSequence(why.crossslot, why.crossslotAdvice(tagAdvice(explanation.keys).keys.slice(0, 3).join(' ')))
    case 'clusterdown':
      return why.clusterdown(
        explanation.slot === undefined ? '' : trace.slot(explanation.slot),
        asSentence(explanation.message),
      )
    case 'unreachable':
      return why.unreachable(placeName(explanation.at), asSentence(messages.render(explanation.message)))
    case 'loop':
      return why.loop(explanation.hopCount)
    case 'error':
      return why.error(placeName(explanation.at), explanation.code)
    case 'plain':
      return why.plain(placeName(explanation.at))
    case 'broadcast':
      return inSequence(
        why.broadcast(placeName(explanation.at)),
        ...(explanation.redirected ? [why.broadcastRedirect] : []),
      )
    case 'unsent':
      return why.unsent
  }
}

/** `A (127.0.0.1:7000)`, or the address alone where no shard is known. */
export function placeName(place: Place): string {
  const address = displayAddress(place.address)
  return place.letter === undefined ? address : `${place.letter} (${address})`
}

function explainMoved(moved: Extract<Explanation, { kind: 'moved' }>, { why }: Messages): string {
  const table = !moved.usesTable
    ? why.movedStays(placeName(moved.to))
    : moved.tableUpdated
      ? why.movedUpdated(moved.slot, placeName(moved.to))
      : why.movedKept
  const parts = [why.moved(moved.slot, placeName(moved.from), placeName(moved.to)), table]
  return inSequence(...parts, ...(moved.finalOk ? [] : [why.movedFailed]))
}

function asSentence(text: string): string {
  if (/[.!?。]$/.test(text)) return text
  return `${text}${/[\u4e00-\u9fff）]$/.test(text) ? '。' : '.'}`
}
