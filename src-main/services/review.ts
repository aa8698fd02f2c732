import { Refusal } from '../contract/errors.ts'
import { isMissedIfAbsent, MAX_REVIEWED, type ReviewAnswers } from '../contract/review.ts'
import type { CallTable } from './call-table.ts'
import { serviceMessages } from '../contract/service-messages.ts'

/** The review's code is loaded at the first call, because the app's start doesn't need a YAML library. */
export function reviewCalls(): CallTable<keyof ReviewAnswers> {
  return {
    'deploy.review': async ({ files, isFolder }) => {
      if (files.reduce((sum, { text }) => sum + text.length, 0) > MAX_REVIEWED.chars)
        throw new Refusal('BAD_REQUEST', serviceMessages.filesTooLarge)
      return (await import('../deploy/review/review.ts')).reviewFiles(files, {
        wouldBeOpened: isFolder === true ? isMissedIfAbsent : undefined,
      })
    },
  }
}
