import { TERM_IDS, type TermId } from './term-sources.ts'

export type { TermId }

export interface TextPart {
  readonly text: string
  readonly term?: TermId | undefined
  /** Punctuation after a term, which has to stay on its line. */
  readonly mark?: string
}

/** Terms as the page's texts write them, in all languages. A longer one comes before one that it contains. */
const WRITTEN: readonly (readonly [TermId, RegExp])[] = [
  ['open-slot', /\b[Oo]pen slots?\b/],
  ['slot', /\b[Ss]lots?\b|槽/],
  ['hash-tag', /\b[Hh]ash tags?\b|哈希标签/],
  ['epoch', /\b[Ee]pochs?\b|纪元/],
  ['pfail', /\bPFAIL\b/],
  ['fail', /\bFAIL\b/],
  ['quorum', /\b[Qq]uorum\b|法定人数/],
  ['moved', /\bMOVED\b/],
  ['ask', /\bASK\b/],
  ['crossslot', /\bCROSSSLOT\b/],
  ['replica', /\b[Rr]eplicas?\b|副本/],
  ['failover', /\b[Ff]ailovers?\b|故障转移/],
  ['gossip', /\b[Gg]ossip\b/],
  ['lag', /\b[Ll]ag\b|复制落后/],
  ['backlog', /\b[Bb]acklog\b|积压缓冲区/],
  ['sdown', /\b[SO]DOWN\b/],
  ['limits', /\b[Ll]imits of a cluster\b|集群的限制/],
]
const ANY_WRITTEN = new RegExp(WRITTEN.map(([, { source }]) => `(${source})`).join('|'), 'g')

/** Cuts a text at the first mention of each term. */
export function partsOf(text: string): TextPart[] {
  const parts: TextPart[] = []
  let end = 0
  for (const match of text.matchAll(ANY_WRITTEN)) {
    const { 0: word, index } = match
    const [term] = WRITTEN[match.indexOf(word, 1) - 1]!
    if (parts.some((part) => part.term === term)) continue
    const mark = /^[.,:;)。，：；、）]*/.exec(text.slice(index + word.length))![0]
    parts.push({ text: text.slice(end, index) }, { text: word, term, mark })
    end = index + word.length + mark.length
  }
  return [...parts, { text: text.slice(end) }].filter((part) => part.text !== '')
}

/** The terms that have all words of a query: first those that are called so, then those whose explanation has them. */
export function termsMatching(
  query: string,
  terms: Readonly<Record<TermId, { readonly name: string; readonly meaning: readonly string[] }>>,
): TermId[] {
  const words = query.toLowerCase().split(/\s+/)
  const hasAll = (...texts: string[]): boolean =>
    words.every((word) => texts.some((text) => text.toLowerCase().includes(word)))
  const exact = TERM_IDS.filter((id) => id === words.join('-'))
  const named = TERM_IDS.filter((id) => hasAll(id, terms[id].name))
  return [...new Set([...exact, ...named, ...TERM_IDS.filter((id) => hasAll(terms[id].name, ...terms[id].meaning))])]
}
