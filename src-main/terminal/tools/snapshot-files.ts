import { randomUUID } from 'node:crypto'
import { type FileHandle, open, realpath, rename, rm } from 'node:fs/promises'
import { existsSync, statSync } from 'node:fs'
import { bytesFromText } from '../../shared/text.ts'
import { systemText } from '../../client/connect-failure.ts'
import { ToolFailure } from './tool.ts'

/** Files that get their names only when all of them are whole, because an earlier snapshot under such a name may be the last good one. */
export class SnapshotFiles {
  private readonly drafts = new Map<string, string>()

  /** Opens the file before it asks for the first chunk. @throws ToolFailure */
  async write(path: string, chunks: AsyncIterable<Buffer>): Promise<void> {
    const { file, isDraft } = await this.openFor(path).catch(failWith(`Error opening '${path}'`))
    const failedToWrite = failWith('Error writing data to file')
    try {
      for await (const chunk of chunks) await file.writeFile(chunk).catch(failedToWrite)
      if (isDraft) await file.sync().catch(failedToWrite)
    } finally {
      await file.close()
    }
  }

  /** @throws ToolFailure */
  async finish(): Promise<void> {
    for (const [draft, path] of this.drafts) await rename(draft, path).catch(failWith(`Error replacing '${path}'`))
  }

  /** Removes what `finish` has not taken. */
  async discard(): Promise<void> {
    for (const draft of this.drafts.keys()) await rm(draft, { force: true })
  }

  private async openFor(path: string): Promise<{ file: FileHandle; isDraft: boolean }> {
    if (isStream(path)) return { file: await open(path, 'w'), isDraft: false }
    const earlier = statSync(path, { throwIfNoEntry: false })
    const place = earlier === undefined ? path : await realpath(path)
    const draft = `${place}.${randomUUID().slice(0, 8)}.part`
    const file = await open(draft, 'wx', earlier?.mode ?? 0o644)
    this.drafts.set(draft, place)
    return { file, isDraft: true }
  }
}

/** Whether a name stands for standard output, a pipe or a device. Those must not be replaced, and nothing can go beside them. */
export function isStream(path: string): boolean {
  return path === '-' || /^\/dev\/(stdout|fd\/)/.test(path) || (existsSync(path) && !statSync(path).isFile())
}

function failWith(lead: string): (error: Error) => never {
  return (error) => {
    throw new ToolFailure(bytesFromText(`${lead}: ${systemText(error)}`))
  }
}
