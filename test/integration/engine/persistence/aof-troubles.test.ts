import { appendFileSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, describe, expect, it } from 'vitest'
import { Config } from '../../../../src-main/engine/config/config.ts'
import { AppendOnlyFile } from '../../../../src-main/engine/persistence/aof.ts'
import { systemConfigFiles } from '../../../../src-main/engine/ports/system-config-files.ts'
import { Snapshots } from '../../../../src-main/engine/replication/snapshots.ts'
import { requestBytes } from '../../../../src-main/resp/request-bytes.ts'
import { until } from '../../../tools/support/until.ts'
import { startOurs } from '../replication/our-node.ts'
import { fillableDisk } from './fillable-disk.ts'
import { newFolder } from '../replication/redis-server.ts'
import { APPEND, aofFiles, cleanUp, folders, increment, killed, started } from './aof-lab.ts'

afterEach(cleanUp)

describe('an append-only file that cannot be written', () => {
  function aofOn(policy: string): {
    aof: AppendOnlyFile
    full: { isFull: boolean }
    fatal: string[]
    folder: string
    clock: { ms: number }
  } {
    const folder = newFolder()
    folders.push(folder)
    const { disk, full } = fillableDisk(() => folder)
    const fatal: string[] = []
    const clock = { ms: 1_700_000_000_000 }
    const aof = new AppendOnlyFile({
      clock: {
        nowMs: () => clock.ms,
        monotonicMs: () => clock.ms,
        setTimeout: () => () => undefined,
        setInterval: () => () => undefined,
      },
      config: Config.parse(['--appendfsync', policy], systemConfigFiles()),
      databases: [],
      disk,
      snapshots: new Snapshots(),
      log: () => undefined,
      snapshotFacts: () => [],
      apply: () => undefined,
      isSaving: () => false,
      isInTransaction: () => false,
      onWritten: () => undefined,
      onFatal: (reason) => void fatal.push(reason),
      soon: () => undefined,
    })
    aof.open()
    return { aof, full, fatal, folder, clock }
  }

  it('says so, keeps what it has to write, and writes it when there is room again', () => {
    const { aof, full, fatal, folder, clock } = aofOn('everysec')
    full.isFull = true
    aof.writer.feed(0, ['SET', 'a', '1'])
    aof.writer.write()
    expect(aof.writeError).toMatch(/No space left on device/)
    full.isFull = false
    aof.tick()
    expect(aof.writeError).toMatch(/No space left on device/)
    clock.ms += 1000
    aof.tick()
    expect(aof.writeError).toBeUndefined()
    expect(readFileSync(increment(folder), 'latin1')).toContain('SET')
    expect(fatal).toEqual([])
    aof.close()
  })

  it('stops a node that promised its clients to sync always', () => {
    const { aof, full, fatal } = aofOn('always')
    full.isFull = true
    aof.writer.feed(0, ['SET', 'a', '1'])
    aof.writer.write()
    expect(fatal[0]).toMatch(/Can't recover from AOF write error/)
    aof.close()
  })

  it('fails a rewrite, which leaves the files as they were', async () => {
    const { aof, full, folder } = aofOn('no')
    aof.writer.feed(0, ['SET', 'a', '1'])
    aof.writer.write()
    expect(aof.rewrites.ask()).toBe('started')
    full.isFull = true
    await until('the rewrite is over', () => !aof.rewrites.isUnderWay)
    expect(aof.rewrites.lastSucceeded).toBe(false)
    expect(aofFiles(folder)).toEqual([
      'appendonly.aof.1.base.rdb',
      'appendonly.aof.1.incr.aof',
      'appendonly.aof.2.incr.aof',
      'appendonly.aof.manifest',
    ])
    aof.close()
    expect(readdirSync(folder)).toEqual(['appendonlydir'])
  })

  it('goes on where it was when a rewrite cannot begin', async () => {
    const ours = await started(startOurs(APPEND))
    await ours.redis.set('a', '1')
    // A folder where the next increment should go: opening it fails.
    mkdirSync(increment(ours.folder, 2))
    await expect(ours.redis.bgrewriteaof()).rejects.toThrow("Can't execute an AOF background rewriting")
    expect(await ours.redis.incr('a')).toBe(2)
    expect(await (await started(startOurs(APPEND, await killed(ours)))).redis.get('a')).toBe('2')
  })
})

describe('a damaged append-only file', () => {
  async function filled(): Promise<string> {
    const ours = await started(startOurs(APPEND))
    await ours.redis.set('a', '1')
    await ours.redis.set('b', '2')
    return killed(ours)
  }

  it('is cut back to its last whole command', async () => {
    const folder = await filled()
    const size = statSync(increment(folder)).size
    appendFileSync(increment(folder), requestBytes(['SET', 'c', '3']).slice(0, -4))
    const ours = await started(startOurs(APPEND, folder))
    expect((await ours.redis.keys('*')).sort()).toEqual(['a', 'b'])
    expect(statSync(increment(folder)).size).toBe(size)
  })

  it('is cut back to before a transaction without its EXEC', async () => {
    const folder = await filled()
    const size = statSync(increment(folder)).size
    appendFileSync(increment(folder), [['MULTI'], ['SET', 'a', 'x'], ['SET', 'c', '3']].map(requestBytes).join(''))
    const ours = await started(startOurs(APPEND, folder))
    expect(await ours.redis.mget('a', 'b', 'c')).toEqual(['1', '2', null])
    expect(statSync(increment(folder)).size).toBe(size)
  })

  it.each([
    [
      'a cut tail, without aof-load-truncated',
      '*2\r\n$3\r\nDE',
      ['--aof-load-truncated', 'no'],
      /Unexpected end of file reading the append only file/,
    ],
    ['what is no command', 'nonsense\r\n', [], /Bad file format reading the append only file/],
    ['a command nobody knows', requestBytes(['NOSUCH', 'x']), [], /Unknown command 'NOSUCH'/],
    ['a database there is not', requestBytes(['SELECT', '99']), [], /database 99/],
  ] as const)('stops the start for %s', async (_, tail, args, why) => {
    const folder = await filled()
    appendFileSync(increment(folder), tail)
    await expect(startOurs([...APPEND, ...args], folder)).rejects.toThrow(why)
  })

  it('stops the start when a file of the manifest is missing or an earlier one is cut', async () => {
    const folder = await filled()
    const manifest = join(folder, 'appendonlydir', 'appendonly.aof.manifest')
    writeFileSync(manifest, `${readFileSync(manifest, 'latin1')}file appendonly.aof.2.incr.aof seq 2 type i\n`)
    await expect(startOurs(APPEND, folder)).rejects.toThrow(/No such file or directory/)
    writeFileSync(increment(folder, 2), '')
    appendFileSync(increment(folder), '*1\r\n')
    await expect(startOurs(APPEND, folder)).rejects.toThrow(/is not the last file/)
  })
})
