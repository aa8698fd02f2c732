import { bulkMessages } from '../../../keys/messages/bulk.ts'
import type { Bytes } from '../../../shared/bytes.ts'
import { english, hasCode, type Message } from '../../../shared/message.ts'
import { sharedMessages } from '../../../shared/messages.ts'
import { importMessages } from '../../messages/import.ts'
import { tribMessages } from '../../messages/trib.ts'
import { TribRefusal } from '../../refusal.ts'
import { namesOf } from '../live/live-words.ts'

const MAX_REASONS = 5

/** Keys that are not the same on both sides, and why. */
export type Troubles = ReadonlyMap<Bytes, Message>

/** One line for each of the first reasons, with some of its keys. */
export function troubleLines(troubles: Troubles): Message[] {
  const byReason = Map.groupBy(troubles.keys(), (key) => english(troubles.get(key)!))
  return [...byReason.values()]
    .slice(0, MAX_REASONS)
    .map((keys) => sharedMessages.about(namesOf(keys, keys.length), troubles.get(keys[0]!)!))
}

/** @param mayBeAccepted whether the import could end without them */
export function troubleRefusal(troubles: Troubles, mayBeAccepted = true): TribRefusal {
  const hasTaken = [...troubles.values()].some((reason) => hasCode(reason, bulkMessages.exists))
  return new TribRefusal(hasTaken ? 'BUSY_KEYS' : 'KEYS_MISSING', [
    tribMessages.error(importMessages.keysNotLevel(troubles.size)),
    ...troubleLines(troubles).map((line) => tribMessages.detail(line)),
    ...(hasTaken ? [importMessages.presentKeysStay] : []),
    ...(mayBeAccepted ? [importMessages.acceptOrMend] : []),
  ])
}

/** A value that is written all the time can be read once the writes have ended. */
export function isChanging(reason: Message): boolean {
  return hasCode(reason, bulkMessages.changedInRead) || hasCode(reason, bulkMessages.entriesTrimmed)
}
