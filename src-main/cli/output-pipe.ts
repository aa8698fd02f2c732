import { spawnSync } from 'node:child_process'
import { closeSync, constants, mkdtempSync, openSync, rmSync } from 'node:fs'
import { Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Readable } from 'node:stream'

/** A real pipe for a child's output. Node's own are sockets, which a child can't open again as /dev/stdout or /dev/stderr. */
export interface OutputPipe {
  readonly childFd: number
  /** Call it once the child has started, or has failed to. */
  read(): Readable
}

/** @returns undefined where there is no mkfifo, as on Windows */
export function openOutputPipe(): OutputPipe | undefined {
  if (process.platform === 'win32') return undefined
  const folder = mkdtempSync(join(tmpdir(), 'slotscope-pipe-'))
  const path = join(folder, 'output')
  try {
    if (spawnSync('mkfifo', [path]).status !== 0) return undefined
    const fd = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK)
    const childFd = openSync(path, constants.O_WRONLY)
    const read = (): Readable => {
      closeSync(childFd)
      return new Socket({ fd, readable: true, writable: false })
    }
    return { childFd, read }
  } finally {
    rmSync(folder, { recursive: true })
  }
}
