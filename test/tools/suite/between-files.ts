import { setTimeout as delay } from 'node:timers/promises'
import { afterAll, beforeAll } from 'vitest'
import { releasePorts } from '../support/reserved-port.ts'
import type { WorkerState } from './reusing-pool.ts'

/* Runs before each test file, and has the worker replaced if the file leaves something running. */

const CLOSING_MS = 500
const POLL_MS = 20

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

function tellPool(state: WorkerState): void {
  process.send?.(state)
}

beforeAll(() => tellPool({ isReusable: false }))

afterAll(async () => {
  if (!(await hasEverythingEnded())) return
  await releasePorts()
  tellPool({ isReusable: true })
})
