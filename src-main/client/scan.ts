import { replyBytes, replyItems, type RespValue } from '../resp/reply-value.ts'
import type { Bytes } from '../shared/bytes.ts'
import type { Send } from './node-connection.ts'

/** A node that is nearly full evicts keys for the replies that wait to be sent. */
const PAGE_BYTES = 100_000
const SAMPLE_NAMES = 10
/** What the protocol adds to a name. */
export const NAME_FRAME_BYTES = 8

/** A COUNT for SCAN that falls where names are long. */
export class FittingCount {
  current: number
  readonly #mostCount: number

  private constructor(mostCount: number) {
    this.current = mostCount
    this.#mostCount = mostCount
  }

  /** Begins by a sample of names. A refusal is left for the scan to report. */
  static async upTo(mostCount: number, send: Send): Promise<FittingCount> {
    const count = new FittingCount(mostCount)
    const sample = await scanPage(send, '0', { count: SAMPLE_NAMES })
    if ('keys' in sample) count.learn(sample.keys)
    return count
  }

  learn(keys: readonly Bytes[]): void {
    const sizeBytes = keys.reduce((sum, { length }) => sum + length + NAME_FRAME_BYTES, 0)
    if (keys.length > 0) this.current = Math.min(this.#mostCount, Math.ceil((PAGE_BYTES * keys.length) / sizeBytes))
  }
}

export interface ScanOptions {
  readonly count: number | FittingCount
  readonly pattern?: Bytes | undefined
  /** Needs Redis 6. */
  readonly type?: Bytes | undefined
}

export interface ScanPage {
  readonly keys: Bytes[]
  /** For the next call; `0` after the last page. */
  readonly cursor: Bytes
}

/** One call of SCAN. @returns as `rejected` a reply that is an error, or no cursor with keys */
export async function scanPage(
  send: Send,
  cursor: Bytes,
  { count, pattern, type }: ScanOptions,
): Promise<ScanPage | { readonly rejected: RespValue }> {
  const match = pattern === undefined ? [] : ['MATCH', pattern]
  const reply = await send([
    'SCAN',
    cursor,
    ...match,
    'COUNT',
    String(typeof count === 'number' ? count : count.current),
    ...(type === undefined ? [] : ['TYPE', type]),
  ])
  const [first, second] = replyItems(reply) ?? []
  const [next, keys] = [replyBytes(first), replyItems(second)]
  if (next === undefined || keys === undefined) return { rejected: reply }
  const names = keys.map((key) => replyBytes(key) ?? '')
  if (typeof count !== 'number') count.learn(names)
  return { cursor: next, keys: names }
}

/**
 * All keys of one node, in pages. A key may come twice. `send` must keep to one connection: a server that has restarted would accept the
 * old cursor and skip keys.
 * @param onRejected throws the caller's error. If it returns, the scan ends there
 */
export async function* scanNode(
  send: Send,
  options: ScanOptions,
  onRejected: (reply: RespValue) => void,
): AsyncGenerator<ScanPage> {
  let cursor = '0'
  do {
    const page = await scanPage(send, cursor, options)
    if ('rejected' in page) return onRejected(page.rejected)
    yield page
    cursor = page.cursor
  } while (cursor !== '0')
}
