import { formatAddress, type NodeAddress } from '../../shared/address.ts'
import type { OutputMode } from '../../client/replies/reply-format.ts'
import { rounds } from './rounds.ts'
import { type ToolRun, twoPlaces } from './tool.ts'

export interface Ping {
  readonly node: NodeAddress
  readonly durationMs: number
}

/** One node at a time, or a reply would wait for us to read another. */
export function pings(run: ToolRun): AsyncGenerator<Ping[]> {
  return rounds(run, { pauseMs: 10, atOnce: 1 }, async (connection) => {
    const sentAtMs = performance.now()
    await connection.send(['PING'])
    return { node: connection.address, durationMs: performance.now() - sentAtMs }
  })
}

/** --latency and --latency-history */
export async function latency(run: ToolRun): Promise<number> {
  const isHistory = run.options.tool === 'latency-history'
  const isLive = run.mode === 'standard'
  const periodMs = run.options.intervalMs || (isHistory ? 15_000 : 1000)
  let period = new Period()
  for await (const round of pings(run)) {
    period.add(round)
    const elapsedMs = performance.now() - period.startedAtMs
    if (isLive) run.status(period.text(run.mode))
    else if (isHistory || elapsedMs > periodMs) run.print(`${period.text(run.mode)}\n`)
    if (elapsedMs <= periodMs || (isLive && !isHistory)) continue
    if (!isHistory) return 0
    run.keepStatus(` -- ${twoPlaces(elapsedMs / 1000)} seconds range`)
    period = new Period()
  }
  if (isLive) run.keepStatus('')
  return 0
}

export class Period {
  readonly startedAtMs = performance.now()
  private leastMs = Infinity
  private slowest: Ping | undefined
  private totalMs = 0
  private count = 0
  private isCluster = false

  add(round: readonly Ping[]): void {
    this.isCluster = round.length > 1
    for (const ping of round) {
      this.leastMs = Math.min(this.leastMs, ping.durationMs)
      if (this.slowest === undefined || ping.durationMs > this.slowest.durationMs) this.slowest = ping
      this.totalMs += ping.durationMs
      this.count++
    }
  }

  /** Scripts expect whole milliseconds for the least and the most. */
  text(mode: OutputMode): string {
    const { node, durationMs } = this.slowest!
    const figures = [Math.floor(this.leastMs), Math.ceil(durationMs), twoPlaces(this.totalMs / this.count), this.count]
    const [min, max, avg, count] = figures
    if (mode === 'standard')
      return `min: ${min}, max: ${max}, avg: ${avg} (${count} samples)${this.isCluster ? `, max at ${formatAddress(node)}` : ''}`
    if (mode === 'json' || mode === 'quoted-json')
      return `{"min": ${min}, "max": ${max}, "avg": ${avg}, "count": ${count}}`
    return figures.join(mode === 'csv' ? ',' : ' ')
  }
}
