import type { TypeName, Value } from './value.ts'

type CountedType = Exclude<TypeName, 'stream'>

/** Sizes have at most 32 bits, and 0 has a bin of its own. */
const BIN_COUNT = 33

/**
 * How many keys of a database have which size, for INFO keysizes: bytes of strings, elements of the other types. Bin 0 counts the size 0,
 * bin n the sizes from 2^(n-1) to below 2^n. Streams are not counted (updateKeysizesHist).
 */
export class KeySizes {
  readonly bins: Readonly<Record<CountedType, Int32Array>> = {
    string: new Int32Array(BIN_COUNT),
    list: new Int32Array(BIN_COUNT),
    set: new Int32Array(BIN_COUNT),
    zset: new Int32Array(BIN_COUNT),
    hash: new Int32Array(BIN_COUNT),
  }

  add(value: Value): void {
    if (typeof value === 'string') this.bins.string[binOf(value.length)]!++
    else if (value.type !== 'stream') {
      value.sizeBin = binOf(value.type === 'list' ? value.length : value.size)
      this.bins[value.type][value.sizeBin]!++
    }
  }

  /** Takes a value out of the bin in which it was counted, whatever its size is now. */
  remove(value: Value): void {
    if (typeof value === 'string') this.bins.string[binOf(value.length)]!--
    else if (value.type !== 'stream') this.bins[value.type][value.sizeBin]!--
  }

  /** Call after a value has been changed in place. */
  changed(value: Value): void {
    this.remove(value)
    this.add(value)
  }
}

function binOf(size: number): number {
  return 32 - Math.clz32(size)
}
