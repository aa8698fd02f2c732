import type { Bytes } from '../../../shared/bytes.ts'
import { HashValue } from '../../keyspace/types/hash-value.ts'
import { ListValue } from '../../keyspace/types/list-value.ts'
import { SetValue } from '../../keyspace/types/set-value.ts'
import { StreamValue } from '../../keyspace/types/stream-value.ts'
import type { Value } from '../../keyspace/value.ts'
import { ByteSink } from './byte-sink.ts'
import { countListNodes, listNodes, writeListNode } from './list-nodes.ts'
import { OBJECT_TYPE } from './object-type.ts'
import { writeStreamNode, writeStreamRest } from './stream-writer.ts'
import { writeString } from './string-encoding.ts'

/** A value with fewer elements is written in one go. */
const MIN_ELEMENTS = 1000
/** The same limit for the nodes of a stream. Each of them holds about a hundred entries. */
const MIN_NODES = 20

/** A value that is being written to a file element by element, as it was when writing started. */
export interface ValueOnItsWay {
  readonly type: number
  /** The number of elements, which is written before them. */
  readonly count: number
  /** Writes the next element. Returns false if there is none. */
  next(sink: ByteSink): boolean
  /** Call this when the value is about to change. It keeps what is still to be written, at a small part of the cost of writing it. */
  freeze(): void
}

/** Undefined for a value that is written in one go. */
export function largeValue(value: Value): ValueOnItsWay | undefined {
  if (typeof value === 'string') return undefined
  if (value instanceof StreamValue) return value.nodes.length < MIN_NODES ? undefined : new StreamOnItsWay(value)
  if (value instanceof ListValue) return value.length < MIN_ELEMENTS ? undefined : listOnItsWay(value)
  if (value.size < MIN_ELEMENTS) return undefined
  // A packed value is written as one string, however large it is.
  if (value instanceof HashValue)
    return value.encoding() !== 'hashtable' ? undefined : pairsOnTheirWay(OBJECT_TYPE.hash, value.fields, writeString)
  if (value instanceof SetValue)
    return value.encoding() === 'intset'
      ? undefined
      : elementsOnTheirWay(OBJECT_TYPE.set, value.size, () => value.members, writeString)
  return value.encoding() === 'listpack'
    ? undefined
    : pairsOnTheirWay(OBJECT_TYPE.zset2, value.scores, (sink, score: number) => sink.doubleLE(score))
}

function pairsOnTheirWay<T>(
  type: number,
  pairs: ReadonlyMap<Bytes, T>,
  writeSecond: (sink: ByteSink, second: T) => void,
): ValueOnItsWay {
  const seconds = new FreezableIterator(() => pairs.values())
  const firsts = elementsOnTheirWay(
    type,
    pairs.size,
    () => pairs.keys(),
    (sink, first) => {
      writeString(sink, first)
      writeSecond(sink, seconds.next()!)
    },
  )
  return {
    ...firsts,
    freeze() {
      firsts.freeze()
      seconds.freeze()
    },
  }
}

function elementsOnTheirWay(
  type: number,
  count: number,
  elements: () => Iterable<Bytes>,
  write: (sink: ByteSink, element: Bytes) => void,
): ValueOnItsWay {
  const left = new FreezableIterator(elements)
  return {
    type,
    count,
    next(sink) {
      const element = left.next()
      if (element !== undefined) write(sink, element)
      return element !== undefined
    },
    freeze: () => left.freeze(),
  }
}

/** Writes a list node by node. Elements are taken from the list only when their node is written. */
function listOnItsWay(list: ListValue): ValueOnItsWay {
  const elements = new FreezableIterator(() => list.values())
  const nodes = listNodes(elements)
  return {
    type: OBJECT_TYPE.listQuicklist2,
    count: countListNodes(list.values()),
    next(sink) {
      const { value: node } = nodes.next()
      if (node !== undefined) writeListNode(sink, node)
      return node !== undefined
    },
    freeze: () => elements.freeze(),
  }
}

/** Goes through a collection that may change. Once frozen, it continues with the items as they were at that moment. */
export class FreezableIterator<T> {
  private readonly all: () => Iterable<T>
  private readonly live: Iterator<T>
  private frozen: readonly T[] | undefined
  private taken = 0

  constructor(all: () => Iterable<T>) {
    this.all = all
    this.live = all()[Symbol.iterator]()
  }

  next(): T | undefined {
    const at = this.taken++
    return this.frozen === undefined ? this.live.next().value : this.frozen[at]
  }

  *[Symbol.iterator](): Generator<T> {
    for (let item = this.next(); item !== undefined; item = this.next()) yield item
  }

  /** Copies from the start, because V8 copies the keys or values of a Map in one go, but not the rest of an iterator. */
  freeze(): void {
    this.frozen ??= [...this.all()]
  }
}

/** Writes the nodes of a stream one by one, then everything else. */
class StreamOnItsWay implements ValueOnItsWay {
  readonly type = OBJECT_TYPE.streamListpacks2
  readonly count: number
  private readonly stream: StreamValue
  private at = 0
  /** What was still to be written when the stream was about to change. */
  private frozen: Iterator<Buffer> | undefined

  constructor(stream: StreamValue) {
    this.stream = stream
    this.count = stream.nodes.length
  }

  next(sink: ByteSink): boolean {
    if (this.frozen !== undefined) return this.nextFrozen(this.frozen, sink)
    if (this.at > this.count) return false
    this.write(sink, this.at++)
    return true
  }

  /** Nodes change in place, so their bytes are copied. */
  freeze(): void {
    if (this.frozen !== undefined) return
    const parts: Buffer[] = []
    const sink = new ByteSink()
    sink.compresses = false
    for (; this.at <= this.count; this.at++) {
      this.write(sink, this.at)
      parts.push(sink.take())
    }
    this.frozen = parts.values()
  }

  private nextFrozen(frozen: Iterator<Buffer>, sink: ByteSink): boolean {
    const { done, value } = frozen.next()
    if (done === true) return false
    sink.raw(value)
    return true
  }

  private write(sink: ByteSink, at: number): void {
    if (at < this.count) writeStreamNode(sink, this.stream.nodes[at]!)
    else writeStreamRest(sink, this.stream)
  }
}
