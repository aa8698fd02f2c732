import type { NodeAccess } from '../../client/target.ts'
import { importMessages } from '../messages/import.ts'
import type { OperationPlan } from '../plan/operation-plan.ts'
import { TribRefusal } from '../refusal.ts'

type Ways = Pick<OperationPlan, 'sourceWay'> &
  Pick<NodeAccess, 'path'> & { readonly sourceAccess?: NodeAccess | undefined }

/** A source shares the cluster's guard, unless its own connection is read-only. */
export function isSourceReadOnly({ sourceAccess, path }: Ways): boolean {
  const guard = sourceAccess?.path?.guard
  return guard?.isOn === true && guard !== path?.guard
}

/** @throws TribRefusal */
export function refuseReadOnlySource(ways: Ways): void {
  if (isSourceReadOnly(ways)) throw new TribRefusal('BAD_ARGUMENT', [importMessages.readOnlySource])
}

/**
 * An address such as 127.0.0.1:6379 is another server's by another route, and an import deletes keys at its source or locks it. So it only
 * runs, goes on and is rolled back by the route that it was planned with.
 * @throws TribRefusal
 */
export function checkSourceWay(plan: OperationPlan, ways: Ways): void {
  const [planned, given] = [plan.sourceWay, ways.sourceWay]
  if (plan.kind === 'import' && plan.steps.some((step) => step.do !== 'import-cluster' || step.isLive))
    refuseReadOnlySource(ways)
  if (plan.kind !== 'import' || (planned?.options === given?.options && planned?.digest === given?.digest)) return
  throw new TribRefusal('BAD_ARGUMENT', [
    planned === undefined
      ? importMessages.directSource(given!.options)
      : planned.options === given?.options
        ? importMessages.changedSourceWay(planned.options)
        : importMessages.otherSourceWay(planned.options),
  ])
}
