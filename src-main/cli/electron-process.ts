import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { dirname, join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import type { CliIo } from './io.ts'
import { ECHO_MS } from './until-signalled.ts'

/** Why there is no window, in words that fit into brackets. */
export interface Obstacle {
  readonly obstacle: string
}

/** An app that ends badly within this time has not shown its window. Later that is no reason to offer the page instead. */
const STARTING_MS = 10_000
/** Chromium's helpers may hold on to its standard error after it has ended. */
const LAST_WORDS_MS = 1_000
const MAX_KEPT_CHARS = 8_000

/** What Chromium and the system's loader say when no window can open, and what that means to the user. */
function causeIn(said: string, binary: string, env: CliIo['env']): string | undefined {
  if (/SUID sandbox helper binary was found, but|No usable sandbox!/.test(said)) {
    return `this system doesn’t let Chromium isolate its processes. Either give ${join(dirname(binary), 'chrome-sandbox')} to root, with mode 4755, or do without: slotscope -- --no-sandbox`
  }
  if (/The platform failed to initialize|Missing X server or \$DISPLAY/.test(said))
    return `the display ${env['WAYLAND_DISPLAY'] || env['DISPLAY']} doesn’t answer`
  const lacking = /error while loading shared libraries: ([^ :]+)|version `([^ ']+)' not found/.exec(said)
  return lacking === null ? undefined : `this system lacks ${lacking[1] ?? lacking[2]}, which Electron needs`
}

/**
 * Runs the desktop app until it ends.
 * @returns its exit code, or why it could not open its window
 */
export async function runElectron(binary: string, args: readonly string[], io: CliIo): Promise<number | Obstacle> {
  // With this variable Electron is a plain Node. Terminals in Electron apps pass it on.
  const { ELECTRON_RUN_AS_NODE: _, ...env } = io.env
  // Electron cleans up after one signal, and dies of a second. In a process group of its own it gets only those that we send.
  const child = spawn(binary, args, {
    env,
    stdio: ['ignore', 'inherit', 'pipe'],
    detached: process.platform !== 'win32',
  })
  const signals = passSignalsOn(child)
  const start = watchStart(child, binary, io)
  const { code, failure } = await endOf(child)
  if (code === 0 || signals.count > 0) return code ?? 0
  if (start.cause === undefined && performance.now() - start.at > STARTING_MS) return code ?? 1
  return { obstacle: start.cause ?? `Electron could not start: ${start.lastLine() ?? failure}` }
}

/** A signal that comes again at once is an echo: the terminal's, and the same one from npm. */
function passSignalsOn(child: ChildProcess): { readonly count: number } {
  const passed = { count: 0 }
  let lastAt = -Infinity
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(signal, () => {
      if (performance.now() - lastAt < ECHO_MS) return
      lastAt = performance.now()
      passed.count++
      endCleanly(child, signal)
    })
  }
  return passed
}

/** Windows knows no signals: there a program is asked to close its windows. */
function endCleanly(child: ChildProcess, signal: NodeJS.Signals): void {
  if (process.platform === 'win32') spawn('taskkill', ['/pid', String(child.pid)], { stdio: 'ignore' })
  else child.kill(signal)
}

interface Start {
  readonly at: number
  /** Set once it is clear why there will be no window. */
  cause: string | undefined
  lastLine(): string | undefined
}

/** Passes on what the app says, and looks in it for the reason of a failed start. */
function watchStart(child: ChildProcess, binary: string, io: CliIo): Start {
  let said = ''
  const start: Start = {
    at: performance.now(),
    cause: undefined,
    lastLine: () => said.split('\n').findLast((line) => line !== ''),
  }
  child.stderr!.setEncoding('utf8').on('data', (text: string) => {
    io.stderr.write(text)
    said = (said + text).slice(-MAX_KEPT_CHARS)
    if (start.cause !== undefined || performance.now() - start.at > STARTING_MS) return
    start.cause = causeIn(said, binary, io.env)
    // Without a display some versions hang for minutes instead of ending.
    if (start.cause !== undefined) child.kill('SIGKILL')
  })
  return start
}

async function endOf(child: ChildProcess): Promise<{ readonly code: number | null; readonly failure: string }> {
  try {
    const closed = once(child, 'close')
    const [code, signal] = (await once(child, 'exit')) as [number | null, string | null]
    if (code !== 0) await Promise.race([closed, pause(LAST_WORDS_MS)])
    return { code, failure: signal ?? `exit code ${code}` }
  } catch (error) {
    return { code: null, failure: (error as Error).message }
  }
}
