import { spawn } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, describe, expect, it } from 'vitest'
import { requestBytes } from '../../../../src-main/resp/request-bytes.ts'
import { freePorts } from '../../../tools/support/free-ports.ts'
import { until } from '../../../tools/support/until.ts'
import { startOurs } from '../replication/our-node.ts'
import {
  connected,
  dataset,
  hasRedisServer,
  newFolder,
  startRedisServer,
  type TestServer,
  untilInSync,
} from '../replication/redis-server.ts'
import {
  APPEND,
  aofFiles,
  checkedByRedis,
  cleanUp,
  copyFolder,
  fill,
  folders,
  increment,
  killed,
  rewritten,
  started,
  untilRewritten,
} from './aof-lab.ts'

afterEach(cleanUp)

/** With thousands of keys, a rewrite is then still under way when the test looks. */
const holdRewrites = ({ redis }: TestServer): Promise<unknown> => redis.config('SET', 'rdb-key-save-delay', '50000')

describe('the append-only file', () => {
  it.each(['always', 'everysec', 'no'])(
    'brings everything back that was answered, with appendfsync %s',
    async (policy) => {
      const ours = await started(startOurs([...APPEND, '--appendfsync', policy]))
      await fill(ours)
      const before = await dataset(ours)
      const folder = await killed(ours)
      expect(aofFiles(folder)).toEqual([
        'appendonly.aof.1.base.rdb',
        'appendonly.aof.1.incr.aof',
        'appendonly.aof.manifest',
      ])
      const again = await started(startOurs(APPEND, folder))
      expect(await dataset(again)).toEqual(before)
      await again.redis.set('more', '1')
      const third = await started(startOurs(APPEND, await killed(again)))
      expect((await dataset(third)).size).toBe(before.size + 1)
    },
  )

  it('loses nothing that was answered when its process is killed', async () => {
    const [port] = (await freePorts(1)) as [number]
    const folder = newFolder()
    const child = spawn(
      process.execPath,
      [
        join(import.meta.dirname, 'aof-process.ts'),
        '--port',
        String(port),
        '--bind',
        '127.0.0.1',
        '--dir',
        folder,
        '--save',
        '',
        ...APPEND,
        '--appendfsync',
        'always',
      ],
      { stdio: 'ignore' },
    )
    const ended = new Promise<void>((resolve) => child.once('exit', () => resolve()))
    const victim = await connected(port, folder, () => ended)
    let answered = 0
    const writers = Array.from({ length: 5 }, async (_, writer) => {
      for (let i = 0; ; i++) {
        await victim.redis.set(`${writer}:${i}`, 'x'.repeat(100))
        answered++
        if (answered === 400) child.kill('SIGKILL')
      }
    })
    void Promise.allSettled(writers) // They end with the process, or wait for it in vain.
    await ended
    const told = answered
    const copy = newFolder()
    folders.push(copy)
    copyFolder(folder, copy)
    await victim.stop()
    const again = await started(startOurs(APPEND, copy))
    expect(told).toBeGreaterThanOrEqual(400)
    expect(await again.redis.dbsize()).toBeGreaterThanOrEqual(told)
  })

  it('holds the base of a rewrite and what came during and after it', async () => {
    const ours = await started(startOurs(APPEND))
    const pipeline = ours.redis.pipeline()
    for (let i = 0; i < 4000; i++) pipeline.rpush(`key:${i % 2000}`, `element ${i}`)
    await pipeline.exec()
    await holdRewrites(ours)
    const during = ours.redis.pipeline().bgrewriteaof()
    for (let i = 0; i < 2000; i += 3) during.rpush(`key:${i}`, 'during')
    const replies = await during.exec()
    expect(replies![0]![1]).toBe('Background append only file rewriting started')
    expect(await ours.info('aof_rewrite_in_progress')).toBe('1')
    await ours.redis.config('SET', 'rdb-key-save-delay', '0')
    await untilRewritten(ours)
    await ours.redis.set('after', 'x')
    const before = await dataset(ours)
    const folder = await killed(ours)
    expect(aofFiles(folder)).toEqual([
      'appendonly.aof.2.base.rdb',
      'appendonly.aof.2.incr.aof',
      'appendonly.aof.manifest',
    ])
    expect(await dataset(await started(startOurs(APPEND, folder)))).toEqual(before)
  })

  it('that was killed in the middle of a rewrite is whole', async () => {
    const ours = await started(startOurs(APPEND))
    const pipeline = ours.redis.pipeline()
    for (let i = 0; i < 2000; i++) pipeline.set(`key:${i}`, 'x'.repeat(100))
    await holdRewrites(ours)
    await pipeline.bgrewriteaof().set('during', 'x').exec()
    expect(await ours.info('aof_rewrite_in_progress')).toBe('1')
    const before = await ours.redis.call('DEBUG', 'DIGEST')
    const folder = await killed(ours)
    expect(aofFiles(folder)).toContain('appendonly.aof.2.incr.aof')
    const again = await started(startOurs(APPEND, folder))
    expect(await again.redis.call('DEBUG', 'DIGEST')).toBe(before)
    await rewritten(again)
    expect(aofFiles(again.folder)).toEqual([
      'appendonly.aof.2.base.rdb',
      'appendonly.aof.3.incr.aof',
      'appendonly.aof.manifest',
    ])
  })

  it('is rewritten as commands when aof-use-rdb-preamble says no', async () => {
    const ours = await started(startOurs([...APPEND, '--aof-use-rdb-preamble', 'no']))
    expect(aofFiles(ours.folder)).toContain('appendonly.aof.1.base.aof')
    await fill(ours)
    await ours.redis.sadd('large', ...Array.from({ length: 1000 }, (_, index) => `member ${index}`))
    await rewritten(ours)
    const before = await dataset(ours)
    const folder = await killed(ours)
    expect(readFileSync(join(folder, 'appendonlydir', 'appendonly.aof.2.base.aof'), 'latin1')).toMatch(
      /^\*2\r\n\$6\r\nSELECT/,
    )
    expect(readdirSync(folder)).toEqual(['appendonlydir'])
    expect(await dataset(await started(startOurs(APPEND, folder)))).toEqual(before)
  })

  it('grows no further than auto-aof-rewrite-percentage lets it', async () => {
    const ours = await started(
      startOurs([...APPEND, '--auto-aof-rewrite-percentage', '100', '--auto-aof-rewrite-min-size', '10000']),
    )
    for (let i = 0; i < 300; i++) await ours.redis.set('one key', 'x'.repeat(100))
    await until('it rewrote by itself', async () => Number(await ours.info('aof_rewrites')) > 0)
    await until('no further rewrite is due', async () => Number(await ours.info('aof_current_size')) < 10_000)
    await untilRewritten(ours)
    expect(Number(await ours.info('aof_base_size'))).toBeLessThan(10_000)
    expect(Number(await ours.info('aof_current_size'))).toBe(
      aofFiles(ours.folder)
        .filter((name) => !name.endsWith('manifest'))
        .reduce((sum, name) => sum + statSync(join(ours.folder, 'appendonlydir', name)).size, 0),
    )
  })

  it('is loaded again by DEBUG LOADAOF', async () => {
    const ours = await started(startOurs(APPEND))
    await fill(ours)
    const before = await dataset(ours)
    expect(await ours.redis.call('DEBUG', 'LOADAOF')).toBe('OK')
    expect(await dataset(ours)).toEqual(before)
    await ours.redis.set('after', 'x')
    expect((await dataset(await started(startOurs(APPEND, await killed(ours))))).size).toBe(before.size + 1)
  })

  it('puts a rewrite off while a transaction runs', async () => {
    const ours = await started(startOurs(APPEND))
    const replies = await ours.redis.multi().set('a', '1').bgrewriteaof().incr('a').exec()
    expect(replies![1]![1]).toBe('Background append only file rewriting scheduled')
    await untilRewritten(ours)
    const again = await started(startOurs(APPEND, await killed(ours)))
    expect(await again.redis.get('a')).toBe('2')
  })

  it('begins with what is there when it is switched on, and ends when it is switched off', async () => {
    const ours = await started(startOurs())
    await fill(ours)
    expect(await ours.info('aof_enabled')).toBe('0')
    await ours.redis.pipeline().config('SET', 'appendonly', 'yes').set('during', 'x').exec()
    expect(await ours.info('aof_enabled')).toBe('1')
    await untilRewritten(ours)
    await ours.redis.set('after', 'x')
    const before = await dataset(ours)
    await ours.redis.config('SET', 'appendonly', 'no')
    await ours.redis.set('not in the file', 'x')
    const again = await started(startOurs(APPEND, await killed(ours)))
    expect(await dataset(again)).toEqual(before)
    await again.redis.config('SET', 'appendonly', 'no')
    await again.redis.flushall()
    await again.redis.config('SET', 'appendonly', 'yes')
    await untilRewritten(again)
    expect(await (await started(startOurs(APPEND, await killed(again)))).redis.dbsize()).toBe(0)
  })

  it('of a replica holds what its primary sent, also after a full synchronisation', async () => {
    const primary = await started(startOurs())
    await fill(primary)
    const replica = await started(startOurs([...APPEND, '--replicaof', `127.0.0.1 ${primary.port}`]))
    await untilInSync(primary, replica)
    await untilRewritten(replica)
    await primary.redis.set('streamed', 'x', 'PX', 100_000)
    await untilInSync(primary, replica)
    const again = await started(startOurs(APPEND, await killed(replica)))
    expect(await dataset(again)).toEqual(await dataset(primary))
  })

  it('keeps a key that ran out until its DEL, as the commands after it saw it', async () => {
    const folder = newFolder()
    const dir = join(folder, 'appendonlydir')
    mkdirSync(dir)
    writeFileSync(join(dir, 'appendonly.aof.manifest'), 'file appendonly.aof.1.incr.aof seq 1 type i\n')
    writeFileSync(
      increment(folder),
      [
        ['SELECT', '0'],
        ['SET', 'counter', '5', 'PXAT', '1600000000000'],
        ['INCR', 'counter'],
        ['PERSIST', 'counter'],
        ['SET', 'gone', 'x', 'PXAT', '1600000000000'],
      ]
        .map(requestBytes)
        .join(''),
    )
    const ours = await started(startOurs(APPEND, folder))
    expect(await ours.redis.get('counter')).toBe('6')
    expect(await ours.redis.get('gone')).toBeNull()
    expect(readFileSync(increment(folder), 'latin1')).toMatch(/DEL\r\n\$4\r\ngone\r\n$/)
  })

  it('keeps the files of before its rewrites while aof-disable-auto-gc says yes', async () => {
    const ours = await started(startOurs([...APPEND, '--aof-disable-auto-gc', 'yes']))
    await rewritten(ours)
    await ours.redis.set('a', '1')
    await rewritten(ours)
    const kept = [
      'appendonly.aof.1.base.rdb',
      'appendonly.aof.1.incr.aof',
      'appendonly.aof.2.base.rdb',
      'appendonly.aof.2.incr.aof',
    ]
    const current = ['appendonly.aof.3.base.rdb', 'appendonly.aof.3.incr.aof', 'appendonly.aof.manifest']
    expect(aofFiles(ours.folder)).toEqual([...kept, ...current])
    await ours.redis.config('SET', 'aof-disable-auto-gc', 'no')
    expect(aofFiles(ours.folder)).toEqual(current)
    expect(await (await started(startOurs(APPEND, await killed(ours)))).redis.get('a')).toBe('1')
  })

  it('carries the time when aof-timestamp-enabled says yes', async () => {
    const ours = await started(startOurs([...APPEND, '--aof-timestamp-enabled', 'yes']))
    await ours.redis.set('a', '1')
    expect(readFileSync(increment(ours.folder), 'latin1')).toMatch(/^#TS:\d+\r\n\*2\r\n\$6\r\nSELECT/)
    expect(await (await started(startOurs(APPEND, await killed(ours)))).redis.get('a')).toBe('1')
  })

  it('takes over the single file of a Redis before 7', async () => {
    const folder = newFolder()
    writeFileSync(
      join(folder, 'appendonly.aof'),
      [
        ['SELECT', '0'],
        ['SET', 'old', 'style'],
      ]
        .map(requestBytes)
        .join(''),
    )
    const ours = await started(startOurs(APPEND, folder))
    expect(await ours.redis.get('old')).toBe('style')
    expect(existsSync(join(folder, 'appendonly.aof'))).toBe(false)
    await rewritten(ours)
    expect(aofFiles(folder)).toEqual([
      'appendonly.aof.2.base.rdb',
      'appendonly.aof.2.incr.aof',
      'appendonly.aof.manifest',
    ])
  })
})

describe.skipIf(!hasRedisServer)('append-only files between redis-server and us', () => {
  it.each(['yes', 'no'])('a real server loads what we wrote, with aof-use-rdb-preamble %s', async (preamble) => {
    const ours = await started(startOurs([...APPEND, '--aof-use-rdb-preamble', preamble]))
    await fill(ours)
    await rewritten(ours)
    await ours.redis.rpush('after', 'the', 'rewrite')
    await ours.redis.multi().incr('x').incr('x').exec()
    const before = await dataset(ours)
    const folder = await killed(ours)
    expect(checkedByRedis(folder)).toMatch(/All AOF files and manifest are valid/)
    const real = await started(startRedisServer(APPEND, folder))
    expect(await dataset(real)).toEqual(before)
  })

  it.each(['yes', 'no'])('we load what a real server wrote, with aof-use-rdb-preamble %s', async (preamble) => {
    // By another policy it may put a write off for two seconds while it syncs.
    const real = await started(
      startRedisServer([...APPEND, '--appendfsync', 'always', '--aof-use-rdb-preamble', preamble]),
    )
    await fill(real)
    await rewritten(real)
    await real.redis.rpush('after', 'the', 'rewrite')
    await real.redis.multi().incr('x').incr('x').exec()
    const before = await dataset(real)
    const ours = await started(startOurs(APPEND, await killed(real)))
    expect(await dataset(ours)).toEqual(before)
    await rewritten(ours)
    expect(checkedByRedis(ours.folder)).toMatch(/All AOF files and manifest are valid/)
  })
})
