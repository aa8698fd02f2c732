import { PNG } from 'pngjs'

/** A square of this many pixels a side becomes one. Single letters blur away; panels, shapes and colours stay. */
const CELL_PIXELS = 16
/** Of 255, in any of red, green and blue. */
const MIN_SEEN_DIFFERENCE = 20
const CHANNELS = [0, 1, 2, 3]
const GREY = [128, 128, 128, 255]

/** In pixels from the picture's upper left corner. */
export type Box = Readonly<Record<'left' | 'top' | 'right' | 'bottom', number>>

/** Paints a part of the picture grey. */
export function cover({ data, width, height }: PNG, box: Box): void {
  for (let y = Math.max(0, Math.round(box.top)); y < Math.min(height, box.bottom); y++) {
    for (let x = Math.max(0, Math.round(box.left)); x < Math.min(width, box.right); x++)
      data.set(GREY, 4 * (y * width + x))
  }
}

/** Each pixel is the mean of a square of the picture. Squares that the right or lower edge cuts are left out. */
export function thumbnailOf(picture: PNG): PNG {
  const small = new PNG({
    width: Math.floor(picture.width / CELL_PIXELS),
    height: Math.floor(picture.height / CELL_PIXELS),
  })
  for (let cell = 0; cell < small.width * small.height; cell++) {
    const corner = (Math.floor(cell / small.width) * picture.width + (cell % small.width)) * CELL_PIXELS
    for (const channel of CHANNELS) small.data[4 * cell + channel] = meanOf(picture, corner, channel)
  }
  return small
}

function meanOf({ data, width }: PNG, corner: number, channel: number): number {
  let sum = 0
  for (let y = 0; y < CELL_PIXELS; y++)
    for (let x = 0; x < CELL_PIXELS; x++) sum += data[4 * (corner + y * width + x) + channel]!
  return Math.round(sum / CELL_PIXELS ** 2)
}

/** The share of pixels that have another colour, from 0 to 1. Pictures of different sizes have nothing in common. */
export function changedShare(before: PNG, after: PNG): number {
  if (before.width !== after.width || before.height !== after.height) return 1
  const pixelCount = before.width * before.height
  let changedCount = 0
  for (let at = 0; at < 4 * pixelCount; at += 4) {
    if (
      CHANNELS.some(
        (channel) => Math.abs(before.data[at + channel]! - after.data[at + channel]!) >= MIN_SEEN_DIFFERENCE,
      )
    )
      changedCount++
  }
  return changedCount / pixelCount
}
