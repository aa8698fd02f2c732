import { stepWords } from '../../features/learn/trial-words.ts'
import { isLesson, lessonAfter, LESSONS } from '../../features/learn/lessons/lessons.ts'
import type { App } from '../app-state.svelte.ts'
import type { PaletteCommand } from './palette-command.ts'
import { doStep, isBarred } from '../../features/learn/trial-actions.ts'
import { openTrial } from '../../features/learn/trial-start.ts'

const SEARCH_WORDS = ['lesson', 'learn', 'tutorial', '课程', '教程', '学习', '入门']

export function lessonCommands(app: App): PaletteCommand[] {
  const { command, names } = app.messages.lessons
  if (app.sandboxes.starting) return []
  return LESSONS.map((id) => ({
    name: command(names[id].title),
    icon: 'play',
    words: SEARCH_WORDS,
    isAside: true,
    run: () => void openTrial(id, app),
  }))
}

/** Goes on with the trial in sight. From the terminal, this is the shortest way by keyboard. */
export function stepCommands(app: App): PaletteCommand[] {
  const { current, step } = app.trials
  const text = app.messages.lessons
  if (current === undefined || app.selection.current.kind !== 'trial' || isBarred(app)) return []
  if (step === undefined) {
    const next = isLesson(current.id) ? lessonAfter(current.id) : undefined
    return next === undefined
      ? []
      : [{ name: text.next(text.names[next].title), icon: 'arrow', run: () => void openTrial(next, app) }]
  }
  if (step.command === undefined && step.action === undefined) return []
  return [{ name: text.stepCommand(stepWords(step, app.messages).task), icon: 'arrow', run: () => void doStep(app) }]
}
