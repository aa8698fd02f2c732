import type { ByteSource } from './byte-source.ts'
import { readLength, readUint64 } from './length.ts'
import { OBJECT_TYPE } from './object-type.ts'
import { corrupt } from './rdb-format-error.ts'
import { readBlob, readString, skipString } from './string-encoding.ts'

/**
 * Skips a value that this engine has no type for, so that the rest of the file can be used.
 * @returns what it is, in words; undefined if the type byte is unknown, because then nothing can be skipped
 */
export function skipForeignObject(source: ByteSource, type: number): string | undefined {
  switch (type) {
    case OBJECT_TYPE.module2:
      return `a value of the module type ${skipModuleValue(source)}`
    case OBJECT_TYPE.hashMetadataPreGa:
      skipExpiringFields(source)
      return 'a hash with expiring fields'
    case OBJECT_TYPE.hashListpackExPreGa:
      readBlob(source)
      return 'a hash with expiring fields'
  }
  return undefined
}

const NAME_LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_'
const NAME_LENGTH = 9

/** @returns the name of its type, from a number of 64 bits: nine letters of six bits each, and a version (moduleTypeNameByID) */
export function skipModuleValue(source: ByteSource): string {
  const id = readUint64(source)
  skipModuleFields(source)
  const letters = Array.from(
    { length: NAME_LENGTH },
    (_, at) => NAME_LETTERS[Number((id >> BigInt(58 - 6 * at)) & 63n)],
  )
  return letters.join('')
}

/** Skips the fields of a module value. Each field names its kind, so this works without the module (RDB_MODULE_OPCODE_*). */
export function skipModuleFields(source: ByteSource): void {
  for (;;) {
    const opcode = readLength(source)
    if (opcode === 0) return
    if (opcode === 1 || opcode === 2) readUint64(source)
    else if (opcode === 3) source.skip(4)
    else if (opcode === 4) source.skip(8)
    else if (opcode === 5) skipString(source)
    else throw corrupt(`unknown module field ${opcode}`)
  }
}

function skipExpiringFields(source: ByteSource): void {
  repeat(readLength(source), () => {
    readUint64(source)
    readString(source)
    readString(source)
  })
}

/** Every step consumes input, so a count that is too large ends in a truncation error. */
function repeat(count: number, step: () => void): void {
  for (let i = 0; i < count; i++) step()
}
