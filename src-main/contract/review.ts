import * as v from 'valibot'
import type { Review } from '../deploy/review/review-data.ts'

/* Reviewing the files of a deployment. */

export const MAX_REVIEWED = { files: 1000, chars: 4_000_000, depth: 6 } as const

/** Folders of other people's code. */
export const UNREVIEWED_FOLDER = /^(node_modules|\.git|\.github|vendor|\.?venv)$/
const REVIEWED_NAME = new RegExp(
  [
    /\.(ya?ml|conf(ig)?|cfg|cnf|acl|(ba)?sh|bat|cmd|ps1|env|tmpl|template|tpl|service|target|dockerfile)$/,
    /\.conf\.\w+$|^\.env\.|^(docker|container)file([.-]|$)|^(make|proc)file$|nodes[^.]*\.txt$/,
    /^[\w-]*(entrypoint|start|run|init)[\w-]*$/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'i',
)

/** Whether a file of a folder is read, by its path in that folder. */
export function isReviewed(path: string): boolean {
  const folders = path.split('/')
  return (
    REVIEWED_NAME.test(folders.pop()!) &&
    folders.length <= MAX_REVIEWED.depth &&
    !folders.some((folder) => UNREVIEWED_FOLDER.test(folder))
  )
}

/** Whether the review may say that this file doesn't exist. A name without an ending may be that of a folder with other files. */
export function isMissedIfAbsent(path: string): boolean {
  return isReviewed(path) && /\.[^/]+$/.test(path)
}

const text = (mostChars: number) => v.pipe(v.string(), v.maxLength(mostChars))

export const reviewSchemas = {
  'deploy.review': v.object({
    files: v.pipe(
      v.array(v.object({ path: text(4096), text: text(MAX_REVIEWED.chars) })),
      v.maxLength(MAX_REVIEWED.files),
    ),
    /** These are all files of a folder that are reviewed, so one that is not among them doesn't exist. */
    isFolder: v.optional(v.boolean()),
  }),
} as const

export interface ReviewAnswers {
  'deploy.review': Review
}
