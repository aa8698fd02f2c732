import { createHash } from 'node:crypto'

/* Text that only the running system will know stands in a value as a marker, so that it is carried into every setting that is made of it. */

/** The marker for a value. Two markers with the same label stand for the same text. */
export function unknown(label: string): string {
  return `⟦${/^§?\w{0,80}$/.test(label) ? label : createHash('sha256').update(label).digest('hex').slice(0, 12)}⟧`
}

/** The same unknown text, known not to be empty: a secret, or a variable that is demanded with `?`. */
export function filled(text: string): string {
  return text.replace(/!?⟧/, '!⟧')
}

/** Whether a text has any character; undefined if that is not known. */
export function isFilled(text: string): boolean | undefined {
  return text.replace(/⟦[^⟧!]*⟧/g, '') !== '' || (text === '' ? false : undefined)
}

export function isUnknown(text: string): boolean {
  return /[⟦⟧]/.test(text)
}

/** The marker for a variable that the user sets. It has no `$`, which a shell would expand again. */
export function unsetVariable(name: string): string {
  return unknown(`§${name}`)
}

export function unsetVariablesIn(text: string): string[] {
  return [...text.matchAll(/⟦§([A-Za-z_]\w*)!?⟧/g)].map(([, name]) => name!)
}

/** Begins a line of a file that a script writes only under a condition that reading can't decide. */
export const PERHAPS = unknown('perhaps')

/** Reading has reached one of its limits, or text that it can't follow. */
export class NotFollowed extends Error {
  override readonly name = 'NotFollowed'
}

const MAX_VALUE_CHARS = 1_000_000

/** A script may double a text in a loop. @throws NotFollowed */
export function bounded(text: string): string {
  if (text.length > MAX_VALUE_CHARS) throw new NotFollowed('a text of more than 1 MB')
  return text
}
