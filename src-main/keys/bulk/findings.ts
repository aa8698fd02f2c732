import type { Bytes } from '../../shared/bytes.ts'
import type { Message } from '../../shared/message.ts'
import { textFromBytes } from '../../shared/text.ts'
import { bulkMessages } from '../messages/bulk.ts'
import type { Remark } from './bulk-data.ts'
import type { FileItem } from './file-item.ts'
import { type Ledger, shownName } from './ledger.ts'
import type { Value } from './piece.ts'

/** What makes a job incomplete. */
const GAPS = {
  lostKeys: bulkMessages.lostKeys,
  alteredKeys: bulkMessages.alteredKeys,
  uncheckedKeys: bulkMessages.uncheckedKeys,
  fewerKeys: bulkMessages.fewerKeys,
  unchangedExpiries: bulkMessages.unchangedExpiries,
  unreadable: bulkMessages.unreadableKeys,
  unfitNames: bulkMessages.unfitNames,
  repeatedKeys: bulkMessages.repeatedKeys,
  deletedPending: bulkMessages.deletedPending,
  releasedPending: bulkMessages.releasedPending,
  idmpSettings: bulkMessages.idmpSettings,
  idmpIds: bulkMessages.idmpIds,
} as const

/** What the user should know, although no data is lost by it. */
const NOTES = {
  idleTimes: bulkMessages.idleTimes,
  streamCounters: bulkMessages.streamCounters,
  expiredKeys: bulkMessages.expiredKeys,
  expiredFields: bulkMessages.expiredFields,
  restartedExpiries: bulkMessages.restartedExpiries,
  blankNames: bulkMessages.blankNames,
  quotedCells: bulkMessages.quotedCells,
  repeatedHeaders: bulkMessages.repeatedHeaders,
} as const

export type Finding = keyof typeof GAPS | keyof typeof NOTES
export type Loss = readonly [finding: Finding, count: number]

export const FINDING_TEXTS: Readonly<Record<Finding, Message>> = { ...GAPS, ...NOTES }
const MAX_NAMES = 3

export function isGap(finding: Finding): boolean {
  return finding in GAPS
}

/** Counts what a job or a file has beside the outcomes of its keys. */
export class Findings {
  readonly #found = new Map<Finding, { count: number; readonly keys: Set<string> }>()

  get remarks(): Remark[] {
    return [...this.#found].map(([finding, { count, keys }]) => ({
      text: bulkMessages.counted(FINDING_TEXTS[finding], count.toLocaleString('en-US')),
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
