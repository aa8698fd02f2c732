import type { Bytes } from '../../shared/bytes.ts'
import { LongBytes } from '../long-bytes.ts'
import type { AppendDisk, AppendFile } from '../ports/append-disk.ts'
import { readRdb } from '../replication/rdb/rdb-reader.ts'
import type { SnapshotRequest } from '../replication/snapshot.ts'
import type { SnapshotProgress, Snapshots } from '../replication/snapshots.ts'
import { commandsOf } from './aof-commands.ts'
import { openAfresh, SnapshotFile } from './snapshot-file.ts'

/** How many commands to write before the node handles other work. Each has up to 64 elements. */
const COMMANDS_PER_STEP = 200

export interface AofRewriteDeps {
  readonly disk: AppendDisk
  readonly snapshots: Snapshots
  readonly request: Omit<SnapshotRequest, 'onChunk'>
  /** Whether to write commands instead of an RDB file (aof-use-rdb-preamble no). */
  readonly asCommands: boolean
  /** The annotation at the start of a file of commands; may be empty. */
  readonly annotation: Bytes
  /** Where to write the new base. If it is to hold commands, an RDB file with `.rdb` added to this name is written first. */
  readonly path: string
  soon(run: () => void): void
  /** Called once: `error` is undefined if the file is complete and on disk. Not called after `cancel`. */
  onEnd(error: unknown): void
}

/** Writes the dataset as it is now into a file, while the node keeps serving clients (rewriteAppendOnlyFileBackground, without its fork). */
export class AofRewrite {
  private readonly deps: AofRewriteDeps
  private readonly snapshotPath: string
  private readonly snapshot: SnapshotFile
  private isOver = false

  /** @throws the system's error if the file can't be created */
  constructor(deps: AofRewriteDeps) {
    this.deps = deps
    this.snapshotPath = deps.asCommands ? `${deps.path}.rdb` : deps.path
    this.snapshot = new SnapshotFile({ ...deps, path: this.snapshotPath, onEnd: (error) => this.snapshotDone(error) })
  }

  get progress(): SnapshotProgress {
    return this.snapshot.progress
  }

  /** Stops the rewrite and removes its files. */
  cancel(): void {
    if (this.isOver) return
    this.isOver = true
    this.snapshot.cancel()
    this.discard()
  }

  private snapshotDone(error: Error | undefined): void {
    if (error === undefined && this.deps.asCommands) this.startCommands()
    else this.end(error)
  }

  private finish(file: AppendFile): void {
    file.syncInBackground((error) => {
      file.close()
      this.end(error)
    })
  }

  private startCommands(): void {
    try {
      const requests = requestsOf(this.deps.disk.chunks(this.snapshotPath))
      const text = new LongBytes()
      text.append(this.deps.annotation)
      this.writeCommands(requests, openAfresh(this.deps.disk, this.deps.path), text)
    } catch (error) {
      this.end(error)
    }
  }

  private writeCommands(
    requests: Generator<readonly Bytes[] | undefined, void>,
    file: AppendFile,
    text = new LongBytes(),
  ): void {
    if (this.isOver) return closeBoth(requests, file)
    const write = (): void => text.drain((part) => file.append(Buffer.from(part, 'latin1')))
    try {
      for (let left = COMMANDS_PER_STEP; left > 0; left--) {
        const next = requests.next()
        if (next.done === true) {
          write()
          return this.finish(file)
        }
        if (next.value !== undefined) text.appendRequest(next.value)
      }
      write()
    } catch (error) {
      closeBoth(requests, file)
      return this.end(error)
    }
    this.deps.soon(() => this.writeCommands(requests, file))
  }

  private end(error: unknown): void {
    if (this.isOver) return
    this.isOver = true
    if (error !== undefined) this.discard()
    else if (this.deps.asCommands) this.deps.disk.remove(this.snapshotPath)
    this.deps.onEnd(error)
  }

  private discard(): void {
    this.deps.disk.remove(this.snapshotPath)
    this.deps.disk.remove(this.deps.path)
  }
}

/** Reads the dataset of an RDB file as requests. Yields undefined for a part of a large value, so that the node can handle other work in between. */
function* requestsOf(file: Iterable<Buffer>): Generator<readonly Bytes[] | undefined, void> {
  const pieces = file[Symbol.iterator]()
  let dbIndex = -1
  try {
    for (const item of readRdb({ [Symbol.iterator]: () => pieces })) {
      if (item.kind === 'part') yield undefined
      if (item.kind === 'entry' && item.dbIndex !== dbIndex) yield ['SELECT', String((dbIndex = item.dbIndex))]
      yield* commandsOf(item)
    }
  } finally {
    // The reader stops at the end of the dataset and leaves the file open.
    pieces.return?.()
  }
}

function closeBoth(requests: Generator, file: AppendFile): void {
  requests.return(undefined)
  file.close()
}
