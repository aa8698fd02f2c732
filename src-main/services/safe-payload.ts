import { isCoded } from '../shared/message.ts'

/**
 * Characters that are invisible or change how the text around them is read: C0 except tab and line ends, DEL, C1, bidirectional
 * controls ("Trojan Source", CVE-2021-42574), zero-width characters and tag characters.
 */
const HIDDEN =
  /[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\u00ad\u061c\u180e\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb]|\udb40[\udc00-\udc7f]/g

/** The same without the two joiners, which are part of Persian words and of emoji. */
const HIDDEN_IN_PROSE = new RegExp(`(?!\\u200c|\\u200d)(?:${HIDDEN.source})`, 'g')

/** No string that a page shows is longer than this. */
const MAX_CHARS = 1_000_000

/**
 * Makes every string in `value` safe to show: invisible characters become `\uXXXX`, and strings that are too long are cut. Returns
 * `value` itself if nothing changes.
 * @param keepsJoiners for texts that are content and not names, so that nobody has to tell two of them apart by sight
 */
export function safePayload<T>(value: T, keepsJoiners = false): T {
  return made(value, keepsJoiners ? HIDDEN_IN_PROSE : HIDDEN) as T
}

function made(value: unknown, hidden: RegExp): unknown {
  if (typeof value === 'string') return safeString(value, hidden)
  if (Array.isArray(value)) return madeList(value, hidden)
  return typeof value === 'object' && value !== null ? madeObject(value, hidden) : value
}

function safeString(text: string, hidden: RegExp): string {
  const cut = text.length > MAX_CHARS ? `${text.slice(0, MAX_CHARS)}…` : text
  return cut.replace(hidden, (characters) =>
    [...Array(characters.length).keys()]
      .map((i) => `\\u${characters.charCodeAt(i).toString(16).padStart(4, '0')}`)
      .join(''),
  )
}

/** Returns the same array if none of its items changes. */
function madeList(list: readonly unknown[], hidden: RegExp): readonly unknown[] {
  const results = list.map((item) => made(item, hidden))
  return results.some((result, i) => result !== list[i]) ? results : list
}

function madeObject(object: object, hidden: RegExp): object {
  const entries = Object.entries(object)
  const results = entries.map(([name, value]): [string, unknown] => [name, made(value, hidden)])
  // A message is always copied: the copy keeps its code in JSON.
  return isCoded(object) || results.some(([, result], i) => result !== entries[i]![1])
    ? Object.fromEntries(results)
    : object
}
