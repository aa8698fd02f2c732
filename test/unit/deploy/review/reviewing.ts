import { isMissedIfAbsent } from '../../../../src-main/contract/review.ts'
import type { Review, ReviewCode } from '../../../../src-main/deploy/review/review-data.ts'
import { reviewFiles } from '../../../../src-main/deploy/review/review.ts'

/** The texts of a folder's files by their paths. */
export type Folder = Readonly<Record<string, string>>

export function reviewOf(folder: Folder): Review {
  return reviewFiles(
    Object.entries(folder).map(([path, text]) => ({ path, text })),
    { wouldBeOpened: isMissedIfAbsent },
  )
}

export function linesOf({ findings }: Pick<Review, 'findings'>): string[] {
  return findings.map(({ code, names, detail }) => [code, names.join(), detail].filter(Boolean).join(' '))
}

/** Each finding as its code, names and detail. */
export function found(folder: Folder): string[] {
  return linesOf(reviewOf(folder))
}

export function edited(folder: Folder, path: string, from: string | RegExp, to: string): Folder {
  const text = folder[path]!.replace(from, () => to)
  if (text === folder[path]) throw new Error(`${path} has no ${String(from)}`)
  return { ...folder, [path]: text }
}

/** For the edits of a folder that has this warning in any case, and a test of its own for it. */
export function foundBeside(code: ReviewCode): typeof found {
  return (folder) => linesOf({ findings: reviewOf(folder).findings.filter((finding) => finding.code !== code) })
}
