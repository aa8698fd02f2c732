import { defineConfig } from 'vitest/config'
import { longestFirst } from '../suite/longest-first.ts'

export default defineConfig({
  test: {
    include: ['test/interop/**/*.test.ts'],
    testTimeout: 120_000,
    hookTimeout: 120_000,
    // Each file runs servers of its own, and waits for them half of the time: two cores carry five.
    maxWorkers: 5,
    sequence: { sequencer: longestFirst('installed', 'installed-suites', 'drills/drills', 'drills/experiments', 'trib-safe-moves', 'trib-atomic', 'trib-crash', 'trib-late-packets', 'trib-client-between', 'trib-story', 'trib-membership', 'trib-fix', 'mixed-quorum', 'from-files', 'trib-stray-keys', 'trib-drawn', 'trib-restarted-nodes', 'trib-data') },
    reporters: ['default'],
  },
})
