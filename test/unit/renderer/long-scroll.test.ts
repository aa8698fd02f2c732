import { expect, it } from 'vitest'
import { hiddenAbovePx, scrollHeightPx, scrollTopShowing } from '../../../src-renderer/ui/long-scroll.ts'

it.each([5, 1000, 2_000_000])(
  'every one of %i rows can be scrolled into sight, in an element that a browser allows',
  (rowCount) => {
    const list = { rowCount, rowHeightPx: 28, viewHeightPx: 500 }
    const lastTopPx = Math.max(0, scrollHeightPx(list) - 500)
    expect(scrollHeightPx(list)).toBeLessThanOrEqual(8_000_000)
    for (const fromPx of [0, lastTopPx]) {
      for (const index of [0, 1, Math.floor(rowCount / 3), rowCount - 1]) {
        const rowTopPx = index * 28 - hiddenAbovePx(list, Math.min(lastTopPx, scrollTopShowing(list, fromPx, index)))
        expect(rowTopPx).toBeGreaterThan(-0.01)
        expect(rowTopPx + 28).toBeLessThan(500.01)
      }
    }
  },
)
