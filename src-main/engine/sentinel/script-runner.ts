import { join, resolve } from 'node:path'
import { Worker } from 'node:worker_threads'
import type { Bytes } from '../../shared/bytes.ts'
import { textFromBytes } from '../../shared/text.ts'
import type { ScriptEvent, ScriptRequest } from './script-messages.ts'

/**
 * Runs the notification and reconfiguration scripts as processes. They are started from a thread of their own: on a busy machine Node.js stands
 * still for up to a second with each process it starts, and a sentinel that stands still can't judge who is down.
 */
export class ScriptRunner {
  private thread: Worker | undefined
  private readonly folder: () => Bytes
  private readonly onEvent: (event: ScriptEvent) => void

  /** @param folder where scripts run, and where relative paths start */
  constructor(folder: () => Bytes, onEvent: (event: ScriptEvent) => void) {
    this.folder = folder
    this.onEvent = onEvent
  }

  run(scriptId: number, path: Bytes, args: readonly Bytes[]): void {
    const folder = textFromBytes(this.folder())
    this.ask({ kind: 'run', scriptId, path: resolve(folder, asArgument(path)), args: args.map(asArgument), folder })
  }

  kill(scriptId: number): void {
    this.ask({ kind: 'kill', scriptId })
  }

  /** Scripts that run go on. */
  close(): void {
    void this.thread?.terminate()
  }

  private ask(request: ScriptRequest): void {
    this.thread ??= this.startThread()
    this.thread.postMessage(request)
  }

  private startThread(): Worker {
    const thread = new Worker(threadEntry(), { name: 'sentinel-scripts' })
    thread.on('message', this.onEvent)
    thread.unref()
    return thread
  }
}

/** In the built app, next to the bundle that contains this module. Run from source (in tests), the file itself, whose types Node strips. */
function threadEntry(): string {
  return join(import.meta.dirname, import.meta.filename.endsWith('.ts') ? 'script-thread.ts' : 'script-thread.js')
}

/** An argument ends at the first zero byte, as in C. Node.js would throw. */
function asArgument(bytes: Bytes): string {
  return textFromBytes(bytes.split('\0')[0]!)
}
