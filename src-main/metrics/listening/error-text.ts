import type { Bytes } from '../../shared/bytes.ts'
import { displayText } from '../../shared/quoting/display-text.ts'

const MAX_REASON_CHARS = 300

export function reasonOf(error: Bytes): string {
  return displayText(error, MAX_REASON_CHARS).text
}
