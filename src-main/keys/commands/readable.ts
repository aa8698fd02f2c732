import { commandText } from '../../client/commands/command-text.ts'
import { formatStandard } from '../../client/replies/reply-format.ts'
import type { RespValue } from '../../resp/reply-value.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { cutBytes } from '../sizes/cut-bytes.ts'
import { exactText, inQuotes } from '../../shared/quoting/exact-text.ts'
import { bytesFromText } from '../../shared/text.ts'

/* As redis-cli shows them, except that letters of any script stay letters, as in the list of keys. */

/** More characters than a command's text keeps, so that a cut word always ends in an ellipsis. */
const MAX_WORD_BYTES = 1000

export function readableCommand(args: readonly Bytes[]): string {
  return commandText(args, (arg) => {
    const word = cutBytes(arg, MAX_WORD_BYTES)
    return /[ "'\\]/.test(word) ? inQuotes(word) : exactText(word)
  })
}

export function readableReply(reply: RespValue): Bytes {
  return formatStandard(reply, '', (bytes) => bytesFromText(inQuotes(bytes)))
}
