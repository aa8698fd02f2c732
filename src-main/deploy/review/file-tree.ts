import { posix } from 'node:path'
import { globPattern } from './shell/patterns.ts'
import { filled, NotFollowed, unknown } from './unknown.ts'

const MAX_STORED_CHARS = 40_000_000

export interface StoredFile {
  readonly text: string
  /** The opened file that it is, or was copied from. */
  readonly origin?: string | undefined
  /** The script that has to run before it exists. */
  readonly madeBy?: string | undefined
  /** Whether it began with a byte-order mark, which is not in `text`. */
  readonly hasMark?: boolean
}

/** The files of one machine, image or volume, as far as they are known. Paths are absolute. */
export class Store {
  readonly files = new Map<string, StoredFile>()
  readonly folders = new Set<string>()
  /** Places in which there may be files that are not known. */
  readonly unknownPlaces: string[] = []
  readonly name: string
  /** Whether a file that is not stored here surely doesn't exist. */
  readonly #isComplete: (path: string) => boolean
  #writtenChars = 0

  constructor(name: string, isComplete: (path: string) => boolean) {
    this.name = name
    this.#isComplete = isComplete
  }

  /** The path under which a file is stored, if it is. */
  find(path: string): string | undefined {
    return this.files.has(path) ? path : undefined
  }

  lacks(path: string): boolean {
    return this.#isComplete(path) && !this.unknownPlaces.some((place) => isWithin(path, place))
  }

  /** For reading a script without keeping what it would change. */
  copy(): Store {
    return this.copyInto(new Store(this.name, this.#isComplete))
  }

  protected copyInto<Copy extends Store>(copy: Copy): Copy {
    for (const [path, file] of this.files) copy.files.set(path, file)
    for (const folder of this.folders) copy.folders.add(folder)
    copy.unknownPlaces.push(...new Set(this.unknownPlaces))
    return copy
  }

  /** @throws NotFollowed */
  put(path: string, file: StoredFile): void {
    this.#writtenChars += 100 + (file.origin === undefined ? file.text.length : 0)
    if (this.#writtenChars > MAX_STORED_CHARS) throw new NotFollowed('too many files')
    this.files.set(path, file)
    this.addFolder(posix.dirname(path))
  }

  addFolder(path: string): void {
    for (let folder = path; !this.folders.has(folder); folder = posix.dirname(folder)) this.folders.add(folder)
  }
}

export interface Mount {
  readonly target: string
  readonly store: Store
  readonly source: string
  readonly isReadOnly?: boolean
  /** Whether it outlasts its container or pod. */
  readonly isPersistent?: boolean
}

export function isWithin(path: string, folder: string): boolean {
  return folder === '/' || path === folder || path.startsWith(`${folder}/`)
}

/** The files that one container or machine sees: its own, and what is mounted over them. Nothing here touches a disk. */
export class FileTree {
  readonly own: Store
  /** What has been read, and by which path of its store it was asked for. */
  readonly reads: { readonly file: StoredFile; readonly asked: string; readonly found: string }[] = []
  /** The paths that were looked for and are not known to be there. */
  readonly missed = new Set<string>()
  /** The paths and patterns that a script removes, or may remove. */
  readonly removed: string[] = []
  /** The files that a script writes, or may write. */
  readonly written = new Set<string>()
  /** The paths at which a mount lets a script's change fail. */
  readonly refused = new Set<string>()
  writeCount = 0
  hasWrittenOutsideMounts = false
  readonly #mounts: readonly Mount[]

  constructor(own: Store, mounts: readonly Mount[] = []) {
    this.own = own
    this.#mounts = mounts.toSorted((a, b) => b.target.length - a.target.length)
  }

  locate(path: string): { readonly store: Store; readonly path: string; readonly mount: Mount | undefined } {
    const mount = this.#mounts.find(({ target }) => isWithin(path, target))
    return mount === undefined
      ? { store: this.own, path, mount }
      : { store: mount.store, path: posix.resolve(mount.source, posix.relative(mount.target, path)), mount }
  }

  copiedMounts(): Mount[] {
    const copies = new Map([...new Set(this.#mounts.map(({ store }) => store))].map((store) => [store, store.copy()]))
    return this.#mounts.map((mount) => ({ ...mount, store: copies.get(mount.store)! }))
  }

  read(path: string): StoredFile | undefined {
    const { store, path: asked } = this.locate(path)
    const found = store.find(asked)
    if (found === undefined) return undefined
    const file = store.files.get(found)!
    this.reads.push({ file, asked, found })
    return file
  }

  /** Its text, which is unknown if the file is. */
  textOf(path: string): string {
    return (
      this.read(path)?.text ??
      (path === '/dev/null'
        ? ''
        : `${/secret|pass/i.test(path) ? filled(unknown(posix.basename(path))) : unknown(path)}\n`)
    )
  }

  /** undefined if the files don't tell. */
  has(path: string): boolean | undefined {
    const { store, path: stored } = this.locate(path)
    if (store.find(stored) !== undefined) return true
    this.missed.add(path)
    return store.lacks(stored) ? false : undefined
  }

  hasFolder(path: string): boolean {
    const { store, path: stored, mount } = this.locate(path)
    return (
      store.folders.has(stored) ||
      (mount?.target === path && store.find(stored) === undefined) ||
      this.#mounts.some(({ target }) => target !== path && isWithin(target, path))
    )
  }

  /** Notes a change that a read-only mount refuses. @param isReplaced whether the path is removed or renamed over, which no mount point can be */
  change(path: string, isReplaced = false): void {
    const { mount } = this.locate(path)
    if (mount?.isReadOnly === true || (isReplaced && mount?.target === path)) this.refused.add(path)
  }

  /** The same for a folder with all that is mounted in it. */
  changeWithin(folder: string): void {
    for (const path of [
      folder,
      ...this.#mounts.map(({ target }) => target).filter((target) => isWithin(target, folder)),
    ])
      this.change(path)
  }

  write(path: string, text: string): void {
    const { store, path: stored } = this.locate(path)
    this.change(path)
    this.written.add(path)
    this.writeCount++
    this.hasWrittenOutsideMounts ||= store === this.own
    store.put(stored, { ...store.files.get(store.find(stored) ?? ''), text })
  }

  remove(path: string, isCertain: boolean): void {
    const { store, path: stored } = this.locate(path)
    this.change(path, true)
    this.removed.push(path)
    if (isCertain) store.files.delete(stored)
  }

  addFolder(path: string): void {
    const { store, path: stored } = this.locate(path)
    if (!this.hasFolder(path) && store.lacks(stored)) this.change(path)
    store.addFolder(stored)
  }

  /** Something that is not known may have put files there. */
  doubt(path: string): void {
    const { store, path: stored } = this.locate(path)
    store.unknownPlaces.push(stored)
  }

  /** Copies a file or a folder, from this tree or another. */
  copy(from: FileTree, source: string, target: string): void {
    const { store, path } = this.locate(target)
    const file = from.read(source)
    this.change(target)
    this.written.add(target)
    this.writeCount++
    this.hasWrittenOutsideMounts ||= store === this.own
    if (file !== undefined) return store.put(path, file)
    const inside = from.#paths().filter((each) => isWithin(each, source) && from.has(each) === true)
    for (const each of inside) {
      const origin = from.locate(each)
      store.put(
        posix.join(path, posix.relative(source, each)),
        origin.store.files.get(origin.store.find(origin.path)!)!,
      )
    }
    store.unknownPlaces.push(path)
  }

  /** The files and folders that match a pattern of the shell, sorted. */
  glob(pattern: string): string[] {
    const matcher = globPattern(pattern, { any: '[^/]*' })
    return this.#paths()
      .filter((path) => matcher.test(path))
      .sort()
  }

  #paths(): string[] {
    const inStore = ({ files, folders }: Store): string[] => [...files.keys(), ...folders]
    const mounted = this.#mounts.flatMap(({ store, source, target }) =>
      inStore(store)
        .filter((path) => isWithin(path, source))
        .map((path) => posix.join(target, posix.relative(source, path))),
    )
    return [...new Set([...inStore(this.own), ...mounted])]
  }
}
