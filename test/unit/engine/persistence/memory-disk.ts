import type { AppendDisk, AppendFile } from '../../../../src-main/engine/ports/append-disk.ts'
import type { Turns } from './turns.ts'

interface StoredFile {
  content: Buffer
  /** What a power failure leaves of it. */
  synced: Buffer
}

/** `append` is what fails first when a disk gets full: there is room for small files still. */
type Fault = 'open' | 'write' | 'append' | 'sync' | 'rename'

const folderOf = (path: string): string => path.slice(0, path.lastIndexOf('/') + 1)

/** A disk in memory that can fail, or lose its power: then names and contents are there as they were last synced. */
export class MemoryDisk implements AppendDisk {
  /** What fails at the moment, as it does on a full or broken disk. */
  readonly faults = new Set<Fault>()
  /** Files that are open for writing. */
  readonly open = new Set<string>()
  /** Pieces that `chunks` gives are this long. */
  pieceBytes = 1000
  private files = new Map<string, StoredFile>()
  private lasting = new Map<string, StoredFile>()
  private readonly turns: Turns

  /** Work in the background is done in the turns of these. */
  constructor(turns: Turns) {
    this.turns = turns
  }

  /** The power fails and comes back. */
  losePower(): void {
    for (const file of this.lasting.values()) file.content = file.synced
    this.files = new Map(this.lasting)
    this.open.clear()
  }

  get names(): string[] {
    return [...this.files.keys()].sort()
  }

  text(path: string): string {
    return this.file(path).content.latin1Slice()
  }

  write(path: string, text: string): void {
    const content = Buffer.from(text, 'latin1')
    this.files.set(path, { content, synced: content })
    this.syncFolderOf(path)
  }

  read(path: string): string | undefined {
    return this.files.get(path)?.content.latin1Slice()
  }

  writeAtomic(path: string, text: string, { fsync }: { fsync: boolean }): void {
    this.check('write')
    const content = Buffer.from(text, 'latin1')
    this.files.set(path, { content, synced: fsync ? content : Buffer.alloc(0) })
    if (fsync) this.syncFolderOf(path)
  }

  exists(path: string): boolean {
    return this.files.has(path)
  }

  remove(path: string): void {
    this.files.delete(path)
  }

  size(path: string): number | undefined {
    return this.files.get(path)?.content.length
  }

  *chunks(path: string): Generator<Buffer> {
    const { content } = this.file(path)
    this.open.add(path)
    try {
      for (let at = 0; at < content.length; at += this.pieceBytes) yield content.subarray(at, at + this.pieceBytes)
    } finally {
      this.open.delete(path)
    }
  }

  truncate(path: string, sizeBytes: number): void {
    const file = this.file(path)
    file.content = file.content.subarray(0, sizeBytes)
  }

  rename(from: string, to: string): void {
    this.check('rename')
    this.files.set(to, this.file(from))
    this.files.delete(from)
  }

  syncFolderOf(path: string): void {
    for (const name of this.lasting.keys()) if (folderOf(name) === folderOf(path)) this.lasting.delete(name)
    for (const [name, file] of this.files) if (folderOf(name) === folderOf(path)) this.lasting.set(name, file)
  }

  makeFolder(): void {
    // Every folder is there.
  }

  openForAppend(path: string): AppendFile {
    this.check('open')
    if (!this.files.has(path)) this.files.set(path, { content: Buffer.alloc(0), synced: Buffer.alloc(0) })
    this.open.add(path)
    return this.appendFile(this.file(path), () => void this.open.delete(path))
  }

  private appendFile(file: StoredFile, close: () => void): AppendFile {
    const tried = (fault: Fault, work: () => void): Error | undefined => {
      try {
        this.check(fault)
        work()
        return undefined
      } catch (error) {
        return error as Error
      }
    }
    const append = (bytes: Buffer): void => {
      this.check('append')
      file.content = Buffer.concat([file.content, bytes])
    }
    const sync = (): void => void (file.synced = file.content)
    return {
      get sizeBytes() {
        return file.content.length
      },
      append: (bytes) => {
        this.check('write')
        append(bytes)
      },
      appendInBackground: (bytes, done) => this.turns.soon(() => done(tried('write', () => append(bytes)))),
      sync: () => {
        this.check('sync')
        sync()
      },
      syncInBackground: (done) => this.turns.soon(() => done(tried('sync', sync))),
      close,
    }
  }

  private file(path: string): StoredFile {
    const file = this.files.get(path)
    if (file === undefined) throw new Error(`ENOENT: no such file or directory, open '${path}'`)
    return file
  }

  private check(fault: Fault): void {
    if (this.faults.has(fault)) throw new Error(`ENOSPC: no space left on device, ${fault}`)
  }
}
