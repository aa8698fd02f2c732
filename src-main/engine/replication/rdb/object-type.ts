/**
 * The type byte before a serialised value (rdb.h, RDB_TYPE_*; 20 and 21 came with Redis 7.2, 22 to 25 with 7.4, 26 with 8.6,
 * 27 and 28 with 8.8). Valkey uses 22 for another type, which is 22 + 256 here (objectTypeOf).
 */
export const OBJECT_TYPE = {
  string: 0,
  list: 1,
  set: 2,
  zset: 3,
  hash: 4,
  zset2: 5,
  module: 6,
  module2: 7,
  hashZipmap: 9,
  listZiplist: 10,
  setIntset: 11,
  zsetZiplist: 12,
  hashZiplist: 13,
  listQuicklist: 14,
  streamListpacks: 15,
  hashListpack: 16,
  zsetListpack: 17,
  listQuicklist2: 18,
  streamListpacks2: 19,
  setListpack: 20,
  streamListpacks3: 21,
  hashMetadataPreGa: 22,
  hashListpackExPreGa: 23,
  hashMetadata: 24,
  hashListpackEx: 25,
  streamListpacks4: 26,
  streamListpacks5: 27,
  array: 28,
  /** Valkey 9.0's RDB_TYPE_HASH_2: a hash with expiring fields. */
  valkeyHash: 22 + 256,
} as const

/** The types of streams, oldest first. Each has all that the one before it has. */
export const STREAM_TYPES: readonly number[] = [
  OBJECT_TYPE.streamListpacks,
  OBJECT_TYPE.streamListpacks2,
  OBJECT_TYPE.streamListpacks3,
  OBJECT_TYPE.streamListpacks4,
  OBJECT_TYPE.streamListpacks5,
]

/** The opcodes between values of an RDB file (rdb.h, RDB_OPCODE_*; slotInfo came with 7.4's version 12, slotImport with Valkey's 80). */
export const OPCODE = {
  slotImport: 243,
  /** Redis 8.6 and later: what modules have attached to the key that follows. */
  keyMeta: 243,
  slotInfo: 244,
  function2: 245,
  functionPreGa: 246,
  moduleAux: 247,
  idle: 248,
  freq: 249,
  aux: 250,
  resizeDb: 251,
  expireTimeMs: 252,
  expireTime: 253,
  selectDb: 254,
  eof: 255,
} as const

/** The version written into files and payloads: 7.0's, so that 7.0 peers accept them. */
export const RDB_VERSION = 10

/** The newest RDB version of Redis that can be read: that of 8.8. */
const NEWEST_REDIS_VERSION = 14

/** Valkey 9 counts its versions from here. The ones in between are left to Redis (RDB_FOREIGN_VERSION_MAX). */
const VALKEY_VERSION = 80

export function isReadableVersion(version: number): boolean {
  return (version >= 1 && version <= NEWEST_REDIS_VERSION) || version === VALKEY_VERSION
}

const FIRST_VERSION_WITH_KEY_META = 13

/** Redis and Valkey use the same opcode for different records. */
export function isKeyMeta(code: number, version: number): boolean {
  return code === OPCODE.keyMeta && version >= FIRST_VERSION_WITH_KEY_META && version < VALKEY_VERSION
}

/** The type that a byte stands for, which depends on the RDB version of the file or payload. */
export function objectTypeOf(typeByte: number, version: number): number {
  return version >= VALKEY_VERSION && typeByte === OBJECT_TYPE.hashMetadataPreGa ? OBJECT_TYPE.valkeyHash : typeByte
}
