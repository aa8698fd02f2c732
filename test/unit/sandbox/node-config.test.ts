import { describe, expect, it } from 'vitest'
import { nodeArguments } from '../../../src-main/sandbox/node-config.ts'
import { SANDBOX_ENGINES } from '../../../src-main/sandbox/engines.ts'
import { planOf } from '../../../src-main/sandbox/options.ts'

/** What redis.conf of Redis 3.0, the first with cluster mode, explains, as far as a sandbox might want it. Later versions still have all of it. */
const SINCE_3_0 = [
  'port',
  'bind',
  'dir',
  'daemonize',
  'save',
  'appendonly',
  'cluster-enabled',
  'cluster-config-file',
  'cluster-node-timeout',
  'repl-diskless-sync',
  'repl-diskless-sync-delay',
]

describe('settings of a sandbox node', () => {
  it.each(['redis-server', 'valkey-server'] as const)('are ones that every version of %s knows', (engine) => {
    const argv = nodeArguments({ host: '127.0.0.1', port: 7000 }, planOf({ engine, keep: true }))
    const names = argv.filter((word) => word.startsWith('--')).map((word) => word.slice(2))
    expect(names.filter((name) => !SINCE_3_0.includes(name))).toEqual([])
    expect(names).toContain('cluster-enabled')
  })

  it.each(SANDBOX_ENGINES)(
    'let a replica of %s have its primary’s data at once, for without them it could not take over',
    (engine) => {
      const argv = nodeArguments({ host: '127.0.0.1', port: 7000 }, planOf({ engine }))
      expect(argv[argv.indexOf('--repl-diskless-sync-delay') + 1]).toBe('0')
    },
  )
})
