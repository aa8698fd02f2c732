import { defineConfig } from 'vitest/config'
import { longestFirst } from '../suite/longest-first.ts'

export default defineConfig({
  test: {
    include: ['test/e2e/**/*.test.ts'],
    testTimeout: 120_000,
    hookTimeout: 120_000,
    // Each file has a browser and servers of its own, and waits for them half of the time.
    maxWorkers: 3,
    sequence: { sequencer: longestFirst('looks', 'operator', 'trials', 'topology', 'lessons', 'cluster-life', 'changes') },
    reporters: ['default'],
  },
})
