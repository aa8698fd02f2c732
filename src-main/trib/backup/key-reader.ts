import { isRedirect } from '../../client/classify-error.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import type { RespValue } from '../../resp/reply-value.ts'
import { backupMessages } from '../messages/backup.ts'
import { keyText } from '../transcript/key-text.ts'
import { LONG_TIMEOUT_MS } from '../mover/slot-commands.ts'
import { readPortions } from '../read-portions.ts'
import { TribRefusal } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'
import type { StoredKey } from './stored-key.ts'

export interface ReadKeys {
  readonly stored: readonly StoredKey[]
  /** Keys for which the node redirects clients. */
  readonly elsewhere: readonly Bytes[]
}

/** How many times to try a key whose expiry clients keep setting and clearing. */
const ROUNDS = 20
/** PTTL of a key without expiry. */
const FOR_EVER = -1
/** PTTL says 0 for less than a millisecond, but to RESTORE 0 means no expiry. */
const MIN_TTL_MS = 1

/**
 * Reads values and expiries. Clients may write between the two, and a new value must neither get the old one's expiry nor lose its own. So
 * PTTL is sent before and after DUMP, and a key is read again if only one of the two finds an expiry.
 * @param importedSlots slots in which the node shows a key only after ASKING
 * @throws TribRefusal when the server refuses to read a key; ConnectFailure
 */
export async function readKeys(
  node: TribNode,
  keys: readonly Bytes[],
  importedSlots: ReadonlySet<number>,
): Promise<ReadKeys> {
  const stored: StoredKey[] = []
  const elsewhere: Bytes[] = []
  let left = keys
  for (let round = 0; left.length > 0; round++) {
    if (round === ROUNDS)
      throw new TribRefusal('COMMAND_FAILED', [backupMessages.expiryKeepsChanging(node.name, keyText(left[0]!))])
    const answers: Answers[] = []
    for (const some of await readPortions(node, left))
      for (const answer of await askAll(node, some, importedSlots)) answers.push(answer)
    left = left.filter((key, i) => {
      const { before, dump, after, readAtMs } = answers[i]!
      const refusal = [before, dump, after].find((reply) => reply.type === 'error')
      if (refusal?.type === 'error') {
        if (!isRedirect(refusal.message))
          throw new TribRefusal('COMMAND_FAILED', [
            backupMessages.keyNotReturned(node.name, keyText(key), refusal.message),
          ])
        elsewhere.push(key)
        return false
      }
      const ttlMs = ttlOf(after)
      if (dump.type === 'bulk' && kindOf(ttlOf(before)) !== kindOf(ttlMs)) return true
      // No value: the key has expired or was deleted since SCAN listed it.
      if (dump.type === 'bulk') stored.push({ key, dump: dump.bytes, ...expiry(ttlMs, readAtMs) })
      return false
    })
  }
  return { stored, elsewhere }
}

interface Answers {
  readonly before: RespValue
  readonly dump: RespValue
  readonly after: RespValue
  readonly readAtMs: number
}

async function askAll(node: TribNode, keys: readonly Bytes[], importedSlots: ReadonlySet<number>): Promise<Answers[]> {
  const questions = keys.flatMap((key) => {
    const asking = importedSlots.has(keySlot(key)) ? [['ASKING']] : []
    return [
      ['PTTL', key],
      ['DUMP', key],
      ['PTTL', key],
    ].flatMap((question) => [...asking, question])
  })
  const replies = await node.sendAll(questions, LONG_TIMEOUT_MS)
  const answers = replies.filter((_, i) => questions[i]![0] !== 'ASKING')
  const readAtMs = Date.now()
  return keys.map((_, i) => ({
    before: answers[3 * i]!,
    dump: answers[3 * i + 1]!,
    after: answers[3 * i + 2]!,
    readAtMs,
  }))
}

function ttlOf(reply: RespValue): number {
  return reply.type === 'integer' ? Number(reply.value) : FOR_EVER
}

function kindOf(ttlMs: number): 'expires' | 'for ever' | 'gone' {
  if (ttlMs >= 0) return 'expires'
  return ttlMs === FOR_EVER ? 'for ever' : 'gone'
}

function expiry(ttlMs: number, readAtMs: number): Pick<StoredKey, 'ttlMs' | 'endsAtMs'> {
  if (ttlMs === FOR_EVER) return { ttlMs: 0 }
  const leftMs = Math.max(MIN_TTL_MS, ttlMs)
  return { ttlMs: leftMs, endsAtMs: readAtMs + leftMs }
}
