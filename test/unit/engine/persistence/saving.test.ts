import { describe, expect, it } from 'vitest'
import { KeptDataset, START_MS } from './kept-dataset.ts'

const DRAFT = `temp-${process.pid}.rdb`
const FULL = 'No space left on device'
const ID = 'a'.repeat(40)

function filled(settings: Readonly<Record<string, string>> = {}): KeptDataset {
  const node = new KeptDataset(settings)
  for (let i = 0; i < 50; i++) node.set(`key:${i}`, `value ${i}`, i % 2)
  return node
}

/** What a node has that loads the file. */
function loaded(former: KeptDataset): KeptDataset {
  const node = new KeptDataset({}, former)
  node.rdb.load()
  return node
}

describe('SAVE', () => {
  it('puts the dataset, its functions and its place in the replication stream on the disk before it answers', () => {
    const node = filled()
    node.libraries = ['#!lua name=lib']
    node.position = { id: ID, offset: 1234n, selectedDb: 1 }
    node.nowMs += 5000
    expect(node.rdb.changesSinceSave).toBeGreaterThanOrEqual(50)
    node.rdb.save()
    expect([node.rdb.changesSinceSave, node.rdb.lastSaveAtMs, node.rdb.saveCount, node.disk.names]).toEqual([
      0,
      START_MS + 5000,
      1,
      ['dump.rdb'],
    ])
    expect(node.lines).toEqual(['notice: DB saved on disk'])
    node.disk.losePower()
    const again = loaded(node)
    expect([again.content, again.libraries, again.rdb.changesSinceSave]).toEqual([node.content, ['#!lua name=lib'], 0])
    expect(Object.fromEntries(again.rdb.lastLoad!.auxiliary)).toMatchObject({
      'redis-ver': '7.2.0',
      'repl-id': ID,
      'repl-offset': '1234',
      'repl-stream-db': '1',
    })
    expect(again.lines).toEqual(['notice: Done loading RDB, keys loaded: 50, keys expired: 0.'])
  })

  it.each(['open', 'write', 'sync', 'rename'] as const)(
    'that the disk refuses at "%s" fails, and leaves the old file as it was',
    (fault) => {
      const node = filled()
      node.rdb.save()
      const before = node.content
      node.set('key:1', 'new')
      node.disk.faults.add(fault)
      expect(() => node.rdb.save()).toThrow(`no space left on device, ${fault}`)
      expect(node.lines.at(-1)).toBe(`warning: Write error saving DB on disk: ${FULL}`)
      expect(
        node.lines.includes(`warning: Error moving temp DB file ${DRAFT} on the final destination dump.rdb: ${FULL}`),
      ).toBe(fault === 'rename')
      expect([node.disk.names, node.disk.open.size]).toEqual([['dump.rdb'], 0])
      node.disk.losePower()
      expect(loaded(node).content).toEqual(before)
    },
  )

  it('compresses and adds a checksum as configured', () => {
    const size = (rdbcompression: string): number => {
      const node = new KeptDataset({ rdbcompression })
      node.databases[0]!.set('a', 'ab'.repeat(5000))
      node.rdb.save()
      return node.rdb.fileBytes!
    }
    expect(size('yes')).toBeLessThan(1000)
    expect(size('no')).toBeGreaterThan(10_000)
    const plain = filled({ rdbchecksum: 'no' })
    plain.rdb.save()
    expect(plain.disk.text('dump.rdb').slice(-8)).toBe('\0'.repeat(8))
  })
})

describe('a background save', () => {
  it('holds the dataset of its beginning, and leaves later changes to the next one', () => {
    const node = filled()
    const before = node.content
    const ends: unknown[] = []
    expect(node.rdb.saveInBackground((error) => ends.push(error))).toBe(true)
    expect([node.rdb.isSaving, node.rdb.savingSinceMs, node.rdb.savingProgress?.keyTotal]).toEqual([true, START_MS, 50])
    node.set('key:1', 'new')
    node.set('key:2', 'new')
    node.nowMs += 1600
    expect(node.rdb.saveInBackground(() => ends.push('another'))).toBe(true)
    node.turns.finish()
    expect(ends).toEqual([undefined])
    const { changesSinceSave, isSaving, lastCopiedBytes, lastSaveAtMs, lastSaveSeconds, saveCount, savingSinceMs } =
      node.rdb
    expect({ changesSinceSave, isSaving, lastSaveAtMs, lastSaveSeconds, saveCount, savingSinceMs }).toEqual({
      changesSinceSave: 2,
      isSaving: false,
      lastSaveAtMs: START_MS + 1600,
      lastSaveSeconds: 2,
      saveCount: 1,
      savingSinceMs: undefined,
    })
    expect(lastCopiedBytes).toBeGreaterThan(0)
    expect(node.lines).toEqual([
      `notice: Background saving started by pid ${process.pid}`,
      'notice: DB saved on disk',
      'notice: Background saving terminated with success',
    ])
    node.disk.losePower()
    expect(loaded(node).content).toEqual(before)
  })

  it.each(['write', 'sync', 'rename'] as const)('that fails at "%s" stops writes until one succeeds', (fault) => {
    const node = filled({ save: '3600 1' })
    node.disk.faults.add(fault)
    const ends: unknown[] = []
    node.rdb.saveInBackground((error) => ends.push(error?.message))
    node.turns.finish()
    expect(ends).toEqual([`ENOSPC: no space left on device, ${fault}`])
    expect([node.rdb.stopsWrites, node.rdb.lastSaveSucceeded, node.disk.names, node.disk.open.size]).toEqual([
      true,
      false,
      [],
      0,
    ])
    expect(node.lines.slice(-2)).toEqual([
      `warning: Write error saving DB on disk: ${FULL}`,
      'warning: Background saving error',
    ])
    node.disk.faults.clear()
    node.rdb.saveInBackground()
    node.turns.finish()
    expect([node.rdb.stopsWrites, node.disk.names]).toEqual([false, ['dump.rdb']])
  })

  it('that cannot begin says so, and stops writes only where saves are wanted and the operator does', () => {
    const variants: Record<string, string>[] = [
      { save: '3600 1' },
      {},
      { save: '3600 1', 'stop-writes-on-bgsave-error': 'no' },
    ]
    const stops = variants.map((settings) => {
      const node = filled(settings)
      node.disk.faults.add('open')
      expect(node.rdb.saveInBackground(() => expect.unreachable())).toBe(false)
      expect([node.rdb.isSaving, node.rdb.lastSaveSucceeded, node.lines]).toEqual([
        false,
        false,
        [`warning: Write error saving DB on disk: ${FULL}`],
      ])
      return node.rdb.stopsWrites
    })
    expect(stops).toEqual([true, false, false])
  })

  it('that is given up tells who waits for it, leaves no file, and is no failure', () => {
    const node = filled()
    const ends: unknown[] = []
    node.rdb.saveInBackground((error) => ends.push(error?.message))
    node.turns.next()
    node.rdb.cancelBackgroundSave()
    node.rdb.cancelBackgroundSave()
    node.turns.finish()
    expect([ends, node.rdb.lastSaveSucceeded, node.disk.names, node.disk.open.size]).toEqual([
      ['it was given up'],
      true,
      [],
      0,
    ])
  })

  it('as the last thing a node does ends well or badly, and is no failure of saves', async () => {
    const node = filled()
    const saved = node.rdb.saveAndWait()
    node.turns.finish()
    await saved
    expect(node.lines).not.toContain('notice: Background saving terminated with success')
    for (const fault of ['open', 'write'] as const) {
      node.disk.faults.clear()
      node.disk.faults.add(fault)
      const refused = node.rdb.saveAndWait()
      node.turns.finish()
      await expect(refused).rejects.toThrow(fault === 'open' ? 'the file cannot be opened' : 'no space left on device')
      expect(node.rdb.lastSaveSucceeded).toBe(true)
    }
  })
})

describe('FLUSHALL', () => {
  it('gives up a save, and leaves an empty file where files are kept', () => {
    for (const [save, names] of [
      ['3600 1', ['dump.rdb']],
      ['', []],
    ] as const) {
      const node = filled({ save })
      node.rdb.saveInBackground()
      for (const db of node.databases) db.clear()
      node.rdb.flushed()
      node.turns.finish()
      expect([node.disk.names, loaded(node).content]).toEqual([names, {}])
      expect(node.lines).toContain('notice: Background saving given up: the dataset was flushed')
    }
  })

  it('goes on when the empty file cannot be written', () => {
    const node = filled({ save: '3600 1' })
    node.disk.faults.add('write')
    node.rdb.flushed()
    expect(node.lines).toEqual([`warning: Write error saving DB on disk: ${FULL}`])
  })
})

describe('saves that are due', () => {
  it('begin once enough has changed for long enough', () => {
    const node = new KeptDataset({ save: '60 3 10 5' })
    for (const key of ['a', 'b']) node.set(key, '1')
    node.wait(100_000)
    expect(node.rdb.saveCount).toBe(0)
    node.set('c', '1')
    node.wait(100)
    expect(node.lines).toEqual([
      'notice: 3 changes in 60 seconds. Saving...',
      `notice: Background saving started by pid ${process.pid}`,
    ])
    node.turns.finish()
    for (let i = 0; i < 5; i++) node.set(`${i}`, '1')
    node.wait(10_000)
    expect(node.rdb.saveCount).toBe(1)
    node.wait(100)
    expect(node.rdb.saveCount).toBe(2)
  })

  it('wait five seconds after a failure, for a rewrite, and for ever once the node ends', () => {
    const node = new KeptDataset({ save: '1 1' })
    node.set('a', '1')
    node.disk.faults.add('open')
    node.wait(1100)
    expect(node.rdb.saveCount).toBe(1)
    node.rdb.isScheduled = true
    node.wait(5000)
    expect(node.rdb.saveCount).toBe(1)
    node.wait(100)
    expect(node.rdb.saveCount).toBe(2)
    node.disk.faults.clear()
    node.aof.rewrites.ask()
    node.wait(10_000)
    expect(node.rdb.saveCount).toBe(2)
    node.turns.finish()
    node.wait(100)
    expect(node.rdb.isSaving).toBe(true)
    node.rdb.close()
    node.turns.finish()
    node.wait(10_000)
    expect([node.rdb.saveCount, node.disk.exists('dump.rdb')]).toEqual([3, false])
  })

  it('begin without any change when an operator put one off (BGSAVE SCHEDULE)', () => {
    const node = new KeptDataset()
    node.rdb.isScheduled = true
    node.wait(100)
    expect([node.rdb.isSaving, node.rdb.isScheduled]).toEqual([true, false])
  })
})

describe('loading an RDB file', () => {
  it('leaves out what has run out and names it, unless it is to be kept', () => {
    const node = new KeptDataset()
    for (const [key, afterMs] of [
      ['gone', 10],
      ['there', 1000],
    ] as const) {
      node.databases[1]!.set(key, '1')
      node.databases[1]!.setExpiry(key, START_MS + afterMs)
    }
    node.rdb.save()
    node.nowMs += 500
    const left: unknown[] = []
    const again = new KeptDataset({}, node)
    expect(again.rdb.load({ onExpired: (dbIndex, key) => left.push([dbIndex, key]) })).toMatchObject({
      loadedKeys: 1,
      expiredKeys: 1,
    })
    expect([left, Object.keys(again.content)]).toEqual([[[1, 'gone']], ['1/there']])
    const replica = new KeptDataset({}, node)
    replica.rdb.load({ keepExpired: true })
    expect(replica.databases[1]!.size).toBe(2)
  })

  it('adds libraries to those there are when asked to (DEBUG RELOAD NOFLUSH)', () => {
    const node = filled()
    node.libraries = ['new']
    node.rdb.save()
    node.libraries = ['old']
    node.rdb.load({ addFunctions: 'append' })
    expect(node.libraries).toEqual(['old', 'append', 'new'])
  })

  it('tells of empty keys, which it leaves out', () => {
    const node = new KeptDataset()
    node.disk.write('dump.rdb', `REDIS0010\xfe\x00\x01\x05empty\x00\x00\x01a\x011\xff${'\x00'.repeat(8)}`)
    node.rdb.load()
    expect(node.content).toEqual({ '0/a': '1' })
    expect(node.lines).toEqual([
      'notice: Loading the RDB file: skipping empty key: empty',
      'notice: Done loading RDB, keys loaded: 1, keys expired: 0, empty keys skipped: 1.',
    ])
  })

  it('refuses a file with a key that it cannot hold, because the next save would lose that key', () => {
    const node = new KeptDataset()
    const moduleValue = '\x07\x01m\x81\x01\x02\x03\x04\x05\x06\x07\x08\x02\x05\x00'
    node.disk.write('dump.rdb', `REDIS0010\xfe\x00${moduleValue}\x00\x01a\x011\xff${'\x00'.repeat(8)}`)
    expect(() => node.rdb.load()).toThrow("the first: 'm' (a value of the module type AQIDBAUGB is not supported)")
  })

  it('is nothing where there is no file', () => {
    const { rdb } = new KeptDataset()
    expect([rdb.load(), rdb.fileBytes]).toEqual([undefined, undefined])
  })

  it.each<[string, (file: string) => string, string, RegExp?]>([
    [
      'cut short',
      (file) => file.slice(0, -30),
      'Unexpected EOF reading RDB file',
      /^warning: Short read or OOM loading DB. Unrecoverable error, aborting now.$/,
    ],
    [
      'changed',
      (file) => file.replace('value 7', 'value 8'),
      'RDB CRC error',
      /^warning: Wrong RDB checksum expected: .*\. Aborting now\.$/,
    ],
    ['something else', (file) => file.replace('REDIS', 'HELLO'), ''],
  ])('stops the start when the file is %s', (_, spoil, what, first) => {
    const node = filled()
    node.rdb.save()
    node.disk.write('dump.rdb', spoil(node.disk.text('dump.rdb')))
    const again = new KeptDataset({}, node)
    expect(() => again.rdb.load()).toThrow(`the RDB file cannot be read: ${what}`)
    const expected = [
      first,
      new RegExp(`^warning: Internal error in RDB reading offset \\d+ -> ${what}`),
      new RegExp(`^warning: --- RDB ERROR DETECTED --- \\[offset \\d+\\] ${what}`),
      /^warning: Terminating server after rdb file reading failure.$/,
    ]
    expect(again.lines).toEqual(
      expected.filter((line) => line !== undefined).map((line) => expect.stringMatching(line) as string),
    )
    expect(again.disk.open.size).toBe(0)
  })

  it('stops the start when a key cannot be taken in', () => {
    const node = filled()
    node.rdb.save()
    const again = new KeptDataset({}, node)
    again.databases[0]!.set = (): never => {
      throw new Error('EIO: i/o error, read')
    }
    expect(() => again.rdb.load()).toThrow('Fatal error loading the DB: I/o error. Exiting.')
  })
})
