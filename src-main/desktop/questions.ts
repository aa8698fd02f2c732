import type { ChangeUnderWay } from '../contract/session.ts'
import type { WorkUnderWay } from '../services/work-under-way.ts'
import type { DesktopWords } from './words.ts'

/** A question in a box of the system, with what each button means. */
export interface Question<Answer extends string> {
  readonly message: string
  readonly detail: string
  readonly choices: readonly { readonly label: string; readonly answer: Answer }[]
  /** Taken with Escape, and with Return too: nothing ends by mistake. */
  readonly safe: Answer
}

export type QuitAnswer = 'quit' | 'keep-running' | 'cancel'

/**
 * What to ask before the app ends. Without sandboxes and changes there is nothing to ask.
 * @param mayKeepRunning offers to go on without a window
 */
export function quitQuestion(
  { sandboxes, changes }: WorkUnderWay,
  words: DesktopWords,
  mayKeepRunning: boolean,
): Question<QuitAnswer> | undefined {
  if (sandboxes.length === 0 && changes.length === 0) return undefined
  const namesOf = (keepsData: boolean): string =>
    sandboxes
      .filter((sandbox) => sandbox.keepsData === keepsData)
      .map(({ name }) => name)
      .join(', ')
  const [kept, lost] = [namesOf(true), namesOf(false)]
  const lines = [
    ...interruptions(changes, words),
    ...(lost === '' ? [] : [words.stopsForGood(lost)]),
    ...(kept === '' ? [] : [words.stops(kept)]),
  ]
  return {
    message: words.quitQuestion,
    detail: lines.join('\n\n'),
    choices: [
      { label: words.quit, answer: 'quit' },
      ...(mayKeepRunning ? [{ label: words.keepRunning, answer: 'keep-running' } as const] : []),
      { label: words.cancel, answer: 'cancel' },
    ],
    safe: 'cancel',
  }
}

export type CloseAnswer = 'close' | 'cancel'

/** What to ask before a window closes in whose terminals clusters are being changed. */
export function closeQuestion(changes: readonly ChangeUnderWay[], words: DesktopWords): Question<CloseAnswer> {
  return {
    message: words.closeQuestion,
    detail: interruptions(changes, words).join('\n\n'),
    choices: [
      { label: words.close, answer: 'close' },
      { label: words.cancel, answer: 'cancel' },
    ],
    safe: 'cancel',
  }
}

function interruptions(changes: readonly ChangeUnderWay[], words: DesktopWords): string[] {
  return changes.map(({ cluster, kind, isBulk }) =>
    (isBulk === true ? words.stopsBulk : words.interrupts)(cluster, kind),
  )
}

export type ReloadAnswer = 'reload' | 'leave'

export function crashQuestion(words: DesktopWords): Question<ReloadAnswer> {
  return {
    message: words.crashed,
    detail: words.crashedDetail,
    choices: [
      { label: words.reload, answer: 'reload' },
      { label: words.cancel, answer: 'leave' },
    ],
    safe: 'leave',
  }
}

export function silenceQuestion(words: DesktopWords): Question<ReloadAnswer> {
  return {
    message: words.silent,
    detail: words.silentDetail,
    choices: [
      { label: words.reload, answer: 'reload' },
      { label: words.wait, answer: 'leave' },
    ],
    safe: 'leave',
  }
}
