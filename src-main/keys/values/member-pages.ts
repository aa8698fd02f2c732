import type { Bytes } from '../../shared/bytes.ts'
import { replyItems } from '../../resp/reply-value.ts'
import { bytesFromExact, exactText } from '../../shared/quoting/exact-text.ts'
import type { ScanSpeed } from '../../topology/connections/connections-data.ts'
import { type Clip, clipOf, clipsOf, isWhole, listOf, readClipped } from './clipped-read.ts'
import { arrayPage } from './array-page.ts'
import { withPositions } from './geo-positions.ts'
import { lengthCommandOf } from './key-head.ts'
import { type KeyLine, numberOf } from './key-line.ts'
import { previewOf } from './preview.ts'
import { vectorPage } from './vector-set.ts'
import type { CollectionType, MemberPage, MemberRow } from './value-data.ts'
import { versionOf } from './version.ts'

export interface PageOrder {
  readonly type: CollectionType
  /** An index for a list, an array or a sorted set, an id for a stream, `>` and a name for a vector set, or what the page before gave. */
  readonly cursor?: string | undefined
  /** For hashes, sets and sorted sets. Without wildcards it finds the names that contain it. */
  readonly pattern?: string | undefined
  /** For a sorted set without a pattern, as ZRANGEBYSCORE takes them. */
  readonly scores?: { readonly min: string; readonly max: string } | undefined
  /** For lists, arrays, sorted sets and streams. */
  readonly isReversed?: boolean | undefined
  readonly speed?: ScanSpeed | undefined
}

const MAX_ROWS = 100
const FEWEST_ROWS = 5
/** About what one page may make the server read. */
const PAGE_BYTES = 16 * 1024 * 1024
/** A search answers after that long with what it has, so that it can be given up. */
const SEARCH_MS = 300
const PREVIEWED_FIELDS = 8
const SCANS = { hash: 'HSCAN', set: 'SSCAN', zset: 'ZSCAN' } as const

/** @throws ValueRefusal */
export async function readMembers(line: KeyLine, order: PageOrder): Promise<MemberPage> {
  const { type, pattern = '' } = order
  const [length = 0, memoryBytes = 0] = (
    await line.ask([lengthCommandOf(type)!, line.key], ['MEMORY', 'USAGE', line.key])
  ).map(numberOf)
  const count =
    memoryBytes === 0
      ? MAX_ROWS
      : Math.max(FEWEST_ROWS, Math.min(MAX_ROWS, Math.floor((PAGE_BYTES * length) / memoryBytes)))
  if (type === 'stream') return entryPage(line, order, count)
  if (type === 'list') return listPage(line, order, count, length)
  if (type === 'array') return arrayPage(line, order, count)
  if (type === 'vectorset') return vectorPage(line, order.cursor?.slice(1), count)
  if (type !== 'zset') return scanPage(line, type, order, count)
  return withPositions(line, await (pattern === '' ? rankPage(line, order, count) : scanPage(line, type, order, count)))
}

async function listPage(
  line: KeyLine,
  { cursor, isReversed = false }: PageOrder,
  count: number,
  length: number,
): Promise<MemberPage> {
  const from = cursor === undefined ? (isReversed ? Math.max(0, length - 1) : 0) : indexOf(cursor)
  const [first, last] = isReversed ? [Math.max(0, from - count + 1), from] : [from, from + count - 1]
  const items = clipsOf(await readClipped(line, ['LRANGE', line.key, String(first), String(last)]))
  const rows = items.map((item, at): MemberRow => ({
    place: { type: 'list', index: first + at },
    label: String(first + at),
    preview: previewOf(item),
    sizeBytes: item.sizeBytes,
    version: versionOfWhole(item),
  }))
  if (isReversed) return { rows: rows.reverse(), next: first > 0 ? String(first - 1) : undefined }
  return { rows, next: last + 1 < length ? String(last + 1) : undefined }
}

async function rankPage(
  line: KeyLine,
  { cursor = '0', isReversed = false, scores }: PageOrder,
  count: number,
): Promise<MemberPage> {
  const first = indexOf(cursor)
  const name = isReversed ? 'ZREVRANGE' : 'ZRANGE'
  const bounds = scores && (isReversed ? [scores.max, scores.min] : [scores.min, scores.max])
  const range =
    bounds === undefined
      ? [name, line.key, String(first), String(first + count)]
      : [`${name}BYSCORE`, line.key, ...bounds, 'LIMIT', String(first), String(count + 1)]
  const pairs = inPairs(clipsOf(await readClipped(line, [...range, 'WITHSCORES'])))
  return {
    rows: pairs.slice(0, count).map((pair) => namedRow('zset', pair)),
    next: pairs.length > count ? String(first + count) : undefined,
  }
}

async function entryPage(line: KeyLine, { cursor, isReversed = false }: PageOrder, count: number): Promise<MemberPage> {
  const range = isReversed ? ['XREVRANGE', line.key, cursor ?? '+', '-'] : ['XRANGE', line.key, cursor ?? '-', '+']
  const rows = listOf(await readClipped(line, [...range, 'COUNT', String(count + 1)])).map((entry): MemberRow => {
    const id = exactText(clipOf(listOf(entry)[0])?.bytes ?? '')
    const strings = clipsOf(listOf(entry)[1])
    const fields = inPairs(strings.slice(0, 2 * PREVIEWED_FIELDS)).map((pair) => pair.map(previewOf).join(': '))
    const preview = [...fields, ...(strings.length > 2 * PREVIEWED_FIELDS ? ['…'] : [])].join(', ')
    return {
      place: { type: 'stream', id, fieldIndex: 0 },
      label: id,
      preview,
      sizeBytes: strings.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0),
    }
  })
  return { rows: rows.slice(0, count), next: rows[count]?.label }
}

/** A small collection comes at once, whatever COUNT says. Then the cursor is `0-N`, where N members were shown already. */
async function scanPage(
  line: KeyLine,
  type: keyof typeof SCANS,
  { cursor = '0', pattern = '', speed }: PageOrder,
  count: number,
): Promise<MemberPage> {
  const [start = '0', skipped = '0'] = cursor.split('-')
  const match = pattern === '' ? [] : ['MATCH', globOf(bytesFromExact(pattern))]
  const untilMs = performance.now() + SEARCH_MS
  const found = new Map<string | Clip, readonly Clip[]>()
  let at = start
  let roundCount = 0
  do {
    const [next, strings] = listOf(
      await readClipped(line, [SCANS[type], line.key, at, ...match, 'COUNT', String(count)], {
        speed: roundCount++ === 0 ? undefined : speed,
      }),
    )
    for (const member of type === 'set' ? clipsOf(strings).map((each) => [each]) : inPairs(clipsOf(strings)))
      found.set(isWhole(member[0]!) ? member[0]!.bytes : member[0]!, member)
    at = clipOf(next)?.bytes ?? '0'
  } while (at !== '0' && found.size < count / 2 && performance.now() < untilMs)
  const isCompact = start === '0' && at === '0' && roundCount === 1
  const end = isCompact ? Number(skipped) + MAX_ROWS : found.size
  const scanned = [...found.values()].slice(isCompact ? Number(skipped) : 0, end)
  // A name such as `a[b]` doesn't match itself as a pattern. It leads the first page, and is on no other.
  const name = bytesFromExact(pattern)
  const named = /[*?[]/.test(name) ? await memberNamed(line, type, name) : undefined
  const members =
    named === undefined
      ? scanned
      : [...(cursor === '0' ? [named] : []), ...scanned.filter(([each]) => each!.bytes !== name)]
  const ttls =
    type === 'hash'
      ? await fieldTtls(
          line,
          members.map(([each]) => each!.bytes),
        )
      : []
  const rows = members.map((member, index) => ({
    ...namedRow(type, member),
    ttlMs: isWhole(member[0]!) && (ttls[index] ?? -1) >= 0 ? ttls[index] : undefined,
  }))
  return { rows, next: at !== '0' ? at : end < found.size ? `0-${end}` : undefined }
}

async function memberNamed(line: KeyLine, type: keyof typeof SCANS, name: Bytes): Promise<Clip[] | undefined> {
  const own = { bytes: name, sizeBytes: name.length, version: '' }
  if (type === 'set') return numberOf(await line.read(['SISMEMBER', line.key, name])) === 1 ? [own] : undefined
  const value = clipOf(await readClipped(line, [type === 'hash' ? 'HGET' : 'ZSCORE', line.key, name]))
  return value && [own, value]
}

/** Empty if the server has no expiry of fields. */
export async function fieldTtls(line: KeyLine, names: readonly Bytes[]): Promise<(number | undefined)[]> {
  if (names.length === 0) return []
  const [reply] = await line.ask(['HPTTL', line.key, 'FIELDS', String(names.length), ...names])
  return (replyItems(reply) ?? []).map(numberOf)
}

function namedRow(type: keyof typeof SCANS, [name, value]: readonly Clip[]): MemberRow {
  return {
    place: isWhole(name!) ? { type, name: exactText(name!.bytes) } : undefined,
    label: previewOf(name!),
    preview: value === undefined ? '' : previewOf(value),
    sizeBytes: (type === 'hash' ? value! : name!).sizeBytes,
    version: type === 'hash' ? versionOfWhole(value!) : undefined,
  }
}

function versionOfWhole(clip: Clip): string | undefined {
  return isWhole(clip) ? versionOf(clip.bytes) : undefined
}

function globOf(pattern: Bytes): Bytes {
  return /[*?[]/.test(pattern) ? pattern : `*${pattern.replaceAll('\\', '\\\\')}*`
}

function indexOf(cursor: string): number {
  return Math.min(parseInt(cursor, 10), 2 ** 48)
}

function inPairs(strings: readonly Clip[]): Clip[][] {
  return Array.from({ length: Math.floor(strings.length / 2) }, (_, at) => strings.slice(2 * at, 2 * at + 2))
}
