import { MAX_EDITED_BYTES } from '../../shared/value-limits.ts'
import { valueMessages } from '../messages/value.ts'

/** A longer value is never read at once, so it is not decoded either. */
export const WHOLE_BYTES = MAX_EDITED_BYTES
/** The most that decompressing or decoding may produce. */
export const DECODED_BYTES = 16 * 1024 * 1024
export const DEEPEST_LEVEL = 100
/** Escapes take four characters a byte. */
export const EDITED_EXACT_BYTES = 1024 * 1024
/** So much comes ready for editing with the first part. More is sent when it is asked for. */
export const EDITED = { bytes: 32 * 1024, lines: 3000 } as const
/** Escapes and hex take four characters a byte, so their parts are shorter. */
export const PART_BYTES = { text: 128 * 1024, exact: 32 * 1024, hex: 32 * 1024, bits: 16 * 1024 } as const

export const TOO_DEEP = valueMessages.tooDeep(DEEPEST_LEVEL)
export const TOO_LARGE = valueMessages.needsTooMuchMemory(DECODED_BYTES / 1024 / 1024)
