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
export type Failures = ReadonlyMap<Bytes, Message>

/** One line for each of the first reasons, with some of its keys. */
export function failureLines(failures: Failures): Message[] {
  const byReason = Map.groupBy(failures.keys(), (key) => english(failures.get(key)!))
  return [...byReason.values()]
    .slice(0, MAX_REASONS)
    .map((keys) => sharedMessages.about(namesOf(keys, keys.length), failures.get(keys[0]!)!))
}

/** @param mayBeAccepted whether the import could end without them */
export function failureRefusal(failures: Failures, mayBeAccepted = true): TribRefusal {
  const hasTaken = [...failures.values()].some((reason) => hasCode(reason, bulkMessages.exists))
  return new TribRefusal(hasTaken ? 'BUSY_KEYS' : 'KEYS_MISSING', [
    tribMessages.error(importMessages.keysDiffer(failures.size)),
    ...failureLines(failures).map((line) => tribMessages.detail(line)),
    ...(hasTaken ? [importMessages.presentKeysStay] : []),
    ...(mayBeAccepted ? [importMessages.fixOrAccept] : []),
  ])
}

/** A value that is written all the time can be read once the writes have ended. */
export function isChanging(reason: Message): boolean {
  return hasCode(reason, bulkMessages.changedInRead) || hasCode(reason, bulkMessages.entriesTrimmed)
}
