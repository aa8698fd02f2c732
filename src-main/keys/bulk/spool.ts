import { randomUUID } from 'node:crypto'
import { type FileHandle, open, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileMessages } from '../messages/file.ts'
import { BulkRefusal, onDisk } from './trouble.ts'

const CHUNK_BYTES = 64 * 1024

/**
 * The file that a page has sent for an import. It is kept on the disk, so it can be checked before anything is written, and the job outlives the page.
 * It has no name there, so not even a crash leaves it behind.
 */
export class Spool {
  sizeBytes = 0
  /** Whether all of it has been read without a refusal. */
  isReadable = false
  #handle: Promise<FileHandle> | undefined
  #isClosed = false

  /** @throws BulkRefusal */
  async append(bytes: Buffer): Promise<void> {
    if (this.#isClosed) throw new BulkRefusal(fileMessages.chooseAgain)
    await onDisk(tmpdir(), (await (this.#handle ??= openNameless())).appendFile(bytes))
    this.sizeBytes += bytes.length
    this.isReadable = false
  }

  /** @param onRead gets the share that was read, from 0 to 1 */
  async *chunks(onRead?: (share: number) => void): AsyncGenerator<Buffer> {
    for (let at = 0; at < this.sizeBytes;) {
      const handle = await this.#handle!
      const chunk = this.#isClosed ? undefined : await handle.read(Buffer.allocUnsafe(CHUNK_BYTES), 0, CHUNK_BYTES, at)
      if (chunk === undefined || chunk.bytesRead === 0) throw new BulkRefusal(fileMessages.chooseAgain)
      onRead?.(at / this.sizeBytes)
      at += chunk.bytesRead
      yield chunk.buffer.subarray(0, chunk.bytesRead)
    }
    onRead?.(1)
  }

  async close(): Promise<void> {
    this.#isClosed = true
    // If it could not be opened, `append` has said so.
    await (await this.#handle?.catch(() => undefined))?.close()
  }
}

async function openNameless(): Promise<FileHandle> {
  const path = join(tmpdir(), `slotscope-import-${randomUUID()}`)
  const handle = await onDisk(tmpdir(), open(path, 'wx+', 0o600))
  await rm(path)
  return handle
}
