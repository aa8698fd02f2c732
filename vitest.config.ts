import { join } from 'node:path'
import { defaultExclude, defineConfig, type TestProjectInlineConfiguration } from 'vitest/config'
import { mixedOrder } from './test/tools/suite/file-order.ts'
import { reusingPool } from './test/tools/suite/reusing-pool.ts'
import { ALL_REAL_KINDS, REAL_KINDS, type ServerKind } from './test/tools/support/server-kinds.ts'
import { IS_FULL } from './test/tools/support/tier.ts'

// Tests start thousands of processes, which load the same modules.
process.env['NODE_COMPILE_CACHE'] ??= join(import.meta.dirname, '.cache/compiled')

/** On all their kinds these files take hours, so in the full tier each kind has a run of its own. */
const SPLIT_BY_KIND: Record<string, readonly ServerKind[]> = {
  'test/integration/deploy/kubernetes.test.ts': ALL_REAL_KINDS,
  'test/integration/trib/crash.test.ts': [...REAL_KINDS, 'slotscope'],
}

function withServers(name: string, include: string[], exclude: string[], env = {}): TestProjectInlineConfiguration {
  return {
    test: {
      name,
      include,
      exclude: [...defaultExclude, ...exclude],
      env,
      testTimeout: 120_000,
      hookTimeout: 120_000,
      fsModuleCache: true,
      pool: reusingPool,
      isolate: false,
      // The summary prints only the message of a failure, so the values must be in it.
      chaiConfig: { truncateThreshold: 1_000 },
      expect: { poll: { timeout: 25_000 } },
      alias: { './worker-entry.ts': join(import.meta.dirname, 'test/tools/support/built-worker-entry.ts') },
      globalSetup: ['test/tools/suite/build-first.ts'],
      // Their hooks run in reverse order after a file, so the timers are real again for the first.
      setupFiles: [
        'test/tools/suite/between-files.ts',
        'test/tools/suite/restore-globals.ts',
        'test/tools/suite/message-matchers.ts',
      ],
    },
  }
}

function onKind(kind: ServerKind): TestProjectInlineConfiguration {
  const files = Object.keys(SPLIT_BY_KIND).filter((file) => SPLIT_BY_KIND[file]!.includes(kind))
  return withServers(kind, files, [], { SLOTSCOPE_ONLY_KIND: kind })
}

export default defineConfig({
  test: {
    // A file with servers waits for them much of the time, so two cores carry more than two files.
    maxWorkers: 5,
    sequence: {
      sequencer: mixedOrder(
        'trib/crash',
        'machines/restarts',
        'machines/units',
        'machines/lost-files',
        'deploy/kubernetes',
        'guards/failovers',
        'packaging/installed',
        'packaging/installed-suites',
        'guards/syncs',
        'e2e/looks',
        'trib/fix',
        'deploy/export',
        'trib/atomic',
        'trib/atomic-crash',
        'deploy/compose',
        'trib/transcripts',
        'machines/unsaved-syncs',
        'proxy/write-order',
        'deploy/review',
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
          setupFiles: ['test/tools/suite/restore-globals.ts', 'test/tools/suite/message-matchers.ts'],
        },
      },
      withServers('servers', ['test/{integration,e2e}/**/*.test.ts'], IS_FULL ? Object.keys(SPLIT_BY_KIND) : []),
      ...(IS_FULL ? (['slotscope', ...ALL_REAL_KINDS] as const).map(onKind) : []),
    ],
  },
})
