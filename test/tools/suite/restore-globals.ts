import { afterAll, vi } from 'vitest'

/* Runs before each test file. Files share their worker, and the next one must find it as this one has. */

const envBefore = { ...process.env }

afterAll(() => {
  vi.useRealTimers().unstubAllGlobals().unstubAllEnvs()
  for (const name of Object.keys(process.env)) if (!(name in envBefore)) delete process.env[name]
  Object.assign(process.env, envBefore)
})
