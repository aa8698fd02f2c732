import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, describe, expect, it } from 'vitest'
import { freePorts } from '../../../tools/support/free-ports.ts'
import { slotscope } from '../../../tools/support/program.ts'
import { isKindMissing, REFERENCE_KIND, type ServerKind } from '../../../tools/support/server-kinds.ts'
import { type RealSentinel, startSentinel } from './real-sentinel.ts'

const ID = 'b'.repeat(40)
/** Everything a file can say, though nobody listens on these ports. */
const LINES = [
  '# what people write',
  'sentinel monitor main 127.0.0.1 1 2',
  'sentinel monitor other 127.0.0.1 2 1',
  'sentinel down-after-milliseconds main 600000',
  'sentinel down-after-milliseconds other 600000',
  'sentinel auth-pass main "a b"',
  'sentinel auth-user main watcher',
  'sentinel parallel-syncs main 2',
  'sentinel notification-script main /bin/true',
  'sentinel known-replica main 127.0.0.1 3',
  `sentinel known-sentinel main 127.0.0.1 4 ${ID}`,
  'sentinel rename-command main CONFIG hidden',
  'sentinel config-epoch main 5',
  'sentinel leader-epoch main 6',
  'sentinel announce-ip "127.0.0.1"',
  'user bob on >secret ~* &* +@all',
]

/** Redis 7.0 writes this default into every file, and 6.2 refuses it. */
const NEWER_DEFAULT = 'latency-tracking-info-percentiles 50 99 99.9'

describe.skipIf(isKindMissing('redis-server', 'the file of a sentinel'))('sentinel.conf', () => {
  let sentinels: RealSentinel[] = []
  afterEach(() => Promise.all(sentinels.map((sentinel) => sentinel.remove())))

  /** The lines of a file, without what differs for each sentinel and without the order of a hash table. */
  const comparable = (sentinel: RealSentinel): string[] =>
    sentinel
      .lines()
      .filter((line) => !/^(port|dir) |myid/.test(line))
      .sort()

  /** All lines. Redis adds a word to the default user once it has read it. */
  const known = (sentinel: RealSentinel): string[] =>
    sentinel
      .lines()
      .filter((line) => line !== NEWER_DEFAULT)
      .map((line) => line.replace(' sanitize-payload', ''))
      .sort()

  it.skipIf(isKindMissing(REFERENCE_KIND, 'how a sentinel rewrites its file'))(
    'is rewritten as redis-sentinel does it',
    async () => {
      const ports = await freePorts(2)
      sentinels = await Promise.all(
        (['slotscope', REFERENCE_KIND] as const).map((kind, at) => startSentinel(kind, ports[at]!, LINES)),
      )
      for (const sentinel of sentinels) {
        await sentinel.call('SENTINEL', 'SET', 'other', 'quorum', 3)
        await sentinel.call('SENTINEL', 'MONITOR', 'new', '127.0.0.1', 5, 1)
      }
      const [ours, real] = sentinels.map(comparable)
      // Redis writes a password with a blank so that it can't be read back.
      const broken = 'sentinel auth-pass main a b'
      expect(real).toEqual(expect.arrayContaining([broken, NEWER_DEFAULT]))
      expect(ours).toEqual(
        real!
          .filter((line) => line !== NEWER_DEFAULT)
          .map((line) => (line === broken ? 'sentinel auth-pass main "a b"' : line))
          .sort(),
      )
    },
  )

  it.each<[ServerKind, ServerKind]>([
    ['slotscope', 'redis-server'],
    ['redis-server', 'slotscope'],
  ])('of %s is opened by %s, which knows all that the first one knew', async (first, second) => {
    const sentinel = await startSentinel(
      first,
      (await freePorts(1))[0]!,
      LINES.filter((line) => !line.includes('auth-pass')),
    )
    sentinels = [sentinel]
    await sentinel.call('SENTINEL', 'SET', 'main', 'failover-timeout', 12345)
    const before = [await sentinel.call('SENTINEL', 'MYID'), known(sentinel)]
    await sentinel.end()
    await sentinel.startAgain(second)
    await sentinel.call('SENTINEL', 'FLUSHCONFIG')
    expect([await sentinel.call('SENTINEL', 'MYID'), known(sentinel)]).toEqual(before)
  })

  it.skipIf(isKindMissing('redis-6.2', 'the file of a sentinel'))(
    'that we have rewritten is opened by Redis 6.2',
    async () => {
      const sentinel = await startSentinel('slotscope', (await freePorts(1))[0]!, LINES)
      sentinels = [sentinel]
      const id = await sentinel.call('SENTINEL', 'MYID')
      await sentinel.call('SENTINEL', 'SET', 'main', 'failover-timeout', 12345)
      await sentinel.end()
      expect(sentinel.lines()).not.toContain(NEWER_DEFAULT)
      await sentinel.startAgain('redis-6.2')
      expect([await sentinel.call('SENTINEL', 'MYID'), await sentinel.call('SENTINEL', 'MASTER', 'main')]).toEqual([
        id,
        expect.arrayContaining(['12345']),
      ])
    },
  )

  it('that is missing or wrong ends the start with the reason', async () => {
    const none = await slotscope(['node', '--sentinel'])
    expect([none.code, none.stderr]).toEqual([
      1,
      expect.stringContaining('Sentinel needs config file on disk to save state'),
    ])
    const usage = await slotscope(['sentinel'])
    expect([usage.code, usage.stderr]).toEqual([2, expect.stringContaining('name the configuration file')])
    const folder = mkdtempSync(join(tmpdir(), 'slotscope-sentinel-'))
    const file = join(folder, 'wrong.conf')
    writeFileSync(file, `port ${(await freePorts(1))[0]}\nbind 127.0.0.1\nsentinel monitor main nowhere 1 1\n`)
    const wrong = await slotscope(['sentinel', file])
    rmSync(folder, { recursive: true })
    expect([wrong.code, wrong.stderr]).toEqual([
      1,
      expect.stringContaining("at line 3\n>>> 'sentinel monitor main nowhere 1 1'\nCan't resolve instance hostname."),
    ])
  })
})
