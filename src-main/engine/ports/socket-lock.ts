import { closeSync, constants, openSync, realpathSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join, resolve } from 'node:path'
import type { Bytes } from '../../shared/bytes.ts'
import { digestOf, FolderLock, listening } from './folder-lock.ts'
import { systemPath } from './system-path.ts'

/** Releases a lock. Calling it twice is harmless. */
export type Unlock = () => void

/** Errors of folders that can't hold sockets, as on some network and virtual machine disks, or that are not writable. */
const NO_SOCKETS: readonly unknown[] = [
  'EPERM',
  'EACCES',
  'EROFS',
  'EINVAL',
  'ENOTSUP',
  'EOPNOTSUPP',
  'ENAMETOOLONG',
  'ENOSYS',
]

/**
 * Locks a file against all other nodes that can reach it: in this process, in another one or in another container. The lock lasts until it
 * is released or the process ends, however that happens. Node.js has no flock(2), but a socket listening beside the file has the same lifetime.
 * @returns undefined if somebody else holds the lock. Rejects with the system's error if that can't be found out.
 */
export async function lockFile(path: Bytes): Promise<Unlock | undefined> {
  const absolute = resolve(path)
  if (process.platform === 'win32') return lockByName(`\\\\.\\pipe\\slotscope-lock-${placeOf(absolute)}`)
  try {
    return await lockBeside(absolute)
  } catch (error) {
    if (!NO_SOCKETS.includes((error as NodeJS.ErrnoException).code)) throw error
    // Second best: a name that belongs to this machine or container instead of the file.
    return process.platform === 'linux'
      ? lockByName(`\0slotscope-lock-${placeOf(absolute)}`)
      : lockBeside(join(tmpdir(), placeOf(absolute)))
  }
}

async function lockByName(name: string): Promise<Unlock | undefined> {
  const server = await listening(name).catch((error: unknown) => {
    if ((error as NodeJS.ErrnoException).code === 'EADDRINUSE') return undefined
    throw error
  })
  return server && (() => void server.close())
}

async function lockBeside(path: Bytes): Promise<Unlock | undefined> {
  const folder = openFolder(dirname(path))
  try {
    const lock = await new FolderLock(folder.path, basename(path)).take()
    if (lock === undefined) folder.close()
    return lock && once(() => lock.free(() => folder.close()))
  } catch (error) {
    folder.close()
    throw error
  }
}

/** A short path to a folder, because socket paths are limited to about a hundred bytes. On Linux it also avoids names that are not valid text. */
function openFolder(folder: Bytes): { readonly path: string; close(): void } {
  if (process.platform !== 'linux') return { path: realpathSync(systemPath(folder)).toString(), close: () => undefined }
  const fd = openSync(systemPath(folder), constants.O_RDONLY | constants.O_DIRECTORY)
  return { path: `/proc/self/fd/${fd}`, close: () => closeSync(fd) }
}

function placeOf(path: Bytes): string {
  return digestOf(join(realpathSync(systemPath(dirname(path))).toString(), basename(path)))
}

function once(act: () => void): Unlock {
  let isDone = false
  return () => {
    if (!isDone) act()
    isDone = true
  }
}
