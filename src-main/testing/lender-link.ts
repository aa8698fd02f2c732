import { spawn } from 'node:child_process'
import { createHash } from 'node:crypto'
import { lstatSync } from 'node:fs'
import { connect, type Socket } from 'node:net'
import { hostname, tmpdir } from 'node:os'
import { join } from 'node:path'
import { isMainThread } from 'node:worker_threads'
import { SandboxRefusal } from '../sandbox/refusal.ts'
import { send } from './messages.ts'

/* Sandboxes run in another process (lender.ts), where a test's fake timers cannot reach them. */

/* How a test file finds the lender of its run, and starts it if there is none. Nothing here uses a timer, because tests may have faked them. */

/** Unix socket paths may have 104 bytes on macOS, including the closing NUL. */
const MAX_SOCKET_PATH = 103

/** The process that runs all files of this run. A wrong guess only changes which files share a sandbox. */
export function runnerPid(): number {
  const { env } = process
  // jest gives tests a `process.send` even where they run in its own process.
  const isForked = process.connected && (env['JEST_WORKER_ID'] ?? env['VITEST_POOL_ID']) !== undefined
  return isMainThread && (isForked || env['NODE_TEST_CONTEXT'] !== undefined) ? process.ppid : process.pid
}

/** @throws SandboxRefusal NODE_FAILED */
export async function reachLender(runner: number): Promise<Socket> {
  const path = lenderPath(runner)
  const running = await dial(path)
  if (running !== undefined) return running
  const said = await startLender(path, runner)
  const started = await dial(path)
  if (started === undefined)
    throw new SandboxRefusal(
      'NODE_FAILED',
      `the process that runs the tests' sandboxes did not start${said === '' ? '' : `: ${said}`}`,
    )
  return started
}

/** Resolves when the lender has ended, or at once if there is none. */
export async function stopLender(runner: number): Promise<void> {
  const socket = await dial(lenderPath(runner))
  if (socket === undefined) return
  send(socket, { id: 0, verb: 'stop' })
  await new Promise((resolve) => socket.resume().once('close', resolve))
}

function lenderEntry(): string {
  return import.meta.filename.endsWith('.ts')
    ? join(import.meta.dirname, 'lender.ts')
    : join(import.meta.dirname, '..', 'main', 'lender.js')
}

/** Other users, other installations of Slotscope, and containers that share this folder have lenders of their own. */
function lenderPath(runner: number): string {
  const name = `slotscope-tests-${runner}-${createHash('sha256').update([process.getuid?.(), lenderEntry(), hostname()].join('\n')).digest('hex').slice(0, 8)}`
  if (process.platform === 'win32') return `\\\\.\\pipe\\${name}`
  const path = join(tmpdir(), name)
  return Buffer.byteLength(path) <= MAX_SOCKET_PATH ? path : join('/tmp', name)
}

/** @returns undefined if nobody listens there */
function dial(path: string): Promise<Socket | undefined> {
  const owner = process.platform === 'win32' ? undefined : lstatSync(path, { throwIfNoEntry: false })?.uid
  if (owner !== undefined && owner !== process.geteuid?.())
    throw new SandboxRefusal('NODE_FAILED', `${path} belongs to another user; set TMPDIR to a folder of your own`)
  return new Promise((resolve) => {
    const socket = connect(path, () => resolve(socket))
    socket.on('error', () => resolve(undefined))
  })
}

/** Resolves when a lender listens, be it this one or one that was faster, or when this one has failed. @returns what it said about that */
function startLender(path: string, runner: number): Promise<string> {
  // A debugger, a loader or a coverage tool is meant for the tests. Only Yarn's own loader is needed, to find our files.
  const env = {
    ...process.env,
    NODE_V8_COVERAGE: '',
    ...(process.versions['pnp'] === undefined ? { NODE_OPTIONS: '' } : {}),
  }
  // In its own process group, so that it can tidy up after whatever ends the runner's.
  const child = spawn(process.execPath, [lenderEntry(), path, String(runner)], {
    env,
    stdio: ['ignore', 'pipe', 'pipe'],
    detached: true,
    windowsHide: true,
  })
  let said = ''
  child.stderr.setEncoding('utf8').on('data', (text: string) => (said += text))
  return new Promise<string>((resolve) => {
    child.stdout.once('data', () => resolve(''))
    child.once('close', () => resolve(said))
    child.once('error', (failure) => resolve(failure.message))
  }).finally(() => {
    child.stdout.destroy()
    child.stderr.destroy()
    child.unref()
  })
}
