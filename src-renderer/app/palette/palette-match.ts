/** Something with a name that can be searched for, and other words for the same. */
export interface Findable {
  readonly name: string
  /** Not shown. */
  readonly words?: readonly string[]
  /** It only tells about something, so it comes after the commands that do it. */
  readonly isAside?: boolean
}

/**
 * Scores how well a query matches a command's name; higher is better. Consecutive letters and those at the start of words count
 * more.
 * @returns undefined if the letters of the query do not all occur in order
 */
export function matchScore(name: string, query: string): number | undefined {
  const wanted = query.toLowerCase().replaceAll(/\s+/g, '')
  const text = name.toLowerCase()
  let score = 0
  let from = 0
  for (const letter of wanted) {
    const at = text.indexOf(letter, from)
    if (at === -1) return undefined
    if (at === 0 || /[\s:·…-]/.test(text[at - 1] ?? '')) score += 4
    if (at === from && from > 0) score += 3
    score -= Math.min(at - from, 5) * 0.2
    from = at + 1
  }
  return score
}

const IS_LATIN = /^[!-~]+$/

/** Whether hidden words match: by their beginnings only, in any order, because nobody sees why else a command is there. Chinese has no blanks between words. */
function isAlsoCalled(phrases: readonly string[], query: string): boolean {
  const wanted = wordsOf(query)
  const has = (word: string): boolean =>
    phrases.some((phrase) =>
      IS_LATIN.test(word) ? wordsOf(phrase).some((each) => each.startsWith(word)) : phrase.includes(word),
    )
  return query.trim().length > 1 && wanted.every(has)
}

function wordsOf(text: string): string[] {
  return text
    .toLowerCase()
    .split(/[\s-]+/)
    .filter((word) => word !== '')
}

/** Better than any score of single letters. */
const [AS_NAMED, AS_ALSO_CALLED, AS_ASIDE] = [2000, 1000, 500]

/**
 * The items that match the query, best first: those whose name has it at the start of a word, then those that are also called so, then
 * those whose names have its letters. An empty query returns all items in their original order.
 */
export function bestMatches<T extends Findable>(items: readonly T[], query: string): T[] {
  const wanted = query.trim().toLowerCase()
  const scored = items.flatMap((item) => {
    const score = matchScore(item.name, query)
    const isNamed =
      wanted !== '' && ` ${item.name.toLowerCase()}`.includes(IS_LATIN.test(wanted[0] ?? '') ? ` ${wanted}` : wanted)
    const isCalled = isAlsoCalled(item.words ?? [], query)
    const rank = isNamed ? AS_NAMED : isCalled ? AS_ALSO_CALLED : 0
    return score === undefined && !isCalled
      ? []
      : [{ item, score: (score ?? 0) + (item.isAside === true ? Math.min(rank, AS_ASIDE) : rank) }]
  })
  return scored.toSorted((a, b) => b.score - a.score).map(({ item }) => item)
}
