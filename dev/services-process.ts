import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { createInterface } from 'node:readline'

/** An editor's save or a checkout changes several files in a row. */
const QUIET_MS = 100
/** Edited code may hang, and then handles no signal. */
const STOP_TIMEOUT_MS = 10_000

/** `slotscope web`, run from its source in a process that can be replaced. Its sandboxes stop with it. */
export class ServicesProcess {
  readonly #root: string
  readonly #log: (line: string) => void
  #child: ChildProcess | undefined
  #listening = Promise.withResolvers<URL>()
  /** Restarts and the last stop run one after the other. */
  #queue = Promise.resolve()
  #timer: NodeJS.Timeout | undefined
  #isStopped = false

  constructor(root: string, log: (line: string) => void) {
    this.#root = root
    this.#log = log
    process.on('exit', () => this.#child?.kill('SIGKILL'))
    this.#start()
  }

  /** Where the process listens, with its own token. While none listens, this waits for the next one. */
  get url(): Promise<URL> {
    return this.#listening.promise
  }

  restartSoon(): void {
    clearTimeout(this.#timer)
    this.#timer = setTimeout(() => {
      this.#queue = this.#queue.then(() => this.#end()).then(() => this.#start())
    }, QUIET_MS)
  }

  stop(): Promise<void> {
    this.#isStopped = true
    return (this.#queue = this.#queue.then(() => this.#end()))
  }

  #start(): void {
    if (this.#isStopped) return
    const child = spawn(process.execPath, [join(this.#root, 'src-main/cli/main.ts'), 'web', '--port', '0', '--json'], {
      // With the cache, Node strips the types of changed files only.
      env: { NODE_COMPILE_CACHE: join(this.#root, '.cache/node'), SLOTSCOPE_DEBUG: '1', ...process.env },
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    this.#child = child
    let isListening = false
    createInterface(child.stdout).on('line', (line) => {
      if (!line.startsWith('{"url":')) return void process.stdout.write(`${line}\n`)
      isListening = true
      this.#listening.resolve(new URL((JSON.parse(line) as { url: string }).url))
      this.#log('the services are running')
    })
    child.on('close', (code, signal) => {
      this.#child = undefined
      if (isListening) this.#listening = Promise.withResolvers()
      if (!child.killed && !this.#isStopped)
        this.#log(`the services ended (${signal ?? `exit code ${code}`}); the next change starts them again`)
    })
  }

  async #end(): Promise<void> {
    const child = this.#child
    if (child === undefined) return
    const timer = setTimeout(() => child.kill('SIGKILL'), STOP_TIMEOUT_MS)
    child.kill('SIGTERM')
    await once(child, 'close')
    clearTimeout(timer)
  }
}
