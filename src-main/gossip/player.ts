import { totalmem } from 'node:os'
import { join } from 'node:path'
import { Worker } from 'node:worker_threads'
import { AppError } from '../shared/error.ts'
import type { Message } from '../shared/message.ts'
import { gossipMessages } from './messages.ts'
import type { PlaybackThreadData } from './playback-thread.ts'
import type { PlaybackAnswers, PlaybackOrder, PlaybackRequest } from './playback.ts'

/** The playback's thread is gone. The message says why. */
export class PlaybackEnded extends AppError {
  override readonly name = 'PlaybackEnded'
}

/** Past this the thread ends, and the app goes on. In Electron the heaps of all threads share 4 GB. */
const MAX_HEAP_MB = Math.min(process.versions['electron'] === undefined ? 8192 : 3072, Math.floor(totalmem() / 2 ** 21))
/** Room for a wave of pings in a large cluster. Messages that outlive a collection would pile up in the old generation. */
const YOUNG_GENERATION_MB = Math.min(384, Math.floor(MAX_HEAP_MB / 8))

/** Runs a playback in a thread, and asks it questions. */
export class Player {
  readonly #worker: Worker
  readonly #posted = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT))
  readonly #waiting: { resolve(answer: never): void; reject(failure: Error): void }[] = []
  #ended: PlaybackEnded | undefined

  constructor(order: PlaybackOrder, mostHeapMb = MAX_HEAP_MB) {
    const workerData: PlaybackThreadData = { order, posted: this.#posted }
    const resourceLimits = { maxOldGenerationSizeMb: mostHeapMb, maxYoungGenerationSizeMb: YOUNG_GENERATION_MB }
    this.#worker = new Worker(threadEntry(), { name: 'slotscope-simulator', workerData, resourceLimits, execArgv: [] })
    this.#worker.on('message', (answer) => this.#waiting.shift()?.resolve(answer as never))
    this.#worker.on('error', (error: NodeJS.ErrnoException) => {
      this.#end(
        error.code === 'ERR_WORKER_OUT_OF_MEMORY'
          ? gossipMessages.outOfMemory(mostHeapMb)
          : gossipMessages.broke(error.message),
      )
    })
    // It must not keep the app from ending.
    this.#worker.unref()
  }

  /** @throws PlaybackEnded */
  ask<Request extends PlaybackRequest>(request: Request): Promise<PlaybackAnswers[Request['kind']]> {
    if (this.#ended !== undefined) return Promise.reject(this.#ended)
    return new Promise((resolve, reject) => {
      this.#waiting.push({ resolve, reject })
      this.#worker.postMessage(request)
      Atomics.add(this.#posted, 0, 1)
      Atomics.notify(this.#posted, 0)
    })
  }

  async stop(): Promise<void> {
    this.#end(gossipMessages.stopped)
    await this.#worker.terminate()
  }

  #end(reason: Message): void {
    this.#ended ??= new PlaybackEnded(reason)
    for (const { reject } of this.#waiting.splice(0)) reject(this.#ended)
  }
}

/** In the built app, next to the bundle that contains this module. Run from source (in tests), the file itself, whose types Node strips. */
function threadEntry(): string {
  return join(import.meta.dirname, import.meta.filename.endsWith('.ts') ? 'playback-thread.ts' : 'playback-thread.js')
}
