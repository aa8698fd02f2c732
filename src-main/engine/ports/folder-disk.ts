import {
  closeSync,
  existsSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readFileSync,
  readSync,
  renameSync,
  rmSync,
  statSync,
  truncateSync,
  writeSync,
} from 'node:fs'
import { dirname, resolve } from 'node:path'
import type { Bytes } from '../../shared/bytes.ts'
import type { AppendDisk } from './append-disk.ts'
import { openAppendFile } from './folder-append-file.ts'
import { syncFolder } from '../../shared/system/sync-folder.ts'
import { systemPath } from './system-path.ts'

const CHUNK_BYTES = 1024 * 1024

/** An {@link AppendDisk} on a real folder. Asks for the folder at each use, because CONFIG SET dir moves a node to another one. */
export function folderDisk(folder: () => Bytes): AppendDisk {
  const placeOf = (path: Bytes): Bytes => resolve(folder(), path)
  const at = (path: Bytes): string | Buffer => systemPath(placeOf(path))
  return {
    read(path) {
      return existsSync(at(path)) ? readFileSync(at(path), 'latin1') : undefined
    },
    writeAtomic(path, content, { fsync }) {
      const draft = at(`${path}.tmp-${process.pid}`)
      // A file with passwords that only its owner may read stays so.
      writeWhole(draft, content, fsync, statSync(at(path), { throwIfNoEntry: false })?.mode)
      renameSync(draft, at(path))
      if (fsync) syncFolder(systemPath(dirname(placeOf(path))))
    },
    exists: (path) => existsSync(at(path)),
    remove: (path) => rmSync(at(path), { force: true }),
    openForAppend: (path) => openAppendFile(at(path)),
    size: (path) => statSync(at(path), { throwIfNoEntry: false })?.size,
    chunks: (path) => readChunks(at(path)),
    truncate: (path, sizeBytes) => truncateSync(at(path), sizeBytes),
    rename: (from, to) => renameSync(at(from), at(to)),
    syncFolderOf: (path) => syncFolder(systemPath(dirname(placeOf(path)))),
    makeFolder: (path) => void mkdirSync(at(path), { recursive: true }),
  }
}

function* readChunks(path: string | Buffer): Generator<Buffer> {
  const file = openSync(path, 'r')
  try {
    for (;;) {
      const chunk = Buffer.allocUnsafe(CHUNK_BYTES)
      const length = readSync(file, chunk)
      if (length === 0) return
      yield chunk.subarray(0, length)
    }
  } finally {
    closeSync(file)
  }
}

function writeWhole(path: string | Buffer, content: Bytes, fsync: boolean, mode = 0o666): void {
  const file = openSync(path, 'w', mode & 0o777)
  try {
    const bytes = Buffer.from(content, 'latin1')
    for (let written = 0; written < bytes.length;) written += writeSync(file, bytes, written)
    if (fsync) fsyncSync(file)
  } finally {
    closeSync(file)
  }
}
