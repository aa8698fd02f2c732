import { setTimeout as delay } from 'node:timers/promises'
import { afterAll, beforeAll, vi } from 'vitest'
import { releasePorts } from '../support/reserved-port.ts'
import type { WorkerState } from './reusing-pool.ts'

/* Runs before each test file, and leaves the worker as the file has found it, or has it replaced. */

const CLOSING_MS = 500
const POLL_MS = 20

const envBefore = { ...process.env }

/** Sockets, timers, threads and child processes. Pipes are the worker's own, or come with a child process. */
function running(): string[] {
  return process.getActiveResourcesInfo().filter((kind) => !/^(PipeWrap|FSReq|Immediate|CloseReq)/.test(kind))
}

async function hasEverythingEnded(): Promise<boolean> {
  for (let waitedMs = 0; waitedMs < CLOSING_MS; waitedMs += POLL_MS) {
    if (running().length === 0) return true
    await delay(POLL_MS)
  }
  return false
}

function restoreEnv(): void {
  vi.unstubAllEnvs()
  for (const name of Object.keys(process.env)) if (!(name in envBefore)) delete process.env[name]
  Object.assign(process.env, envBefore)
}

function tellPool(state: WorkerState): void {
  process.send?.(state)
}

beforeAll(() => tellPool({ isReusable: false }))

afterAll(async () => {
  vi.useRealTimers()
  restoreEnv()
  if (!(await hasEverythingEnded())) return
  await releasePorts()
  tellPool({ isReusable: true })
})
