/**
 * The sizes up to which an aggregate keeps its compact encoding, the one OBJECT ENCODING reports (redis.conf, "Advanced config").
 * A database and its values share one object, so that CONFIG SET reaches them all.
 */
export interface EncodingLimits {
  hashEntries: number
  hashValueBytes: number
  /** Entries if positive; -1 to -5 stand for 4 KB to 64 KB. */
  listSize: number
  setIntegers: number
  setEntries: number
  setValueBytes: number
  sortedSetEntries: number
  sortedSetValueBytes: number
  /** Per node of a stream; 0 means no limit. */
  streamNodeBytes: number
  streamNodeEntries: number
}

/** Redis's defaults (config.c). */
export const DEFAULT_ENCODING_LIMITS: Readonly<EncodingLimits> = {
  hashEntries: 512,
  hashValueBytes: 64,
  listSize: -2,
  setIntegers: 512,
  setEntries: 128,
  setValueBytes: 64,
  sortedSetEntries: 128,
  sortedSetValueBytes: 64,
  streamNodeBytes: 4096,
  streamNodeEntries: 100,
}

/** For temporary results that are never stored: they skip the compact encodings. */
export const NEVER_COMPACT: Readonly<EncodingLimits> = {
  hashEntries: 0,
  hashValueBytes: 0,
  listSize: 0,
  setIntegers: 0,
  setEntries: 0,
  setValueBytes: 0,
  sortedSetEntries: 0,
  sortedSetValueBytes: 0,
  streamNodeBytes: 0,
  streamNodeEntries: 0,
}
