import { gravestFailure } from '../mover/stopping.ts'
import type { MoveSlotsStep } from '../plan/step.ts'

/** If more sources fed one target at the same time, they would only wait for each other, and so would their clients. */
const SOURCES_PER_TARGET = 3

export interface NumberedMove {
  readonly index: number
  readonly step: MoveSlotsStep
}

/**
 * Runs moves at the same time if they don't get in each other's way. A source gives slots to one target at a time, because MIGRATE blocks
 * it. After the first failure no new move begins, and the failure is thrown once all running moves have ended.
 */
export async function runInLanes(
  moves: readonly NumberedMove[],
  run: (move: NumberedMove) => Promise<void>,
): Promise<void> {
  const waiting = [...moves]
  const running = new Map<NumberedMove, Promise<NumberedMove>>()
  const failures: unknown[] = []
  for (;;) {
    for (const next of failures.length === 0 ? startable(waiting, [...running.keys()]) : []) {
      waiting.splice(waiting.indexOf(next), 1)
      const attempt = run(next).catch((error: unknown) => void failures.push(error))
      running.set(
        next,
        attempt.then(() => next),
      )
    }
    if (running.size === 0) break
    running.delete(await Promise.race(running.values()))
  }
  if (failures.length > 0) throw gravestFailure(failures)
}

function startable(waiting: readonly NumberedMove[], running: readonly NumberedMove[]): NumberedMove[] {
  const active = [...running]
  const chosen: NumberedMove[] = []
  for (const move of waiting) {
    const { sourceId, targetId } = move.step
    const isSourceBusy = active.some(
      ({ step }) => step.sourceId === sourceId || step.targetId === sourceId || step.sourceId === targetId,
    )
    const isTargetBusy = active.filter(({ step }) => step.targetId === targetId).length >= SOURCES_PER_TARGET
    if (isSourceBusy || isTargetBusy) continue
    active.push(move)
    chosen.push(move)
  }
  return chosen
}
