import { beforeEach, describe, expect, it, vi } from 'vitest'
import { CopyRecord } from '../../../../../src-main/trib/import/live/copy-record.ts'
import { findSource, type WantedSource } from '../../../../../src-main/trib/import/live/find-source.ts'
import { UNDIALLED_HOST } from '../../../../tools/support/undialled-address.ts'
import type { PaperNode } from '../../steps/paper/paper-node.ts'
import type { Reply } from '../../steps/paper/paper-stream.ts'
import {
  A,
  at,
  atLastMoment,
  B,
  C,
  changeStep,
  cluster,
  fill,
  first,
  folder,
  inCluster,
  LOCKED,
  locks,
  LOST,
  NO,
  old,
  replica,
  replicaInfo,
  run,
  savedValues,
  second,
  sentinel,
  setUp,
  source,
  step,
  stop,
  third,
  told,
  watch,
  write,
} from './live-import-lab.ts'

beforeEach(setUp)

describe('the cluster follows', () => {
  it('keys that are written, changed and deleted, without another look at all', async () => {
    await run(
      () => {
        write(A, 'new')
        write(B, 'b')
        write(C)
        for (let i = 0; i < 7; i++) write(`${C}never there`)
        source.tell('message', [A, B, C])
      },
      () => expect(inCluster()).toEqual({ [A]: 'new', [B]: 'b' }),
    )
    expect([told('step'), told('note')[0], told('warning'), savedValues()]).toEqual([
      ['Copying 2 keys from DB 0 of 127.0.0.1:7001'],
      '2 keys are copied. The cluster now follows 127.0.0.1:7001.',
      [],
      [],
    ])
    expect(cluster.events.filter(({ kind }) => kind === 'following')).toMatchObject([
      { behindMs: 0 },
      { keyCount: 2, changesPerSecond: 2, waitingCount: 0 },
      { changesPerSecond: 0, behindMs: 0 },
    ])
    expect(cluster.events.filter(({ kind }) => kind === 'deletion')).toEqual([
      { kind: 'deletion', node: second.name, seenAt: '127.0.0.1:7001, which has no such key any more', keys: [C] },
    ])
  })

  it('no database that is emptied of many keys, whose copies may be the last ones', async () => {
    fill(501)
    await expect(
      run(
        () => {
          source.empty()
          source.tell('invalidate', null)
        },
        () => undefined,
      ),
    ).rejects.toThrow('copies of 503, which may be the last ones')
    expect(Object.keys(inCluster())).toHaveLength(503)
  })

  it('a database that is emptied of a few, but for keys that the source has again, and saves the copies', async () => {
    await run(
      () => {
        source.empty()
        source.keysIn().set(A, 'a')
        second.next(/ drop /, new Error('TRYAGAIN later'))
        source.tell('invalidate', null)
      },
      () => expect(inCluster()).toEqual({ [A]: 'a' }),
    )
    expect([told('warning'), [...new Set(savedValues())]]).toEqual([
      [expect.stringContaining('no longer has are saved in')],
      ['c'],
    ])
  })

  it('databases that are swapped, and saves the copies that it deletes then', async () => {
    await run(() => {
      source.keysIn().set(A, 'swapped').delete(C)
      source.info = 'cmdstat_swapdb:calls=1'
    })
    expect([inCluster(), savedValues(), told('warning')]).toEqual([
      { [A]: 'swapped' },
      ['c'],
      [expect.stringContaining('no longer has are saved in')],
    ])
  })

  it.each(['meanwhile', 'at the last moment', 'where commands cannot be counted'])(
    'groups of streams that change without a word %s, and reads no other key for that',
    async (when) => {
      source.keysIn().set(B, '\x15unread')
      const read = (): void => {
        source.keysIn().set(B, '\x15read').set(A, '\0not read again')
        source.info = 'cmdstat_xreadgroup:calls=1'
      }
      source.keysIn().set(A, '\0a')
      if (when.startsWith('where')) source.next(/^INFO commandstats$/, NO, Infinity)
      if (when !== 'meanwhile') atLastMoment(read)
      await run(...(when === 'meanwhile' ? [read] : []))
      expect(inCluster()).toEqual({ [A]: '\0a', [B]: '\x15read', [C]: 'c' })
    },
  )

  it('until the user stops it', async () => {
    await expect(run(() => stop.abort())).rejects.toMatchObject({
      code: 'CANCELLED',
      message: 'Stopped. 127.0.0.1:7001 serves as before.',
    })
    expect([locks()[0], source.openConnections]).toEqual(['0', 0])
  })
})

describe('the copy of a key', () => {
  it.each([
    ['7.0', true],
    ['6.2', false],
  ])("ends at the same moment, by the clock of the cluster's node (Redis %s)", async (_, hasExpireTime) => {
    source.next(/^TIME$/, ['100', '2500'], Infinity)
    for (const node of cluster.nodes) node.next(/^TIME$/, ['103', '2500'], Infinity)
    if (hasExpireTime) source.next(/^PEXPIRETIME/, 100_502)
    else source.next(/^PEXPIRETIME/, new Error("ERR unknown command 'PEXPIRETIME'"), Infinity)
    source.next(/^PTTL/, 500)
    source.next(/^INFO keyspace$/, 'db0:keys=2,expires=1', Infinity)
    const placed: string[] = []
    first.next(/ place {2}103502 a$/, () => void placed.push('expiring'))
    second.next(/ place {2}0 c$/, () => void placed.push('lasting'))
    await run()
    expect([placed.sort(), told('warning')]).toEqual([['expiring', 'lasting'], []])
  })

  it('is read once, also among thousands and if SCAN names it twice', async () => {
    fill(4000)
    let readCount = 0
    source.next(/^SCAN 4000/, ['0', [A, `${B}3998`, `${B}3999`]])
    source.next(/^DUMP/, () => void readCount++, Infinity)
    await run()
    expect([readCount, Object.keys(inCluster()).length]).toEqual([4002, 4002])
  })

  it.each([/^EXISTS/, / place /])('follows its slot to another node (%s)', async (command) => {
    first.next(command, () => void (first.slots.delete(0) && second.slots.add(0)))
    await run()
    expect([first.allKeys, second.keysIn().get(A), told('warning'), savedValues(), told('step').length]).toEqual([
      [],
      'a',
      [],
      [],
      2,
    ])
  })

  it('is sent again if the connection ended before the answer', async () => {
    first.next(/ place /, () => void first.hangUp())
    await run()
    expect([inCluster(), savedValues('-replaced'), told('warning')]).toEqual([{ [A]: 'a', [C]: 'c' }, [], []])
  })

  it('that a killed process had sent counts as its own, and is saved only if it is unknown', async () => {
    const record = await CopyRecord.open(step.recordPath)
    record.copied([{ key: C, seal: 'known', expires: false }])
    record.sent([A, B, C])
    record.close()
    first.keysIn().set(A, 'unknown')
    second.keysIn().set(C, 'known')
    await run()
    expect([
      inCluster(),
      savedValues('-replaced'),
      told('warning'),
      cluster.events.filter(({ kind }) => kind === 'deletion'),
    ]).toEqual([{ [A]: 'a', [C]: 'c' }, ['unknown'], [expect.stringContaining(`saved in ${folder}-replaced`)], []])
  })

  it('is sent again, and no other, after a node has got the script', async () => {
    source.keysIn().set(B, 'b')
    first.next(/ 0 b$/, new Error('NOSCRIPT No matching script.'))
    first.next(/^SCRIPT LOAD \n/, 'sha')
    let sentCount = 0
    first.next(/ place /, () => void sentCount++, Infinity)
    await run()
    expect([inCluster(), told('warning'), sentCount]).toEqual([{ [A]: 'a', [B]: 'b', [C]: 'c' }, [], 2])
  })
})

describe('a live import ends with the reason', () => {
  it.each<[string, RegExp, Reply, string, string]>([
    ['source', /^PEXPIRETIME/, NO, 'COMMAND_FAILED', `a question for ${A}: NOPERM no`],
    ['source', /^DUMP/, NO, 'COMMAND_FAILED', `a question for ${A}: NOPERM no`],
    ['source', /^EXISTS/, NO, 'COMMAND_FAILED', 'does not say which keys it has: NOPERM no'],
    [
      'source',
      /^CLIENT TRACKING/,
      NO,
      'BAD_ARGUMENT',
      '127.0.0.1:7001 does not say which keys change. It replied to CLIENT TRACKING: NOPERM no',
    ],
    ['source', /^DBSIZE/, 10_000_001, 'BAD_ARGUMENT', 'has 10000001 keys. A live import takes at most 10000000.'],
    ['source', /^PING/, new Error('NOAUTH no'), 'NO_AUTH', 'It is the server that keys are imported from'],
    [
      'cluster',
      / place /,
      new Error('ERR not TAKEN, not MOVED'),
      'COMMAND_FAILED',
      `Node 127.0.0.1:7001 does not take ${A}: ERR not TAKEN`,
    ],
    ['cluster', / place /, new Error('OOM command not allowed'), 'TARGET_REFUSES', '127.0.0.1:7001'],
    ['cluster', / place /, new Error('NOSCRIPT no'), 'COMMAND_FAILED', 'replied to SCRIPT LOAD: ERR unknown command'],
  ])('if the %s answers %s with %s', async (who, command, reply, code, words) => {
    source.info = 'redis_version:6.0.0'
    const node = who === 'source' ? source : first
    node.next(command, reply, Infinity)
    await expect(run(() => write(A))).rejects.toMatchObject({ code, message: expect.stringContaining(words) })
    expect(source.openConnections).toBe(0)
  })

  it('if no node takes a key for more than 90 seconds', async () => {
    let tries = 0
    first.next(
      /^EXISTS/,
      () => {
        vi.advanceTimersByTime(tries++ === 0 ? 90_000 : 0)
        return new Error('CLUSTERDOWN The cluster is down')
      },
      Infinity,
    )
    await expect(run()).rejects.toMatchObject({
      code: 'MOVE_FAILED',
      message: `No node of the cluster takes ${A} and 0 other keys.`,
    })
    expect(tries).toBe(2)
  })
})

describe('a key that the cluster has of its own', () => {
  it('stays, is named once, and is copied when it is deleted there', async () => {
    await run(
      () => {
        first.keysIn().set(A, 'of a client')
        write(A, 'new')
      },
      () => expect(inCluster()[A]).toBe('of a client'),
      () => first.keysIn().delete(A),
    )
    expect([inCluster()[A], told('warning')]).toEqual([
      'new',
      [expect.stringContaining(`have changed there: ${A}`), expect.stringContaining('no switch-over until')],
    ])
  })
})

describe('a source that is lost', () => {
  it('is waited for, and all its keys are compared again', async () => {
    await run(() => {
      source.keysIn().set(A, 'unheard')
      source.hangUp()
      source.next(/^INFO$/, () => void source.hangUp())
      source.next(/^INFO$/, replicaInfo(7009))
      source.next(/^INFO$/, replicaInfo(7001), 5)
    })
    expect([inCluster()[A], told('warning'), told('ok').at(-1), source.openConnections]).toEqual([
      'unheard',
      [LOST],
      '127.0.0.1:7001 is the primary.',
      0,
    ])
  })

  it.each(['itself', 'a sentinel'])('is replaced by the new primary that is named by %s', async (who) => {
    let primary = source
    if (who !== 'itself') watch(() => primary)
    replica.keysIn().set(A, 'promoted')
    if (who === 'itself') replica.info = `master_replid:${'a'.repeat(40)}`
    await run(() =>
      who === 'itself'
        ? (source.info = `${replicaInfo(7002)}\r\nmaster_replid:${'a'.repeat(40)}`)
        : (primary = replica),
    )
    expect([inCluster(), savedValues(), told('warning'), locks()]).toEqual([
      { [A]: 'promoted' },
      ['c'],
      [LOST, expect.stringContaining('no longer has are saved in')],
      ['0', LOCKED, '0'],
    ])
  })

  it('is not what silent sentinels mean', async () => {
    watch(() => source)
    await run(() => (sentinel.isDown = true))
    expect(told('warning')).toEqual([])
  })

  it('is not followed to a machine that the user never named', async () => {
    await expect(run(() => (source.info = replicaInfo(7002, UNDIALLED_HOST)))).rejects.toMatchObject({
      reason: 'foreign',
      detail: expect.stringContaining('another machine'),
    })
  })

  it.each([
    [10, 4, 10],
    [10, 5, 5],
    [9, 0, 0],
  ])('with %d keys and comes back with %d leaves %d in the cluster', async (before, after, left) => {
    fill(before - 2)
    const end = await run(() => {
      source.empty()
      fill(after)
      source.hangUp()
    }).catch((error: unknown) => error)
    expect(Object.keys(inCluster())).toHaveLength(left)
    expect(end).toEqual(
      left === after
        ? undefined
        : expect.objectContaining({
            code: 'MOVE_FAILED',
            message: expect.stringMatching(
              /has only 4 keys left. The cluster has copies of 10.*saved beside the journal/,
            ),
          }),
    )
  })
})

describe('finding the source', () => {
  const find = (node: PaperNode, own: Partial<WantedSource> = {}) =>
    findSource(
      { address: at(node), isSentinel: false, db: 3, ...own },
      { servers: old.context().access, sentinels: old.context().access },
    )

  it.each([{}, { isSentinel: true, name: 'shop' }])(
    'asks a sentinel for the primary and for the other sentinels: %j',
    async (own) => {
      watch(() => replica)
      sentinel.next(/^SENTINEL SENTINELS shop$/, [['name', 'x', 'ip', '127.0.0.1', 'port', '7003'], 'odd'])
      expect([await find(sentinel, own), sentinel.openConnections]).toEqual([
        { ...at(replica), db: 3, sentinels: { name: 'shop', addresses: [at(sentinel), at(third)] } },
        0,
      ])
    },
  )

  it('refuses a name that nobody knows', async () => {
    watch(() => source)
    await expect(find(source, { name: 'shop' })).rejects.toMatchObject({
      code: 'BAD_ARGUMENT',
      message: expect.stringContaining('127.0.0.1:7001 is no sentinel, so it knows no names'),
    })
    await expect(find(sentinel, { name: 'blog' })).rejects.toMatchObject({
      code: 'BAD_ARGUMENT',
      message: expect.stringContaining('no primary named blog, only: shop'),
    })
  })

  it("speaks of the sentinel's own password only if that is what it asks for", async () => {
    watch(() => source)
    sentinel.next(/^PING$/, new Error('NOAUTH no'))
    await expect(find(sentinel, { isSentinel: true })).rejects.toMatchObject({
      code: 'NO_AUTH',
      message: expect.stringMatching(/asks for a password.*a password of its own/),
    })
    sentinel.next(/^PING$/, NO)
    expect([await find(sentinel, { isSentinel: true }), sentinel.openConnections]).toMatchObject([at(source), 0])
    sentinel.isDown = true
    await expect(find(sentinel, { isSentinel: true })).rejects.toMatchObject({ reason: 'unreachable' })
  })

  it('goes from a replica to its primary and back for a user who may not run INFO', async () => {
    for (const node of old.nodes) node.next(/^INFO/, NO, Infinity)
    for (const node of old.nodes)
      node.next(/^ASKING/, new Error('ERR This instance has cluster support disabled'), Infinity)
    for (const node of old.nodes) node.next(/^SELECT 1/, new Error('ERR DB index is out of range'), Infinity)
    source.next(/^ROLE$/, ['master', 0, [['127.0.0.1', '7002', '0']]], Infinity)
    replica.next(/^ROLE$/, ['slave', '127.0.0.1', 7001, 'connected', 0], Infinity)
    changeStep({ source: { ...at(replica), db: 0 } })
    await run()
    expect([inCluster(), locks(), told('warning')]).toEqual([{ [A]: 'a', [C]: 'c' }, [LOCKED, LOCKED, '0'], []])
  })
})
