import type { Amount } from './size-data.ts'

/** How many keys, and how many bytes, each of a fixed number of places has. */
export class Amounts {
  readonly keyCounts: Float64Array
  readonly sizesBytes: Float64Array

  constructor(placeCount: number) {
    this.keyCounts = new Float64Array(placeCount)
    this.sizesBytes = new Float64Array(placeCount)
  }

  add(place: number, sizeBytes: number): void {
    this.keyCounts[place]!++
    this.sizesBytes[place]! += sizeBytes
  }

  /** Of one place, or of all from the first to the last. */
  at(first: number, last = first): Amount {
    let [keyCount, sizeBytes] = [0, 0]
    for (let place = first; place <= last; place++) {
      keyCount += this.keyCounts[place]!
      sizeBytes += this.sizesBytes[place]!
    }
    return { keyCount, sizeBytes }
  }

  clear(place: number): void {
    this.keyCounts[place] = this.sizesBytes[place] = 0
  }
}
