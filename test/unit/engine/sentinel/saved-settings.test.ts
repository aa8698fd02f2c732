import { describe, expect, it } from 'vitest'
import type { Bytes } from '../../../../src-main/shared/bytes.ts'
import { splitInlineArguments } from '../../../../src-main/shared/quoting/inline.ts'
import { LineError, openCore } from '../../../../src-main/engine/sentinel/core/open-core.ts'
import type { SentinelCore } from '../../../../src-main/engine/sentinel/core/core.ts'
import { seededRandom } from '../cluster/seeded-random.ts'
import { settledGroup } from './settled-group.ts'

function open(lines: readonly Bytes[]): SentinelCore {
  const files = { isExecutable: (path: Bytes) => path.startsWith('/bin/') }
  return openCore(
    lines.map((line) => ({ words: splitInlineArguments(line)! })),
    { port: 26379, requirepass: '' },
    files,
    { nowMs: 1e12, random: seededRandom(1) },
  ).core
}

function savedLines(core: SentinelCore): Bytes[] {
  return core.savedSettings().flatMap(({ lines }) => lines.filter(({ isForced }) => isForced).map(({ line }) => line))
}

describe('the saved configuration', () => {
  it('has every setting, in the order in which Redis writes them', () => {
    const lines = [
      `myid ${'a'.repeat(40)}`,
      'deny-scripts-reconfig no',
      'resolve-hostnames yes',
      'announce-hostnames yes',
      'monitor main 127.0.0.1 7000 2',
      'down-after-milliseconds main 5000',
      'failover-timeout main 60000',
      'parallel-syncs main 2',
      'notification-script main /bin/a',
      'client-reconfig-script main /bin/b',
      'auth-pass main secret',
      'auth-user main watcher',
      'master-reboot-down-after-period main 3000',
      'config-epoch main 7',
      'leader-epoch main 8',
      'known-replica main 127.0.0.1 7001',
      `known-sentinel main 127.0.0.1 26380 ${'b'.repeat(40)}`,
      'rename-command main CONFIG hidden',
      'current-epoch 8',
      'announce-ip "10.1.2.3"',
      'announce-port 1234',
      'sentinel-user me',
      'sentinel-pass mine',
    ]
    expect(savedLines(open(lines))).toEqual(lines.map((line) => `sentinel ${line}`))
    expect(savedLines(open([...lines].reverse()))).toEqual(lines.map((line) => `sentinel ${line}`))
  })

  it('is read back as it was, whatever the words are made of', () => {
    const lines = [
      `myid ${'a'.repeat(40)}`,
      'monitor "my main" 127.0.0.1 7000 2',
      'auth-pass "my main" "a b\\"c\\\\d\\ne"',
    ]
    const core = open(lines)
    expect(core.state.primaries.get('my main')!.authPassword).toBe('a b"c\\d\ne')
    expect(
      open(savedLines(core).map((line) => line.slice('sentinel '.length))).state.primaries.get('my main')!.authPassword,
    ).toBe('a b"c\\d\ne')
  })

  it('names the promoted replica as soon as it has confirmed, and the old primary as a replica', () => {
    const group = settledGroup({ sentinels: 1, quorum: 1, replicas: 2 })
    const [one] = [...group.sentinels.values()]
    // Only 7001 can be promoted, and 7002 never follows: so the failover stays where it is.
    group.servers.get(7002)!.priority = 0
    group.run(11_000)
    group.command(one!, { kind: 'failover', name: 'main' })
    group.until('it has confirmed', () => group.primaryOf(one!).failover.state === 'reconf_slaves')
    expect(one!.lines).toContain('sentinel monitor main 127.0.0.1 7001 1')
    expect(one!.lines.filter((line) => line.includes('known-replica'))).toEqual([
      'sentinel known-replica main 127.0.0.1 7000',
      'sentinel known-replica main 127.0.0.1 7002',
    ])
  })
})

describe("a line that can't be read", () => {
  const MAIN = 'monitor main 127.0.0.1 7000 2'
  it.each([
    [['monitor main 127.0.0.1 7000 0'], 'Quorum must be 1 or greater.'],
    [['monitor main example.org 7000 1'], "Can't resolve instance hostname."],
    [['monitor main 127.0.0.1 70000 1'], 'Invalid port number.'],
    [[MAIN, MAIN], 'Duplicate master name.'],
    [['down-after-milliseconds main 5000'], 'No such master with specified name.'],
    [[MAIN, 'down-after-milliseconds main 0'], 'negative or zero time parameter.'],
    [[MAIN, 'notification-script main /nowhere'], 'Notification script seems non existing or non executable.'],
    [
      [MAIN, 'client-reconfig-script main /nowhere'],
      'Client reconfiguration script seems non existing or non executable.',
    ],
    [
      [MAIN, 'known-replica main 127.0.0.1 7001', 'known-replica main 127.0.0.1 7001'],
      'Duplicate hostname and port for replica.',
    ],
    [
      [MAIN, 'rename-command main a b', 'rename-command main A c'],
      'Same command renamed multiple times with rename-command.',
    ],
    [['myid short'], 'Malformed Sentinel id in myid option.'],
    [['deny-scripts-reconfig maybe'], 'Please specify yes or no for the deny-scripts-reconfig options.'],
    [['nonsense 1'], 'Unrecognized sentinel configuration statement.'],
    [['monitor main'], 'Unrecognized sentinel configuration statement.'],
  ])('%j: %s', (lines, reason) => {
    expect(() => open(lines)).toThrow(LineError)
    expect(() => open(lines)).toThrow(reason)
  })
})
