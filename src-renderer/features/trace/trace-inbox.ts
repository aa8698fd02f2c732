import type { Events } from '../../../src-main/contract/contract.ts'

type Batch = Events['trace.batch']

/** The shortest time between two updates. More frequent ones would be unreadable and would keep the window busy with drawing. */
const PAUSE_MS = 80
/** The length of the list in features/trace/traces.svelte.ts. It would drop any older traces anyway. */
const KEPT_PER_CONNECTION = 2_000

/** Combines batches that arrive in quick succession. The first batch after a pause is delivered without delay. */
export class TraceInbox {
  readonly #waiting = new Map<string, Batch>()
  readonly #deliver: (batch: Batch) => void
  #timer: ReturnType<typeof setTimeout> | undefined
  #lastMs = Number.NEGATIVE_INFINITY

  constructor(deliver: (batch: Batch) => void) {
    this.#deliver = deliver
  }

  add(batch: Batch): void {
    const waiting = this.#waiting.get(batch.connectionId)
    this.#waiting.set(batch.connectionId, waiting === undefined ? batch : joined(waiting, batch))
    if (this.#timer !== undefined) return
    const waitMs = Math.max(0, this.#lastMs + PAUSE_MS - performance.now())
    this.#timer = setTimeout(() => this.#flush(), waitMs)
  }

  #flush(): void {
    this.#timer = undefined
    this.#lastMs = performance.now()
    const batches = [...this.#waiting.values()]
    this.#waiting.clear()
    for (const batch of batches) this.#deliver(batch)
  }
}

function joined(first: Batch, second: Batch): Batch {
  const traces = [...first.traces, ...second.traces]
  const over = Math.max(0, traces.length - KEPT_PER_CONNECTION)
  return {
    connectionId: first.connectionId,
    traces: traces.slice(over),
    dropped: first.dropped + second.dropped,
    counters: second.counters,
  }
}
