import type { Bytes } from '../../shared/bytes.ts'
import { displayText } from '../../shared/quoting/display-text.ts'

const MOST_REASON_CHARS = 300

/** Whether the same command may succeed a moment later, or on another node. */
export function mayPass(error: Bytes): boolean {
  return /^(LOADING|BUSY|CLUSTERDOWN|TRYAGAIN|MASTERDOWN|MOVED|ASK|ERR max number of clients)\b/.test(error)
}

export function reasonOf(error: Bytes): string {
  return displayText(error, MOST_REASON_CHARS).text
}
