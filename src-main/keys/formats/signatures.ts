import { isUtf8 } from 'node:buffer'
import type { Compression, Serialisation } from './format-data.ts'

export function compressionOf(bytes: Buffer): Compression | undefined {
  const start = bytes.toString('latin1', 0, 4)
  if (start.startsWith('\x1f\x8b\x08')) return 'gzip'
  return start === '\x28\xb5\x2f\xfd' ? 'zstd' : undefined
}

/** Nothing marks a bitmap, but little else is mostly zeros. Numbers in binary are, so short values don't count. */
export function mayBeBitmap(bytes: Buffer): boolean {
  if (bytes.length <= 8 || compressionOf(bytes) !== undefined || serialisationOf(bytes)?.isSure === true) return false
  const start = bytes.subarray(0, 64 * 1024)
  return 4 * start.reduce((count, byte) => count + Number(byte === 0), 0) >= 3 * start.length
}

/** What the first bytes suggest. Unless it is sure, other data may start so by chance. */
export function serialisationOf(
  bytes: Buffer,
): { readonly format: Serialisation; readonly isSure: boolean } | undefined {
  const start = bytes.toString('latin1', 0, 64)
  if (start.startsWith('\xac\xed\x00\x05')) return { format: 'java', isSure: true }
  if (/^HYLL[\0\x01]\0\0\0/.test(start)) return { format: 'hll', isSure: true }
  if (/^\x80[\x02-\x05]/.test(start)) return { format: 'pickle', isSure: bytes.at(-1) === 0x2e }
  if (/^(\xef\xbb\xbf)?[ \t\r\n]*[{[]/.test(start)) return { format: 'json', isSure: false }
  if (/^(a:\d+:\{|[OC]:\d+:")/.test(start)) return { format: 'php', isSure: true }
  if (/^(s:\d+:"|[idb]:[-+.\dE]+;$|N;$)/.test(start)) return { format: 'php', isSure: false }
  if (/^(\([dl]p\d+\n|[}\]]q[\x00\x01]|ccopy_reg\n)/.test(start)) return { format: 'pickle', isSure: false }
  return /^[\x80-\x9f\xdc-\xdf]/.test(start) && !isUtf8(bytes) ? { format: 'msgpack', isSure: false } : undefined
}
