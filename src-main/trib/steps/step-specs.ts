import type { Message } from '../../shared/message.ts'
import type { StepContext, StepSpec } from '../operation/operation-context.ts'
import type { Step, StepKind, StepOf } from '../plan/step.ts'
import { afterLoading } from './after-loading.ts'
import { copyFunctions } from './copy-functions.ts'
import { failover } from './failover.ts'
import { importCluster } from './import-cluster.ts'
import { importKeys } from './import-keys.ts'
import { importLive } from './import-live.ts'
import { agreed, forget, freshNodes, joined, meet, replicate, reset, setEpoch, shutdown } from './membership.ts'
import { moveSlots } from './move-slots.ts'
import { nodeTimeout } from './node-timeout.ts'
import { rejoin } from './rejoin.ts'
import { restart } from './restart.ts'
import { restoreKeys } from './restore-keys.ts'
import { settleKey } from './settle-key.ts'
import { addSlots, closeSlot, gatherSlotKeys, openSlot, setOwner, tellOwner } from './slot-ownership.ts'
import { synced } from './synced.ts'

const SPECS: { readonly [K in StepKind]: StepSpec<StepOf<K>> } = {
  'move-slots': moveSlots,
  'gather-keys': gatherSlotKeys,
  'settle-key': settleKey,
  'add-slots': addSlots,
  'set-owner': setOwner,
  'tell-owner': tellOwner,
  'open-slot': openSlot,
  'close-slot': closeSlot,
  'set-epoch': setEpoch,
  'fresh-nodes': freshNodes,
  meet,
  rejoin,
  joined,
  agreed,
  synced: afterLoading(synced),
  replicate: afterLoading(replicate),
  forget: afterLoading(forget),
  reset: afterLoading(reset),
  shutdown: afterLoading(shutdown),
  'copy-functions': copyFunctions,
  'node-timeout': nodeTimeout,
  'import-keys': importKeys,
  'import-live': importLive,
  'import-cluster': importCluster,
  'restore-keys': restoreKeys,
  failover,
  restart,
}

function specOf(step: Step): StepSpec<Step> {
  return SPECS[step.do] as unknown as StepSpec<Step>
}

/**
 * Performs a step. Performing it again changes nothing more.
 * @throws TribRefusal
 */
export function performStep(step: Step, context: StepContext): Promise<void> {
  return specOf(step).perform(step, context)
}

/** What is still missing although the step was performed; undefined if nothing is. */
export function lackOfStep(step: Step, context: StepContext): Promise<Message | undefined> {
  return specOf(step).lack?.(step, context) ?? Promise.resolve(undefined)
}

/**
 * Finishes what a step left half done, before it is undone together with its neighbours.
 * @returns false if nothing was half done
 * @throws TribRefusal
 */
export function settleStep(step: Step, context: StepContext): Promise<boolean> {
  return specOf(step).settle?.(step, context) ?? Promise.resolve(false)
}

/**
 * Undoes a step, as far as it was done.
 * @throws TribRefusal
 */
export function undoStep(step: Step, context: StepContext): Promise<void> {
  return specOf(step).undo(step, context)
}

/** Removes what a step has kept for resume and rollback, once neither is possible any more. */
export function endStep(step: Step): void {
  specOf(step).ended?.(step)
}
