import * as v from 'valibot'
import type { Review } from '../deploy/review/review-data.ts'

/* Reviewing the files of a deployment. */

/** Other files of a folder are not read. */
export const REVIEWED_NAMES = /(\.(ya?ml|conf|sh)|(^|\/)\.env)$/i
export const MOST_REVIEWED = { files: 1000, chars: 4_000_000 } as const

const text = (mostChars: number) => v.pipe(v.string(), v.maxLength(mostChars))

export const reviewSchemas = {
  'deploy.review': v.object({ files: v.pipe(v.array(v.object({ path: text(4096), text: text(MOST_REVIEWED.chars) })), v.maxLength(MOST_REVIEWED.files)) }),
} as const

export interface ReviewAnswers {
  'deploy.review': Review
}
