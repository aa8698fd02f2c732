import type { OperationPlan } from './operation-plan.ts'
import type { Step } from './step.ts'

/**
 * Whether the effect of a step is still there after a rollback. Copied and restored keys stay, because clients may have changed them. So
 * do moved keys if the plan has no list of them, because they can't be told from others. And when the user has decided which value of a key
 * stays, that holds. Nodes that have found each other again stay joined.
 */
export function staysAfterRollback(step: Step): boolean {
  return (
    step.do === 'rejoin' ||
    step.do === 'settle-key' ||
    step.do === 'restore-keys' ||
    (step.do === 'import-cluster' && !step.isLive) ||
    (step.do === 'import-keys' && (step.copy || step.movedKeysPath === undefined))
  )
}

/** Whether an operation can be rolled back even when it is done. A live import keeps what that needs, because the old servers still have their keys. */
export function canBeUndoneLater({ steps }: OperationPlan): boolean {
  return steps.some((step) => step.do === 'import-live' || (step.do === 'import-cluster' && step.isLive))
}
