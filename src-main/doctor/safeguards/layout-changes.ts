import type { Problem, RemedyStep } from '../finding.ts'
import { doctorMessages } from '../messages/doctor.ts'
import type { Rule } from '../rule.ts'
import { shortList } from '../rules/server/helpers/node-list.ts'

const LAYOUT_PLANS = new Set(['spread', 'replicate', 'rebalance'])
const LAYOUT_RULES = new Set(['failure-domain', 'no-replica', 'no-slots', 'slots-uneven', 'too-few-primaries'])
/** Caches live with the first two, and the third is the usual reason to move a replica. */
const NO_OBSTACLE = new Set(['restarts-empty', 'evictions', 'node-down'])

/** A better layout can wait, and its syncs and failovers can turn any other fault into a loss. */
export function afterOtherFaults(
  steps: RemedyStep[],
  own: Rule,
  found: readonly { readonly rule: Rule; readonly problem: Problem }[],
): RemedyStep[] {
  const planAt = LAYOUT_RULES.has(own.name) ? steps.findIndex(({ plan }) => plan && LAYOUT_PLANS.has(plan.kind)) : -1
  if (planAt < 0) return steps
  const faults = found
    .flatMap(({ rule, problem }) => (problem.severity === 'info' ? [] : [rule.name]))
    .filter((name) => !LAYOUT_RULES.has(name) && !NO_OBSTACLE.has(name))
  if (faults.length === 0) return steps
  return steps.toSpliced(planAt, 0, { text: doctorMessages.otherFaultsFirst(shortList(faults)), needsDecision: true })
}
