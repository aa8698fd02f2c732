import { describe, expect, it } from 'vitest'
import { DEFAULT_ENCODING_LIMITS } from '../../../../../src-main/engine/keyspace/encoding-limits.ts'
import { HashValue } from '../../../../../src-main/engine/keyspace/types/hash-value.ts'
import { Seeded } from '../../../../tools/fuzz/seeded.ts'

const fieldsOf = (hash: HashValue): string[] => [...hash.fields].map(([field, value]) => `${field}=${value}`)

function hashWithExpiries(): HashValue {
  const hash = new HashValue([
    ['a', '1'],
    ['b', '2'],
    ['c', '3'],
    ['d', '4'],
  ])
  hash.setExpiry('a', 100)
  hash.setExpiry('b', 200)
  hash.setExpiry('c', 300)
  return hash
}

describe('a hash', () => {
  it('says whether a field is new, and whether there was one', () => {
    const hash = new HashValue([['a', '1']])
    expect([
      hash.set('a', '2'),
      hash.set('b', ''),
      hash.has('b'),
      hash.get('b'),
      hash.get('c'),
      hash.has('c'),
      hash.size,
    ]).toEqual([false, true, true, '', undefined, false, 2])
    expect([hash.delete('a'), hash.delete('a'), fieldsOf(hash)]).toEqual([true, false, ['b=']])
  })

  it('draws each of many fields by chance, also after some came and went', () => {
    const names = Array.from({ length: 128 }, (_, index) => `f${index}`)
    const hash = new HashValue(names.map((name) => [name, 'v'] as const))
    const random = new Seeded(1)
    hash.randomField(random)
    hash.delete('f0')
    hash.set('new', 'v')
    hash.set('new', 'again')
    const drawn = new Set(Array.from({ length: 3000 }, () => hash.randomField(random)))
    expect([...drawn].sort()).toEqual([...names.slice(1), 'new'].sort())
  })

  it('is scanned in pieces once it is no longer compact, with what comes and without what goes meanwhile', () => {
    const compact = new HashValue([
      ['a', '1'],
      ['b', '2'],
    ])
    expect(compact.scan(0, 1)).toEqual({ next: 0, members: ['a', 'b'] })
    const large = new HashValue(Array.from({ length: 1000 }, (_, index) => [`f${index}`, 'v'] as const))
    const first = large.scan(0, 10)
    expect(first.next).toBeGreaterThan(0)
    const gone = [...large.fields.keys()].filter((field) => !first.members.includes(field)).slice(0, 500)
    for (const field of gone) large.delete(field)
    for (let number = 0; number < 500; number++) large.set(`new${number}`, 'v')
    const rest = large.scan(first.next, 10_000)
    expect(rest.next).toBe(0)
    expect(rest.members.filter((field) => !large.has(field))).toEqual([])
    expect(rest.members.some((field) => field.startsWith('new'))).toBe(true)
    expect(
      [...large.fields.keys()].filter(
        (field) => field.startsWith('f') && !first.members.includes(field) && !rest.members.includes(field),
      ),
    ).toEqual([])
  })
})

describe('fields that run out', () => {
  it('are told once their time has come, until they are removed', () => {
    const hash = hashWithExpiries()
    expect([99, 100, 199, 200, 1000, 150].map((nowMs) => hash.expiredFields(nowMs).join(''))).toEqual([
      '',
      'a',
      'a',
      'ab',
      'abc',
      'a',
    ])
    hash.delete('a')
    expect([hash.expiredFields(199), hash.expiredFields(200), hash.size]).toEqual([[], ['b'], 3])
  })

  it('stay when they are written, unless their expiry is kept', () => {
    const hash = hashWithExpiries()
    hash.set('a', 'new')
    hash.set('b', 'new', true)
    hash.setExpiry('c', undefined)
    hash.setExpiry('d', undefined)
    expect([...hash.expiringFields()]).toEqual([['b', 200]])
    expect([hash.expiresAtMs('a'), hash.expiresAtMs('b'), hash.hasExpiringFields]).toEqual([undefined, 200, true])
    hash.delete('b')
    expect([
      hash.hasExpiringFields,
      [...hash.expiringFields()],
      hash.expiredFields(1000),
      hash.expiresAtMs('b'),
    ]).toEqual([false, [], [], undefined])
  })

  it('may be given an earlier time, or a later one', () => {
    const hash = hashWithExpiries()
    hash.setExpiry('a', 5000)
    hash.setExpiry('c', 50)
    expect([hash.expiredFields(49), hash.expiredFields(50), hash.expiredFields(250)]).toEqual([[], ['c'], ['b', 'c']])
  })

  it('are in a copy with their times, and missing from one without them', () => {
    const hash = hashWithExpiries()
    const copy = hash.copy(DEFAULT_ENCODING_LIMITS)
    const without = hash.without(['a', 'd'])
    hash.set('b', 'later')
    hash.delete('c')
    expect([fieldsOf(copy), [...copy.expiringFields()]]).toEqual([
      ['a=1', 'b=2', 'c=3', 'd=4'],
      [
        ['a', 100],
        ['b', 200],
        ['c', 300],
      ],
    ])
    expect([fieldsOf(without), [...without.expiringFields()], hash.has('a')]).toEqual([
      ['b=2', 'c=3'],
      [
        ['b', 200],
        ['c', 300],
      ],
      true,
    ])
  })

  it('show in the encoding of a small hash and of its copies', () => {
    const hash = hashWithExpiries()
    const copies = [hash.copy(DEFAULT_ENCODING_LIMITS), hash.without([])]
    expect([hash, ...copies].map((each) => each.encoding())).toEqual(['listpackex', 'listpackex', 'listpackex'])
  })
})
