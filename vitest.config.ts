import { join } from 'node:path'
import { defineConfig } from 'vitest/config'
import { mixedOrder } from './test/tools/suite/file-order.ts'
import { reusingPool } from './test/tools/suite/reusing-pool.ts'

// Tests start thousands of processes, which load the same modules.
process.env['NODE_COMPILE_CACHE'] ??= join(import.meta.dirname, '.cache/compiled')

export default defineConfig({
  test: {
    // A file with servers waits for them much of the time, so two cores carry more than two files.
    maxWorkers: 5,
    sequence: {
      sequencer: mixedOrder(
        'deploy/kubernetes',
        'guards/failovers',
        'packaging/installed',
        'machines/units',
        'packaging/installed-suites',
        'guards/syncs',
        'e2e/looks',
        'deploy/export',
        'trib/atomic',
        'machines/restarts',
        'trib/atomic-crash',
        'deploy/compose',
        'trib/transcripts',
        'machines/unsaved-syncs',
        'proxy/write-order',
        'deploy/review',
        'trib/crash',
        'guards/saved-keys',
        'topology/trials',
        'guards/upgrades',
      ),
    },
    projects: [
      // They need no server, process or thread beside this one.
      {
        test: {
          name: 'unit',
          include: ['test/unit/**/*.test.ts'],
          testTimeout: 30_000,
          hookTimeout: 60_000,
          fsModuleCache: true,
          isolate: false,
          setupFiles: ['test/tools/suite/restore-globals.ts'],
        },
      },
      {
        test: {
          name: 'servers',
          include: ['test/{integration,e2e}/**/*.test.ts'],
          testTimeout: 120_000,
          hookTimeout: 120_000,
          fsModuleCache: true,
          pool: reusingPool,
          isolate: false,
          expect: { poll: { timeout: 25_000 } },
          alias: { './worker-entry.ts': join(import.meta.dirname, 'test/tools/support/built-worker-entry.ts') },
          globalSetup: ['test/tools/suite/build-first.ts'],
          // Their hooks run in reverse order after a file, so the timers are real again for the first.
          setupFiles: ['test/tools/suite/between-files.ts', 'test/tools/suite/restore-globals.ts'],
        },
      },
    ],
  },
})
