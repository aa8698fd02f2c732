import type { Config } from './config/config.ts'
import { type SavedNode, type SaveMode, settleForShutdown } from './last-save.ts'
import type { Clock } from './ports/clock.ts'
import { REPLICA_STATE_WORDS, type ReplicaLink } from './replication/replica-link.ts'
import type { Replication } from './replication/replication.ts'

/** What a shutdown needs of the node that stops. */
export interface StoppingNode extends SavedNode {
  readonly clock: Clock
  readonly config: Config
  readonly replication: Replication
  readonly isLoading: boolean
}

export interface ShutdownRequest {
  readonly mode: SaveMode
  /** Don't wait for replicas (NOW). */
  readonly isNow?: boolean
  /** Stop even if saving fails (FORCE). */
  readonly isForced?: boolean
}

interface Waiting {
  readonly request: ShutdownRequest
  readonly deadlineMs: number
  readonly done: () => void
  readonly failed: (reason: Error) => void
}

/**
 * Stops a node. Holds writes for up to `shutdown-timeout` seconds while lagging replicas catch up, then saves the dataset and closes the node.
 * Until then, the shutdown can be aborted.
 * Source: server.c, prepareForShutdown, isReadyToShutdown, finishShutdown, abortShutdown.
 */
export class OrderlyShutdown {
  private readonly node: StoppingNode
  private readonly close: () => Promise<void>
  private readonly onStart: (() => void) | undefined
  /** A signal that the cron has not handled yet. */
  private signalled: 'SIGINT' | 'SIGTERM' | undefined
  private waiting: Waiting[] = []
  private finishing: Promise<void> | undefined

  /** `close` closes the node after its dataset was saved. */
  constructor(node: StoppingNode, close: () => Promise<void>, onStart?: () => void) {
    this.node = node
    this.close = close
    this.onStart = onStart
  }

  /** True if a shutdown is running, was requested by a signal, or waits for replicas, and was not aborted. */
  get isAsked(): boolean {
    return this.finishing !== undefined || this.signalled !== undefined || this.waiting.length > 0
  }

  /** Milliseconds left to wait for replicas; undefined if no shutdown is waiting for them. */
  get remainingMs(): number | undefined {
    const first = this.waiting[0]
    return first === undefined ? undefined : Math.max(0, first.deadlineMs - this.node.clock.nowMs())
  }

  /** Resolves when the node is down. Rejects if the shutdown was aborted or the dataset could not be saved. */
  start(request: ShutdownRequest): Promise<void> {
    const { node } = this
    const first = this.waiting[0]
    if (first !== undefined) return this.wait(request, first.deadlineMs)
    node.log('warning', 'User requested shutdown...')
    this.onStart?.()
    const timeoutMs = node.config.integer('shutdown-timeout') * 1000
    if (request.isNow === true || timeoutMs === 0 || this.laggingReplicas().length === 0) return this.stopNow(request)
    node.replication.requestAcknowledgement()
    node.clientPause.start('write', Number.MAX_SAFE_INTEGER - node.clock.nowMs(), 'shutdown')
    node.log('notice', 'Waiting for replicas before shutting down.')
    return this.wait(request, node.clock.nowMs() + timeoutMs)
  }

  /** Starts a shutdown at the next run of the cron, until which it can be aborted. While the dataset loads there is no cron, so it starts at once. */
  startBySignal(signal: 'SIGINT' | 'SIGTERM'): void {
    this.signalled = signal
    if (this.node.isLoading) this.tick()
  }

  /** Aborts a shutdown that was requested by a signal or waits for replicas. Returns false if there is none. */
  abort(): boolean {
    if (this.waiting.length === 0 && this.signalled === undefined) return false
    this.signalled = undefined
    this.callOff(new Error('Shutdown manually aborted.'))
    this.node.log('notice', 'Shutdown manually aborted.')
    return true
  }

  /** Called ten times a second. Continues a shutdown once all replicas have caught up, or time is up (serverCron). */
  tick(): void {
    if (this.signalled !== undefined) this.startSignalled(this.signalled)
    const first = this.waiting[0]
    // The last save may take many ticks.
    if (first === undefined || this.finishing !== undefined) return
    if (this.laggingReplicas().length > 0 && this.node.clock.nowMs() < first.deadlineMs) return
    this.stopNow(first.request).catch((error: unknown) =>
      this.callOff(error instanceof Error ? error : new Error(String(error))),
    )
  }

  /** Saves and closes without waiting for replicas. Rejects if the node must not stop yet; it then keeps serving. */
  finish(mode: SaveMode, isForced = false): Promise<void> {
    this.finishing ??= this.saveAndClose(mode, isForced).finally(() => (this.finishing = undefined))
    return this.finishing
  }

  private async saveAndClose(mode: SaveMode, isForced: boolean): Promise<void> {
    const { isSentinel } = this.node.config
    // A sentinel has no dataset.
    await settleForShutdown(this.node, isSentinel ? 'nosave' : mode, isForced)
    this.node.log('warning', `${isSentinel ? 'Sentinel' : 'Redis'} is now ready to exit, bye bye...`)
    await this.close()
    for (const { done } of this.waiting.splice(0)) done()
  }

  private startSignalled(signal: 'SIGINT' | 'SIGTERM'): void {
    this.signalled = undefined
    const words = new Set(
      this.node.config.get(signal === 'SIGINT' ? 'shutdown-on-sigint' : 'shutdown-on-sigterm').split(' '),
    )
    const mode = words.has('save') ? 'save' : words.has('nosave') ? 'nosave' : 'default'
    // Errors are already logged. The node keeps running and can be asked again.
    this.start({ mode, isNow: words.has('now'), isForced: words.has('force') }).catch(() => undefined)
  }

  private wait(request: ShutdownRequest, deadlineMs: number): Promise<void> {
    return new Promise((done, failed) => this.waiting.push({ request, deadlineMs, done, failed }))
  }

  private callOff(reason: Error): void {
    this.node.clientPause.end('shutdown')
    for (const { failed } of this.waiting.splice(0)) failed(reason)
  }

  private async stopNow({ mode, isForced }: ShutdownRequest): Promise<void> {
    this.reportReplicas()
    try {
      await this.finish(this.node.isLoading ? 'nosave' : mode, isForced === true)
    } catch (error) {
      this.node.log('warning', 'Errors trying to shut down the server. Check the logs for more information.')
      throw error
    }
  }

  private laggingReplicas(): readonly ReplicaLink[] {
    const { offset, replicas } = this.node.replication
    return replicas.filter((link) => !link.facts.wantsSnapshotOnly && link.ackedOffset !== offset)
  }

  private reportReplicas(): void {
    const { node } = this
    const { offset, replicaCount } = node.replication
    if (replicaCount === 0) return
    const lagging = this.laggingReplicas()
    for (const link of lagging) {
      const behind = offset - link.ackedOffset
      node.log(
        'warning',
        `Lagging replica ${link.name} reported offset ${behind} behind master, lag=${link.lagSeconds}, state=${REPLICA_STATE_WORDS[link.state]}.`,
      )
    }
    node.log('notice', `${replicaCount - lagging.length} of ${replicaCount} replicas are in sync when shutting down.`)
  }
}
