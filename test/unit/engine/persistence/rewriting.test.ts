import { describe, expect, it } from 'vitest'
import { Config } from '../../../../src-main/engine/config/config.ts'
import { RewritePace } from '../../../../src-main/engine/persistence/aof-rewrite-pace.ts'
import { KeptDataset, START_MS } from './kept-dataset.ts'

const FOLDER = 'appendonlydir/'
const FULL = 'No space left on device'
const aofFiles = (node: KeptDataset): string[] =>
  node.disk.names.map((name) => name.replace(`${FOLDER}appendonly.aof.`, ''))

/** A node that has written something, and begins a rewrite with something of it not yet on the disk. */
function rewriting(settings: Readonly<Record<string, string>> = {}, keys = 30): KeptDataset {
  const node = new KeptDataset({ appendfsync: 'always', ...settings }).start()
  for (let i = 0; i < keys; i++) node.set(`key:${i}`, `before ${i}`, i % 2)
  expect(node.aof.rewrites.ask()).toBe('started')
  return node
}

function finished(node: KeptDataset): void {
  node.turns.until(() => !node.aof.rewrites.isUnderWay)
  node.turns.finish()
}

describe('a rewrite', () => {
  it.each(['yes', 'no'])('leaves a base and what came since, with aof-use-rdb-preamble %s', (preamble) => {
    const node = rewriting({ 'aof-use-rdb-preamble': preamble })
    node.set('key:3', 'during')
    node.set('new', 'during', 1)
    expect(node.aof.rewrites.sinceMs).toBe(node.nowMs)
    node.nowMs += 2600
    finished(node)
    node.set('key:4', 'after')
    node.turns.finish()
    const { count, isUnderWay, lastSeconds, lastSucceeded, sinceMs } = node.aof.rewrites
    expect({ count, isUnderWay, lastSeconds, lastSucceeded, sinceMs }).toEqual({
      count: 1,
      isUnderWay: false,
      lastSeconds: 3,
      lastSucceeded: true,
      sinceMs: undefined,
    })
    expect(aofFiles(node)).toEqual([preamble === 'yes' ? '2.base.rdb' : '2.base.aof', '2.incr.aof', 'manifest'])
    expect(node.disk.open).toEqual(new Set([`${FOLDER}appendonly.aof.2.incr.aof`]))
    expect(node.afterPowerFailure().content).toEqual(node.content)
  })

  it.each(['yes', 'no'])(
    'loses nothing that was answered, whenever the power fails, with aof-use-rdb-preamble %s',
    (preamble) => {
      for (let turns = 0, isOver = false; !isOver; turns++) {
        const node = rewriting({ 'aof-use-rdb-preamble': preamble })
        node.set('key:3', 'during')
        node.aof.writer.write()
        for (let left = turns; left > 0; left--) isOver = !node.turns.next()
        expect([turns, node.afterPowerFailure().content]).toEqual([turns, node.content])
      }
    },
  )

  it.each(['open', 'write', 'sync', 'rename'] as const)(
    'that the disk refuses at "%s" leaves what there was, and the next one succeeds',
    (fault) => {
      const node = rewriting()
      node.disk.faults.add(fault)
      finished(node)
      const hasFailed = fault !== 'open'
      expect(node.aof.rewrites.lastSucceeded).toBe(!hasFailed)
      expect(node.aof.rewrites.pace.failures).toBe(hasFailed ? 1 : 0)
      if (hasFailed) expect(node.lines.at(-1)).toBe(`warning: Background AOF rewrite terminated with error: ${FULL}`)
      node.disk.faults.clear()
      node.set('after', 'it')
      node.turns.finish()
      expect(node.disk.names.filter((name) => !name.startsWith(FOLDER))).toEqual([])
      expect(node.restarted().content).toEqual(node.content)
      node.aof.rewrites.ask()
      finished(node)
      expect(node.aof.rewrites.lastSucceeded).toBe(true)
      expect(node.afterPowerFailure().content).toEqual(node.content)
    },
  )

  it('that fails on a full disk loses nothing the disk refused before', () => {
    const node = new KeptDataset().start()
    node.disk.faults.add('append')
    node.set('early', '1')
    node.set('a', '1')
    node.turns.finish()
    node.aof.rewrites.ask()
    node.set('a', '2')
    finished(node)
    expect(node.aof.writeError).toBe(FULL)
    node.disk.faults.clear()
    node.wait(1000)
    expect([node.aof.writeError, node.aof.syncMark()!()]).toEqual([undefined, false])
    node.turns.finish()
    node.wait(1000)
    node.turns.finish()
    expect([node.aof.syncMark()!(), node.disk.open.size]).toEqual([true, 1])
    expect(node.afterPowerFailure().content).toEqual({ '0/early': '1', '0/a': '2' })
  })

  it.each(['yes', 'no'])(
    'that is given up or refused by the disk at any moment leaves nothing open and no file, with aof-use-rdb-preamble %s',
    (preamble) => {
      for (let turns = 0, isOver = false; !isOver; turns++) {
        for (const isRefused of [false, true]) {
          const node = rewriting({ 'aof-use-rdb-preamble': preamble }, 250)
          for (let left = turns; left > 0; left--) node.turns.next()
          isOver = !node.aof.rewrites.isUnderWay
          if (isRefused) node.disk.faults.add('append')
          else node.aof.rewrites.cancel()
          node.turns.finish()
          expect([turns, node.disk.open.size, node.disk.names.filter((name) => !name.startsWith(FOLDER))]).toEqual([
            turns,
            1,
            [],
          ])
          expect(node.aof.rewrites.lastSucceeded || isRefused).toBe(true)
        }
      }
    },
  )

  it('as commands selects each database once, and says when it was made', () => {
    const node = rewriting({ 'aof-use-rdb-preamble': 'no', 'aof-timestamp-enabled': 'yes' }, 450)
    finished(node)
    const text = node.disk.text(`${FOLDER}appendonly.aof.2.base.aof`)
    expect(text.slice(0, 32)).toBe(`#TS:${START_MS / 1000}\r\n*2\r\n$6\r\nSELECT\r\n`)
    expect([text.split('SELECT').length - 1, text.split('SET').length - 1]).toEqual([2, 450])
  })

  it('that cannot begin leaves the file that is being written in place', () => {
    for (const fault of ['open', 'write'] as const) {
      const node = new KeptDataset().start()
      node.disk.faults.add(fault)
      expect(() => node.aof.rewrites.ask()).toThrow('no space left on device')
      node.disk.faults.clear()
      expect(aofFiles(node)).toEqual(['1.base.rdb', '1.incr.aof', 'manifest'])
      expect(node.disk.open).toEqual(new Set([`${FOLDER}appendonly.aof.1.incr.aof`]))
      node.set('a', '1')
      node.turns.finish()
      expect(node.restarted().content).toEqual({ '0/a': '1' })
    }
  })

  it('is one at a time, and waits for a save and for the end of a transaction', () => {
    const node = rewriting()
    expect(node.aof.rewrites.ask()).toBe('already')
    expect(node.aof.rewrites.holdUpSaves).toBe(true)
    finished(node)
    expect(node.aof.rewrites.holdUpSaves).toBe(false)
    node.isInTransaction = true
    expect([node.aof.rewrites.ask(), node.aof.rewrites.isScheduled, node.aof.rewrites.holdUpSaves]).toEqual([
      'scheduled',
      true,
      true,
    ])
    node.wait(1000)
    expect(node.aof.rewrites.isUnderWay).toBe(false)
    node.isInTransaction = false
    node.rdb.saveInBackground()
    node.wait(1000)
    expect(node.aof.rewrites.isUnderWay).toBe(false)
    node.turns.finish()
    node.wait(100)
    expect([node.aof.rewrites.isUnderWay, node.aof.rewrites.isScheduled]).toEqual([true, false])
  })

  it('keeps superseded files with aof-disable-auto-gc, and removes them once told to', () => {
    const node = rewriting({ 'aof-disable-auto-gc': 'yes' })
    finished(node)
    expect(aofFiles(node)).toEqual(['1.base.rdb', '1.incr.aof', '2.base.rdb', '2.incr.aof', 'manifest'])
    node.restarted({ 'aof-disable-auto-gc': 'no' })
    expect(aofFiles(node)).toEqual(['2.base.rdb', '2.incr.aof', 'manifest'])
  })

  it('takes the libraries of functions along', () => {
    const node = new KeptDataset().start()
    node.libraries = ['#!lua name=one', '#!lua name=two']
    node.aof.rewrites.ask()
    finished(node)
    expect(node.restarted().libraries).toEqual(['#!lua name=one', '#!lua name=two'])
  })
})

describe('a rewrite that nobody asked for', () => {
  const grown = { 'auto-aof-rewrite-min-size': '2000', 'auto-aof-rewrite-percentage': '100' }

  it('begins once the files have doubled, and not while they are small', () => {
    const node = new KeptDataset(grown).start()
    for (let i = 0; node.aof.writer.sizeBytes <= 1900; i++) {
      node.set('a', String(i))
      node.turns.finish()
    }
    node.wait(100)
    expect(node.aof.rewrites.count).toBe(0)
    node.set('a', 'x'.repeat(200))
    node.turns.finish()
    node.wait(100)
    expect(node.aof.rewrites.isUnderWay).toBe(true)
    expect(node.lines.some((line) => /^notice: Starting automatic rewriting of AOF on \d+% growth$/.test(line))).toBe(
      true,
    )
    finished(node)
    const { baseBytes } = node.aof.rewrites.pace
    expect(baseBytes).toBe(
      node.disk.size(`${FOLDER}appendonly.aof.2.base.rdb`)! + node.disk.size(`${FOLDER}appendonly.aof.2.incr.aof`)!,
    )
    node.wait(5000)
    expect(node.aof.rewrites.count).toBe(1)
  })

  it.each([
    [1000, 1999, '100', '1500', false],
    [1000, 2000, '100', '1500', true],
    [1000, 2000, '100', '2000', false],
    [1000, 9000, '0', '1500', false],
    [0, 1501, '100', '1500', true],
  ])('is due or not: from %i to %i bytes, by %s %% and beyond %s bytes', (before, now, percentage, least, isDue) => {
    const pace = new RewritePace(new KeptDataset().clock)
    pace.rewrittenTo(before)
    expect(
      pace.isDue(now, Config.of({ 'auto-aof-rewrite-percentage': percentage, 'auto-aof-rewrite-min-size': least })),
    ).toBe(isDue)
  })

  it('is tried less and less often after three failures, unless an operator asks', () => {
    const node = new KeptDataset(grown).start()
    node.set('a', 'x'.repeat(3000))
    node.turns.finish()
    node.disk.faults.add('open')
    const minutesOfTries = Array.from({ length: 130 }, () => {
      const before = node.aof.rewrites.pace.failures
      for (let seconds = 0; seconds < 60; seconds++) {
        node.nowMs += 1000
        node.aof.rewrites.tick()
      }
      return node.aof.rewrites.pace.failures - before
    })
    expect(minutesOfTries.flatMap((tries, minute) => Array<number>(tries).fill(minute))).toEqual([
      0, 0, 0, 1, 3, 7, 15, 31, 63, 123,
    ])
    node.disk.faults.clear()
    node.isInTransaction = true
    node.aof.rewrites.ask()
    node.isInTransaction = false
    node.wait(100)
    expect(node.aof.rewrites.isUnderWay).toBe(true)
  })
})
