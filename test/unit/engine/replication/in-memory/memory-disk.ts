import type { AppendDisk, AppendFile } from '../../../../../src-main/engine/ports/append-disk.ts'
import type { ManualTime } from './manual-time.ts'

const CHUNK_BYTES = 1000

/** A node's folder without a disk. */
export class MemoryDisk implements AppendDisk {
  readonly files = new Map<string, Buffer>()
  /** Set to what the system says: whatever is to be written, read or renamed fails with it from then on. */
  failure: {
    readonly writing?: string
    readonly syncing?: string
    readonly renaming?: string
    readonly opening?: string
    readonly reading?: string
  } = {}
  /** Sizes of files when they were last put on the disk for good. */
  readonly syncedBytes: number[] = []
  private readonly time: ManualTime

  constructor(time: ManualTime) {
    this.time = time
  }

  read(path: string): string | undefined {
    return this.files.get(path)?.toString('latin1')
  }

  writeAtomic(path: string, content: string): void {
    this.files.set(path, Buffer.from(content, 'latin1'))
  }

  exists(path: string): boolean {
    return this.files.has(path)
  }

  remove(path: string): void {
    this.files.delete(path)
  }

  openForAppend(path: string): AppendFile {
    failWith(this.failure.opening)
    if (!this.files.has(path)) this.files.set(path, Buffer.alloc(0))
    return this.fileAt(path)
  }

  size(path: string): number | undefined {
    return this.files.get(path)?.length
  }

  *chunks(path: string): Generator<Buffer> {
    const file = this.files.get(path)!
    for (let at = 0; at < file.length; at += CHUNK_BYTES) {
      failWith(this.failure.reading)
      yield file.subarray(at, at + CHUNK_BYTES)
    }
  }

  truncate(path: string, sizeBytes: number): void {
    this.files.set(path, this.files.get(path)!.subarray(0, sizeBytes))
  }

  rename(from: string, to: string): void {
    failWith(this.failure.renaming)
    this.files.set(to, this.files.get(from)!)
    this.files.delete(from)
  }

  syncFolderOf(): void {}

  makeFolder(): void {}

  private fileAt(path: string): AppendFile {
    const { files, time, syncedBytes } = this
    const append = (bytes: Buffer): void => {
      failWith(this.failure.writing)
      files.set(path, Buffer.concat([files.get(path)!, bytes]))
    }
    const syncInBackground = (done: (error: Error | undefined) => void): void => {
      syncedBytes.push(files.get(path)!.length)
      time.soon(() => done(this.failure.syncing === undefined ? undefined : new Error(this.failure.syncing)))
    }
    return {
      get sizeBytes() {
        return files.get(path)!.length
      },
      append,
      appendInBackground(bytes, done) {
        append(bytes)
        time.soon(() => done(undefined))
      },
      sync: () => undefined,
      syncInBackground,
      close: () => undefined,
    }
  }
}

function failWith(message: string | undefined): void {
  if (message !== undefined) throw new Error(message)
}
