import type { Bytes } from '../../shared/bytes.ts'
import { displayText } from '../../shared/quoting/display-text.ts'

const MOST_REASON_CHARS = 300

export function reasonOf(error: Bytes): string {
  return displayText(error, MOST_REASON_CHARS).text
}
