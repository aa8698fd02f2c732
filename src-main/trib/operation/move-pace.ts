/**
 * How slots move, which decides how fast: `copied` and handed over slot by slot; `migrated` by MIGRATE, if the server's scripts can't open
 * slots (such a server may also wait for its replicas at each slot); or `atomic`, as a whole. Our own nodes copy at a pace of their own.
 */
export type MovePace = 'copied' | 'copied-by-ours' | 'migrated' | 'atomic'

/** What has to be moved. */
export interface Load {
  readonly slotCount: number
  readonly keyCount: number
  readonly sizeBytes: number
}

/**
 * Fitted to runs with up to 300,000 keys on a quiet machine with two cores (they are in test/unit/trib/operation/move-pace.test.ts). Timing
 * sample commands at the source would say little: DUMP takes Valkey 9 fifteen times as long as Redis 7, and yet Valkey 9 moves keys faster.
 */
const PACES: Readonly<
  Record<
    MovePace,
    { readonly startMs: number; readonly slotMs: number; readonly keyMs: number; readonly byteMs: number }
  >
> = {
  copied: { startMs: 50, slotMs: 0.25, keyMs: 0.001, byteMs: 0.00002 },
  'copied-by-ours': { startMs: 50, slotMs: 1.1, keyMs: 0.0008, byteMs: 0.000039 },
  migrated: { startMs: 50, slotMs: 1.15, keyMs: 0.0134, byteMs: 0.0000125 },
  atomic: { startMs: 115, slotMs: 0.03, keyMs: 0.0014, byteMs: 0.000008 },
}

/** How many milliseconds a move will take. */
export function moveMs({ slotCount, keyCount, sizeBytes }: Load, way: MovePace): number {
  const { startMs, slotMs, keyMs, byteMs } = PACES[way]
  return Math.round(startMs + slotCount * slotMs + keyCount * keyMs + sizeBytes * byteMs)
}
