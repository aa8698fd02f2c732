import {
  appendFileSync,
  closeSync,
  existsSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { KEY_COUNTS, writeKeyCounts } from './key-counts.ts'
import { storedLine, type StoredKey } from './stored-key.ts'

/** The key files of a backup end in this until all keys are there. */
export const UNFINISHED = '.part'

/**
 * Added to a backup that has keys from databases other than 0. Releases that don't know such backups read this file first, find no valid
 * key in it, and stop before they put any key of another database into database 0.
 */
const DATABASES_GUARD = 'keys--databases.jsonl'
const GUARD_TEXT = 'Newer Slotscope only'

/** The function libraries of a backup, if there are any. */
export const LIBRARY_FILE = 'functions.jsonl'

export const LAYOUT_FILE = 'nodes.json'
const KEY_FILE = /^(?:keys-(?!-)|db(\d+)-keys-).*\.jsonl(\.part)?$/

export interface KeyFile {
  readonly name: string
  /** An RDB file names the databases of its keys itself. */
  readonly database: number | 'snapshot'
  readonly isFinished: boolean
  /** How many keys it was written with, where that is known. */
  readonly keyCount?: number | undefined
}

/** The key files in a folder. */
export function keyFilesIn(folder: string): KeyFile[] {
  return readdirSync(folder)
    .sort()
    .flatMap((name) => {
      const match = KEY_FILE.exec(name)
      return match === null ? [] : [{ name, database: Number(match[1] ?? 0), isFinished: match[2] === undefined }]
    })
}

/** The folder a backup is written to. The new backup replaces an earlier one there only once it is complete. */
export class BackupFolder {
  readonly path: string
  private readonly names: string[] = []
  private readonly keyCounts = new Map<string, number>()

  constructor(path: string) {
    this.path = path
    mkdirSync(path, { recursive: true, mode: 0o700 })
  }

  get hasKeys(): boolean {
    return this.unfinishedKeyFiles.length > 0
  }

  /** Their names until `finish`. */
  get unfinishedKeyFiles(): string[] {
    return this.names.filter((name) => name !== LIBRARY_FILE).map((name) => name + UNFINISHED)
  }

  /**
   * Writes keys to a file as they arrive.
   * @returns the number of keys; all are on disk by then
   */
  async write(name: string, batches: AsyncIterable<readonly StoredKey[]>): Promise<number> {
    this.names.push(name)
    const path = join(this.path, name + UNFINISHED)
    // What an earlier attempt has read may be all that is left of a node that has lost its data since.
    const earlier = existsSync(path) ? this.freePath(`${name}${UNFINISHED}.old`) : undefined
    if (earlier !== undefined) renameSync(path, earlier)
    const fd = openSync(path, 'w', 0o600)
    let keyCount = 0
    try {
      for await (const keys of batches) {
        for (const key of keys) appendFileSync(fd, `${storedLine(key)}\n`)
        keyCount += keys.length
      }
      fsyncSync(fd)
      this.keyCounts.set(name, keyCount)
      return keyCount
    } finally {
      closeSync(fd)
      if (earlier !== undefined && statSync(earlier).size <= 2 * statSync(path).size) rmSync(earlier)
    }
  }

  /** They are on disk when this returns. */
  writeLibraries(lines: string): void {
    this.keyCounts.set(LIBRARY_FILE, lines.split('\n').length - 1)
    this.names.push(LIBRARY_FILE)
    writeFileSync(join(this.path, LIBRARY_FILE + UNFINISHED), lines, { mode: 0o600, flush: true })
  }

  /**
   * Call it before `finish`. A node that has lost its data must not cost its last backup, too. So if a file would be replaced by one of
   * less than half its size, the earlier backup moves to a folder of its own.
   * @returns that folder
   */
  keepLargerBackup(): string | undefined {
    const sizeOf = (name: string): number => statSync(join(this.path, name), { throwIfNoEntry: false })?.size ?? 0
    const keyFiles = keyFilesIn(this.path).flatMap(({ name, isFinished }) => (isFinished ? [name] : []))
    const totalOf = (names: readonly string[]): number => names.reduce((sum, name) => sum + sizeOf(name), 0)
    // After a failover, a shard's file has another name.
    const [gone, added] = [
      keyFiles.filter((name) => !this.names.includes(name)),
      this.names.filter((name) => KEY_FILE.test(name) && !keyFiles.includes(name)),
    ]
    const hasShrunk = added.length > 0 && totalOf(gone) > 2 * totalOf(added.map((name) => name + UNFINISHED))
    if (!hasShrunk && !this.names.some((name) => sizeOf(name) > 2 * sizeOf(name + UNFINISHED))) return undefined
    const folder = this.freePath('earlier')
    mkdirSync(folder, { mode: 0o700 })
    for (const name of [LAYOUT_FILE, KEY_COUNTS, DATABASES_GUARD, LIBRARY_FILE, ...keyFiles])
      if (existsSync(join(this.path, name))) renameSync(join(this.path, name), join(folder, name))
    return folder
  }

  /**
   * Gives all files their final names, and writes the layout last. Key files of an earlier backup that this one doesn't have, such as those
   * of a node that has left, are set aside under other names: restore would bring back old keys from them.
   * @returns the original names of the files set aside
   */
  finish(nodes: readonly unknown[]): string[] {
    if (this.names.some((name) => name.startsWith('db'))) {
      writeFileSync(join(this.path, DATABASES_GUARD + UNFINISHED), `${GUARD_TEXT}\n`, { mode: 0o600 })
      this.names.unshift(DATABASES_GUARD)
    }
    const own = new Set(this.names.flatMap((name) => [name, name + UNFINISHED]))
    const others = readdirSync(this.path).filter(
      (name) =>
        (KEY_FILE.test(name) || [DATABASES_GUARD, LIBRARY_FILE, LIBRARY_FILE + UNFINISHED].includes(name)) &&
        !own.has(name),
    )
    for (const name of others) renameSync(join(this.path, name), this.freePath(`${name}.old`))
    for (const name of this.names) renameSync(join(this.path, name + UNFINISHED), join(this.path, name))
    writeKeyCounts(this.path, this.keyCounts)
    writeFileSync(join(this.path, LAYOUT_FILE), `${JSON.stringify(nodes, undefined, 2)}\n`)
    return others
  }

  private freePath(name: string): string {
    let path = join(this.path, name)
    for (let number = 2; existsSync(path); number++) path = join(this.path, `${name}.${number}`)
    return path
  }
}

/** Database 0 has the name that every release knows. Older releases ignore the other names, so they can't restore those keys into database 0. */
export function keyFileName(whose: string, database: number): string {
  return `${database === 0 ? '' : `db${database}-`}keys-${whose.replace(/[^\w.-]/g, '_')}.jsonl`
}
