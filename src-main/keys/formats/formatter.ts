import { once } from 'node:events'
import { join } from 'node:path'
import { Worker } from 'node:worker_threads'
import { type CodedMessage, isCoded, type Message } from '../../shared/message.ts'
import { valueMessages } from '../messages/value.ts'
import type { EditedAs } from './editable.ts'
import type { FormatChoice, PlainFormat, Shown } from './format-data.ts'
import type { Editable, FormatOrder } from './format-thread.ts'
import { PART_BYTES, WHOLE_BYTES } from './limits.ts'
import { plainFormatOf, plainView, type Stretch } from './plain-view.ts'
import { compressionOf, serialisationOf } from './signatures.ts'

/* The thread has limits on time and heap, which the libraries lack. */

const MAX_HEAP_MB = 384
const DECODING_LIMIT_MS = 5000
const IDLE_MS = 30_000

export function isPlain(choice: FormatChoice): choice is PlainFormat {
  return choice in PART_BYTES
}

/** Shows values in their formats. The libraries run in a thread, which starts when it is needed and is ended if it takes too much. */
export class Formatter {
  readonly #limitMs: number
  #worker: Worker | undefined
  #queue: Promise<unknown> = Promise.resolve()
  #idleTimer: NodeJS.Timeout | undefined

  constructor(limitMs = DECODING_LIMIT_MS) {
    this.#limitMs = limitMs
  }

  /** @param stretch all of the value, or else the part; that is the first one unless the format is plain */
  async show(stretch: Stretch, choice: FormatChoice, part: number): Promise<Shown> {
    if (isPlain(choice)) return plainView(stretch, choice, part)
    const { bytes, sizeBytes } = stretch
    const isWhole = bytes.length === sizeBytes
    const plainly = (problem?: Message): Shown => ({
      ...plainView(stretch, plainFormatOf(stretch), isWhole ? part : 0),
      problem,
    })
    const guess = serialisationOf(bytes)
    const isExpected = choice !== 'auto' || compressionOf(bytes) !== undefined || guess?.isSure === true
    if (!isWhole) return plainly(isExpected ? valueMessages.tooLargeToDecode(WHOLE_BYTES / 1024 / 1024) : undefined)
    if (!isExpected && guess === undefined) return plainly()
    const answer = await this.#inTurn<Shown>({ bytes, choice, part })
    return isCoded(answer) ? plainly(answer) : answer
  }

  /** All of a value, as the editor holds it. */
  async forEditing(bytes: Buffer, editedAs: EditedAs, isGzip: boolean): Promise<Editable> {
    const answer = await this.#inTurn<Editable>({ bytes, editedAs, isGzip })
    return isCoded(answer) ? { refusal: answer } : answer
  }

  stop(): void {
    clearTimeout(this.#idleTimer)
    void this.#worker?.terminate()
    this.#worker = undefined
  }

  #inTurn<T>(order: FormatOrder): Promise<T | CodedMessage> {
    const turn = this.#queue.then(() => this.#ask<T>(order))
    // The caller gets the failure. The next turn only needs to know that this one is over.
    this.#queue = turn.catch(() => undefined)
    return turn
  }

  /** @returns a text if the thread had to be ended, which says why */
  async #ask<T>(order: FormatOrder): Promise<T | CodedMessage> {
    clearTimeout(this.#idleTimer)
    try {
      const worker = (this.#worker ??= await startThread())
      worker.postMessage(order)
      const [shown] = await once(worker, 'message', { signal: AbortSignal.timeout(this.#limitMs) })
      this.#idleTimer = setTimeout(() => this.stop(), IDLE_MS).unref()
      return shown as T
    } catch (error) {
      this.stop()
      const { code } = error as NodeJS.ErrnoException
      if (code === 'ABORT_ERR') return valueMessages.tooSlow(this.#limitMs / 1000)
      if (code === 'ERR_WORKER_OUT_OF_MEMORY') return valueMessages.needsTooMuchMemory(MAX_HEAP_MB)
      throw error
    }
  }
}

async function startThread(): Promise<Worker> {
  const entry = join(
    import.meta.dirname,
    import.meta.filename.endsWith('.ts') ? 'format-thread.ts' : 'format-thread.js',
  )
  const worker = new Worker(entry, {
    name: 'slotscope-formats',
    resourceLimits: { maxOldGenerationSizeMb: MAX_HEAP_MB },
    execArgv: [],
  })
  // A thread that is being ended may still run out of memory. While an answer is awaited, `once` reports its errors.
  worker.on('error', () => undefined)
  await once(worker, 'message')
  // It must not keep the app from ending.
  worker.unref()
  return worker
}
