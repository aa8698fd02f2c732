import { hasCode } from '../../shared/message.ts'
import type { SlotMove } from '../plan/plan-primary.ts'
import { rangesOf } from '../../shared/slots.ts'
import { moveMessages } from '../messages/move.ts'
import { tribMessages } from '../messages/trib.ts'
import { TribRefusal } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'

/** After a stop, keys of open slots go on for this long, without the throttle. The rest of two seconds is for handing the slots over. */
const GRACE_MS = 800
const SAFE_POINTS = [moveMessages.stoppedSafely, tribMessages.stoppedBetweenSteps]

const stops = new WeakMap<AbortSignal, { atMs: number }>()

/** Whether the operation was stopped so long ago that no more keys may be sent. The time counts from the stop, or from the first call. */
export function isGraceOver(signal: AbortSignal | undefined): boolean {
  if (signal === undefined) return false
  const known = stops.get(signal)
  if (known !== undefined) return performance.now() - known.atMs > GRACE_MS
  const stop = { atMs: signal.aborted ? performance.now() : Infinity }
  signal.addEventListener('abort', () => (stop.atMs = performance.now()), { once: true })
  stops.set(signal, stop)
  return false
}

export function stoppedAtSafePoint(): TribRefusal {
  return new TribRefusal('CANCELLED', [moveMessages.stoppedSafely])
}

export function isStop(error: unknown): error is TribRefusal {
  return error instanceof TribRefusal && error.code === 'CANCELLED'
}

/** How a move that was stopped has ended, by what its nodes say now. @throws ConnectFailure */
export async function stoppedMove({ slots }: SlotMove, source: TribNode, target: TribNode): Promise<TribRefusal> {
  const [atSource, atTarget] = await Promise.all([source.view(), target.view()])
  const opened = new Set([...atSource.myself.migrating, ...atTarget.myself.importing].map(({ slot }) => slot))
  const open = slots.filter((slot) => opened.has(slot)).sort((a, b) => a - b)
  if (open.length === 0) return stoppedAtSafePoint()
  const ranges = rangesOf(open)
    .map(([first, last]) => (first === last ? first : `${first}-${last}`))
    .join(',')
  return new TribRefusal('CANCELLED', [
    moveMessages.stoppedWithOpenSlots(open.length, source.name, target.name, ranges),
  ])
}

/** The one to report when moves that ran side by side have all ended early. A safe point of one says nothing about the others. */
export function gravestFailure(failures: readonly unknown[]): unknown {
  const grave = failures.filter(
    (failure) => !(isStop(failure) && SAFE_POINTS.some((entry) => hasCode(failure.text, entry))),
  )
  if (grave.length > 1 && grave.every(isStop))
    return new TribRefusal(
      'CANCELLED',
      grave.flatMap(({ parts }) => parts),
    )
  const loss = grave.find((failure) => failure instanceof TribRefusal && failure.code === 'KEYS_MISSING')
  return loss ?? grave.find((failure) => !isStop(failure)) ?? grave[0] ?? failures[0]
}
