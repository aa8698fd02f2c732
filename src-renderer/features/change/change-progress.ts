import type { ChangeInfo } from '../../../src-main/contract/trib.ts'

export function isUnderWay({ status }: Pick<ChangeInfo, 'status'>): boolean {
  return status === 'running' || status === 'stopping'
}

/** How much of a change is done, from 0 to 1. */
export function shareDone({
  moving,
  stepsDone,
  stepCount,
}: Pick<ChangeInfo, 'moving' | 'stepsDone' | 'stepCount'>): number {
  const [done, all] =
    moving === undefined || moving.slotCount + moving.keyCount === 0
      ? [stepsDone, stepCount]
      : moving.keyCount > 0
        ? [moving.keysDone, moving.keyCount]
        : [moving.slotsDone, moving.slotCount]
  return all === 0 ? 0 : Math.min(1, done / all)
}

/** Slots that move as a whole can't be slowed down. */
export function canSlow(change: Pick<ChangeInfo, 'status' | 'moving' | 'migration'>): boolean {
  return change.status === 'running' && change.migration === undefined && (change.moving?.keyCount ?? 0) > 0
}

const FACTOR = 4
/** From here on a limit limits nothing. */
const NO_LIMIT_FROM = 100_000

/** The next limit in keys per second, rounded to what people read easily. @returns null for none */
export function nextPace(
  { mostKeysPerSecond, moving }: Pick<ChangeInfo, 'mostKeysPerSecond' | 'moving'>,
  direction: 'slower' | 'faster',
): number | null {
  if (direction === 'slower')
    return Math.max(1, easy((mostKeysPerSecond ?? Math.max(moving?.keysPerSecond ?? 0, FACTOR)) / FACTOR))
  const next = easy((mostKeysPerSecond ?? NO_LIMIT_FROM) * FACTOR)
  return next >= NO_LIMIT_FROM ? null : next
}

function easy(count: number): number {
  const unit = 10 ** Math.max(0, Math.floor(Math.log10(Math.max(1, count))) - 1)
  return Math.round(count / unit) * unit
}
