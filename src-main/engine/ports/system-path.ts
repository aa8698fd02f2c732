import type { Bytes } from '../../shared/bytes.ts'
import { textFromBytes } from '../../shared/text.ts'

/** Converts a path from a node's configuration for system calls: bytes in any encoding, but text on Windows. */
export function systemPath(path: Bytes): string | Buffer {
  return process.platform === 'win32' ? textFromBytes(path) : Buffer.from(path, 'latin1')
}
