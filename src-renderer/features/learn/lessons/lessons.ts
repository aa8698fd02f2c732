import type { ConnectionInfo, SandboxInfo, Topology } from '../../../../src-main/contract/model.ts'
import { byHandSteps, canBuild } from './by-hand.ts'
import { failoverSteps } from './failover.ts'
import { growthSteps } from './growth.ts'
import { migrationSteps } from './migration.ts'
import { repairSteps } from './repair.ts'
import { redirectSteps, tagSteps } from './routing.ts'
import { type ClusterScene, clusterSceneIn, isWhole, servingPrimaries } from './scene.ts'
import type { LessonStep } from './steps.ts'

/** The trials for clusters. Each leads to the next. */
export const LESSONS = ['redirects', 'tags', 'migration', 'election', 'growth', 'repair', 'byHand'] as const
export type LessonId = (typeof LESSONS)[number]

/** Where a lesson is to take place. */
export interface LessonPlace {
  readonly topology: Topology
  readonly connection: Pick<ConnectionInfo, 'readOnly' | 'environment'>
  readonly sandbox: SandboxInfo | undefined
  readonly isChanging: boolean
  /** One of `slotsToDrop` that holds no keys. */
  readonly emptySlot?: number | undefined
}

/** Why a lesson can't take place there. */
export type Obstacle = 'notSandbox' | 'notEmpty' | 'notWhole' | 'noReplica' | 'changing'

/** With fewer, those that are left are no majority. */
const PRIMARIES_FOR_ELECTION = 3

const STEPS: Readonly<Record<Exclude<LessonId, 'byHand'>, (scene: ClusterScene, place: LessonPlace) => LessonStep[]>> =
  {
    redirects: (scene, place) => redirectSteps(scene, mayWrite(place)),
    tags: tagSteps,
    migration: migrationSteps,
    election: failoverSteps,
    growth: growthSteps,
    repair: (scene, { emptySlot }) => repairSteps(scene, emptySlot),
  }

export function isLesson(id: string): id is LessonId {
  return LESSONS.some((lesson) => lesson === id)
}

export function lessonAfter(id: LessonId): LessonId | undefined {
  return LESSONS[LESSONS.indexOf(id) + 1]
}

export function mayWrite({ sandbox, connection }: Pick<LessonPlace, 'sandbox' | 'connection'>): boolean {
  return sandbox !== undefined && !connection.readOnly && connection.environment !== 'production'
}

export function needsSandbox(id: LessonId): boolean {
  return id !== 'redirects' && id !== 'tags'
}

/** The steps of a lesson in this place, or why there are none. */
export function lessonAt(id: LessonId, place: LessonPlace): readonly LessonStep[] | Obstacle {
  const { topology, sandbox } = place
  if (id === 'byHand')
    return sandbox !== undefined && mayWrite(place) && canBuild(sandbox, topology)
      ? byHandSteps(sandbox.nodes)
      : 'notEmpty'
  if (topology.kind !== 'cluster' || (needsSandbox(id) && !mayWrite(place))) return 'notSandbox'
  if (place.isChanging) return 'changing'
  const scene = clusterSceneIn(topology)
  if (
    scene === undefined ||
    !isWhole(topology) ||
    (needsSandbox(id) && topology.nodes.some(({ health }) => health !== 'ok' && health !== 'unknown'))
  )
    return 'notWhole'
  if (id === 'election' && (scene.replica === undefined || servingPrimaries(topology).length < PRIMARIES_FOR_ELECTION))
    return 'noReplica'
  return STEPS[id](scene, place).map((step) => ({ ...step, names: { ...scene.names, ...step.names } }))
}
