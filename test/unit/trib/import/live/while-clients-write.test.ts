import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { readStoredLine } from '../../../../../src-main/trib/backup/stored-key.ts'
import { CopyRecord } from '../../../../../src-main/trib/import/live/copy-record.ts'
import { findSource, type WantedSource } from '../../../../../src-main/trib/import/live/find-source.ts'
import { HeldWrites } from '../../../../../src-main/trib/import/live/source-lock.ts'
import type { ImportLiveStep } from '../../../../../src-main/trib/plan/step.ts'
import { performStep, undoStep } from '../../../../../src-main/trib/steps/step-specs.ts'
import { TribNode } from '../../../../../src-main/trib/trib-node.ts'
import { tagOfSlot } from '../../../../tools/support/people-data/slot-tags.ts'
import { useStillTime } from '../../../../tools/support/still-time.ts'
import { UNDIALLED_HOST } from '../../../../tools/support/undialled-address.ts'
import { temporaryFolder } from '../../command-line/paper-trib.ts'
import { PaperCluster } from '../../steps/paper/paper-cluster.ts'
import type { PaperNode } from '../../steps/paper/paper-node.ts'
import type { Reply } from '../../steps/paper/paper-stream.ts'

const [LEAST, LAG, LOCKED] = ['min-replicas-to-write', 'min-replicas-max-lag', '1000000000']
/** The first node of the cluster serves A and B, the second one C. */
const [A, B, C] = [0, 1, 4].map((slot) => `{${tagOfSlot(slot)}}`) as [string, string, string]
const PAUSE = /^CLIENT PAUSE 1000 WRITE$/
const LOST = 'The connection to 127.0.0.1:7001 was lost. Looking for its primary, to compare all keys again.'
const NO = new Error('NOPERM no')

let cluster: PaperCluster
/** The old deployment, in a network of its own. */
let old: PaperCluster
let first: PaperNode, second: PaperNode, source: PaperNode, replica: PaperNode, third: PaperNode, sentinel: PaperNode
let step: ImportLiveStep
let folder: string
let stop: AbortController

beforeEach(() => {
  useStillTime({ ageMs: 60_000 })
  cluster = new PaperCluster(2)
  old = PaperCluster.ofStrangers(4)
  ;[first, second, source, replica, third, sentinel] = [...cluster.nodes, ...old.nodes] as [
    PaperNode,
    PaperNode,
    PaperNode,
    PaperNode,
    PaperNode,
    PaperNode,
  ]
  for (const node of old.nodes) {
    node.isAlone = true
    node.config.set(LEAST, '0').set(LAG, '7')
  }
  source.keysIn().set(A, 'a').set(C, 'c')
  folder = temporaryFolder()
  stop = new AbortController()
  step = { do: 'import-live', source: { ...at(source), db: 0 }, replace: false, recordPath: join(folder, 'copies') }
})

const at = ({ host, port }: PaperNode) => ({ host, port })
const contextOf = () =>
  cluster.context({ sourceAccess: old.context().access, asideFolder: folder, signal: stop.signal, touched: [[0, 0]] })
const inCluster = () => Object.fromEntries(cluster.nodes.flatMap((node) => [...node.keysIn()]))
const told = (kind: string): string[] =>
  cluster.events.flatMap((event) => (event.kind === kind && 'text' in event ? [event.text] : []))
const replicaInfo = (port: number, host = '127.0.0.1'): string =>
  `role:slave\r\nmaster_host:${host}\r\nmaster_port:${port}`
const replicasInfo = (...ports: number[]): string =>
  ports.map((port, i) => `slave${i}:ip=127.0.0.1,port=${port}`).join('\r\n')
const locks = () => [source, replica, third].map(({ config }) => config.get(LEAST))
const fill = (count: number): void =>
  Array.from({ length: count }).forEach((_, i) => source.keysIn().set(`${B}${i}`, 'x'))

function savedValues(ending = ''): string[] {
  const path = join(folder + ending, 'keys-aside.jsonl')
  return existsSync(path)
    ? readFileSync(path, 'utf8')
        .split('\n')
        .flatMap((line) => readStoredLine(line)?.dump ?? [])
    : []
}

/** A client writes a key at the source, or deletes it. */
function write(key: string, value?: string): void {
  if (value === undefined) source.keysIn().delete(key)
  else source.keysIn().set(key, value)
  source.tell('invalidate', [key])
}

/** Does something when the source is told to hold its writes. */
function atLastMoment(act: () => unknown, times = 1): void {
  source.next(
    PAUSE,
    () => {
      act()
      return 'OK'
    },
    times,
  )
}

/** Runs the import. Each time it says that it follows, the next of these happens; then the user says to switch over. */
function run(...happenings: (() => unknown)[]): Promise<void> {
  for (const node of old.nodes)
    node.next(/^(CLIENT (TRACKING ON BCAST|PAUSE 1000 WRITE|UNPAUSE)|CONFIG REWRITE)$/, 'OK', Infinity)
  let answer: (isWanted: boolean) => void
  const word = new Promise<boolean>((resolve) => (answer = resolve))
  return performStep(step, {
    ...contextOf(),
    askSwitchOver: () => word,
    onEvent: (event) => {
      cluster.events.push(event)
      if (event.kind !== 'following') return
      const happening = happenings.shift()
      if (happening === undefined) return answer(true)
      happening()
      vi.advanceTimersByTime(5000)
    },
  })
}

/** The sentinel watches "shop". */
function watch(primary: () => PaperNode): void {
  sentinel.info = 'redis_mode:sentinel'
  sentinel.next(/^SENTINEL MASTERS$/, [['name', 'shop']], Infinity)
  sentinel.next(/^SENTINEL GET-MASTER-ADDR-BY-NAME shop$/, () => [primary().host, String(primary().port)], Infinity)
  step = { ...step, source: { ...step.source, sentinels: { name: 'shop', addresses: [at(sentinel)] } } }
}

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

describe('the switch-over', () => {
  it('copies the last changes, locks the replicas and theirs, and lets the writes go', async () => {
    source.info = replicasInfo(7002)
    replica.info = `${replicaInfo(7001)}\r\n${replicasInfo(7001, 7002, 7003)}`
    third.info = replicaInfo(7002)
    const lockedThen: unknown[] = []
    source.next(/^CLIENT UNPAUSE$/, () => lockedThen.push(...locks()))
    atLastMoment(() => write(A, 'last'))
    await run()
    expect([inCluster()[A], lockedThen, source.config.get(LAG), told('warning'), replica.openConnections]).toEqual([
      'last',
      [LOCKED, LOCKED, LOCKED],
      '7',
      [],
      0,
    ])
  })

  it('warns of replicas that it cannot reach, and of servers that will forget their lock', async () => {
    source.info = `${replicasInfo(7002, 7003)}\r\nslave2:ip=${UNDIALLED_HOST},port=7004`
    replica.info = third.info = replicaInfo(7001)
    for (const node of [source, third]) node.next(/^CONFIG REWRITE/, NO)
    third.next(/^CONFIG SET/, NO)
    await run()
    expect([locks(), told('warning')]).toEqual([
      [LOCKED, LOCKED, '0'],
      [
        expect.stringMatching(/:7004 can't be reached \(.*another machine.*If it becomes the primary, it takes writes/),
        expect.stringContaining('After a restart, 127.0.0.1:7001 would take writes again'),
      ],
    ])
  })

  it.each<[string, () => unknown]>([
    ['Databases were swapped.', () => (source.info = 'cmdstat_swapdb:calls=1')],
    ['A database was emptied.', () => source.tell('invalidate', null)],
    ["The source has 3 keys that don't expire, and 2 of them were copied.", () => source.keysIn().set(B, 'b')],
    [
      "The cluster was given 2 keys that don't expire, and has only 1. Does it evict keys? See maxmemory and maxmemory-policy.",
      () => first.empty(),
    ],
    ['Other nodes serve the cluster now.', () => first.next(/^INFO server$/, 'run_id:restarted', Infinity)],
    ['The sentinels have chosen another primary.', () => source.next(/^INFO$/, replicaInfo(7002))],
  ])('opens the source again and compares all keys: %s', async (why, act) => {
    let lockBetween: unknown
    atLastMoment(act)
    atLastMoment(() => (lockBetween = locks()[0]))
    await run()
    expect([told('warning'), told('step').length, lockBetween]).toEqual([
      [`${why} Comparing all keys again before the switch-over.`],
      2,
      '0',
    ])
    expect(inCluster()).toEqual(Object.fromEntries(source.keysIn()))
  })

  it('needs no right to count keys in the cluster', async () => {
    first.next(/^INFO keyspace/, NO, Infinity)
    await run()
    expect([told('warning'), locks()[0]]).toEqual([[], LOCKED])
  })
})

describe('a switch-over that takes long', () => {
  const limitsMissed = (): number[] =>
    told('note')
      .flatMap((text) => /^Too much has changed to copy it in (\d+) ms/.exec(text)?.[1] ?? [])
      .map(Number)

  it.each([
    [/^PING/, 500, []],
    [/^PING/, 501, [500]],
    [/^INFO keyspace/, 501, [500]],
    [/ 1000000000$/, 1000, []],
    [/ 1000000000$/, 1001, [500]],
  ])(
    'is tried again only if writes waited too long or may have gone on: %s takes %d ms',
    async (command, tookMs, missed) => {
      atLastMoment(() => source.next(command, () => void vi.advanceTimersByTime(tookMs)))
      await run()
      expect([limitsMissed(), told('step').length, locks()[0]]).toEqual([missed, 1, LOCKED])
    },
  )

  it('gets twice the time with each of six attempts, and then leaves the source as it was', async () => {
    atLastMoment(() => vi.advanceTimersByTime(1001), Infinity)
    await expect(run()).rejects.toMatchObject({
      code: 'MOVE_FAILED',
      lines: ['[ERR] 127.0.0.1:7001 could not be switched over. It serves as before.'],
    })
    const record = await CopyRecord.open(step.recordPath)
    record.close()
    expect([limitsMissed(), locks()[0], record.oldSettings, record.isSwitched]).toEqual([
      [500, 1000, 2000, 4000, 8000, 16_000],
      '0',
      [],
      false,
    ])
  })

  it('gives up with the last reason, and sets nothing back that it has not changed', async () => {
    atLastMoment(() => {
      source.tell('invalidate', null)
      source.config.set('min-replicas-to-write', LOCKED)
    }, Infinity)
    await expect(run()).rejects.toMatchObject({ lines: [expect.any(String), '      A database was emptied.'] })
    expect(locks()[0]).toBe(LOCKED)
  })

  it('remembers settings that a server did not take back', async () => {
    source.info = replicasInfo(7002)
    replica.info = replicaInfo(7001)
    replica.next(/ 1000000000$/, () => void (replica.isDown = true))
    source.next(/ 1000000000$/, () => void vi.advanceTimersByTime(1001))
    await run()
    await expect(undoStep(step, contextOf())).rejects.toThrow(/did not get their old settings: +- 127.0.0.1:7002/)
  })

  it('renews its hold four times a second up to the limit, and is safe for one second more', async () => {
    vi.useFakeTimers({ toFake: ['performance', 'setInterval', 'clearInterval'] })
    const node = await TribNode.connect(at(source), old.context().access)
    onTestFinished(() => node.close())
    const [startedAt, heldAt] = [performance.now(), [] as number[]]
    atLastMoment(() => heldAt.push(performance.now() - startedAt), Infinity)
    const held = await HeldWrites.start(node, 500, undefined)
    await vi.advanceTimersByTimeAsync(1500)
    expect([heldAt, held.isSafe]).toEqual([[0, 250, 500], true])
    vi.advanceTimersByTime(1)
    await held.end()
    expect([held.isSafe, vi.getTimerCount()]).toEqual([false, 0])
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
    await run(() => (who === 'itself' ? (source.info = replicaInfo(7002)) : (primary = replica)))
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
    step = { ...step, source: { ...at(replica), db: 0 } }
    await run()
    expect([inCluster(), locks(), told('warning')]).toEqual([{ [A]: 'a', [C]: 'c' }, [LOCKED, LOCKED, '0'], []])
  })
})

describe('taking a live import back', () => {
  const KEEPS = 'The cluster keeps 1 key. What clients wrote there does not come back to 127.0.0.1:7001.'

  it('deletes nothing if a proxy for the cluster answers at the address of the source', async () => {
    source.keysIn().delete(C)
    await run()
    source.next(/^EXISTS /, () => Number(first.keysIn().has(A)), Infinity)
    await expect(undoStep(step, contextOf())).rejects.toThrow('may lead to the cluster itself')
    expect(inCluster()).toEqual({ [A]: 'a' })
  })

  it.each<[string, () => unknown, number, string[]]>([
    ['nothing has changed', () => undefined, 2, []],
    ['a key has expired on both sides', () => [source, first].map((node) => node.keysIn().delete(A)), 2, []],
    ['a client has written a new key', () => first.keysIn().set(B, 'b'), 2, [KEEPS]],
    ['a copy is the last one', () => source.keysIn().delete(A), 1, [`${KEEPS} Copied before, and changed since: ${A}`]],
    ['--replace had nothing to overwrite', () => (step = { ...step, replace: true }), 2, []],
  ])('says what is gone and what stays when %s', async (_, act, deletedCount, warnings) => {
    await run()
    act()
    await undoStep(step, contextOf())
    expect([told('ok').at(-1), told('warning')]).toEqual([
      `127.0.0.1:7001 takes writes again. ${deletedCount} copies were deleted in the cluster.`,
      warnings,
    ])
  })
})

it('a key of the cluster is in the way no longer once the source has none of that name', async () => {
  first.keysIn().set(A, 'of the cluster')
  await run(() => write(A))
  expect([inCluster(), locks()[0]]).toEqual([{ [A]: 'of the cluster', [C]: 'c' }, LOCKED])
})

it('there is no switch-over if the last write, of a key that expires, meets a key of the cluster', async () => {
  first.keysIn().set(B, 'of the cluster')
  atLastMoment(() => {
    write(B, 'last')
    source.next(/^PEXPIRETIME/, 5000)
    source.next(/^INFO keyspace$/, 'db0:keys=3,expires=1')
  })
  await expect(run()).rejects.toMatchObject({ code: 'BUSY_KEYS' })
  expect([inCluster()[B], locks()[0]]).toEqual(['of the cluster', '0'])
})
