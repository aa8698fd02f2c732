import type { TribEvent, Verified } from '../event.ts'
import { tribMessages } from '../messages/trib.ts'
import type { OperationPlan } from '../plan/operation-plan.ts'
import { staysAfterRollback } from '../plan/stays-after-rollback.ts'

/** The last line of a rollback. It says if something could not be undone, so that nobody looks for keys in the wrong place. */
export function rollbackEnd(operationId: string, { steps }: OperationPlan, verified?: Verified): TribEvent {
  if (steps.some(staysAfterRollback))
    return { kind: 'note', text: `*** Operation ${operationId} has ended. Not all of it could be undone: see above.` }
  return { kind: verified?.isComplete === false ? 'note' : 'ok', text: tribMessages.rolledBack(operationId) }
}
