import { setTimeout as sleep } from 'node:timers/promises'
import type { Bytes } from '../../shared/bytes.ts'
import { requestBytes } from '../../resp/request-bytes.ts'
import { ConnectFailure } from '../../client/connect-failure.ts'
import type { NodeConnection } from '../../client/node-connection.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import type { NodeLabel } from '../../topology/connections/connections-data.ts'
import { cutBytes } from '../../keys/sizes/cut-bytes.ts'
import { LineCutter } from './line-cutter.ts'
import type { Gap, MonitoredNode } from './listening-data.ts'
import type { RawLine } from './monitor-line.ts'
import { isTransient } from '../../client/classify-error.ts'
import type { Message } from '../../shared/message.ts'
import { reasonOf } from './error-text.ts'

export interface MonitorEars {
  onLine(raw: RawLine): void
  onGap(gap: Gap): void
}

const MAX_LINE_BYTES = 4096
const RETRY_MS = 500

/** MONITOR on one node. After a break it connects again, until it is stopped or the node refuses. */
export class NodeMonitor {
  readonly #cluster: ClusterConnections
  readonly #ears: MonitorEars
  #node: NodeLabel
  #connection: NodeConnection | undefined
  #state: MonitoredNode['state'] = 'connecting'
  #reason: Message | undefined
  #isOver = false
  #lostAtMs: number | undefined
  #lineCount = 0
  #byteCount = 0
  #lastTick = { lineCount: 0, byteCount: 0, linesPerS: 0, bytesPerS: 0 }

  constructor(cluster: ClusterConnections, node: NodeLabel, ears: MonitorEars) {
    this.#cluster = cluster
    this.#node = node
    this.#ears = ears
  }

  get status(): MonitoredNode {
    const { linesPerS, bytesPerS } = this.#isOver ? { linesPerS: 0, bytesPerS: 0 } : this.#lastTick
    return {
      node: this.#node,
      state: this.#state,
      reason: this.#reason,
      lineCount: this.#lineCount,
      linesPerS,
      bytesPerS,
    }
  }

  async run(): Promise<void> {
    while (!this.#isOver) {
      const failure = await this.#listen()
      if (this.#isOver) return
      this.#lose(failure.text)
      await sleep(RETRY_MS, undefined, { ref: false })
    }
  }

  /** Works out the rates, and takes over the node's role and health from the latest snapshot. */
  tick(elapsedMs: number, node: NodeLabel | undefined, answers: boolean): void {
    const perS = (count: number): number => Math.round((1000 * count) / Math.max(1, elapsedMs))
    const [lineCount, byteCount] = [this.#lineCount, this.#byteCount]
    const isSilent = !answers && lineCount === this.#lastTick.lineCount
    this.#lastTick = {
      lineCount,
      byteCount,
      linesPerS: perS(lineCount - this.#lastTick.lineCount),
      bytesPerS: perS(byteCount - this.#lastTick.byteCount),
    }
    this.#node = node ?? this.#node
    if (this.#state === 'listening' || this.#state === 'silent') this.#state = isSilent ? 'silent' : 'listening'
  }

  stop(): void {
    this.#isOver = true
    if (this.#state !== 'refused' && this.#state !== 'lost') this.#state = 'ended'
    this.#connection?.close()
  }

  /** @returns why it has ended */
  async #listen(): Promise<ConnectFailure> {
    try {
      const connection = (this.#connection = await this.#cluster.open(this.#node))
      if (this.#isOver) connection.close()
      else this.#begin(connection)
      return await new Promise((resolve) => connection.onClosed(resolve))
    } catch (error) {
      if (error instanceof ConnectFailure) return error
      throw error
    }
  }

  /** A read-only connection doesn't hand over its socket. Its own decoder gives up at a line of 1 MB, which makes a gap. */
  #begin(connection: NodeConnection): void {
    if (this.#cluster.isReadOnly) {
      return connection.startStream(['MONITOR'], (reply) => {
        if (reply.type === 'simple') this.#hear(cutBytes(reply.text, MAX_LINE_BYTES), reply.text.length)
        else if (reply.type === 'error') this.#refuse(reply.message)
      })
    }
    const cutter = new LineCutter(MAX_LINE_BYTES + 1, (start, sizeBytes) =>
      start.startsWith('+') ? this.#hear(start.slice(1), sizeBytes - 1) : this.#refuse(start.slice(1)),
    )
    const socket = connection.takeSocket()
    socket.on('data', (chunk: Buffer) => cutter.push(chunk)).resume()
    socket.write(requestBytes(['MONITOR']), 'latin1')
  }

  #hear(start: Bytes, sizeBytes: number): void {
    if (this.#isOver) return
    if (start === 'OK') return this.#confirm()
    this.#lineCount++
    this.#byteCount += sizeBytes
    this.#ears.onLine({ node: this.#node, start, sizeBytes })
  }

  #confirm(): void {
    if (this.#lostAtMs !== undefined)
      this.#ears.onGap({
        kind: 'back',
        atMs: Date.now(),
        node: this.#node,
        names: [],
        lastedMs: Date.now() - this.#lostAtMs,
      })
    this.#state = 'listening'
    this.#reason = this.#lostAtMs = undefined
  }

  #refuse(message: Bytes): void {
    if (this.#isOver) return
    this.#lose(reasonOf(message))
    if (isTransient(message)) return this.#connection?.close()
    this.#state = 'refused'
    this.stop()
  }

  #lose(reason: Message): void {
    if (this.#lostAtMs === undefined)
      this.#ears.onGap({ kind: 'lost', atMs: Date.now(), node: this.#node, names: [], reason })
    this.#lostAtMs ??= Date.now()
    this.#state = 'lost'
    this.#reason = reason
  }
}
