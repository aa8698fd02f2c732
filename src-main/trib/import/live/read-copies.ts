import type { Bytes } from '../../../shared/bytes.ts'
import { replyBytes, type RespValue } from '../../../resp/reply-value.ts'
import { unixTimeMs } from '../../../client/server-time.ts'
import { LATEST_END_MS } from '../../mover/far-expiries.ts'
import { commandFailed, LONG_TIMEOUT_MS } from '../../mover/slot-commands.ts'
import { keyText } from '../../transcript/key-text.ts'
import { TribRefusal } from '../../refusal.ts'
import type { TribNode } from '../../trib-node.ts'

/** A key as the source has it. */
export interface SourceKey {
  readonly key: Bytes
  /** Undefined if there is no such key. */
  readonly dump: Bytes | undefined
  /** Unix milliseconds by the source's clock, or this machine's if it may not be asked; 0 for never. */
  readonly endsAtMs: number
}

/**
 * Reads values and expiry times. Clients may write between the two: then the key is told as changed, and read again.
 * @throws TribRefusal if the server refuses to read a key; ConnectFailure
 */
export async function readCopies(source: TribNode, keys: readonly Bytes[]): Promise<SourceKey[]> {
  const replies = await source.sendAll(
    keys.flatMap((key) => [
      ['PEXPIRETIME', key],
      ['DUMP', key],
    ]),
    LONG_TIMEOUT_MS,
  )
  const first = replies[0]
  if (first?.type === 'error' && /unknown command/i.test(first.message)) return readWithTtl(source, keys)
  return keys.map((key, i) => sourceKey(source, key, replies[2 * i + 1]!, endOf(source, key, replies[2 * i]!)))
}

/** For servers before 7.0, which have no PEXPIRETIME. */
async function readWithTtl(source: TribNode, keys: readonly Bytes[]): Promise<SourceKey[]> {
  const [time, ...replies] = await source.sendAll(
    [
      ['TIME'],
      ...keys.flatMap((key) => [
        ['PTTL', key],
        ['DUMP', key],
      ]),
    ],
    LONG_TIMEOUT_MS,
  )
  const nowMs = Math.floor(unixTimeMs(time!) ?? Date.now())
  return keys.map((key, i) => {
    const leftMs = endOf(source, key, replies[2 * i]!)
    return sourceKey(source, key, replies[2 * i + 1]!, leftMs < 0 ? leftMs : nowMs + leftMs)
  })
}

function endOf(source: TribNode, key: Bytes, reply: RespValue): number {
  if (reply.type !== 'integer') throw unreadable(source, key, reply)
  return Number(reply.value)
}

function sourceKey(source: TribNode, key: Bytes, dump: RespValue, endsAtMs: number): SourceKey {
  if (dump.type === 'error') throw unreadable(source, key, dump)
  return { key, dump: replyBytes(dump), endsAtMs: Math.max(0, Math.min(endsAtMs, LATEST_END_MS)) }
}

function unreadable(source: TribNode, key: Bytes, reply: RespValue): TribRefusal {
  const { parts } = commandFailed(source, `a question for ${keyText(key)}`, reply)
  return new TribRefusal('COMMAND_FAILED', parts)
}

/** Types of DUMP payloads that hold streams (RDB_TYPE_STREAM_LISTPACKS and its successors), or that are too new to know. */
export function mayBeStream(dump: Bytes): boolean {
  const type = dump.charCodeAt(0)
  return type === 15 || type === 19 || type === 21 || type > 25
}
