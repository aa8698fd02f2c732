import { replyBytes, replyItems, type RespValue } from '../resp/reply-value.ts'
import type { Bytes } from '../shared/bytes.ts'
import type { Send } from './node-connection.ts'

export interface ScanOptions {
  readonly count: number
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
    String(count),
    ...(type === undefined ? [] : ['TYPE', type]),
  ])
  const [first, second] = replyItems(reply) ?? []
  const [next, keys] = [replyBytes(first), replyItems(second)]
  if (next === undefined || keys === undefined) return { rejected: reply }
  return { cursor: next, keys: keys.map((key) => replyBytes(key) ?? '') }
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
