import type { Bytes } from '../../../shared/bytes.ts'
import type { SentinelState } from './state.ts'
import type { Step } from './step.ts'

const MAX_QUEUED = 256
const MAX_RUNNING = 16
const MAX_TRIES = 10
/** A script that ends with this asks to be run again. */
const EXIT_RETRY = 1

/** Queues a script. If too many wait, the oldest is dropped (sentinelScheduleScriptExecution). */
export function scheduleScript(state: SentinelState, path: Bytes, args: readonly Bytes[]): void {
  state.scripts.push({ id: ++state.lastScriptId, path, args, isRunning: false, pid: 0, tries: 0, startMs: 0 })
  if (state.scripts.length <= MAX_QUEUED) return
  const oldest = state.scripts.findIndex((job) => !job.isRunning)
  state.scripts.splice(oldest, 1)
}

export function runningCount(state: SentinelState): number {
  return state.scripts.filter((job) => job.isRunning).length
}

/** Starts the scripts whose time has come, the oldest first, and ends those that take too long. */
export function handleScripts(step: Step): void {
  const { state, nowMs } = step
  let running = runningCount(state)
  for (const job of state.scripts) {
    if (job.isRunning || running >= MAX_RUNNING || job.startMs > nowMs) continue
    running++
    job.isRunning = true
    job.startMs = nowMs
    job.tries++
    step.script({ kind: 'run-script', scriptId: job.id, path: job.path, args: job.args })
  }
  for (const job of state.scripts) {
    if (!job.isRunning || nowMs - job.startMs <= state.periods.scriptRuntime) continue
    step.event('warning', '-script-timeout', `${job.path} ${job.pid}`)
    step.script({ kind: 'kill-script', scriptId: job.id })
  }
}

export function scriptStarted(step: Step, scriptId: number, pid: number): void {
  const job = step.state.scripts.find(({ id }) => id === scriptId)
  if (job === undefined) return
  job.pid = pid
  step.event('debug', '+script-child', String(pid))
}

/**
 * A script that was ended by a signal or asks for it runs again, after a pause that doubles with each try (sentinelCollectTerminatedScripts).
 * @param signal its number, 0 if there was none
 */
export function scriptEnded(step: Step, scriptId: number, exitCode: number, signal: number): void {
  const { state, nowMs } = step
  const job = state.scripts.find(({ id }) => id === scriptId)
  if (job === undefined) return
  step.event('debug', '-script-child', `${job.pid} ${exitCode} ${signal}`)
  job.isRunning = false
  job.pid = 0
  if ((signal !== 0 || exitCode === EXIT_RETRY) && job.tries < MAX_TRIES) {
    job.startMs = nowMs + state.periods.scriptRetry * 2 ** (job.tries - 1)
    return
  }
  if (signal !== 0 || exitCode !== 0) step.event('warning', '-script-error', `${job.path} ${signal} ${exitCode}`)
  state.scripts.splice(state.scripts.indexOf(job), 1)
}
