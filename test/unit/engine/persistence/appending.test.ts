import { describe, expect, it } from 'vitest'
import { requestBytes } from '../../../../src-main/resp/request-bytes.ts'
import { PHRASES } from '../../../tools/support/people-data/people-values.ts'
import { KeptDataset, START_MS } from './kept-dataset.ts'

const INCREMENT = 'appendonlydir/appendonly.aof.1.incr.aof'
const FULL = 'No space left on device'

function started(settings: Readonly<Record<string, string>> = {}): KeptDataset {
  return new KeptDataset(settings).start()
}

/** Commands as they stand in the file. */
const text = (...commands: readonly string[]): string =>
  commands.map((command) => requestBytes(command.split(' '))).join('')

describe('what a client was answered', () => {
  it('is on the disk before the answer with appendfsync always, whatever people write', () => {
    const node = started({ appendfsync: 'always' })
    for (const phrase of PHRASES)
      node.set(Buffer.from(phrase).latin1Slice(), Buffer.from(`${phrase}!`).latin1Slice(), 1)
    node.turns.until(() => node.releases === 1)
    const before = node.content
    expect(Object.keys(before)).toHaveLength(PHRASES.length)
    expect(node.afterPowerFailure().content).toEqual(before)
  })

  it('is on the disk after a second with appendfsync everysec', () => {
    const node = started({ appendfsync: 'everysec' })
    node.set('a', '1')
    node.turns.finish()
    node.wait(900)
    node.turns.finish()
    node.set('b', '2')
    node.wait(100)
    node.turns.finish()
    node.set('c', '3')
    node.turns.finish()
    node.wait(900)
    node.turns.finish()
    expect(node.afterPowerFailure().content).toEqual({ '0/a': '1', '0/b': '2' })
  })

  it('is left to the system with appendfsync no, and outlives the process all the same', () => {
    const node = started({ appendfsync: 'no' })
    node.set('a', '1')
    node.turns.finish()
    node.wait(5000)
    node.turns.finish()
    expect(node.restarted().content).toEqual({ '0/a': '1' })
    expect(node.afterPowerFailure().content).toEqual({})
  })

  it('waits for its sync while a rewrite runs, where no-appendfsync-on-rewrite says so', () => {
    const node = started({ 'no-appendfsync-on-rewrite': 'yes' })
    node.aof.rewrites.ask()
    const isOnDisk = afterWriting(node)
    node.wait(1000)
    expect(node.aof.writer.log!.isSyncPending).toBe(false)
    node.turns.until(() => !node.aof.rewrites.isUnderWay)
    node.wait(100)
    expect(isOnDisk()).toBe(false)
    node.turns.finish()
    expect(isOnDisk()).toBe(true)
  })
})

describe('what WAITAOF goes by', () => {
  it('is false for a write in a file that was just turned from, until that is on the disk', () => {
    const node = started()
    node.set('a', '1')
    node.aof.rewrites.ask()
    const isOnDisk = node.aof.syncMark()!
    expect(isOnDisk()).toBe(false)
    node.turns.finish()
    expect(isOnDisk()).toBe(true)
  })

  it('is false while the first base is not there: without it the files hold nothing', () => {
    const node = new KeptDataset()
    node.aof.start()
    node.set('a', '1')
    const isOnDisk = node.aof.syncMark()!
    node.aof.writer.finish()
    expect(isOnDisk()).toBe(false)
    node.turns.finish()
    expect([isOnDisk(), node.afterPowerFailure().content]).toEqual([true, { '0/a': '1' }])
  })
})

/** A write, and whether it is on the disk. */
function afterWriting(node: KeptDataset): () => boolean {
  node.set('a', '1')
  const mark = node.aof.syncMark()!
  node.turns.next()
  node.aof.writer.write()
  return mark
}

describe('the file', () => {
  it('names the database where it changes, and is written once a turn', () => {
    const node = started()
    node.set('a', '1')
    node.set('b', '2')
    node.set('c', '3', 1)
    expect(node.disk.text(INCREMENT)).toBe('')
    expect(node.aof.writer.log!.pendingBytes).toBeGreaterThan(0)
    node.turns.finish()
    node.set('d', '4', 1)
    node.set('e', '5')
    node.turns.finish()
    expect(node.disk.text(INCREMENT)).toBe(
      text('SELECT 0', 'SET a 1', 'SET b 2', 'SELECT 1', 'SET c 3', 'SET d 4', 'SELECT 0', 'SET e 5'),
    )
    expect(node.releases).toBe(2)
  })

  it('tells the time once a second with aof-timestamp-enabled', () => {
    const node = started({ 'aof-timestamp-enabled': 'yes' })
    for (const afterMs of [0, 500, 400, 100, 1000]) {
      node.nowMs += afterMs
      node.set('a', '1')
    }
    node.turns.finish()
    const second = START_MS / 1000
    expect(node.disk.text(INCREMENT)).toBe(
      `#TS:${second}\r\n${text('SELECT 0', 'SET a 1', 'SET a 1', 'SET a 1')}#TS:${second + 1}\r\n${text('SET a 1')}#TS:${second + 2}\r\n${text('SET a 1')}`,
    )
  })

  it('counts writes that came while the disk was busy with a sync', () => {
    const node = started()
    afterWriting(node)
    node.wait(1000)
    expect(node.aof.writer.log!.isSyncPending).toBe(true)
    expect(node.aof.writer.delayedWrites).toBe(0)
    node.set('b', '2')
    node.aof.writer.write()
    node.aof.writer.write()
    expect(node.aof.writer.delayedWrites).toBe(1)
    node.aof.rewrites.ask()
    expect(node.aof.writer.delayedWrites).toBe(1)
  })
})

describe('a full disk', () => {
  it('is told of once, is tried again each second, and loses nothing', () => {
    const node = started()
    node.disk.faults.add('write')
    node.set('a', '1')
    node.turns.finish()
    expect(node.aof.writeError).toBe(FULL)
    node.set('b', '2')
    node.wait(1900)
    node.disk.faults.clear()
    expect(node.aof.writeError).toBe(FULL)
    node.wait(100)
    expect(node.aof.writeError).toBeUndefined()
    expect(node.lines.filter((line) => line.startsWith('warning'))).toEqual([
      `warning: Error writing to the AOF file: ${FULL}`,
    ])
    expect(node.fatal).toEqual([])
    expect(node.restarted().content).toEqual({ '0/a': '1', '0/b': '2' })
  })

  it('ends a node that promised its clients to have everything on the disk', () => {
    const node = started({ appendfsync: 'always' })
    node.disk.faults.add('sync')
    node.set('a', '1')
    node.turns.finish()
    expect(node.fatal).toEqual(["Can't recover from AOF write error when the AOF fsync policy is 'always'. Exiting..."])
  })

  it('that fails a sync in the background is an error until one succeeds', () => {
    const node = started()
    node.disk.faults.add('sync')
    const isOnDisk = afterWriting(node)
    node.wait(1000)
    node.turns.finish()
    expect(node.aof.writeError).toBe(FULL)
    expect(node.lines.at(-1)).toBe(`warning: Fail to fsync the AOF file: ${FULL}`)
    expect(isOnDisk()).toBe(false)
    node.disk.faults.clear()
    node.wait(100)
    node.turns.finish()
    expect(node.aof.writeError).toBeUndefined()
    expect(isOnDisk()).toBe(true)
  })
})
