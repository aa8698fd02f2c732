import { spawn, type ChildProcess } from 'node:child_process'
import { connect } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { asciiTrim } from '../../shared/ascii.ts'
import { sandboxMessages } from '../messages.ts'
import { SandboxRefusal } from '../refusal.ts'
import { withDeadline } from './deadline.ts'
import type { NodeEndListener, NodeHost, NodeSpec } from './node-host.ts'
import { ServerGuard } from './server-guard.ts'

const START_TIMEOUT_MS = 60_000
const STOP_TIMEOUT_MS = 5_000
const INSIST_EVERY_MS = 200
const PROBE_INTERVAL_MS = 10
const MAX_OUTPUT_CHARS = 4_000

interface ServerProcess {
  readonly child: ChildProcess
  readonly ended: Promise<void>
  /** The last part of what it printed. This is its log, because it has no log file. */
  output: string
  isEnding: boolean
  hasEnded: boolean
}

/** Nodes that are processes of a real redis-server or valkey-server. */
export class ProcessHost implements NodeHost {
  readonly #program: string
  readonly #onEnd: NodeEndListener
  readonly #processes = new Map<number, ServerProcess>()
  readonly #guard = new ServerGuard()
  #isClosed = false

  constructor(program: string, onEnd: NodeEndListener) {
    this.#program = program
    this.#onEnd = onEnd
  }

  async start(spec: NodeSpec): Promise<void> {
    if (this.#isClosed) throw new SandboxRefusal('CANCELLED', sandboxMessages.notRunning('stopping'))
    const server = this.#spawn(spec)
    const hasStarted = untilListening(spec, () => server.hasEnded)
    if (await withDeadline(hasStarted, START_TIMEOUT_MS, sandboxMessages.startingNode(spec.port))) return
    const unknown = /^>>> '(tls-port|aclfile) /m.exec(server.output)?.[1]
    if (unknown !== undefined)
      throw new SandboxRefusal('UNSUPPORTED', sandboxMessages.lacksFeature(this.#program, unknown === 'aclfile'))
    if (/^>>> 'bind-source-addr /m.test(server.output))
      throw new SandboxRefusal('UNSUPPORTED', sandboxMessages.tooOldForRelay(this.#program))
    const [words = ''] = asciiTrim(server.output).split('\n').slice(-1)
    const code = /Address already in use|EADDRINUSE/.test(server.output) ? 'PORT_IN_USE' : 'NODE_FAILED'
    throw new SandboxRefusal(
      code,
      sandboxMessages.didNotStart(spec.port, words === '' ? sandboxMessages.saidNothing : words),
    )
  }

  async stop(port: number, timeoutMs = STOP_TIMEOUT_MS): Promise<void> {
    const server = this.#processes.get(port)
    if (server === undefined) return
    server.isEnding = true
    // A paused process doesn't act on SIGTERM until it is continued.
    signalled(server.child, 'SIGCONT')
    server.child.kill('SIGTERM')
    // A server that still writes its first append-only file refuses to end, and forgets that it was told to.
    const insisting = setInterval(() => server.child.kill('SIGTERM'), INSIST_EVERY_MS)
    // When the time is over, it is killed.
    await withDeadline(server.ended, timeoutMs, sandboxMessages.stoppingNode(port)).catch(() => undefined)
    clearInterval(insisting)
    if (this.#processes.has(port)) await this.kill(port)
  }

  async kill(port: number): Promise<void> {
    const server = this.#processes.get(port)
    if (server === undefined) return
    server.isEnding = true
    server.child.kill('SIGKILL')
    await withDeadline(server.ended, STOP_TIMEOUT_MS, sandboxMessages.killingNode(port))
  }

  async pause(port: number): Promise<void> {
    this.#signal(port, 'SIGSTOP')
  }

  async resume(port: number): Promise<void> {
    this.#signal(port, 'SIGCONT')
  }

  async close(): Promise<void> {
    this.#isClosed = true
    await Promise.all([...this.#processes.keys()].map((port) => this.stop(port)))
    this.#guard.close()
  }

  #signal(port: number, signal: NodeJS.Signals): void {
    const server = this.#processes.get(port)
    if (server === undefined) throw new SandboxRefusal('UNSUPPORTED', sandboxMessages.nodeNotRunning(port))
    if (!signalled(server.child, signal)) throw new SandboxRefusal('UNSUPPORTED', sandboxMessages.cannotPause)
  }

  #spawn(spec: NodeSpec): ServerProcess {
    // It gets its own process group, so that Ctrl-C in the terminal reaches only us and we decide how the server stops. On Windows
    // `detached` would open a console window.
    const child = spawn(this.#program, [...spec.argv, '--dir', spec.folder], {
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: process.platform !== 'win32',
      windowsHide: true,
    })
    const ended = Promise.withResolvers<void>()
    const server: ServerProcess = { child, ended: ended.promise, output: '', isEnding: false, hasEnded: false }
    const collect = (chunk: Buffer): void => {
      server.output = (server.output + chunk.toString('utf8')).slice(-MAX_OUTPUT_CHARS)
    }
    child.stdout?.on('data', collect)
    child.stderr?.on('data', collect)
    const end = (code: number | null, signal: string | null): void => {
      if (server.hasEnded) return
      server.hasEnded = true
      this.#processes.delete(spec.port)
      if (child.pid !== undefined) this.#guard.ended(child.pid)
      ended.resolve()
      if (!server.isEnding) this.#onEnd(spec.port, endOf(code, signal, server.output))
    }
    child.once('error', (failure) => {
      collect(Buffer.from(failure.message))
      // A program that could not be run has no pid and never emits 'close'.
      if (child.pid === undefined) end(1, null)
    })
    child.once('close', end)
    this.#processes.set(spec.port, server)
    if (child.pid !== undefined) this.#guard.started(child.pid)
    return server
  }
}

/** False if the system has no such signal: Windows can only end a process. */
function signalled(child: ChildProcess, signal: NodeJS.Signals): boolean {
  try {
    child.kill(signal)
    return true
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ERR_UNKNOWN_SIGNAL') return false
    throw error
  }
}

function endOf(code: number | null, signal: string | null, output: string): Parameters<NodeEndListener>[1] {
  if (code === 0) return { status: 'stopped', reason: sandboxMessages.toldToShutDown }
  const [lastLine = ''] = asciiTrim(output).split('\n').slice(-1)
  const how = signal === null ? sandboxMessages.endedWithCode(String(code)) : sandboxMessages.endedBySignal(signal)
  return { status: 'crashed', reason: sandboxMessages.processEnded(how, lastLine) }
}

/** True once something listens at the node's address; false if the process ends first or nothing listens in time. */
async function untilListening(spec: NodeSpec, hasEnded: () => boolean): Promise<boolean> {
  for (let deadline = Date.now() + START_TIMEOUT_MS; Date.now() < deadline; await sleep(PROBE_INTERVAL_MS)) {
    if (hasEnded()) return false
    if (await accepts(spec.host, spec.port)) return true
  }
  return false
}

function accepts(host: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host, port })
    socket.once('connect', () => resolve(true))
    socket.once('error', () => resolve(false))
    socket.once('close', () => resolve(false))
    socket.once('connect', () => socket.destroy())
  })
}
