import { describe, expect, it } from 'vitest'
import { Config } from '../../../../src-main/engine/config/config.ts'
import { CommandStream } from '../../../../src-main/engine/replication/command-stream.ts'
import { ReplicationHistory, type StreamPosition } from '../../../../src-main/engine/replication/history.ts'
import { effectiveOutputLimit, outputLimitOf } from '../../../../src-main/engine/replication/output-limit.ts'
import { positionFields, positionOf } from '../../../../src-main/engine/replication/position-fields.ts'
import { requestBytes } from '../../../../src-main/resp/request-bytes.ts'
import { StreamBuffer } from '../../../../src-main/engine/replication/stream-buffer.ts'
import { SyncedOffset } from '../../../../src-main/engine/replication/synced-offset.ts'
import { Seeded } from '../../../tools/fuzz/seeded.ts'

const ID = 'a'.repeat(40)
const bytes = (...requests: string[][]): Buffer =>
  Buffer.from(requests.map((words) => requestBytes(words)).join(''), 'latin1')

describe('the backlog', () => {
  it('gathers small pieces in blocks, and takes large ones as they are', () => {
    const buffer = new StreamBuffer(16 * 1024 * 16, 0n)
    expect([buffer.keptBytes, buffer.memoryBytes, buffer.firstOffset, buffer.lastOffset]).toEqual([0, 0, 1n, 0n])
    buffer.append(Buffer.alloc(1000))
    buffer.append(Buffer.alloc(1000))
    expect([buffer.keptBytes, buffer.memoryBytes]).toEqual([2000, 16 * 1024])
    buffer.append(Buffer.alloc(16 * 1024 * 3))
    expect([buffer.keptBytes, buffer.memoryBytes, buffer.firstOffset, buffer.lastOffset]).toEqual([
      51_152,
      65_536,
      1n,
      51_152n,
    ])
  })

  it('lets whole blocks go, the oldest first, once the rest is enough', () => {
    const buffer = new StreamBuffer(160, 100n)
    for (let index = 0; index < 17; index++) buffer.append(Buffer.alloc(10, index))
    expect([
      buffer.keptBytes,
      buffer.firstOffset,
      buffer.covers(111n),
      buffer.covers(110n),
      buffer.covers(271n),
      buffer.covers(272n),
    ]).toEqual([160, 111n, true, false, true, false])
    buffer.resize(50)
    expect([buffer.keptBytes, buffer.memoryBytes, buffer.firstOffset]).toEqual([50, 50, 221n])
    buffer.shift(1000n)
    expect([buffer.firstOffset, buffer.lastOffset]).toEqual([1221n, 1270n])
  })

  it('reads no more than it is asked for, across blocks', () => {
    const buffer = new StreamBuffer(160, 0n)
    const cursor = buffer.openCursor(1n)
    expect([cursor.read(5), cursor.offset, cursor.unreadBytes]).toEqual([undefined, 1n, 0])
    buffer.append(Buffer.from('0123456789abcdefghij'))
    expect(['4', '4', '4', '40', '40'].map((limit) => cursor.read(Number(limit))?.toString())).toEqual([
      '0123',
      '4567',
      '89',
      'abcdefghij',
      undefined,
    ])
    expect([cursor.offset, cursor.unreadBytes]).toEqual([21n, 0])
  })
})

describe('the stream of a primary', () => {
  function recorded(fails = ''): { stream: CommandStream; events: string[] } {
    const events: string[] = []
    const apply = (dbIndex: number, args: readonly string[]): void => {
      if (args[0] === fails) throw new Error('it cannot be applied')
      events.push(`${dbIndex}: ${args.join(' ')}`)
    }
    return {
      events,
      stream: new CommandStream(
        { apply, acknowledge: () => events.push('ack'), applied: (part) => events.push(`${part.length} bytes`) },
        3,
      ),
    }
  }

  it('has words that change no data', () => {
    const { stream, events } = recorded()
    const idle = [
      ['PING'],
      ['REPLCONF', 'COLOUR', 'x'],
      ['REPLCONF'],
      ['CLUSTER', 'SETSLOT', '1'],
      ['cluster', 'syncslots', 'x'],
      ['EXEC'],
    ]
    stream.push(bytes(...idle, ['CLUSTER', 'OTHER'], ['SELECT'], ['DEL', 'a']))
    expect(events).toEqual([
      '3: CLUSTER OTHER',
      '3: DEL a',
      `${bytes(...idle, ['CLUSTER', 'OTHER'], ['SELECT'], ['DEL', 'a']).length} bytes`,
    ])
    expect(stream.selectedDb).toBe(3)
  })

  it('counts up to the command that cannot be applied', () => {
    const { stream, events } = recorded('BAD')
    expect(() => stream.push(bytes(['SET', 'a', '1'], ['BAD'], ['SET', 'a', '2']))).toThrow('it cannot be applied')
    expect(events).toEqual(['3: SET a 1', `${bytes(['SET', 'a', '1']).length} bytes`])
  })
})

describe('a place in the stream', () => {
  it('goes into a file and comes back', () => {
    const position = { id: ID, offset: 2n ** 60n, selectedDb: 7 }
    expect(positionOf(new Map(positionFields(position)))).toEqual(position)
  })

  it.each<[Readonly<Record<string, string>>, StreamPosition | undefined]>([
    [{ 'repl-id': 'short', 'repl-offset': '5' }, undefined],
    [{ 'repl-id': ID }, undefined],
    [{ 'repl-id': ID, 'repl-offset': '-5' }, undefined],
    [{ 'repl-id': ID, 'repl-offset': '5x' }, undefined],
    [{ 'repl-id': ID, 'repl-offset': '9223372036854775808' }, undefined],
    [
      { 'repl-id': ID, 'repl-offset': '9223372036854775807' },
      { id: ID, offset: 2n ** 63n - 1n, selectedDb: 0 },
    ],
    [
      { 'repl-id': ID, 'repl-offset': '5', 'repl-stream-db': 'x1' },
      { id: ID, offset: 5n, selectedDb: 0 },
    ],
    [
      { 'repl-id': ID, 'repl-offset': '5', 'repl-stream-db': '12' },
      { id: ID, offset: 5n, selectedDb: 12 },
    ],
  ])('is read from %o', (fields, position) => {
    expect(positionOf(new Map(Object.entries(fields)))).toEqual(position)
  })

  it('is shared with whoever knows the history under its former name, as far as that went', () => {
    const history = new ReplicationHistory(new Seeded(1))
    history.offset = 20n
    history.resume({ id: ID, offset: 100n, selectedDb: 0 })
    expect([
      history.offset,
      history.includes(ID.toUpperCase(), 101n),
      history.includes(ID, 102n),
      history.includes(history.id, 500n),
    ]).toEqual([120n, true, false, true])
    history.startAfresh()
    expect([history.includes(ID, 1n), history.previousIdEnds]).toEqual([false, -1n])
    const before = history.id
    history.branchOff()
    expect([history.previousId, history.previousIdEnds]).toEqual([before, 121n])
    history.flaw = 'it lacks something'
    history.branchOff()
    expect([history.flaw, history.previousIdEnds]).toEqual([undefined, -1n])
  })
})

describe('how far the stream is on the disk', () => {
  it('is known of the last moment at which all was there', () => {
    const synced = new SyncedOffset()
    const onDisk = new Set<bigint>()
    const reach = (offset: bigint): bigint => synced.reach(offset, () => onDisk.has(offset))
    expect([reach(10n), reach(20n), reach(20n), reach(30n)]).toEqual([0n, 0n, 0n, 0n])
    onDisk.add(20n)
    expect([reach(40n), reach(50n)]).toEqual([20n, 20n])
    onDisk.add(50n)
    expect(reach(50n)).toBe(50n)
  })

  it('is asked of a hundred moments at most', () => {
    const synced = new SyncedOffset()
    let isOnDisk = false
    for (let offset = 1n; offset <= 150n; offset++) synced.reach(offset, () => isOnDisk)
    isOnDisk = true
    expect([synced.reach(151n, () => true), synced.reach(152n, () => true)]).toEqual([100n, 152n])
  })
})

describe('client-output-buffer-limit', () => {
  const DIRECTIVE = 'normal 1 2 3 slave 4 5 6 pubsub 7 8 9'

  it.each([
    ['normal', 1],
    ['slave', 4],
    ['pubsub', 7],
  ] as const)('has three numbers for %s', (clientClass, first) => {
    expect(outputLimitOf(DIRECTIVE, clientClass)).toEqual({
      hardBytes: first,
      softBytes: first + 1,
      softSeconds: first + 2,
    })
    expect(outputLimitOf('', clientClass)).toEqual({ hardBytes: 0, softBytes: 0, softSeconds: 0 })
  })

  it('without a limit stays without one, however large the backlog is', () => {
    expect(effectiveOutputLimit(Config.of({ 'client-output-buffer-limit': 'replica 0 3000000 10' }))).toEqual({
      hardBytes: 0,
      softBytes: 3_000_000,
      softSeconds: 10,
    })
  })
})
