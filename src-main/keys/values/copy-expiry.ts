import { WRITE_TOLERANCE_MS } from '../bulk/key-writer.ts'
import type { KeyHead } from './value-data.ts'

/** Whether a copy expires later than its original. A TTL counts from when the node runs the write, which may have waited there. */
export function outlives(
  { ttlMs: copyTtlMs = -1 }: KeyHead,
  { ttlMs, askedAtMs }: { readonly ttlMs: number; readonly askedAtMs: number },
): boolean {
  return ttlMs !== -1 && performance.now() + copyTtlMs > askedAtMs + ttlMs + WRITE_TOLERANCE_MS
}
