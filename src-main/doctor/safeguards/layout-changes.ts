import type { Problem, RemedyStep } from '../finding.ts'
import { doctorMessages } from '../messages/doctor.ts'
import type { Rule } from '../rule.ts'
import { shortList } from '../rules/server/helpers/node-list.ts'
import { allowsElection } from './step-effects.ts'

const LAYOUT_PLANS = new Set(['spread', 'replicate', 'rebalance'])
const LAYOUT_RULES = new Set(['failure-domain', 'no-replica', 'no-slots', 'slots-uneven', 'too-few-primaries'])
/** Caches live with the first two, and the third is the usual reason to move a replica. */
const NO_OBSTACLE = new Set(['restarts-empty', 'evictions', 'node-down'])

interface Found {
  readonly rule: Rule
  readonly problem: Problem
}

/** A better layout can wait, as can one more candidate for elections. Their syncs and failovers can turn any other fault into a loss. */
export function afterOtherFaults(steps: RemedyStep[], own: Found, found: readonly Found[]): RemedyStep[] {
  if (own.rule.name === 'replica-not-promotable') {
    const atSameNodes = found.filter(
      (other) => other.rule !== own.rule && other.problem.nodes.some((node) => own.problem.nodes.includes(node)),
    )
    return heldFrom(steps.findIndex(allowsElection), steps, atSameNodes)
  }
  if (!LAYOUT_RULES.has(own.rule.name)) return steps
  return heldFrom(
    steps.findIndex(({ plan }) => plan && LAYOUT_PLANS.has(plan.kind)),
    steps,
    found,
  )
}

function heldFrom(at: number, steps: RemedyStep[], found: readonly Found[]): RemedyStep[] {
  if (at < 0) return steps
  const faults = found
    .flatMap(({ rule, problem }) => (problem.severity === 'info' ? [] : [rule.name]))
    .filter((name) => !LAYOUT_RULES.has(name) && !NO_OBSTACLE.has(name))
  if (faults.length === 0) return steps
  return steps.toSpliced(at, 0, { text: doctorMessages.otherFaultsFirst(shortList(faults)), needsDecision: true })
}
