import { describe, expect, it } from 'vitest'
import { loadAtOnce } from '../../../../src-main/engine/persistence/load-turns.ts'
import { requestBytes } from '../../../../src-main/resp/request-bytes.ts'
import { snapshotNow } from '../../../../src-main/engine/replication/snapshot.ts'
import { KeptDataset, START_MS } from './kept-dataset.ts'

const commands = (...lines: readonly string[]): string => lines.map((line) => requestBytes(line.split(' '))).join('')

/** A node that finds these files, in this order, the first of them a base when its name says so. */
function finding(
  files: Readonly<Record<string, string>>,
  settings: Readonly<Record<string, string>> = {},
): KeptDataset {
  const node = new KeptDataset(settings)
  const lines = Object.keys(files).map(
    (name, index) => `file ${name} seq ${index + 1} type ${name.includes('base') ? 'b' : 'i'}\n`,
  )
  node.disk.write('appendonlydir/appendonly.aof.manifest', lines.join(''))
  for (const [name, text] of Object.entries(files)) node.disk.write(`appendonlydir/${name}`, text)
  return node
}

/** An RDB file of a database with one key, and a library of functions. */
function preamble(expiresAtMs?: number): string {
  const former = new KeptDataset()
  former.databases[1]!.set('old', '1')
  former.databases[1]!.setExpiry('old', expiresAtMs)
  return snapshotNow({ databases: former.databases, auxiliary: [], functions: ['#!lua name=lib'] })
}

describe('loading an append-only file', () => {
  it('brings base and increments, in whatever pieces the disk gives them', () => {
    const files = {
      'a.base.rdb': preamble() + commands('SET rest 2'),
      'b.incr': commands('SELECT 1', 'SET old 3', 'select 0', 'MULTI', 'SET x 4', 'SET y 5', 'exec'),
      'c.incr': commands('DEL rest'),
    }
    for (const pieceBytes of [7, 64, 1000]) {
      const node = finding(files)
      node.disk.pieceBytes = pieceBytes
      const steps = [...node.aof.loading()]
      expect(node.content).toEqual({ '1/old': '3', '0/x': '4', '0/y': '5' })
      expect(node.libraries).toEqual(['#!lua name=lib'])
      expect(steps).toEqual([...steps].sort((a, b) => a - b))
      expect(steps.at(-1)).toBe(Object.values(files).join('').length)
      expect(node.disk.open.size).toBe(0)
      expect(node.lines).toEqual([
        'notice: DB loaded from base file a.base.rdb',
        'notice: DB loaded from incr file b.incr',
        'notice: DB loaded from incr file c.incr',
      ])
    }
  })

  it('keeps what has run out until the file deletes it: the commands between were made when it was there', () => {
    const seen = (...lines: readonly string[]): unknown => {
      const node = finding({ 'a.base.rdb': preamble(START_MS - 1), 'b.incr': commands('SELECT 1', ...lines) })
      node.databases[1]!.isReplica = true
      const isLoading = Array.from(
        node.aof.loading(),
        () => node.aof.isLoading && node.databases.every((db) => db.isReplica),
      )
      expect(new Set(isLoading)).toEqual(new Set([true]))
      expect([node.aof.isLoading, ...node.databases.flatMap((db) => [db.isReplica, db.seesExpired])]).toEqual([
        false,
        false,
        false,
        true,
        false,
      ])
      return node.databases[1]!.size
    }
    expect([seen('SET a 1'), seen('SET a 1', 'DEL old')]).toEqual([2, 1])
  })

  it('finds the single file of a Redis before 7, and moves it to the others', () => {
    const node = new KeptDataset()
    node.disk.write('appendonly.aof', commands('SET a 1'))
    node.start()
    expect(node.content).toEqual({ '0/a': '1' })
    expect(node.disk.names).toEqual([
      'appendonlydir/appendonly.aof',
      'appendonlydir/appendonly.aof.1.incr.aof',
      'appendonlydir/appendonly.aof.manifest',
    ])
    node.set('b', '2')
    node.turns.finish()
    expect(node.restarted().content).toEqual({ '0/a': '1', '0/b': '2' })
  })

  it('goes on with that move when it was killed in the midst of it', () => {
    const node = new KeptDataset()
    node.disk.write('appendonly.aof', commands('SET a 1'))
    node.disk.faults.add('rename')
    expect(() => node.start()).toThrow('no space left')
    node.disk.faults.clear()
    expect(node.restarted().content).toEqual({ '0/a': '1' })
  })

  it('leaves a single file alone that stands beside newer ones', () => {
    const node = finding({ 'b.incr': commands('SET new 1') })
    node.disk.write('appendonly.aof', commands('SET old 1'))
    expect(node.start().content).toEqual({ '0/new': '1' })
    expect(node.disk.names).toContain('appendonly.aof')
  })

  it('does it again at DEBUG LOADAOF, with what was just written', () => {
    const node = new KeptDataset().start()
    node.set('a', '1')
    node.databases[0]!.set('not in the file', 'x')
    node.aof.reload()
    expect(node.content).toEqual({ '0/a': '1' })
  })
})

describe('an append-only file that ends in the middle', () => {
  const whole = commands('SELECT 1', 'SET a 1')

  it.each([
    ['of a command', commands('SET b 2').slice(0, -5), []],
    [
      'of a transaction',
      commands('MULTI', 'SET a 2', 'SET b 2'),
      ['warning: Revert incomplete MULTI/EXEC transaction from AOF file b.incr'],
    ],
  ])('%s is cut back to what is whole', (_, tail, first) => {
    const node = finding({ 'a.base.rdb': preamble(), 'b.incr': whole + tail })
    loadAtOnce(node.aof.loading())
    expect(node.content).toEqual({ '1/old': '1', '1/a': '1' })
    expect(node.disk.text('appendonlydir/b.incr')).toBe(whole)
    expect(node.lines.slice(1, -1)).toEqual([
      ...first,
      'warning: !!! Warning: short read while loading the AOF file b.incr!!!',
      `warning: !!! Truncating the AOF b.incr at offset ${whole.length} !!!`,
      'warning: AOF b.incr loaded anyway because aof-load-truncated is enabled',
    ])
  })

  it('after a base of its own is cut there', () => {
    const base = preamble() + commands('SET b 2')
    const node = finding({ 'a.base.rdb': `${base}*3\r\n$3` })
    loadAtOnce(node.aof.loading())
    expect(node.disk.text('appendonlydir/a.base.rdb')).toBe(base)
  })
})

describe('an append-only file that cannot be trusted stops the start', () => {
  const damaged = preamble().replace('old', 'odd')

  it.each<[string, Record<string, string>, string, Record<string, string>?]>([
    [
      'for an unfinished command without aof-load-truncated',
      { 'a.incr': '*1\r\n$4\r\nPI' },
      "Unexpected end of file reading the append only file a.incr. You can: 1) Make a backup of your AOF file, then use ./redis-check-aof --fix <filename.manifest>. 2) Alternatively you can set the 'aof-load-truncated' configuration option to yes and restart the server.",
      { 'aof-load-truncated': 'no' },
    ],
    [
      'for an unfinished command in the middle',
      { 'a.incr': '*1\r\n$4\r\nPI', 'b.incr': '' },
      'Fatal error: the truncated file a.incr is not the last file',
    ],
    [
      'for what is no command',
      { 'a.incr': `${commands('MULTI')}hello\r\n` },
      'Bad file format reading the append only file a.incr: make a backup of your AOF file, then use ./redis-check-aof --fix <filename.manifest>',
    ],
    [
      'for a string longer than this node can hold, and cuts nothing off',
      { 'a.incr': `${commands('MULTI')}*3\r\n$3\r\nSET\r\n$4\r\nlong\r\n$536870912\r\nxxx` },
      'The AOF file a.incr holds a string that exceeds the 536870888 bytes that this node can hold as one',
    ],
    [
      'for a command nobody knows',
      { 'a.incr': commands(`${'x'.repeat(130)} y`) },
      `Unknown command '${'x'.repeat(128)}' reading the append only file a.incr: ERR unknown command '${'x'.repeat(130)}'`,
    ],
    ['for a database there is not', { 'a.incr': commands('SELECT 2') }, 'The AOF file a.incr selects database 2, of 2'],
    [
      'for a damaged base',
      { 'a.base.rdb': damaged },
      'Error reading the RDB base file a.base.rdb, AOF loading aborted: Wrong RDB checksum expected',
    ],
  ])('%s', (_, files, why, settings = {}) => {
    const node = finding(files, settings)
    expect(() => loadAtOnce(node.aof.loading())).toThrow(why)
    expect(node.lines.at(-1)).toContain(`warning: ${why}`)
    expect([node.aof.isLoading, node.databases[0]!.isReplica, node.disk.open.size]).toEqual([false, false, 0])
  })

  it('for a file that is missing, before anything is loaded', () => {
    const node = finding({ 'a.incr': commands('SET a 1'), 'b.incr': '' })
    node.disk.remove('appendonlydir/b.incr')
    expect(() => loadAtOnce(node.aof.loading())).toThrow(
      'The AOF file b.incr cannot be read: No such file or directory',
    )
    expect(node.content).toEqual({})
  })

  it('but not for a checksum with rdbchecksum no', () => {
    const node = finding({ 'a.base.rdb': damaged }, { rdbchecksum: 'no' })
    loadAtOnce(node.aof.loading())
    expect(node.content).toEqual({ '1/odd': '1' })
  })
})
