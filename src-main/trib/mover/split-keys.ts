import type { Bytes } from '../../shared/bytes.ts'
import type { Message } from '../../shared/message.ts'
import { moveMessages } from '../messages/move.ts'
import { tribMessages } from '../messages/trib.ts'
import { TribRefusal } from '../refusal.ts'
import { keyText } from '../transcript/key-text.ts'
import { asRefusal } from '../trib-node.ts'

/** The folder has them all. */
const MAX_NAMED = 20

/**
 * Keys with two values, neither of which is a mere copy: one had reached the target of a move when its source was lost, and the node that
 * serves the slot since has another. Only the user can join them.
 */
export interface SplitKeys {
  readonly keys: readonly Bytes[]
  /** The node that had the earlier values. */
  readonly holder: string
  /** The node that had the values which stay. */
  readonly owner: string
  /** Where the earlier values are saved. */
  readonly folder: string
}

export function splitHeadline({ keys, holder, owner }: SplitKeys): Message {
  return moveMessages.keysSplit(keys.length, holder, owner)
}

/** Which keys, where both values are, and how to get the earlier one back. */
export function splitDetails({ keys, owner, folder }: SplitKeys): Message[] {
  return [
    ...keys.slice(0, MAX_NAMED).map((key) => `      - ${keyText(key)}`),
    ...(keys.length > MAX_NAMED ? [moveMessages.moreSplitKeys(keys.length - MAX_NAMED)] : []),
    moveMessages.splitValuesSaved(owner, folder),
  ]
}

/**
 * Does the rest of a step, so that no slot stays open because of split keys, and then fails if there were any.
 * @throws TribRefusal, and whatever `finish` throws
 */
export async function failAfterSplits(splits: readonly SplitKeys[], finish: () => Promise<void>): Promise<void> {
  if (splits.length === 0) return finish()
  const lines = splits.flatMap((split) => [tribMessages.error(splitHeadline(split)), ...splitDetails(split)])
  try {
    await finish()
  } catch (error) {
    const refusal = asRefusal(error)
    throw refusal instanceof TribRefusal ? new TribRefusal('MOVE_FAILED', [...refusal.parts, ...lines]) : refusal
  }
  throw new TribRefusal('MOVE_FAILED', lines)
}
