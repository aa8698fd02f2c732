import { PNG } from 'pngjs'
import { expect, it } from 'vitest'
import { changedShare, thumbnailOf } from '../../../tools/support/thumbnail.ts'

/** White, and blue where `isInked` says so. */
function thumbnail(isInked: (x: number, y: number) => boolean, width = 160): PNG {
  const picture = new PNG({ width, height: 70 })
  for (let at = 0; at < width * 70; at++)
    picture.data.set(isInked(at % width, Math.floor(at / width)) ? [0, 0, 255, 255] : [255, 255, 255, 255], 4 * at)
  return thumbnailOf(picture)
}
const blank = thumbnail(() => false)

it('notices a panel that is gone or has moved, by its share of the picture', () => {
  expect(
    changedShare(
      thumbnail((x, y) => x < 32 && y >= 32),
      blank,
    ),
  ).toBe(0.1)
  expect(
    changedShare(
      thumbnail((x) => x < 16),
      thumbnail((x) => x >= 144),
    ),
  ).toBe(0.2)
})

it('does not notice strokes that stand a little elsewhere, as those of other digits do', () => {
  expect(
    changedShare(
      thumbnail((x) => x % 8 === 1),
      thumbnail((x) => x % 8 === 5),
    ),
  ).toBe(0)
})

it('takes a picture of another size for a different one', () => {
  expect(
    changedShare(
      blank,
      thumbnail(() => false, 320),
    ),
  ).toBe(1)
})
