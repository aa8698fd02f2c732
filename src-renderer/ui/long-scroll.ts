/* Browsers have no element higher than some million pixels. A longer list scrolls faster than its scroll bar, by a fixed factor. */

const MAX_HEIGHT_PX = 8_000_000

export interface LongList {
  readonly rowCount: number
  readonly rowHeightPx: number
  readonly viewHeightPx: number
}

/** The height to give the content. */
export function scrollHeightPx({ rowCount, rowHeightPx }: LongList): number {
  return Math.min(rowCount * rowHeightPx, MAX_HEIGHT_PX)
}

/** How many pixels of the list are above the view. */
export function hiddenAbovePx(list: LongList, scrollTopPx: number): number {
  return Math.max(0, Math.min(scrollTopPx * speedOf(list), list.rowCount * list.rowHeightPx - list.viewHeightPx))
}

/** The nearest scroll position at which the whole row is in sight. */
export function scrollTopShowing(list: LongList, scrollTopPx: number, index: number): number {
  const [topPx, abovePx] = [index * list.rowHeightPx, hiddenAbovePx(list, scrollTopPx)]
  if (topPx < abovePx) return Math.floor(topPx / speedOf(list))
  const leastAbovePx = topPx + list.rowHeightPx - list.viewHeightPx
  return leastAbovePx > abovePx ? Math.ceil(leastAbovePx / speedOf(list)) : scrollTopPx
}

function speedOf(list: LongList): number {
  const heightPx = list.rowCount * list.rowHeightPx
  return heightPx <= MAX_HEIGHT_PX ? 1 : (heightPx - list.viewHeightPx) / (MAX_HEIGHT_PX - list.viewHeightPx)
}
