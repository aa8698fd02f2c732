import type { LessonStep } from './lessons/steps.ts'
import type { Scene } from './trial-scene.ts'
import {
  expiredSteps,
  failoverSteps,
  lagSteps,
  overflowSteps,
  passwordSteps,
  quorumSteps,
  readOnlySteps,
  staleSteps,
  type TrialStep,
} from './trial-steps.ts'

export type AnyStep = TrialStep | LessonStep

/** Things to try with replicas and sentinels. */
export const TRIALS = ['readOnly', 'lag', 'overflow', 'stale', 'password', 'expired', 'failover', 'quorum'] as const
export type TrialId = (typeof TRIALS)[number]

const NEED_SENTINELS: ReadonlySet<TrialId> = new Set(['failover', 'quorum'])

const STEPS: Readonly<Record<TrialId, (scene: Scene) => readonly TrialStep[]>> = {
  readOnly: readOnlySteps,
  lag: lagSteps,
  overflow: overflowSteps,
  stale: staleSteps,
  password: passwordSteps,
  expired: expiredSteps,
  failover: failoverSteps,
  quorum: quorumSteps,
}

/** What can be tried with these servers. */
export function trialsFor(scene: Scene | undefined): readonly TrialId[] {
  if (scene === undefined) return []
  return TRIALS.filter((id) => !NEED_SENTINELS.has(id) || (scene.group?.sentinels.length ?? 0) > 1)
}

export function stepsOf(id: TrialId, scene: Scene): readonly TrialStep[] {
  return STEPS[id](scene)
}
