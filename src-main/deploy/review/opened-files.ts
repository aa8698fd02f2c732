import { posix } from 'node:path'
import type { DeployFile } from '../deploy-data.ts'
import { isWithin, Store } from './file-tree.ts'

/** Where the opened folder lies in the review's picture of the user's machine. */
export const OPENED = '/opened'

/** The user's machine: the opened files, and what its scripts would add. */
export class OpenedFiles extends Store {
  /** The folder of the file that is being followed. Of several files that end alike, the one nearest to it is meant. */
  near = OPENED
  readonly #wouldBeOpened: ((path: string) => boolean) | undefined

  /** @param wouldBeOpened for a whole folder: whether a file with this path would be among the files if it existed */
  constructor(files: readonly DeployFile[], wouldBeOpened: ((path: string) => boolean) | undefined) {
    super('', (path) => isWithin(path, OPENED) && wouldBeOpened?.(shownPath(path)) === true)
    this.#wouldBeOpened = wouldBeOpened
    this.addFolder(OPENED)
    for (const { path, text } of files)
      this.put(openedPath(path), { text: withoutMark(text), origin: path, hasMark: text !== withoutMark(text) })
  }

  /** Files name each other by paths of the machine that they were written for. Such a path stands for the opened file that ends most like it. */
  override find(path: string): string | undefined {
    if (this.files.has(path)) return path
    if (isWithin(path, OPENED) && (this.#wouldBeOpened !== undefined || this.folders.size > 2)) return undefined
    const parts = path.split('/')
    const name = `/${parts.at(-1)}`
    const named = [...this.files.keys()].filter((each) => each.endsWith(name) && isWithin(each, OPENED))
    if (named.length === 0) return undefined
    for (let first = 1; first < parts.length; first++) {
      const end = `/${parts.slice(first).join('/')}`
      const found = named.filter((each) => each.endsWith(end))
      if (found.length > 0) return found.find((each) => each === OPENED + end) ?? this.#nearest(found)
    }
    return undefined
  }

  #nearest(paths: readonly string[]): string | undefined {
    let folder = this.near
    while (!paths.some((path) => isWithin(path, folder))) folder = posix.dirname(folder)
    const inside = paths.filter((path) => isWithin(path, folder))
    return inside.length === 1 ? inside[0] : undefined
  }

  override copy(): OpenedFiles {
    return this.copyInto(new OpenedFiles([], this.#wouldBeOpened))
  }
}

export function withoutMark(text: string): string {
  return text.replace(/^\ufeff/, '')
}

export function openedPath(path: string): string {
  return posix.join(OPENED, path)
}

/** A path of the user's machine that a file in `folder` names. */
export function hostPath(folder: string, written: string): string {
  return posix.resolve(folder, written.replaceAll('\\', '/').replace(/^([A-Za-z]:|~|⟦)/, '/$1'))
}

/** A path of the user's machine as the user knows it. */
export function shownPath(path: string): string {
  return isWithin(path, OPENED) ? posix.relative(OPENED, path) : path.replace(/^\/(?=[A-Za-z]:|~|⟦)/, '')
}
