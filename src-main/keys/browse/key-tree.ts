import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Bytes } from '../../shared/bytes.ts'
import { inNaturalOrder, nameOfSortKey, naturalSortKey } from './natural-order.ts'
import { type NamePortions, SortedNames } from './sorted-names.ts'

export interface TreeRow {
  readonly kind: 'key' | 'folder'
  /** A folder's name is the prefix of its keys, with the separator. */
  readonly name: Bytes
  /** The name of the folder that it is in. */
  readonly parent: Bytes
  readonly depth: number
  readonly isOpen: boolean
}

interface OpenFolder {
  readonly prefix: Bytes
  /** These two hold natural sort keys. */
  readonly folders: SortedNames
  readonly keys: SortedNames
  readonly opened: Map<Bytes, OpenFolder>
}

/** Some milliseconds of work. */
const NAMES_A_TURN = 500
/** Comes after every byte. */
const BEYOND = '\u0100'

/**
 * Keys as rows of a tree: in each folder first its folders, then its keys, in natural order. Only open folders are kept, since a closed one is just a
 * range of the sorted names. So a million keys that each have a folder of their own cost little more than their names.
 */
export class KeyTree {
  readonly #all = new SortedNames()
  #separator: Bytes | undefined
  #root = newFolder('')

  /** @param separator undefined for a plain list */
  constructor(separator: Bytes | undefined) {
    this.#separator = separator
  }

  get separator(): Bytes | undefined {
    return this.#separator
  }

  get keyCount(): number {
    return this.#all.size
  }

  get rowCount(): number {
    return rowCountOf(this.#root)
  }

  /** Only for a small tree. */
  get keys(): Bytes[] {
    return [...this.#all.from('')]
  }

  snapshot(): NamePortions {
    return this.#all.snapshot()
  }

  keyCountIn(prefix: Bytes): number {
    return this.#all.rankOf(prefix + BEYOND) - this.#all.rankOf(prefix)
  }

  has(key: Bytes): boolean {
    return this.#all.has(key)
  }

  /** @returns false if it was there */
  add(key: Bytes): boolean {
    if (!this.#all.add(key)) return false
    const folder = this.#deepestOpen(key)
    const child = this.#folderIn(folder, key)
    if (child === undefined) folder.keys.add(naturalSortKey(key))
    else folder.folders.add(naturalSortKey(child))
    return true
  }

  /** Folders that it leaves empty go with it. */
  delete(key: Bytes): void {
    if (!this.#all.delete(key)) return
    for (let folder: OpenFolder | undefined = this.#root; folder !== undefined;) {
      const child = this.#folderIn(folder, key)
      if (child === undefined) return void folder.keys.delete(naturalSortKey(key))
      if (this.keyCountIn(child) === 0) {
        folder.folders.delete(naturalSortKey(child))
        folder.opened.delete(child)
      }
      folder = folder.opened.get(child)
    }
  }

  async arrange(separator: Bytes | undefined): Promise<void> {
    if (separator === this.#separator) return
    this.#separator = separator
    this.#root = newFolder('')
    await this.#fill(this.#root)
  }

  /** Opens the folders that this key or folder is in, and the folder itself. */
  async reveal(name: Bytes): Promise<void> {
    for (;;) {
      const parent = this.#deepestOpen(name)
      const prefix = this.#folderIn(parent, name)
      if (prefix === undefined || this.keyCountIn(prefix) === 0) return
      const folder = newFolder(prefix)
      parent.folders.add(naturalSortKey(prefix))
      parent.opened.set(prefix, folder)
      if (!(await this.#fill(folder))) return
    }
  }

  async revealAll(): Promise<void> {
    for (const key of this.keys) await this.reveal(key)
  }

  close(prefix: Bytes): void {
    this.#deepestOpen(prefix.slice(0, -1)).opened.delete(prefix)
  }

  rowAt(index: number): TreeRow | undefined {
    return rowIn(this.#root, index, 0)
  }

  /** The folder directly below `folder` that the name is in; undefined if it is a key of `folder` itself. */
  #folderIn({ prefix }: OpenFolder, name: Bytes): Bytes | undefined {
    const at = this.#separator === undefined ? -1 : name.indexOf(this.#separator, prefix.length)
    return at === -1 ? undefined : name.slice(0, at + this.#separator!.length)
  }

  #deepestOpen(name: Bytes): OpenFolder {
    let folder = this.#root
    for (;;) {
      const child = folder.opened.size === 0 ? undefined : this.#folderIn(folder, name)
      const next = child === undefined ? undefined : folder.opened.get(child)
      if (next === undefined) return folder
      folder = next
    }
  }

  /** In turns, for it may have a million rows. Keys that arrive meanwhile find their way in by themselves. @returns false if it was closed before the end */
  async #fill(folder: OpenFolder): Promise<boolean> {
    for (
      let least = this.#fillSome(folder, folder.prefix);
      least !== undefined;
      least = this.#fillSome(folder, least)
    ) {
      await nextTurn()
      if (this.#deepestOpen(folder.prefix) !== folder) return false
    }
    return true
  }

  /** @returns where to go on; undefined at the end */
  #fillSome(folder: OpenFolder, least: Bytes): Bytes | undefined {
    let count = 0
    let last: Bytes | undefined
    for (const key of this.#all.from(least)) {
      if (!key.startsWith(folder.prefix)) return undefined
      if (++count > NAMES_A_TURN) return last !== undefined && key.startsWith(last) ? last + BEYOND : key
      const child = this.#folderIn(folder, key)
      if (child === undefined) folder.keys.add(naturalSortKey(key))
      else if (child !== last) folder.folders.add(naturalSortKey(child))
      last = child
    }
    return undefined
  }
}

function newFolder(prefix: Bytes): OpenFolder {
  return { prefix, folders: new SortedNames(), keys: new SortedNames(), opened: new Map() }
}

function rowCountOf({ folders, keys, opened }: OpenFolder): number {
  let count = folders.size + keys.size
  for (const folder of opened.values()) count += rowCountOf(folder)
  return count
}

function rowIn({ prefix, folders, keys, opened }: OpenFolder, index: number, depth: number): TreeRow | undefined {
  let rank = index
  for (const name of inNaturalOrder(opened.keys())) {
    const inside = rank - folders.rankOf(naturalSortKey(name)) - 1
    if (inside < 0) break
    const count = rowCountOf(opened.get(name)!)
    if (inside < count) return rowIn(opened.get(name)!, inside, depth + 1)
    rank -= count
  }
  const kind = rank < folders.size ? 'folder' : 'key'
  const sortKey = kind === 'folder' ? folders.at(rank) : keys.at(rank - folders.size)
  if (sortKey === undefined) return undefined
  const name = nameOfSortKey(sortKey)
  return { kind, name, parent: prefix, depth, isOpen: kind === 'folder' && opened.has(name) }
}
