import type { Result } from '../../src-main/contract/errors.ts'
import type { Line, LineBatch, ListPlace } from '../../src-main/contract/listening.ts'

/** A line, or the place of lines that came too fast to be fetched. */
export type FeedRow = Line | { readonly kind: 'dropped'; readonly id: number; readonly count: number }

export const MAX_ROWS = 5000
const MAX_CHARS = 4_000_000
const REFRESH_MS = 250

/** The latest lines of pub/sub or MONITOR, which it fetches batch by batch while they are in sight. */
export class LineFeed<News extends LineBatch> {
  news = $state.raw<News | undefined>(undefined)
  rows = $state.raw<readonly FeedRow[]>([])
  droppedCount = $state(0)
  isPaused = $state(false)
  filter = $state('')
  readonly #read: (place: ListPlace) => Promise<Result<News | null>>
  #timer: ReturnType<typeof setTimeout> | undefined
  /** An answer only counts if nothing has been asked since. */
  #askedCount = 0

  constructor(read: (place: ListPlace) => Promise<Result<News | null>>) {
    this.#read = read
  }

  /** The rows that fit the filter, and all gaps. It is no `$derived`, which would end with the page that made the feed. */
  get fitting(): readonly FeedRow[] {
    const words = this.filter
      .toLowerCase()
      .split(' ')
      .filter((word) => word !== '')
    const fits = (text: string): boolean => words.every((word) => text.includes(word))
    return words.length === 0
      ? this.rows
      : this.rows.filter((row) => row.kind !== 'heard' || fits(`${row.source} ${row.text}`.toLowerCase()))
  }

  /** @returns what ends the fetching */
  watch(): () => void {
    void this.#refresh()
    return () => {
      clearTimeout(this.#timer)
      this.#askedCount++
    }
  }

  /** A call fails while the link or the connection is down, which the window shows elsewhere. */
  async #refresh(): Promise<void> {
    const asked = ++this.#askedCount
    const result = await this.#read({
      listId: this.news?.listId,
      afterId: this.news?.lastId ?? 0,
      isPaused: this.isPaused,
    })
    if (asked !== this.#askedCount) return
    if (result.ok) this.#take(result.value ?? undefined)
    this.#timer = setTimeout(() => void this.#refresh(), REFRESH_MS)
  }

  #take(news: News | undefined): void {
    if (news?.listId !== this.news?.listId) {
      this.rows = []
      this.droppedCount = 0
    }
    this.news = news
    if (news === undefined || news.lines.length + news.droppedCount === 0) return
    const { lines, droppedCount, lastId } = news
    this.droppedCount += droppedCount
    this.rows = newest([
      ...this.rows,
      ...(droppedCount > 0 ? [{ kind: 'dropped', id: -lastId, count: droppedCount } as const] : []),
      ...lines,
    ])
  }
}

function newest(rows: readonly FeedRow[]): readonly FeedRow[] {
  let chars = 0
  const lastTooMany = rows.findLastIndex(
    (row, at) =>
      (chars += row.kind === 'heard' ? row.source.length + row.text.length : 0) > MAX_CHARS ||
      rows.length - at > MAX_ROWS,
  )
  return rows.slice(lastTooMany + 1)
}
