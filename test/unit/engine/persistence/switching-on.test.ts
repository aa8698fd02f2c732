import { describe, expect, it } from 'vitest'
import { KeptDataset } from './kept-dataset.ts'

const FULL = 'No space left on device'

/** A node with data that is told to keep an append-only file (CONFIG SET appendonly yes). */
function switchedOn(settings: Readonly<Record<string, string>> = {}): KeptDataset {
  const node = new KeptDataset(settings)
  node.set('before', '1')
  node.aof.start()
  node.set('during', '2')
  return node
}

describe('an append-only file that is switched on', () => {
  it('holds what there was, and what came since', () => {
    const node = switchedOn()
    expect([node.aof.state, node.aof.syncMark()!()]).toEqual(['waiting', false])
    node.turns.finish()
    expect(node.aof.state).toBe('on')
    node.set('after', '3')
    node.turns.finish()
    expect(node.disk.names).toEqual([
      'appendonlydir/appendonly.aof.1.base.rdb',
      'appendonlydir/appendonly.aof.1.incr.aof',
      'appendonlydir/appendonly.aof.manifest',
    ])
    node.wait(1000)
    node.turns.finish()
    expect(node.afterPowerFailure().content).toEqual({ '0/before': '1', '0/during': '2', '0/after': '3' })
  })

  it('waits for a save, and says then that all is on the disk when its first base is', () => {
    const node = new KeptDataset()
    node.set('a', '1')
    node.rdb.saveInBackground()
    expect(node.aof.syncMark()).toBeUndefined()
    node.aof.start()
    const isOnDisk = node.aof.syncMark()!
    expect([node.aof.rewrites.isScheduled, node.aof.rewrites.isUnderWay, isOnDisk()]).toEqual([true, false, false])
    node.set('b', '2')
    node.turns.finish()
    node.wait(100)
    node.turns.finish()
    expect([node.aof.state, isOnDisk()]).toEqual(['on', true])
    expect(node.restarted().content).toEqual({ '0/a': '1', '0/b': '2' })
  })

  it('begins again by itself when its first base cannot be written', () => {
    const node = switchedOn()
    node.disk.faults.add('write')
    node.turns.finish()
    expect([node.aof.state, node.aof.rewrites.isScheduled, node.disk.names]).toEqual(['waiting', true, []])
    node.disk.faults.clear()
    node.wait(100)
    node.turns.finish()
    expect(node.aof.state).toBe('on')
    expect(node.restarted().content).toEqual({ '0/before': '1', '0/during': '2' })
  })

  it('stays off when it cannot even begin', () => {
    const node = new KeptDataset()
    node.disk.faults.add('open')
    expect(() => node.aof.start()).toThrow('no space left on device')
    expect([node.aof.state, node.aof.rewrites.isUnderWay, node.disk.names]).toEqual(['off', false, []])
  })

  it('is not begun twice', () => {
    const node = switchedOn()
    node.aof.start()
    expect(node.aof.rewrites.count).toBe(1)
  })
})

describe('an append-only file that is switched off', () => {
  it('stays as it is, all of it on the disk', () => {
    const node = new KeptDataset().start()
    node.set('a', '1')
    node.aof.stop()
    node.set('b', '2')
    node.turns.finish()
    node.wait(2000)
    expect([node.aof.state, node.aof.writeError, node.disk.open.size]).toEqual(['off', undefined, 0])
    expect(node.afterPowerFailure().content).toEqual({ '0/a': '1' })
  })

  it('gives up a rewrite, which leaves no file of its own', () => {
    for (const node of [switchedOn(), switchedOn({ 'aof-use-rdb-preamble': 'no' })]) {
      node.aof.stop()
      node.turns.finish()
      expect([node.aof.state, node.aof.rewrites.isUnderWay, node.disk.names]).toEqual(['off', false, []])
      expect(node.lines).toContain('notice: Killing AOF child: the rewrite under way is given up')
    }
  })

  it('says what could not be brought to the disk', () => {
    const node = new KeptDataset().start()
    node.set('a', '1')
    node.disk.faults.add('sync')
    node.aof.stop()
    expect(node.lines).toContain(`warning: Fail to fsync the AOF file: ${FULL}`)
  })
})

describe('a replica that was sent a new dataset', () => {
  it('begins its append-only file anew, and forgets what it held', () => {
    const node = new KeptDataset().start()
    node.set('old', '1')
    node.turns.finish()
    node.databases[0]!.clear()
    node.databases[0]!.set('new', '2')
    node.aof.restart()
    node.turns.finish()
    expect(node.restarted().content).toEqual({ '0/new': '2' })
  })

  it('keeps none where none is kept, and ends when it cannot have one', () => {
    const node = new KeptDataset()
    node.aof.restart()
    expect(node.aof.state).toBe('off')
    const other = new KeptDataset().start()
    other.disk.faults.add('open')
    other.aof.restart()
    expect(other.fatal).toEqual([
      `FATAL: this replica instance finished the synchronization with its master, but the AOF can't be turned on: ${FULL}`,
    ])
  })
})

describe('the end of a node', () => {
  it('waits until all is on the disk', () => {
    const node = new KeptDataset().start()
    node.set('a', '1')
    node.aof.rewrites.ask()
    node.set('b', '2')
    node.aof.settleForShutdown(false)
    expect(node.lines.at(-1)).toBe('notice: Calling fsync() on the AOF file.')
    expect(node.aof.rewrites.isUnderWay).toBe(false)
    expect(node.afterPowerFailure().content).toEqual({ '0/a': '1', '0/b': '2' })
  })

  it('is refused while the first base is being written, unless it is forced', () => {
    const node = switchedOn()
    expect(() => node.aof.settleForShutdown(false)).toThrow('the first base of the append-only file is being written')
    expect([node.lines.at(-1), node.aof.rewrites.isUnderWay]).toEqual([
      "warning: Writing initial AOF, can't exit.",
      true,
    ])
    node.aof.settleForShutdown(true)
    expect(node.lines).toContain('warning: Writing initial AOF. Exit anyway.')
    expect(node.aof.rewrites.isUnderWay).toBe(false)
  })

  it('by a kill writes nothing more', () => {
    const node = new KeptDataset().start()
    node.set('a', '1')
    node.aof.close()
    node.turns.finish()
    node.set('b', '2')
    node.turns.finish()
    expect([node.aof.state, node.disk.open.size, node.restarted().content]).toEqual(['off', 0, {}])
  })

  it('needs nothing where no append-only file is kept', () => {
    const node = new KeptDataset()
    node.aof.settleForShutdown(false)
    expect(node.lines).toEqual([])
  })
})
