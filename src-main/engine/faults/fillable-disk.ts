import type { AppendDisk, AppendFile } from '../ports/append-disk.ts'

/** A disk that takes no more bytes while `isFull` says so. Reading, renaming and deleting still work, as they do on a real one. */
export function fillableDisk(disk: AppendDisk, isFull: () => boolean): AppendDisk {
  return {
    ...disk,
    writeAtomic(path, content, options) {
      if (isFull()) throw noSpace()
      disk.writeAtomic(path, content, options)
    },
    openForAppend: (path) => fillableFile(disk.openForAppend(path), isFull),
  }
}

function fillableFile(file: AppendFile, isFull: () => boolean): AppendFile {
  return {
    get sizeBytes() {
      return file.sizeBytes
    },
    append(bytes) {
      if (isFull()) throw noSpace()
      file.append(bytes)
    },
    appendInBackground: (bytes, done) =>
      isFull() ? void setImmediate(done, noSpace()) : file.appendInBackground(bytes, done),
    sync: () => file.sync(),
    syncInBackground: (done) => file.syncInBackground(done),
    close: () => file.close(),
  }
}

function noSpace(): Error {
  return Object.assign(new Error('ENOSPC: no space left on device, write'), { code: 'ENOSPC' })
}
