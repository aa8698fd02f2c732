import type { TerminalState } from '../../../src-main/contract/model.ts'

/** Progress of an operation from 0 to 1, measured in keys, or in slots if there are no keys to move. */
export function fractionDone({
  slotsDone,
  slotCount,
  keysDone,
  keyCount,
}: NonNullable<TerminalState['progress']>): number {
  const fraction = keyCount > 0 ? keysDone / keyCount : slotsDone / Math.max(1, slotCount)
  return Math.min(1, Math.max(0, fraction))
}

/** The command that sets the reply format at the prompt. */
export function modeLine(mode: TerminalState['mode']): string {
  return `:set format ${mode === 'standard' ? 'redis-cli' : mode}`
}

/** The command that sets the target at the prompt. */
export function targetLine(target: TerminalState['target']): string {
  return `:set target ${target}`
}
