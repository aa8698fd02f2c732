import { describe, expect, it } from 'vitest'
import { Config } from '../../../../src-main/engine/config/config.ts'
import { backgroundSavesOf } from '../../../../src-main/engine/persistence/background-saves.ts'
import { StartupLoad } from '../../../../src-main/engine/persistence/startup-load.ts'
import type { Replication } from '../../../../src-main/engine/replication/replication.ts'
import { requestBytes } from '../../../../src-main/resp/request-bytes.ts'
import { KeptDataset, START_MS } from './kept-dataset.ts'

const ID = 'b'.repeat(40)

/** A node that starts, and what its replication hears of the load. */
function starting(node: KeptDataset, isStopped = false): { load: StartupLoad; heard: unknown[] } {
  const heard: unknown[] = []
  const replication = {
    noteExpired: (dbIndex: number, key: string) => void heard.push(['expired', dbIndex, key]),
    resumePosition: (position: unknown, { isReplica }: { isReplica: boolean }) =>
      void heard.push(['position', position, isReplica]),
  } as unknown as Replication
  const { aof: appendOnlyFile, clock, config, databases, rdb: persistence } = node
  const log = (level: string, message: string): void => void node.lines.push(`${level}: ${message}`)
  return {
    heard,
    load: new StartupLoad({
      appendOnlyFile,
      clock,
      config,
      databases,
      persistence,
      replication,
      log,
      soon: (run) => run(),
      isStopped: () => isStopped,
    }),
  }
}

/** A node that left an RDB file with a key that has run out since. */
function former(keys = 1): KeptDataset {
  const node = new KeptDataset()
  node.set('brief', '1')
  node.databases[0]!.setExpiry('brief', START_MS + 10)
  for (let i = 0; i < keys; i++) node.set(`key:${i}`, 'x', 1)
  node.position = { id: ID, offset: 77n, selectedDb: 1 }
  node.rdb.save()
  node.nowMs += 1000
  return node
}

describe('a node that starts', () => {
  it('has what the RDB file holds and goes on in the stream it was saved at, as a primary', async () => {
    const node = new KeptDataset({}, former())
    const { load, heard } = starting(node)
    expect([load.isRunning, load.totalBytes]).toEqual([true, node.disk.size('dump.rdb')])
    expect(await load.run({ isReplica: false })).toBe(true)
    expect(node.content).toEqual({ '1/key:0': 'x' })
    expect([load.isRunning, load.startedAtMs, load.loadedBytes]).toEqual([false, node.nowMs, expect.any(Number)])
    expect(heard).toEqual([
      ['expired', 0, 'brief'],
      ['position', { id: ID, offset: 77n, selectedDb: 1 }, false],
    ])
    expect(node.lines.at(-1)).toBe('notice: DB loaded from disk: 0.000 seconds')
  })

  it('keeps what has run out as a replica: its primary says when it goes', async () => {
    const node = new KeptDataset({}, former())
    const { load, heard } = starting(node)
    await load.run({ isReplica: true })
    expect(node.databases.map(({ isReplica, size }) => [isReplica, size])).toEqual([
      [true, 1],
      [true, 1],
    ])
    expect(heard).toEqual([['position', { id: ID, offset: 77n, selectedDb: 1 }, true]])
  })

  it('goes by the append-only file where it is on, and writes on in it', async () => {
    const node = new KeptDataset({ appendonly: 'yes' }, former())
    const text = requestBytes(['SET', 'a', '1'])
    node.disk.write('appendonly.aof', text)
    node.aof.folder.read()
    const { load, heard } = starting(node)
    expect(load.totalBytes).toBe(text.length)
    expect(await load.run({ isReplica: false })).toBe(true)
    expect([load.isRunning, node.aof.state, node.content, heard]).toEqual([false, 'on', { '0/a': '1' }, []])
    expect(node.lines).toContain('notice: DB loaded from append only file: 0.000 seconds')
  })

  it('begins empty without a file', async () => {
    const { load, heard } = starting(new KeptDataset())
    expect([load.totalBytes, await load.run({ isReplica: false }), load.isRunning, heard]).toEqual([0, true, false, []])
  })

  it.each<Record<string, string>>([{}, { appendonly: 'yes' }])(
    'and is told to stop leaves the rest, with %j',
    async (settings) => {
      const before = former(3000)
      if (settings['appendonly'] !== undefined) before.start().aof.close()
      const files = before.disk.names
      const { load, heard } = starting(new KeptDataset(settings, before), true)
      expect([await load.run({ isReplica: false }), load.isRunning, before.disk.names]).toEqual([false, true, files])
      expect(heard).not.toContainEqual(expect.arrayContaining(['position']))
    },
  )
})

describe('saves as replication sees them', () => {
  it.each([
    [{ save: '3600 1' }, [true, false]],
    [{ save: '', appendonly: 'yes' }, [false, false]],
    [{ save: '', appendonly: 'no' }, [false, true]],
  ])('with %j', (settings, expected) => {
    const saves = backgroundSavesOf(() => new KeptDataset().rdb, Config.of(settings))
    expect([saves.hasSavePoints, saves.keepsNothing]).toEqual(expected)
  })

  it('are begun one at a time, told of their end, and given up', () => {
    const node = new KeptDataset()
    const saves = backgroundSavesOf(() => node.rdb, node.config)
    const ends: unknown[] = []
    expect([saves.isSaving, saves.begin((error) => ends.push(error)), saves.isSaving]).toEqual([false, true, true])
    expect(saves.begin(() => expect.unreachable())).toBe(false)
    node.turns.finish()
    expect([ends, saves.isSaving]).toEqual([[undefined], false])
    saves.begin((error) => ends.push(error?.message))
    saves.cancel()
    expect([ends.at(-1), saves.isSaving]).toEqual(['it was given up', false])
  })
})
