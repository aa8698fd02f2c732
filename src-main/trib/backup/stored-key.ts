import type { Bytes } from '../../shared/bytes.ts'
import { backupMessages } from '../messages/backup.ts'
import { LATEST_END_MS } from '../mover/far-expiries.ts'
import { TribRefusal } from '../refusal.ts'
import { keyText } from '../transcript/key-text.ts'

/** In base64 it must fit into one string, and V8's end at 536 million characters. */
const MAX_DUMP_BYTES = 400_000_000

/** A key as a backup stores it. */
export interface StoredKey {
  readonly key: Bytes
  /** The reply to DUMP. */
  readonly dump: Bytes
  /** Milliseconds it had to live when it was read; 0 for no expiry. */
  readonly ttlMs: number
  /** When it expires, in Unix milliseconds by the clock of the machine that made the backup. Older backups lack it. */
  readonly endsAtMs?: number | undefined
}

/** As RESTORE takes it, to which 0 means no expiry. So a key that expires this very moment gets a millisecond. */
export function leftMsOf({ ttlMs, endsAtMs }: StoredKey, renewsTtl = false): number {
  const leftMs = endsAtMs === undefined || renewsTtl ? ttlMs : Math.max(1, endsAtMs - Date.now())
  return Math.min(leftMs, LATEST_END_MS - Date.now())
}

export interface KeyBatch {
  readonly database: number
  readonly keys: readonly StoredKey[]
}

/**
 * One JSON line: [key, milliseconds to live or 0, DUMP, expiry time], with key and DUMP in base64. Releases that know only the first three
 * fields can read it too.
 * @throws TribRefusal BIG_KEYS
 */
export function storedLine({ key, dump, ttlMs, endsAtMs }: StoredKey): string {
  if (key.length + dump.length > MAX_DUMP_BYTES)
    throw new TribRefusal('BIG_KEYS', [
      backupMessages.keyTooLarge(keyText(key), Math.round(dump.length / 1e6), MAX_DUMP_BYTES / 1e6),
    ])
  return JSON.stringify([base64(key), ttlMs, base64(dump), ...(endsAtMs === undefined ? [] : [endsAtMs])])
}

/** Undefined if the line isn't part of a backup or was cut short. */
export function readStoredLine(line: string): StoredKey | undefined {
  const fields = parsed(line)
  if (!Array.isArray(fields)) return undefined
  const [key, ttlMs, dump, endsAtMs] = fields as unknown[]
  if (typeof key !== 'string' || typeof ttlMs !== 'number' || typeof dump !== 'string') return undefined
  return {
    key: bytesOf(key),
    ttlMs,
    dump: bytesOf(dump),
    endsAtMs: typeof endsAtMs === 'number' ? endsAtMs : undefined,
  }
}

function parsed(line: string): unknown {
  try {
    return JSON.parse(line)
  } catch {
    return undefined
  }
}

const base64 = (bytes: Bytes): string => Buffer.from(bytes, 'latin1').toString('base64')
const bytesOf = (text: string): Bytes => Buffer.from(text, 'base64').toString('latin1')
