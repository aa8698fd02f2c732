import { isLesson, type LessonId } from './lessons/lessons.ts'
import type { LessonStepId } from './lessons/steps.ts'
import type { StepNames } from './trial-step.ts'
import type { AnyStep, TrialId } from './trials.ts'
import type { Messages } from '../../i18n/en.ts'

type Told = (names: StepNames) => string

export function trialWords(
  id: TrialId | LessonId,
  { trials, lessons }: Messages,
): { readonly title: string; readonly end: string } {
  return isLesson(id) ? lessons.names[id] : trials.names[id]
}

/** What to do in a step, and for afterwards what happened and why. */
export function stepWords(
  { id, names }: AnyStep,
  messages: Messages,
): { readonly task: string; readonly why?: string | undefined } {
  if (!isOfLesson(id, messages)) return { task: messages.trials.steps[id] }
  const { task, why }: { readonly task: Told; readonly why?: Told } = messages.lessons.steps[id]
  const all = { node: '', other: '', slot: '', ...names }
  return { task: task(all), why: why?.(all) }
}

function isOfLesson(id: string, { lessons }: Messages): id is LessonStepId {
  return id in lessons.steps
}
