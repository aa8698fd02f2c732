import { SLOT_COUNT } from '../../../shared/key-slot.ts'
import type { ByteSource } from './byte-source.ts'
import { skipModuleFields } from './foreign-object.ts'
import { readLength, readUint64 } from './length.ts'
import { corrupt } from './rdb-format-error.ts'
import { readString } from './string-encoding.ts'

/** Skips what a module keeps beside its keys. */
export function skipModuleAuxiliary(source: ByteSource): void {
  readUint64(source)
  readUint64(source)
  readUint64(source)
  skipModuleFields(source)
}

/** Skips what modules have attached to a key: for each, four bytes that name its class, and its fields. */
export function skipKeyMeta(source: ByteSource): void {
  for (let left = readLength(source); left > 0; left--) {
    source.skip(4)
    skipModuleFields(source)
  }
}

/** Skips the slots that a Valkey primary was importing: a name, and ranges of slots. The cluster bus tells whether they become its own. */
export function skipSlotImport(source: ByteSource): void {
  readString(source)
  for (let left = readLength(source); left > 0; left--) {
    readLength(source)
    readLength(source)
  }
}

/** Skips a hint of Redis 7.4: slot, keys in it, keys with an expiry. A slot out of range means that the file is corrupt. */
export function skipSlotInfo(source: ByteSource): void {
  const slot = readLength(source)
  if (slot >= SLOT_COUNT) throw corrupt('slot is out of range')
  readLength(source)
  readLength(source)
}

/**
 * Skips what a stream keeps for XADD IDMP since Redis 8.6: two settings, the ids that each producer has sent lately with their entries,
 * and two counters. Returns the number of those ids.
 */
export function skipProducerIds(source: ByteSource): number {
  const skipTwoNumbers = (): unknown => [readUint64(source), readUint64(source)]
  let idCount = 0
  skipTwoNumbers()
  for (let producers = readLength(source); producers > 0; producers--) {
    readString(source)
    for (let left = readLength(source); left > 0; left--, idCount++) {
      readString(source)
      skipTwoNumbers()
    }
  }
  skipTwoNumbers()
  return idCount
}
