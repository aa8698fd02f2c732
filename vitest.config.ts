import { defineConfig } from 'vitest/config'
import { longestFirst } from './test/suite/longest-first.ts'
import { pureTests } from './test/suite/pure-tests.ts'

const pure = pureTests()
const shared = { testTimeout: 30_000, hookTimeout: 60_000, fsModuleCache: true }

export default defineConfig({
  test: {
    maxWorkers: 2,
    sequence: { sequencer: longestFirst('deployment', 'sandbox/sentinel', 'kept-after-crash', 'sandbox/replication', 'scripting/hostile', 'sandbox/sandbox', 'left-servers', 'ending', 'opening') },
    projects: [
      // They need no server, process or thread beside this one, and can share their workers.
      { test: { ...shared, name: 'pure', include: pure, isolate: false } },
      { test: { ...shared, name: 'servers', include: ['test/**/*.test.ts'], exclude: ['test/e2e/**', 'test/interop/**', 'test/bench/**', ...pure] } },
    ],
  },
})
