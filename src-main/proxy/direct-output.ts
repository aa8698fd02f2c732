import { writeSync } from 'node:fs'
import type { Duplex } from 'node:stream'
import type { Bytes } from '../shared/bytes.ts'

/** Longer texts are rare, and seldom fit into the system's buffer at once. */
const MAX_DIRECT_BYTES = 16 * 1024

/** What Node keeps under a socket; its typings leave it out. On Windows the descriptor is -1. */
interface WithHandle {
  readonly _handle?: { readonly fd?: number } | null
}

/**
 * Writes to a socket, past its stream where that is safe. For a short reply the stream's bookkeeping takes a fifth of all the time that
 * the proxy spends on a command.
 */
export class DirectOutput {
  readonly #socket: Duplex
  readonly #fd: number

  constructor(socket: Duplex) {
    this.#socket = socket
    this.#fd = 'encrypted' in socket ? -1 : ((socket as WithHandle)._handle?.fd ?? -1)
  }

  write(bytes: Bytes): void {
    const socket = this.#socket
    // Once it is closed, its descriptor may be another file's.
    if (!socket.writable) return
    const written =
      this.#fd >= 0 && bytes.length <= MAX_DIRECT_BYTES && socket.writableLength === 0 ? this.#writeNow(bytes) : 0
    if (written < bytes.length) socket.write(bytes.slice(written), 'latin1')
  }

  #writeNow(bytes: Bytes): number {
    try {
      return writeSync(this.#fd, bytes, null, 'latin1')
    } catch {
      // The stream waits if the buffer is full, and reports any other error.
      return 0
    }
  }
}
