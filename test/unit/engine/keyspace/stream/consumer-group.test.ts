import { describe, expect, it } from 'vitest'
import { DEFAULT_ENCODING_LIMITS } from '../../../../../src-main/engine/keyspace/encoding-limits.ts'
import { StreamValue } from '../../../../../src-main/engine/keyspace/types/stream-value.ts'
import { type Consumer, ConsumerGroup } from '../../../../../src-main/engine/keyspace/types/stream/consumer-group.ts'
import {
  advanceGroup,
  entriesAddedUpTo,
  lagOf,
} from '../../../../../src-main/engine/keyspace/types/stream/read-progress.ts'
import {
  compareIds,
  GREATEST_ID,
  idAfter,
  MIN_ID,
  type StreamId,
} from '../../../../../src-main/engine/keyspace/types/stream/stream-id.ts'

const id = (ms: number): StreamId => ({ ms, seq: 0 })
const pendingOf = (holder: ConsumerGroup | Consumer): number[] =>
  [...holder.pending].map((entry) => Number(entry.id.ms))

/** Ada was given 1 and 2, Bob 3. */
function workers(): { group: ConsumerGroup; ada: Consumer; bob: Consumer } {
  const group = new ConsumerGroup('workers', id(3), 3)
  const [bob, ada] = [group.createConsumer('bob', 10), group.createConsumer('ada', 20)]
  group.deliver(id(2), ada, 1000)
  group.deliver(id(1), ada, 1000)
  group.deliver(id(3), bob, 2000)
  return { group, ada, bob }
}

describe('what consumers of a group were given', () => {
  it('is pending for the group and for each of them until it is acknowledged', () => {
    const { group, ada, bob } = workers()
    expect([pendingOf(group), pendingOf(ada), pendingOf(bob)]).toEqual([[1, 2, 3], [1, 2], [3]])
    expect([group.acknowledge(id(2)), group.acknowledge(id(2)), group.acknowledge(id(9))]).toEqual([true, false, false])
    expect([pendingOf(group), pendingOf(ada), pendingOf(bob)]).toEqual([[1, 3], [1], [3]])
  })

  it('is with one consumer at a time', () => {
    const { group, ada, bob } = workers()
    const entry = group.pending.get(id(1))!
    group.assign(entry, bob)
    group.assign(entry, bob)
    expect([pendingOf(group), pendingOf(ada), pendingOf(bob), entry.consumer]).toEqual([[1, 2, 3], [2], [1, 3], bob])
    expect([entry.deliveredAtMs, entry.deliveryCount]).toEqual([1000, 1])
  })

  it('counts as given for the first time when the group was sent back and reads it again', () => {
    const { group, ada, bob } = workers()
    group.pending.get(id(1))!.deliveryCount = 7
    const entry = group.deliver(id(1), bob, 5000)
    expect([entry === group.pending.get(id(1)), entry.consumer, entry.deliveredAtMs, entry.deliveryCount]).toEqual([
      true,
      bob,
      5000,
      1,
    ])
    expect([pendingOf(group), pendingOf(ada), pendingOf(bob)]).toEqual([[1, 2, 3], [2], [1, 3]])
  })

  it('goes with a consumer that is deleted', () => {
    const { group } = workers()
    expect([
      group.deleteConsumer('ada'),
      group.deleteConsumer('ada'),
      pendingOf(group),
      [...group.consumers.keys()],
    ]).toEqual([2, undefined, [3], ['bob']])
  })

  it('cannot be put in twice', () => {
    const { group, bob } = workers()
    expect(group.addPending({ id: id(1), consumer: bob, deliveredAtMs: 0, deliveryCount: 1 })).toBe(false)
    expect(pendingOf(bob)).toEqual([3])
    expect(group.addPending({ id: id(4), consumer: bob, deliveredAtMs: 0, deliveryCount: 1 })).toBe(true)
    expect([pendingOf(group), pendingOf(bob)]).toEqual([
      [1, 2, 3, 4],
      [3, 4],
    ])
  })
})

describe('a copy of a stream', () => {
  it('has groups of its own, with their consumers and what is pending', () => {
    const stream = new StreamValue()
    for (const ms of [1, 2, 3]) stream.append(id(ms), ['f', 'v'])
    stream.setFacts({ firstId: id(1), lastId: id(8), maxDeletedId: id(7), entriesAdded: 12 })
    const { group } = workers()
    stream.groups.set('workers', group)
    const copy = stream.copy(DEFAULT_ENCODING_LIMITS)
    group.acknowledge(id(1))
    group.lastId = id(9)
    group.deleteConsumer('bob')
    const copied = copy.groups.get('workers')!
    expect([copied.name, copied.lastId, copied.entriesRead, pendingOf(copied)]).toEqual([
      'workers',
      id(3),
      3,
      [1, 2, 3],
    ])
    expect(copied.sortedConsumers().map((consumer) => [consumer.name, consumer.seenAtMs, pendingOf(consumer)])).toEqual(
      [
        ['ada', 20, [1, 2]],
        ['bob', 10, [3]],
      ],
    )
    expect([copied.pending.get(id(3))!.deliveredAtMs, copied.pending.get(id(3))!.consumer]).toEqual([
      2000,
      copied.consumers.get('bob'),
    ])
    const { firstId, lastId, maxDeletedId, entriesAdded, length } = copy
    expect([firstId, lastId, maxDeletedId, entriesAdded, length]).toEqual([id(1), id(8), id(7), 12, 3])
  })

  it('lists groups and consumers by the bytes of their names', () => {
    const stream = new StreamValue()
    for (const name of ['b', 'a', 'B', 'aa']) stream.groups.set(name, new ConsumerGroup(name, MIN_ID, undefined))
    expect(stream.sortedGroups().map(({ name }) => name)).toEqual(['B', 'a', 'aa', 'b'])
    const group = stream.groups.get('a')!
    for (const name of ['b', 'a', 'B', 'aa']) group.createConsumer(name, 0)
    expect(group.sortedConsumers().map(({ name }) => name)).toEqual(['B', 'a', 'aa', 'b'])
  })
})

describe("XINFO's entries-read and lag are those of redis-server 7.0", () => {
  function deleteFrom(stream: StreamValue, deleted: readonly number[]): void {
    for (const ms of deleted) {
      stream.delete(id(ms))
      if (compareIds(id(ms), stream.maxDeletedId) > 0) stream.maxDeletedId = id(ms)
    }
    stream.refreshFirstId()
  }

  // Of five entries some are deleted; a group is made that begins after an id, and reads some; then others are deleted.
  it.each<[readonly number[], number, number, readonly number[], number | undefined, number | undefined]>([
    [[], 0, 0, [], undefined, 5],
    [[], 0, 2, [], 2, 3],
    [[], 5, 0, [], undefined, 0],
    [[], 1, 0, [], undefined, 4],
    [[], 1, 2, [], undefined, undefined],
    [[], 3, 1, [], undefined, undefined],
    [[], 9, 0, [], undefined, undefined],
    [[1], 0, 0, [], undefined, 4],
    [[1], 0, 2, [], 3, 2],
    [[1], 2, 0, [], undefined, 3],
    [[1], 2, 1, [], undefined, undefined],
    [[3], 0, 0, [], undefined, undefined],
    [[3], 0, 3, [], undefined, undefined],
    [[3], 5, 0, [], undefined, 0],
    [[5], 0, 4, [], undefined, undefined],
    [[], 0, 2, [4], 2, undefined],
    [[], 0, 4, [2], 4, 1],
    [[], 0, 2, [1], 2, 3],
    [[1, 2, 3, 4, 5], 0, 0, [], undefined, 0],
    [[1, 2, 3, 4, 5], 5, 0, [], undefined, 0],
    [[], 0, 2, [1, 2, 3, 4, 5], 2, 0],
  ])(
    '%j deleted, after %i, %i read, %j deleted: %s and %s',
    (deleted, start, count, deletedLater, entriesRead, lag) => {
      const stream = new StreamValue()
      for (let ms = 1; ms <= 5; ms++) stream.append(id(ms), ['f', 'v'])
      deleteFrom(stream, deleted)
      const group = new ConsumerGroup('g', id(start), undefined)
      const read: StreamId[] = []
      if (count > 0) stream.visit(idAfter(id(start))!, GREATEST_ID, (entry) => read.push(entry.id) < count)
      for (const one of read) advanceGroup(stream, group, one)
      deleteFrom(stream, deletedLater)
      expect([group.entriesRead, lagOf(stream, group)]).toEqual([entriesRead, lag])
      expect(group.lastId).toEqual(read.at(-1) ?? id(start))
    },
  )

  it('of a stream that never had an entry are nothing', () => {
    const stream = new StreamValue()
    expect([entriesAddedUpTo(stream, id(5)), lagOf(stream, new ConsumerGroup('g', id(5), undefined))]).toEqual([0, 0])
  })
})
