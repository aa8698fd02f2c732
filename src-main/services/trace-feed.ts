import type { Events } from '../contract/contract.ts'
import type { TraceLog } from '../client/router/trace-log.ts'

const FRAME_MS = 16
const MAX_TRACES_PER_FRAME = 400

type Batch = Omit<Events['trace.batch'], 'connectionId'>

/**
 * Passes new traces to `send` once per frame: the newest MAX_TRACES_PER_FRAME, and how many were left out. Recording a trace only
 * increments a counter here.
 * @returns a function that ends the feed
 */
export function feedTraces(log: TraceLog, send: (batch: Batch) => void): () => void {
  let waiting = 0
  let timer: NodeJS.Timeout | undefined
  const flush = (): void => {
    const traces = log.newest(Math.min(waiting, MAX_TRACES_PER_FRAME))
    const dropped = Math.max(0, waiting - traces.length)
    waiting = 0
    timer = undefined
    send({ traces, dropped, counters: log.totals })
  }
  const unsubscribe = log.subscribe(() => {
    waiting++
    timer ??= setTimeout(flush, FRAME_MS)
  })
  return () => {
    unsubscribe()
    clearTimeout(timer)
  }
}
