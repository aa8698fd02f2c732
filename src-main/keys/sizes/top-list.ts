/** The few items with the highest scores, highest first. Of equal ones the earlier stays. */
export class TopList<T> {
  readonly #mostItems: number
  readonly #ranked: { readonly score: number; readonly item: T }[] = []
  /** What a score must exceed. */
  #threshold = -Infinity

  constructor(mostItems: number) {
    this.#mostItems = mostItems
  }

  get items(): T[] {
    return this.#ranked.map(({ item }) => item)
  }

  takes(score: number): boolean {
    return score > this.#threshold
  }

  /** @param isSame finds an earlier item that this one replaces */
  offer(score: number, item: T, isSame?: (other: T) => boolean): void {
    const ranked = this.#ranked
    if (!this.takes(score)) return
    const earlier = isSame === undefined ? -1 : ranked.findIndex((each) => isSame(each.item))
    if (earlier !== -1) ranked.splice(earlier, 1)
    ranked.splice(ranked.findLastIndex((each) => each.score >= score) + 1, 0, { score, item })
    if (ranked.length > this.#mostItems) ranked.pop()
    this.#threshold = ranked[this.#mostItems - 1]?.score ?? -Infinity
  }
}
