import { describe, expect, it } from 'vitest'
import { DEFAULT_ENCODING_LIMITS } from '../../../../../src-main/engine/keyspace/encoding-limits.ts'
import { StreamValue } from '../../../../../src-main/engine/keyspace/types/stream-value.ts'
import { idFromText, MIN_ID, type StreamId } from '../../../../../src-main/engine/keyspace/types/stream/stream-id.ts'
import { type TrimRule, trimStream } from '../../../../../src-main/engine/keyspace/types/stream/stream-trim.ts'
import { UINT64_MAX } from '../../../../../src-main/engine/keyspace/wide-integer.ts'

const id = (ms: number): StreamId => ({ ms, seq: 0 })

function streamOf(count: number, limits = {}): StreamValue {
  const stream = new StreamValue({ ...DEFAULT_ENCODING_LIMITS, ...limits })
  for (let ms = 1; ms <= count; ms++) stream.append(id(ms), ['f', 'v'])
  return stream
}

describe('XTRIM', () => {
  const length = (keep: number, isApproximate = false, limit = 0): TrimRule => ({
    keep: { length: keep },
    isApproximate,
    limit,
  })
  const from = (ms: number, isApproximate = false, limit = 0): TrimRule => ({
    keep: { from: id(ms) },
    isApproximate,
    limit,
  })

  // redis-server 7.0 with ten entries a node, of 35 entries without 2 and 15.
  it.each<[string, TrimRule, number, number]>([
    ['MAXLEN = 20', length(20), 13, 16],
    ['MAXLEN = 0', length(0), 33, 0],
    ['MAXLEN = 33', length(33), 0, 1],
    ['MAXLEN = 100', length(100), 0, 1],
    ['MAXLEN ~ 20', length(20, true), 9, 11],
    ['MAXLEN ~ 24', length(24, true), 9, 11],
    ['MAXLEN ~ 25', length(25, true), 0, 1],
    ['MAXLEN ~ 0', length(0, true), 33, 0],
    ['MAXLEN ~ 0 LIMIT 17', length(0, true, 17), 9, 11],
    ['MAXLEN ~ 0 LIMIT 18', length(0, true, 18), 18, 21],
    ['MINID = 15', from(15), 13, 16],
    ['MINID = 16', from(16), 13, 16],
    ['MINID = 99', from(99), 33, 0],
    ['MINID = 1', from(1), 0, 1],
    ['MINID ~ 20', from(20, true), 9, 11],
    ['MINID ~ 21', from(21, true), 18, 21],
    ['MINID ~ 31 LIMIT 9', from(31, true, 9), 9, 11],
    ['MINID ~ 99', from(99, true), 33, 0],
  ])('%s removes what redis-server does', (_, rule, removed, first) => {
    const stream = streamOf(35, { streamNodeEntries: 10 })
    for (const ms of [2, 15]) stream.delete(id(ms))
    expect([trimStream(stream, rule), stream.length, stream.firstId.ms]).toEqual([removed, 33 - removed, first])
    const left: unknown[] = []
    stream.visit(MIN_ID, id(100), (entry) => void left.push(entry.id.ms))
    expect([left.length, left[0] ?? 0]).toEqual([33 - removed, first])
  })
})

describe('a stream', () => {
  it.each([
    ['as many entries as are allowed', { streamNodeEntries: 10 }, [10, 10, 5]],
    ['all where only bytes are limited', { streamNodeEntries: 0 }, [25]],
    ['all without a limit', { streamNodeEntries: 0, streamNodeBytes: 0 }, [25]],
    // Of an entry: its flags, both distances, a value of three bytes, and the count, each two bytes; before them 18 bytes of the node.
    ['no more than about the bytes allowed', { streamNodeBytes: 64 }, [4, 4, 4, 4, 4, 4, 1]],
  ])('puts into a node %s', (_, limits, sizes) => {
    expect(streamOf(25, limits).nodes.map((node) => node.live)).toEqual(sizes)
  })

  it('counts entries that were deleted for the size of their node', () => {
    const stream = streamOf(9, { streamNodeEntries: 10 })
    stream.delete(id(3))
    for (const ms of [10, 11]) stream.append(id(ms), ['f', 'v'])
    expect(stream.nodes.map((node) => [node.live, node.dead])).toEqual([
      [9, 1],
      [1, 0],
    ])
  })

  it('knows its first, its last and how many there ever were', () => {
    const stream = streamOf(3)
    expect([stream.delete(id(1)), stream.delete(id(1)), stream.delete(id(3)), stream.delete(id(9))]).toEqual([
      true,
      false,
      true,
      false,
    ])
    stream.refreshFirstId()
    expect([stream.firstId, stream.lastId, stream.lastEntryId(), stream.entriesAdded, stream.length]).toEqual([
      id(2),
      id(3),
      id(2),
      3,
      1,
    ])
    stream.delete(id(2))
    stream.refreshFirstId()
    expect([stream.firstId, stream.lastId, stream.lastEntryId(), stream.nodes.length, stream.has(id(2))]).toEqual([
      MIN_ID,
      id(3),
      MIN_ID,
      0,
      false,
    ])
    stream.append(id(7), ['f', 'v'])
    expect([stream.firstId, stream.entriesAdded]).toEqual([id(7), 4])
  })
})

describe('an id in a command', () => {
  it.each<[string, StreamId | undefined]>([
    ['5-7', { ms: 5, seq: 7 }],
    ['5', { ms: 5, seq: 3 }],
    ['18446744073709551615-0', { ms: UINT64_MAX, seq: 0 }],
    ['', undefined],
    ['-', undefined],
    ['5-', undefined],
    ['-5', undefined],
    ['a-1', undefined],
    ['1-a', undefined],
    ['1-2-3', undefined],
    ['*', undefined],
  ])('%j', (text, expected) => {
    expect(idFromText(text, 3)).toEqual(expected)
  })
})
