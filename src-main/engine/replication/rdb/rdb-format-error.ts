import { LONGEST_BYTES } from '../../../shared/bytes.ts'

/**
 * Why serialised data was refused.
 * - `truncated`: it ends too early.
 * - `corrupt`: it contradicts itself or the format.
 * - `empty`: an aggregate without elements. Redis drops these when loading and refuses them in RESTORE.
 * - `unsupported`: valid, but of a type that this engine doesn't support.
 * - `too-long`: it holds a string that is longer than this engine can hold.
 */
export type RdbFault = 'truncated' | 'corrupt' | 'empty' | 'unsupported' | 'too-long'

/** Serialised data that cannot be read. Readers throw it instead of trusting any length or count found in the data. */
export class RdbFormatError extends Error {
  override readonly name = 'RdbFormatError'
  readonly fault: RdbFault

  constructor(fault: RdbFault, message: string) {
    super(message)
    this.fault = fault
  }
}

/** A file is complete, but its bytes are not the ones that were written. */
export class RdbChecksumError extends RdbFormatError {
  constructor(expected: bigint, given: bigint) {
    super('corrupt', `Wrong RDB checksum expected: (${given.toString(16)}) but got (${expected.toString(16)})`)
  }
}

/** Shorthand for the most common error. */
export function corrupt(message: string): RdbFormatError {
  return new RdbFormatError('corrupt', message)
}

/** `what` is the value in words, such as "an array". */
export function unsupported(what: string): RdbFormatError {
  return new RdbFormatError('unsupported', `${what} is not supported`)
}

export function tooLong(sizeBytes: number): RdbFormatError {
  return new RdbFormatError(
    'too-long',
    `a string of ${sizeBytes} bytes exceeds the ${LONGEST_BYTES} that this node can hold as one`,
  )
}
