export type TermId = 'slot' | 'epoch' | 'pfail' | 'fail' | 'quorum' | 'limits'

export interface TextPart {
  readonly text: string
  readonly term?: TermId | undefined
  /** Punctuation after a term, which has to stay on its line. */
  readonly mark?: string
}

/** Each term as the page's texts write it, in all languages. */
const WRITTEN = /(?<slot>\b[Ss]lots?\b|槽)|(?<epoch>\b[Ee]pochs?\b|纪元)|(?<pfail>\bPFAIL\b)|(?<fail>\bFAIL\b)|(?<quorum>\b[Qq]uorum\b|法定人数)|(?<limits>\b[Ll]imits of a cluster\b|集群的限制)/g

/** Cuts a text at the first mention of each term. */
export function partsOf(text: string): TextPart[] {
  const parts: TextPart[] = []
  let end = 0
  for (const { 0: word, index, groups = {} } of text.matchAll(WRITTEN)) {
    const term = Object.keys(groups).find((name) => groups[name] !== undefined) as TermId
    if (parts.some((part) => part.term === term)) continue
    const mark = /^[.,:;)。，：；、）]*/.exec(text.slice(index + word.length))![0]
    parts.push({ text: text.slice(end, index) }, { text: word, term, mark })
    end = index + word.length + mark.length
  }
  return [...parts, { text: text.slice(end) }].filter((part) => part.text !== '')
}
