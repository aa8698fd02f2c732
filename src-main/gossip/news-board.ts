import type { Learning, NewsKind } from '../engine/bus/bus-report.ts'

/** One piece of news, with all who have learned it. */
export interface News {
  readonly newsId: number
  readonly kind: NewsKind
  readonly aboutId: string
  readonly primaryId: string | undefined
  readonly learnings: Map<string, Learning>
  firstMs: number
  lastMs: number
  /** The nodes that ran when the last one learned it. */
  runningIds: ReadonlySet<string>
}

/** What is being said about one node's health, role or membership. */
interface Topic {
  readonly claim: string
  readonly news: Partial<Record<NewsKind, News>>
}

export const NEWS_OF_A_KIND = 100
/** Enough for all nodes of a small cluster. */
const LEARNERS_WITH_PACKET = 12
const MAX_TOPICS = 10_000

const TOPICS: Readonly<Record<NewsKind, string>> = {
  suspected: 'health',
  failed: 'health',
  back: 'health',
  promoted: 'role',
  follows: 'role',
  joined: 'membership',
  forgotten: 'membership',
}

/**
 * Sorts what single nodes learn into pieces of news. A piece is open until the opposite is said, or until a node learns it a second time: a node
 * that fails twice makes two.
 */
export class NewsBoard {
  readonly counts: Partial<Record<NewsKind, number>> = {}
  readonly #kept = new Map<NewsKind, News[]>()
  readonly #topics = new Map<string, Topic>()
  #lastId = 0

  add(learning: Learning, runningIds: ReadonlySet<string>): void {
    const { kind, learnerId, atMs } = learning
    const topic = this.#topicOf(learning)
    const open = topic.news[kind]
    // The rest of a piece that is no longer kept would look like one that began later and elsewhere.
    if (open?.learnings.size === 0) return
    const news = open === undefined || open.learnings.has(learnerId) ? (topic.news[kind] = this.#open(learning)) : open
    news.learnings.set(
      learnerId,
      news.learnings.size < LEARNERS_WITH_PACKET ? learning : { ...learning, packet: undefined },
    )
    news.firstMs = Math.min(news.firstMs, atMs)
    news.lastMs = Math.max(news.lastMs, atMs)
    news.runningIds = runningIds
  }

  newest(kind: NewsKind | 'all'): News[] {
    const news = kind === 'all' ? [...this.#kept.values()].flat() : (this.#kept.get(kind) ?? [])
    return news
      .toSorted((one, other) => other.firstMs - one.firstMs || other.newsId - one.newsId)
      .slice(0, NEWS_OF_A_KIND)
  }

  find(newsId: number): News | undefined {
    return [...this.#kept.values()].flat().find((news) => news.newsId === newsId)
  }

  #topicOf({ kind, aboutId, primaryId }: Learning): Topic {
    const key = `${TOPICS[kind]} ${aboutId}`
    // A suspicion and the verdict spread side by side.
    const claim = kind === 'failed' ? 'suspected' : (primaryId ?? kind)
    const known = this.#topics.get(key)
    if (known?.claim === claim) return known
    const topic = { claim, news: {} }
    this.#topics.set(key, topic)
    if (this.#topics.size > MAX_TOPICS) this.#topics.delete(this.#topics.keys().next().value!)
    return topic
  }

  #open({ kind, aboutId, primaryId, atMs }: Learning): News {
    const news: News = {
      newsId: ++this.#lastId,
      kind,
      aboutId,
      primaryId,
      learnings: new Map(),
      firstMs: atMs,
      lastMs: atMs,
      runningIds: new Set(),
    }
    const kept = this.#kept.get(kind) ?? []
    this.#kept.set(kind, kept)
    if (kept.push(news) > NEWS_OF_A_KIND) letGo(kept.shift()!)
    this.counts[kind] = (this.counts[kind] ?? 0) + 1
    return news
  }
}

/** The running nodes that have not learned it. Of its own health and membership a node learns nothing. */
export function unawareOf({ kind, aboutId, learnings, runningIds }: News): string[] {
  return [...runningIds].filter((nodeId) => !learnings.has(nodeId) && (nodeId !== aboutId || TOPICS[kind] === 'role'))
}

function letGo(news: News): void {
  news.learnings.clear()
  news.runningIds = new Set()
}
