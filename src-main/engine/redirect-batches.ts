import type { Bytes } from '../shared/bytes.ts'
import type { Client } from './client/client.ts'
import type { DispatchTap } from './tap.ts'

/** One redirect, as the node saw it. Plain data, because it goes from the node's thread to the app. */
export interface RedirectReport {
  /** The host's name for the node. */
  readonly key: string
  readonly atMs: number
  readonly clientId: number
  readonly clientName: Bytes
  readonly clientAddress: string
  readonly libName: Bytes
  readonly userName: Bytes
  /** The command's first words, each cut to {@link MAX_WORD_BYTES}. */
  readonly args: readonly Bytes[]
  /** The whole error as it was sent: MOVED, ASK, TRYAGAIN, CROSSSLOT or CLUSTERDOWN. */
  readonly message: Bytes
}

/** Sends a batch to the observer. `dropped` is how many were left out because the observer was too slow. */
export type SendRedirects = (reports: readonly RedirectReport[], dropped: number) => void

/** One screen frame. Nobody can see more than that. */
const BATCH_MS = 16
/** As many as a few clients cause in several turns if they send without pause. */
const MAX_WAITING = 16_000
const MAX_WORDS = 8
const MAX_WORD_BYTES = 64

/**
 * Collects the redirects of a thread's nodes into one message per frame. The next batch is only sent once the last one was taken. So if the observer
 * is busy, redirects are dropped and counted here, instead of piling up between the threads.
 */
export class RedirectBatches {
  readonly #send: SendRedirects
  #waiting: RedirectReport[] = []
  #dropped = 0
  #isUnderWay = false
  #timer: NodeJS.Timeout | undefined

  constructor(send: SendRedirects) {
    this.#send = send
  }

  /** The tap for the node named `key`. */
  tapFor(key: string): DispatchTap {
    return { redirected: (client, args, message) => this.#add(key, client, args, message) }
  }

  /** The observer has taken the last batch and is ready for another. */
  taken(): void {
    this.#isUnderWay = false
    if (this.#waiting.length > 0 || this.#dropped > 0) this.#schedule()
  }

  /** There is no observer any more. */
  stop(): void {
    clearTimeout(this.#timer)
    this.#timer = undefined
    this.#waiting = []
    this.#dropped = 0
    this.#isUnderWay = false
  }

  #add(key: string, client: Client, args: readonly Bytes[], message: Bytes): void {
    if (this.#waiting.length >= MAX_WAITING) {
      this.#dropped++
      return
    }
    this.#waiting.push({
      key,
      atMs: client.context.nowMs,
      clientId: client.id,
      clientName: client.name,
      clientAddress: client.address,
      libName: client.libName,
      userName: client.user?.name ?? '',
      args: args.slice(0, MAX_WORDS).map((arg) => (arg.length > MAX_WORD_BYTES ? arg.slice(0, MAX_WORD_BYTES) : arg)),
      message,
    })
    if (!this.#isUnderWay) this.#schedule()
  }

  #schedule(): void {
    this.#timer ??= setTimeout(() => this.#flush(), BATCH_MS)
  }

  #flush(): void {
    this.#timer = undefined
    const [waiting, dropped] = [this.#waiting, this.#dropped]
    this.#waiting = []
    this.#dropped = 0
    this.#isUnderWay = true
    this.#send(waiting, dropped)
  }
}
