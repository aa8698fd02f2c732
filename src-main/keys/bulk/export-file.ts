import { type FileHandle, open, rename, rm, stat } from 'node:fs/promises'
import { homedir } from 'node:os'
import { extname, resolve } from 'node:path'
import { asciiTrim } from '../../shared/ascii.ts'
import { fileMessages } from '../messages/file.ts'
import type { JobReport } from './bulk-data.ts'
import { BulkRefusal, onDisk } from './trouble.ts'

/** Values may be secrets. */
const ONLY_THE_USER = 0o600
const DOWNLOAD_BYTES = 512 * 1024

/** A new file. It gets its name only at the end, so that a crash leaves nothing that looks finished. No other file is ever written over. */
export class ExportFile {
  sizeBytes = 0
  /** Once it is finished. */
  modifiedAtMs: number | undefined
  /** Where it is now. */
  path: string
  readonly #finalPath: string
  readonly #handle: FileHandle
  #queue: Promise<unknown> = Promise.resolve()

  private constructor(finalPath: string, handle: FileHandle) {
    this.#finalPath = finalPath
    this.path = `${finalPath}.part`
    this.#handle = handle
  }

  /** @param typed as people type or paste it; a plain name lies in the home folder @throws BulkRefusal */
  static async create(typed: string, extension: string): Promise<ExportFile> {
    const given = resolve(
      homedir(),
      asciiTrim(typed)
        .replace(/^(["'])(.*)\1$/, '$2')
        .replace(/^~(?=$|[/\\])/, '.'),
    )
    const path = extname(given) === '' ? `${given}.${extension}` : given
    await claim(path)
    await rm(path)
    return new ExportFile(path, await onDisk(`${path}.part`, open(`${path}.part`, 'wx', ONLY_THE_USER)))
  }

  /** Writes all of `texts` in one stretch, or nothing if they fail. @throws BulkRefusal, and what `texts` throws */
  write(texts: AsyncIterable<string> | Iterable<string>): Promise<void> {
    const turn = this.#queue.then(() => this.#write(texts))
    // The caller gets the failure. The next turn only needs to know that this one is over.
    this.#queue = turn.catch(() => undefined)
    return turn
  }

  /** @throws BulkRefusal */
  async finish(): Promise<void> {
    await onDisk(this.path, this.#handle.sync())
    await this.close()
    await claim(this.#finalPath)
    await onDisk(this.#finalPath, rename(this.path, this.#finalPath))
    this.path = this.#finalPath
    this.modifiedAtMs = (await onDisk(this.path, stat(this.path))).mtimeMs
  }

  /** What is on the disk. @param onRead gets the share that was read, from 0 to 1 @throws BulkRefusal */
  async *chunks(onRead: (share: number) => void): AsyncGenerator<Buffer> {
    const stream = (await onDisk(this.path, open(this.path))).createReadStream()
    for await (const chunk of stream) {
      onRead(stream.bytesRead / this.sizeBytes)
      yield chunk as Buffer
    }
  }

  close(): Promise<void> {
    return this.#handle.close()
  }

  async #write(texts: AsyncIterable<string> | Iterable<string>): Promise<void> {
    const startBytes = this.sizeBytes
    try {
      for await (const text of texts) {
        for (let rest = Buffer.from(text); rest.length > 0;) {
          const { bytesWritten } = await onDisk(this.path, this.#handle.write(rest, 0, rest.length, this.sizeBytes))
          this.sizeBytes += bytesWritten
          rest = rest.subarray(bytesWritten)
        }
      }
    } catch (error) {
      this.sizeBytes = startBytes
      await onDisk(this.path, this.#handle.truncate(startBytes))
      throw error
    }
  }
}

/** One piece of a finished export. @throws BulkRefusal, also if the file has changed or gone */
export async function readExported(
  { path, sizeBytes, modifiedAtMs }: NonNullable<JobReport['saved']>,
  startByte: number,
): Promise<Buffer> {
  // Opening a pipe of that name would wait for ever.
  const now = await stat(path).catch(() => undefined)
  if (now?.size !== sizeBytes || (modifiedAtMs ?? now.mtimeMs) !== now.mtimeMs)
    throw new BulkRefusal(fileMessages.exportChanged(path))
  const handle = await onDisk(path, open(path))
  const reading = handle.read(Buffer.allocUnsafe(DOWNLOAD_BYTES), 0, DOWNLOAD_BYTES, startByte)
  const { buffer, bytesRead } = await onDisk(path, reading).finally(() => handle.close())
  return buffer.subarray(0, bytesRead)
}

async function claim(path: string): Promise<void> {
  await (await onDisk(path, open(path, 'wx', ONLY_THE_USER))).close()
}
