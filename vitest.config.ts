import { join } from 'node:path'
import { defineConfig } from 'vitest/config'
import { longestFirst } from './test/tools/suite/longest-first.ts'

// Tests start thousands of processes, which load the same modules.
process.env['NODE_COMPILE_CACHE'] ??= join(import.meta.dirname, '.cache/compiled')

const withServers = {
  testTimeout: 120_000,
  hookTimeout: 120_000,
  fsModuleCache: true,
  expect: { poll: { timeout: 25_000 } },
  alias: { './worker-entry.ts': join(import.meta.dirname, 'test/tools/support/built-worker-entry.ts') },
  globalSetup: ['test/tools/suite/build-first.ts'],
}

export default defineConfig({
  test: {
    // A file with servers waits for them much of the time, so two cores carry more than two files.
    maxWorkers: 5,
    sequence: {
      sequencer: longestFirst(
        'deploy/kubernetes',
        'packaging/installed',
        'topology/trials',
        'drills/drills',
        'packaging/installed-suites',
        'home/lessons',
        'change/changes',
        'e2e/looks',
        'machines/units',
        'guards/failovers',
      ),
    },
    projects: [
      // They need no server, process or thread beside this one, and can share their workers.
      {
        test: {
          name: 'unit',
          include: ['test/unit/**/*.test.ts'],
          testTimeout: 30_000,
          hookTimeout: 60_000,
          fsModuleCache: true,
          isolate: false,
        },
      },
      { test: { ...withServers, name: 'integration', include: ['test/integration/**/*.test.ts'] } },
      { test: { ...withServers, name: 'e2e', include: ['test/e2e/**/*.test.ts'] } },
    ],
  },
})
