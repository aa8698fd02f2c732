import { readFileSync } from 'node:fs'
import type { Bytes } from '../shared/bytes.ts'
import { textFromBytes, textFromRawBytes } from '../shared/text.ts'

const OWN_WORDS = 2

/**
 * The arguments after `slotscope`. Node decodes arguments as UTF-8 and loses all other bytes, but a key may contain them. On Linux
 * the original bytes are still in /proc. If the launcher started another Node, only the launcher's own arguments are intact.
 */
export function givenArguments(): string[] {
  const read = process.argv.slice(OWN_WORDS)
  if (process.platform !== 'linux' || !read.some((word) => word.includes('\ufffd'))) return read
  const isWhole = (raw: readonly Bytes[]): boolean =>
    !raw.every(isUtf8) && raw.every((word, at) => textFromBytes(word) === read[at])
  const whole = ['self', String(process.ppid)].map((name) => lastArguments(name, read.length)).find(isWhole)
  return whole?.map(textFromRawBytes) ?? read
}

function lastArguments(processName: string, count: number): Bytes[] {
  try {
    return readFileSync(`/proc/${processName}/cmdline`, 'latin1').split('\0').slice(0, -1).slice(-count)
  } catch {
    // The parent has ended or belongs to another user, so what Node decoded must do.
    return []
  }
}

function isUtf8(bytes: Bytes): boolean {
  return Buffer.from(textFromBytes(bytes), 'utf8').latin1Slice() === bytes
}
