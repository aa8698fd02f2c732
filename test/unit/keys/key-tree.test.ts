import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { KeyTree } from '../../../src-main/keys/browse/key-tree.ts'
import { inNaturalOrder } from '../../../src-main/keys/browse/natural-order.ts'
import { SortedNames } from '../../../src-main/keys/browse/sorted-names.ts'

const rowsOf = (tree: KeyTree): string[] =>
  Array.from({ length: tree.rowCount }, (_, index) => tree.rowAt(index)!).map(
    ({ kind, name, depth }) => `${depth} ${kind} ${name}`,
  )

/** The same rows, made the slow and plain way. */
function plainRows(
  keys: readonly string[],
  separator: string,
  opened: ReadonlySet<string>,
  prefix = '',
  depth = 0,
): string[] {
  const inside = inNaturalOrder(keys.filter((key) => key.startsWith(prefix)))
  const isDeeper = (key: string): boolean => key.includes(separator, prefix.length)
  const folders = inNaturalOrder([
    ...new Set(
      inside.filter(isDeeper).map((key) => key.slice(0, key.indexOf(separator, prefix.length) + separator.length)),
    ),
  ])
  return [
    ...folders.flatMap((folder) => [
      `${depth} folder ${folder}`,
      ...(opened.has(folder) ? plainRows(keys, separator, opened, folder, depth + 1) : []),
    ]),
    ...inside.filter((key) => !isDeeper(key)).map((key) => `${depth} key ${key}`),
  ]
}

describe('sorted names', () => {
  it('keep their order and ranks over many blocks, through additions and deletions', async () => {
    const names = new SortedNames()
    const drawn = await fc.sample(
      fc.integer({ min: 0, max: 9000 }).map((number) => `\xff${number}`),
      { seed: 1, numRuns: 12_000, plugins: [fc.unbiased()] },
    )
    expect(drawn.filter((name) => names.add(name)).length).toBe(new Set(drawn).size)
    const isKept = (name: string): boolean => !/^\xff[234]/.test(name)
    expect(drawn.filter((name) => !isKept(name) && names.delete(name)).length).toBe(
      new Set(drawn.filter((name) => !isKept(name))).size,
    )
    const expected = [...new Set(drawn)].filter(isKept).sort()
    expect(expected.map((_, rank) => names.at(rank))).toEqual(expected)
    expect(expected.map((name) => names.rankOf(name))).toEqual(expected.map((_, rank) => rank))
    expect([...names.from('\xff3')]).toEqual(expected.filter((name) => name >= '\xff3'))
    expect([names.size, names.at(expected.length), names.at(-1)]).toEqual([expected.length, undefined, undefined])
  })

  it('give back every byte of names of any length, also after many have come and gone', async () => {
    const nameOf = (number: number): string =>
      String.fromCharCode(number % 256, (number >> 8) % 256)
        .repeat(35_000)
        .slice(0, [0, 1, 2, 3, 17, 254, 255, 256, 257, 70_000][number % 10])
    const [names, plain] = [new SortedNames(), new Set<string>()]
    for (const [number, isAdded] of await fc.sample(fc.tuple(fc.nat(3000), fc.boolean()), {
      seed: 2,
      numRuns: 12_000,
      plugins: [fc.unbiased()],
    })) {
      const name = nameOf(number)
      if (isAdded) expect(names.add(name)).toBe(plain.size < plain.add(name).size)
      else expect(names.delete(name)).toBe(plain.delete(name))
    }
    expect(names.size).toBeGreaterThan(1000)
    expect([...names.from('')]).toEqual([...plain].sort())
  })

  it('stay in a snapshot as they were', () => {
    const names = new SortedNames()
    const before = Array.from({ length: 2000 }, (_, count) => `key:${count}`).sort()
    for (const name of before) names.add(name)
    const snapshot = names.snapshot()
    for (const name of before) {
      names.add(`${name}:new`)
      names.delete(name)
    }
    expect(snapshot.flatMap((portion) => portion())).toEqual(before)
  })
})

describe('the tree of keys', () => {
  const name = fc
    .array(fc.constantFrom('a', 'b', ':', ':', '\xff', '\x00'), { maxLength: 6 })
    .map((parts) => parts.join(''))
  const step = fc.oneof(
    fc.tuple(fc.constantFrom('add', 'add', 'delete'), name),
    fc.tuple(fc.constant('toggle'), fc.nat()),
  )

  it('has the rows that the plain way gives, whatever is added, deleted, opened and closed', async () => {
    await fc.assert(
      fc.property(
        fc.constantFrom(':', '::', 'a:'),
        fc.array(step, { maxLength: 60, size: 'max' }),
        async (separator, steps) => {
          const tree = new KeyTree(separator)
          const [keys, opened] = [new Set<string>(), new Set<string>()]
          const closeWhere = (isClosed: (folder: string) => boolean): void =>
            [...opened].filter(isClosed).forEach((folder) => opened.delete(folder))
          for (const [verb, what] of steps) {
            const row = typeof what === 'number' ? tree.rowAt(what % Math.max(1, tree.rowCount)) : undefined
            if (verb === 'add') expect(tree.add(what)).toBe(keys.size < keys.add(what).size)
            else if (verb === 'delete') {
              tree.delete(what)
              keys.delete(what)
              closeWhere((folder) => ![...keys].some((key) => key.startsWith(folder)))
            } else if (row?.isOpen === true) {
              tree.close(row.name)
              closeWhere((folder) => folder.startsWith(row.name))
            } else if (row?.kind === 'folder') {
              await tree.reveal(row.name)
              opened.add(row.name)
              expect(tree.keyCountIn(row.name)).toBe([...keys].filter((key) => key.startsWith(row.name)).length)
            }
            expect(rowsOf(tree)).toEqual(plainRows([...keys], separator, opened))
          }
        },
      ),
      { seed: 7, numRuns: 300 },
    )
  })

  it('opens a large folder in turns, and loses no key that arrives or goes meanwhile', async () => {
    const keys = Array.from({ length: 30_000 }, (_, count) =>
      count % 2 === 0 ? `user:${count}` : `user:${count % 7}:${count}`,
    )
    const tree = new KeyTree(':')
    for (const key of keys) tree.add(key)
    const opening = tree.reveal('user:')
    expect(tree.rowCount).toBeLessThan(5000)
    for (const key of ['user:0a', 'user:z', 'user:z:1']) tree.add(key)
    for (const key of ['user:0', 'user:9998']) tree.delete(key)
    await opening
    const left = [...keys, 'user:0a', 'user:z', 'user:z:1'].filter((key) => key !== 'user:0' && key !== 'user:9998')
    expect(rowsOf(tree)).toEqual(plainRows(left, ':', new Set(['user:'])))
    await tree.arrange(undefined)
    expect(rowsOf(tree)).toEqual(inNaturalOrder(left).map((key) => `0 key ${key}`))
    await tree.arrange('9')
    expect(rowsOf(tree)).toEqual(plainRows(left, '9', new Set()))
  })
})
