import { dialog } from 'electron'
import type { BrowserWindow } from 'electron'
import type { Question } from './questions.ts'

/** Puts a question to the user, before the window if there is one. */
export async function ask<Answer extends string>(
  { message, detail, choices, safe }: Question<Answer>,
  window?: BrowserWindow,
): Promise<Answer> {
  const safeId = choices.findIndex(({ answer }) => answer === safe)
  const box = {
    type: 'question' as const,
    message,
    detail,
    buttons: choices.map(({ label }) => label),
    defaultId: safeId,
    cancelId: safeId,
    noLink: true,
  }
  const { response } = await (window === undefined || window.isDestroyed()
    ? dialog.showMessageBox(box)
    : dialog.showMessageBox(window, box))
  return choices[response]?.answer ?? safe
}
