import type { Bytes } from '../../shared/bytes.ts'
import { ReplyError } from '../reply-error.ts'

/**
 * Checks that CLIENT LIST can show a value without breaking its line: only printable ASCII without spaces.
 * @param what what the value is, for the error: "Client names", or an attribute such as "lib-name".
 * @throws ReplyError if it can't (validateClientAttr).
 */
export function checkClientName(value: Bytes, what: string): void {
  if (/[^!-~]/.test(value)) throw new ReplyError(`ERR ${what} cannot contain spaces, newlines or special characters.`)
}
