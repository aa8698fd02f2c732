import { describe, expect, it } from 'vitest'
import { DEFAULT_ENCODING_LIMITS } from '../../../../../src-main/engine/keyspace/encoding-limits.ts'
import { HashValue } from '../../../../../src-main/engine/keyspace/types/hash-value.ts'
import { ListValue } from '../../../../../src-main/engine/keyspace/types/list-value.ts'
import { SetValue } from '../../../../../src-main/engine/keyspace/types/set-value.ts'
import { SortedSetValue } from '../../../../../src-main/engine/keyspace/types/sorted-set-value.ts'
import { StreamValue } from '../../../../../src-main/engine/keyspace/types/stream-value.ts'
import { copyValue, stringEncoding, typeName, type Value } from '../../../../../src-main/engine/keyspace/value.ts'
import { PHRASES } from '../../../../tools/support/people-data/people-values.ts'

const TEXTS = PHRASES.map((phrase) => Buffer.from(phrase).toString('latin1'))

function stream(): StreamValue {
  const value = new StreamValue()
  TEXTS.forEach((text, index) => value.append({ ms: index + 1, seq: 0 }, [text, text]))
  return value
}

/** All that is in a value. */
function contentOf(value: Value): unknown {
  if (typeof value === 'string') return value
  if (value instanceof ListValue) return [...value.values()]
  if (value instanceof HashValue) return [...value.fields]
  if (value instanceof SetValue) return [...value.members]
  if (value instanceof SortedSetValue) return value.entries()
  return value.nodes.map((node) => node.encode())
}

describe('a copy of a value', () => {
  it.each<[string, () => Value, (value: Value) => void]>([
    ['string', () => TEXTS.join(''), () => undefined],
    ['list', () => new ListValue(TEXTS), (value) => void (value as ListValue).popHead()],
    [
      'hash',
      () => new HashValue(TEXTS.map((text) => [text, text] as const)),
      (value) => void (value as HashValue).delete(TEXTS[0]!),
    ],
    ['set', () => new SetValue(TEXTS), (value) => void (value as SetValue).delete(TEXTS[0]!)],
    [
      'zset',
      () => new SortedSetValue(TEXTS.map((text, index) => [text, index / 3] as const)),
      (value) => void (value as SortedSetValue).delete(TEXTS[0]!),
    ],
    ['stream', stream, (value) => void (value as StreamValue).delete({ ms: 1, seq: 0 })],
  ])('of type %s has the same in it, and keeps it when the first one changes', (type, make, change) => {
    const value = make()
    const copy = copyValue(value, DEFAULT_ENCODING_LIMITS)
    change(value)
    expect([typeName(value), typeName(copy), contentOf(copy)]).toEqual([type, type, contentOf(make())])
  })

  it('has the encoding of the first one, even if that has shrunk since', () => {
    const set = new SetValue(['a', 'x'.repeat(65)])
    set.delete('x'.repeat(65))
    expect(copyValue(set, DEFAULT_ENCODING_LIMITS).encoding()).toBe('hashtable')
  })
})

describe('OBJECT ENCODING', () => {
  it.each([
    ['12', 'int'],
    ['-9223372036854775808', 'int'],
    ['012', 'embstr'],
    ['', 'embstr'],
    ['x'.repeat(44), 'embstr'],
    ['x'.repeat(45), 'raw'],
  ])('of the string %j is %s', (text, encoding) => {
    expect(stringEncoding(text)).toBe(encoding)
  })

  it('of a list follows its size, and goes back at half the limit', () => {
    const list = new ListValue(['a', 'b', 'c', 'd'], { ...DEFAULT_ENCODING_LIMITS, listSize: 4 })
    const seen = [list.encoding()]
    list.expect(['e'])
    list.pushTail('e')
    for (let left = 3; left > 0; left--) {
      list.popHead()
      list.shrunk()
      seen.push(list.encoding())
    }
    expect(seen).toEqual(['listpack', 'quicklist', 'quicklist', 'listpack'])
  })
})
