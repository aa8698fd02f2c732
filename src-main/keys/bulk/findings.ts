import type { Bytes } from '../../shared/bytes.ts'
import { textFromBytes } from '../../shared/text.ts'
import type { Remark } from './bulk-data.ts'
import type { FileItem } from './file-item.ts'
import { type Ledger, shownName } from './ledger.ts'
import type { Value } from './piece.ts'

/** What makes a job incomplete. */
const GAPS = {
  lostKeys: 'Keys that were evicted or deleted after they were written',
  alteredKeys: 'Keys that had another type, length or expiry when they were read back',
  uncheckedKeys: 'Keys that were written, but could not be read back',
  fewerKeys: 'Keys that are missing in the target’s count, whether evicted, expired or deleted',
  unchangedExpiries: 'Keys that a last scan found without the change of their expiry',
  unreadable: 'Keys that an import would not find in the saved file',
  unfitNames: 'Keys that were not copied, since their names don’t fit the prefixes',
  repeatedKeys: 'Lines that repeat an earlier key, of which only one value is kept',
  deletedPending: 'Pending entries of streams that were left out, since their messages are deleted',
  releasedPending: 'Entries released by XNACK that now belong to the consumer "", since the target has no XNACK',
  idmpSettings: 'Streams that lost their IDMP settings, since the target has no XCFGSET',
  idmpIds: 'IDMP ids of streams that were left out, since no command reads them',
} as const

/** What the user should know, although no data is lost by it. */
const NOTES = {
  idleTimes: 'Consumers of streams whose idle time begins anew',
  streamCounters: 'Streams without their counters of added and read entries, which the target does not have',
  expiredKeys: 'Keys that had expired, and were not written',
  expiredFields: 'Fields of hashes that had expired, and were not written',
  restartedExpiries: 'Keys whose TTL counts from the time of the import',
  blankNames: 'Names that begin or end with a blank, which is kept',
  quotedCells: 'Rows with a name or value in quotes, which are kept',
  repeatedHeaders: 'Rows that repeat the header, and are skipped',
} as const

export type Finding = keyof typeof GAPS | keyof typeof NOTES
export type Loss = readonly [finding: Finding, count: number]

export const FINDING_TEXTS: Readonly<Record<Finding, string>> = { ...GAPS, ...NOTES }
const MAX_NAMES = 3

export function isGap(finding: Finding): boolean {
  return finding in GAPS
}

/** Counts what a job or a file has beside the outcomes of its keys. */
export class Findings {
  readonly #found = new Map<Finding, { count: number; readonly keys: Set<string> }>()

  get remarks(): Remark[] {
    return [...this.#found].map(([finding, { count, keys }]) => ({
      text: `${FINDING_TEXTS[finding]}: ${count.toLocaleString('en-US')}.`,
      keys: [...keys],
      isGap: isGap(finding),
    }))
  }

  add(finding: Finding, key?: Bytes, count = 1): void {
    if (count === 0) return
    const found = this.#found.get(finding) ?? { count: 0, keys: new Set() }
    found.count += count
    if (key !== undefined && found.keys.size < MAX_NAMES) found.keys.add(shownName(key))
    this.#found.set(finding, found)
  }
}

/** What a value had on its server, but doesn't have once it is read element by element. */
export function unreadParts(value: Value): Loss[] {
  if (value.form !== 'stream' || value.state === undefined) return []
  return [
    ['idmpIds', value.state.idmpIdCount ?? 0],
    ['idleTimes', value.state.groups.reduce((sum, { consumers }) => sum + consumers.length, 0)],
  ]
}

/** What may be a slip in a file. @param seen remembers its keys */
export function noteOddities(item: FileItem, seen: Ledger, findings: Findings): void {
  if ('repeatsHeader' in item) findings.add('repeatedHeaders')
  if (!('piece' in item) || item.piece.part > 1) return
  const { key } = item.piece
  if (!seen.take(key)) findings.add('repeatedKeys', key)
  if (item.hasQuotes === true) findings.add('quotedCells', key)
  if (item.hasQuotes !== undefined && /^[\t\p{Zs}\u200b\ufeff]|[\t\p{Zs}\u200b\ufeff]$/u.test(textFromBytes(key)))
    findings.add('blankNames', key)
}
