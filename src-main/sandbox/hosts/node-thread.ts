import { getCompileCacheDir } from 'node:module'
import { Worker } from 'node:worker_threads'
import type { SendBusReport } from '../../engine/bus-batches.ts'
import type { FoundingMember } from '../../engine/cluster/admin/command.ts'
import type { SendRedirects } from '../../engine/redirect-batches.ts'
import type { WorkerReport, WorkerRequest } from '../../engine/worker-messages.ts'
import { errorText } from '../../shared/error.ts'
import type { Message } from '../../shared/message.ts'
import type { StandingFaults } from '../faults/fault-data.ts'
import { sandboxMessages } from '../messages.ts'
import { SandboxRefusal } from '../refusal.ts'
import type { NodeEndListener, NodeSpec } from './node-host.ts'

/** The same as for `slotscope node` (cli/heap-growth.ts): three times V8's semi-space of 4 MB. Without a limit it would grow to 192 MB. */
const YOUNG_GENERATION_MB = 12

type Waiter = PromiseWithResolvers<void>

/** One worker thread that runs a few embedded nodes. */
export class NodeThread {
  readonly #worker: Worker
  readonly #onEnd: NodeEndListener
  /** Ports of the nodes that are up. */
  readonly #running = new Set<number>()
  readonly #nodeIds = new Map<number, string>()
  readonly #starting = new Map<number, Waiter>()
  readonly #ending = new Map<number, Waiter>()
  /** Those who wait for `done`, in the order of their requests. */
  readonly #asking: Waiter[] = []
  #founding: Waiter | undefined
  #onRedirects: SendRedirects | undefined
  #onBus: SendBusReport | undefined
  #endedBecause: Message | undefined

  constructor(entry: string, onEnd: NodeEndListener) {
    this.#onEnd = onEnd
    // A thread inherits Node's flags, and with this one of `node -e` it refuses to run a file.
    const flags = process.execArgv.some((flag) => flag.startsWith('--input-type')) ? { execArgv: [] } : {}
    this.#worker = new Worker(entry, {
      ...flags,
      name: 'slotscope-nodes',
      env: threadEnv(),
      resourceLimits: { maxYoungGenerationSizeMb: YOUNG_GENERATION_MB },
    })
    this.#worker.on('message', (report: WorkerReport) => this.#onReport(report))
    this.#worker.on('error', (failure) => this.#fail(errorText(failure)))
    this.#worker.on('exit', (code) => this.#fail(sandboxMessages.threadEnded(code)))
  }

  get isAlive(): boolean {
    return this.#endedBecause === undefined
  }

  /** The number of nodes that are up or starting. */
  get load(): number {
    return this.#running.size + this.#starting.size
  }

  has(port: number): boolean {
    return this.#running.has(port)
  }

  nodeIdOf(port: number): string | undefined {
    return this.#nodeIds.get(port)
  }

  /** Makes all nodes of this thread members of one new cluster. */
  found(members: readonly FoundingMember[]): Promise<void> {
    this.#founding = Promise.withResolvers<void>()
    this.#send({ kind: 'found', members })
    return this.#founding.promise
  }

  /** Reports which clients this thread's nodes redirect. `undefined` ends the reports, and the nodes stop recording redirects. */
  observe(listener: SendRedirects | undefined): void {
    this.#onRedirects = listener
    this.#send({ kind: 'observe', on: listener !== undefined })
  }

  /** Reports what this thread's nodes hear on the cluster bus. `undefined` ends the reports. */
  observeBus(listener: SendBusReport | undefined): void {
    this.#onBus = listener
    this.#send({ kind: 'watch-bus', on: listener !== undefined })
  }

  start(spec: NodeSpec): Promise<void> {
    const waiter = Promise.withResolvers<void>()
    this.#starting.set(spec.port, waiter)
    this.#send({ kind: 'start', key: String(spec.port), argv: spec.argv, folder: spec.folder })
    return waiter.promise
  }

  pause(port: number, on: boolean): Promise<void> {
    return this.#ask({ kind: 'pause', key: String(port), on })
  }

  impose(faults: StandingFaults): Promise<void> {
    return this.#ask({ kind: 'impose', faults })
  }

  /** Ends a node, cleanly or like kill -9. */
  end(port: number, how: 'stop' | 'kill'): Promise<void> {
    if (!this.#running.has(port)) return Promise.resolve()
    const known = this.#ending.get(port)
    const waiter = known ?? Promise.withResolvers<void>()
    this.#ending.set(port, waiter)
    if (known === undefined || how === 'kill') this.#send({ kind: how, key: String(port) })
    return waiter.promise
  }

  /** Ends the thread with all its nodes. This was asked for, so no crash is reported. */
  async terminate(): Promise<void> {
    this.#running.clear()
    this.#fail(sandboxMessages.notRunning('stopping'))
    await this.#worker.terminate()
  }

  #send(request: WorkerRequest): void {
    this.#worker.postMessage(request)
  }

  /** Resolves when the thread has done it, or has ended. */
  #ask(request: WorkerRequest): Promise<void> {
    if (!this.isAlive) return Promise.resolve()
    const waiter = Promise.withResolvers<void>()
    this.#asking.push(waiter)
    this.#send(request)
    return waiter.promise
  }

  #onReport(report: WorkerReport): void {
    if (report.kind === 'done') return this.#asking.shift()?.resolve()
    if (report.kind === 'founded') {
      if (report.refusal === undefined) this.#founding?.resolve()
      else this.#founding?.reject(new SandboxRefusal('NODE_FAILED', sandboxMessages.wouldNotJoin(report.refusal)))
      return
    }
    if (report.kind === 'redirects') {
      this.#onRedirects?.(report.reports, report.dropped)
      this.#send({ kind: 'redirects-taken' })
      return
    }
    if (report.kind === 'bus') {
      this.#onBus?.(report.heard, report.members)
      this.#send({ kind: 'bus-taken' })
      return
    }
    const port = Number(report.key)
    switch (report.kind) {
      case 'started':
        this.#running.add(port)
        if (report.nodeId !== undefined) this.#nodeIds.set(port, report.nodeId)
        settle(this.#starting, port)?.resolve()
        return
      case 'failed':
        settle(this.#starting, port)?.reject(startRefusal(port, report.code, report.reason))
        return
      case 'stopped':
        this.#ended(port, 'stopped', sandboxMessages.toldToShutDown)
        return
      case 'crashed':
        settle(this.#starting, port)?.reject(
          new SandboxRefusal('NODE_FAILED', sandboxMessages.crashed(port, report.reason)),
        )
        this.#ended(port, 'crashed', report.reason)
        return
      case 'log':
    }
  }

  #ended(port: number, status: 'stopped' | 'crashed', reason: Message): void {
    const wasRunning = this.#running.delete(port)
    const waiter = settle(this.#ending, port)
    if (waiter !== undefined) waiter.resolve()
    else if (wasRunning) this.#onEnd(port, { status, reason })
  }

  #fail(reason: Message): void {
    this.#endedBecause ??= reason
    for (const waiter of this.#asking.splice(0)) waiter.resolve()
    this.#founding?.reject(new SandboxRefusal('NODE_FAILED', this.#endedBecause))
    for (const port of [...this.#starting.keys()]) {
      settle(this.#starting, port)?.reject(
        new SandboxRefusal('NODE_FAILED', sandboxMessages.didNotStart(port, this.#endedBecause)),
      )
    }
    for (const port of [...this.#running]) this.#ended(port, 'crashed', this.#endedBecause)
  }
}

/**
 * Compiling the engine is a quarter of a sandbox's start, and a thread doesn't inherit the compile cache of its process. It gets none of
 * its own, because a sandbox in somebody's tests must leave no file.
 */
function threadEnv(): NodeJS.ProcessEnv {
  const folder = getCompileCacheDir()
  return folder === undefined ? process.env : { NODE_COMPILE_CACHE: folder, ...process.env }
}

function settle(waiters: Map<number, Waiter>, port: number): Waiter | undefined {
  const waiter = waiters.get(port)
  waiters.delete(port)
  return waiter
}

function startRefusal(port: number, code: string, reason: string): SandboxRefusal {
  if (code === 'EADDRINUSE') return new SandboxRefusal('PORT_IN_USE', sandboxMessages.portOrBusPortInUse(port, reason))
  return new SandboxRefusal('NODE_FAILED', sandboxMessages.didNotStart(port, reason))
}
