import { replyItems } from '../../resp/reply-value.ts'
import { bytesOf, type KeyLine } from './key-line.ts'
import { previewOf } from './preview.ts'
import type { MemberPage, MemberRow } from './value-data.ts'

const LAST_INDEX = String(2n ** 64n - 2n)

/** The elements that are set. No script shortens them on the server: Lua would round the indexes. @throws ValueRefusal */
export async function arrayPage(
  line: KeyLine,
  { cursor, isReversed = false }: { readonly cursor?: string | undefined; readonly isReversed?: boolean | undefined },
  count: number,
): Promise<MemberPage> {
  const range = isReversed ? [cursor ?? LAST_INDEX, '0'] : [cursor ?? '0', LAST_INDEX]
  const pairs = replyItems(await line.read(['ARSCAN', line.key, ...range, 'LIMIT', String(count + 1)])) ?? []
  const rows = pairs.map((pair): MemberRow => {
    const [index = '', bytes = ''] = (replyItems(pair) ?? []).map(bytesOf)
    const sizeBytes = bytes.length
    return { place: { type: 'array', index }, label: index, preview: previewOf({ bytes, sizeBytes }), sizeBytes }
  })
  return { rows: rows.slice(0, count), next: rows[count]?.label }
}
