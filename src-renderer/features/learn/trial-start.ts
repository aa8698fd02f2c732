import { isLesson, lessonAt, type LessonId, type LessonPlace } from './lessons/lessons.ts'
import { slotsToDrop } from './lessons/repair.ts'
import { clusterSceneIn } from './lessons/scene.ts'
import { sceneIn } from './trial-scene.ts'
import { stepsOf, type TrialId } from './trials.ts'
import type { App } from '../../app/app-state.svelte.ts'
import { showTrial, sightOf } from './trial-actions.ts'
import type { Trial } from './trials.svelte.ts'
import { startSandbox } from '../sandbox/sandbox-actions.ts'

/* Finds the nodes for a trial or a lesson, and starts it there. */

/** Returns to it if it is under way, and starts it otherwise. */
export async function openTrial(id: Trial['id'], app: App): Promise<void> {
  if (app.trials.of(app.connections.selectedId)?.id === id && app.trials.step !== undefined) showTrial(app)
  else await startTrial(id, app)
}

export async function startTrial(id: Trial['id'], app: App): Promise<void> {
  if (!isLesson(id)) return startWithReplicas(id, app)
  if (app.connections.selected === undefined) return startInNewSandbox(id, app)
  return startLesson(id, app)
}

function startWithReplicas(id: TrialId, app: App): void {
  const {
    topology,
    connections: { selected },
  } = app
  const scene = topology && selected && sceneIn(topology, selected)
  if (selected !== undefined && scene !== undefined)
    begin({ id, connectionId: selected.connectionId, steps: stepsOf(id, scene) }, app)
}

/** Where the selected cluster won't do, it says why and offers a sandbox. */
async function startLesson(id: LessonId, app: App): Promise<void> {
  const {
    topology,
    connections: { selected: connection },
  } = app
  if (topology === undefined || connection === undefined)
    return offerSandbox(id, app.messages.lessons.obstacles.notWhole, app)
  const { connectionId } = connection
  const place: LessonPlace = {
    topology,
    connection,
    sandbox: app.sandboxes.ofConnection(connectionId),
    isChanging: app.changes.runningAt(connectionId) !== undefined,
  }
  const emptySlot =
    id === 'repair' && place.sandbox !== undefined ? await findEmptySlot(place, connectionId, app) : undefined
  const steps = lessonAt(id, { ...place, emptySlot })
  if (typeof steps === 'string') offerSandbox(id, app.messages.lessons.obstacles[steps], app)
  else begin({ id, connectionId, steps }, app)
}

function offerSandbox(id: LessonId, lead: string, app: App): void {
  const { names, startSandbox } = app.messages.lessons
  app.layout.confirm({
    title: names[id].title,
    lead,
    action: startSandbox,
    isHarmless: true,
    run: () => void startInNewSandbox(id, app),
  })
}

async function startInNewSandbox(id: LessonId, app: App): Promise<void> {
  if (!(await startSandbox(app, id === 'byHand' ? { mode: 'empty' } : {}))) return
  // Otherwise the start dialog would open with the lesson's options.
  app.sandboxes.wanted = {}
  await startLesson(id, app)
}

/** A slot whose keys can't be counted does not pass as empty. */
async function findEmptySlot(
  { topology }: LessonPlace,
  connectionId: string,
  { bridge }: App,
): Promise<number | undefined> {
  const scene = clusterSceneIn(topology)
  for (const slot of scene === undefined ? [] : slotsToDrop(scene)) {
    const found = await bridge.call('slots.keys', { connectionId, slot, limit: 1 })
    const atOwner = found.ok ? found.value.places[0] : undefined
    if (atOwner?.count === 0 && atOwner.failure === undefined) return slot
  }
  return undefined
}

function begin(trial: Trial, app: App): void {
  const sight = sightOf(trial.connectionId, app)
  if (sight === undefined) return
  app.trials.start(trial, sight)
  showTrial(app)
}
