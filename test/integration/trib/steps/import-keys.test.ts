import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { keySlot } from '../../../../src-main/shared/key-slot.ts'
import { MovedKeys, readMovedKeys } from '../../../../src-main/trib/import/moved-keys.ts'
import { DEFAULT_MOVE_SETTINGS } from '../../../../src-main/trib/mover/move-settings.ts'
import type { StepContext } from '../../../../src-main/trib/operation/operation-context.ts'
import type { ImportKeysStep } from '../../../../src-main/trib/plan/step.ts'
import { endStep, performStep, undoStep } from '../../../../src-main/trib/steps/step-specs.ts'
import { Seeded } from '../../../tools/fuzz/seeded.ts'
import { drawPeopleKeys } from '../../../tools/support/people-data/people-keys.ts'
import { PaperCluster } from '../../../unit/trib/steps/paper/paper-cluster.ts'

let folder: string
let path: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'slotscope-import-'))
  path = join(folder, 'moved')
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

/** A server with these keys, and a cluster that serves their slots in turns. */
function withSource(names: readonly string[], database = 0): PaperCluster {
  const cluster = PaperCluster.ofStrangers(2)
  for (const name of names) {
    cluster.nodes[keySlot(name) % 2]!.slots.add(keySlot(name))
    cluster.lone.keysIn(database).set(name, `value of ${name}`)
  }
  return cluster
}

const stepOf = (own: Partial<ImportKeysStep> = {}): ImportKeysStep => ({
  do: 'import-keys',
  host: '127.0.0.1',
  port: 7000,
  db: 0,
  copy: false,
  replace: false,
  movedKeysPath: path,
  ...own,
})
/** What clients of the cluster find. */
const found = ({ nodes }: PaperCluster): Map<string, string> =>
  new Map(nodes.flatMap((node) => [...node.keysIn()].filter(([key]) => node.slots.has(keySlot(key)))))
const valuesOf = (names: readonly string[]): Map<string, string> =>
  new Map(names.map((name) => [name, `value of ${name}`]))
/** An earlier process has sent these on their way. @param isSettled it has heard what became of them */
function sentBefore(keys: readonly string[], isSettled: boolean): Partial<StepContext> {
  const earlier = MovedKeys.open(path)
  earlier.sent(keys)
  if (isSettled) earlier.settled([], [])
  earlier.close()
  return { touched: [[0, 16383]] }
}
const TWO = ['a', 'b']

describe('keys of a server outside', () => {
  const people = drawPeopleKeys(new Seeded(5), {
    slots: [4, 5],
    databases: 1,
    hasFieldExpiry: false,
    nowMs: 0,
    keyCount: 1200,
  }).map(({ name }) => name.toString('latin1'))

  it.each([
    { how: 'moved', copy: false },
    { how: 'copied', copy: true },
  ])('are $how to the owners of their slots, each with its value', async ({ copy }) => {
    const cluster = withSource(people)
    const context = cluster.context()
    await performStep(stepOf({ copy }), context)
    expect(found(cluster)).toEqual(valuesOf(people))
    expect(cluster.lone.allKeys.length).toBe(copy ? people.length : 0)
    expect(cluster.texts[0]).toBe(`note: *** Importing ${people.length} keys from DB 0`)
    expect(context.meter.progress()).toMatchObject({ keysDone: people.length, keyCount: people.length, slotCount: 0 })
    expect([...new Set(cluster.touched)].sort()).toEqual(cluster.nodes.flatMap(({ slots }) => [...slots]).sort())
    expect([existsSync(path), cluster.lone.openConnections]).toEqual([true, 0])
    endStep(stepOf({ copy }))
    expect(existsSync(path)).toBe(false)
  })

  it('come back as they are by then, once the import is taken back', async () => {
    const cluster = withSource(people)
    const step = stepOf({ replace: true })
    cluster.lone.next(/SCAN 500/, new Error('ERR no'))
    await expect(performStep(step, cluster.context())).rejects.toMatchObject({ code: 'COMMAND_FAILED' })
    expect(cluster.lone.allKeys.length).toBe(people.length - 500)
    await undoStep(step, cluster.context())
    expect(cluster.lone.keysIn()).toEqual(valuesOf(people))
    expect([found(cluster).size, existsSync(path), cluster.lone.openConnections]).toEqual([0, false, 0])
    expect(cluster.texts).toContain('note: *** 500 keys are back at 127.0.0.1:7000')
  })

  it('come from the database that was named', async () => {
    const cluster = withSource(TWO, 3)
    cluster.lone.keysIn().set('c', 'of database 0')
    await performStep(stepOf({ db: 3 }), cluster.context())
    expect(found(cluster)).toEqual(valuesOf(TWO))
    expect(cluster.lone.allKeys).toEqual(['c'])
    expect(cluster.texts).toEqual(
      ['*** Importing 2 keys from DB 3', 'Migrating a to 127.0.0.1:7002: OK', 'Migrating b to 127.0.0.1:7001: OK'].map(
        (text) => `note: ${text}`,
      ),
    )
  })

  it('stop between two keys when it is cancelled', async () => {
    const cluster = withSource(people)
    const abort = new AbortController()
    const context = cluster.context({ signal: abort.signal })
    cluster.lone.next(/SCAN 500/, () => void abort.abort())
    await expect(performStep(stepOf(), context)).rejects.toMatchObject({
      code: 'CANCELLED',
      lines: ['*** Stopped between two keys.'],
    })
    expect([found(cluster).size, cluster.lone.allKeys.length, cluster.lone.openConnections]).toEqual([
      500,
      people.length - 500,
      0,
    ])
    expect(context.meter.progress()).toMatchObject({ keysDone: 500, keyCount: people.length })
  })
})

describe('a key that the cluster has already', () => {
  it.each(['another value', 'value of a'])('stays as it is there, and at its server: %s', async (value) => {
    const cluster = withSource(TWO)
    const owner = cluster.nodes[1]!.keysIn().set('a', value)
    await expect(performStep(stepOf(), cluster.context())).rejects.toMatchObject({
      code: 'MOVE_FAILED',
      lines: [
        '[ERR] 1 of 2 keys were not imported; the first: a: ERR Target instance replied with error: BUSYKEY Target key name already exists.',
        '      Keys that are in the cluster already stay as they are there; --replace overwrites them.',
      ],
    })
    expect([owner.get('a'), cluster.lone.allKeys, found(cluster).get('b')]).toEqual([value, ['a'], 'value of b'])
  })

  it.each([
    ['the plan', true, false],
    ['its settings', false, true],
  ])('is overwritten where %s says so', async (_, ofStep, ofSettings) => {
    const cluster = withSource(TWO)
    cluster.nodes[1]!.keysIn().set('a', 'another value')
    await performStep(
      stepOf({ replace: ofStep }),
      cluster.context({ settings: { ...DEFAULT_MOVE_SETTINGS, replace: ofSettings } }),
    )
    expect(found(cluster)).toEqual(valuesOf(TWO))
  })
})

describe('an import that is gone on with', () => {
  it('overwrites nothing either where only the journal had not heard that all keys were there', async () => {
    const cluster = withSource(TWO)
    const step = stepOf({ copy: true, replace: true })
    await performStep(step, cluster.context())
    cluster.nodes[1]!.keysIn().set('a', 'changed since')
    await performStep(step, cluster.context({ touched: [[0, 16383]] }))
    expect(found(cluster).get('a')).toBe('changed since')
  })

  it('leaves alone what it has copied before: clients may have changed it', async () => {
    const cluster = withSource(TWO)
    cluster.nodes[1]!.keysIn().set('a', 'changed since')
    await performStep(stepOf({ copy: true, replace: true }), cluster.context(sentBefore(['a'], true)))
    expect(found(cluster)).toEqual(
      new Map([
        ['a', 'changed since'],
        ['b', 'value of b'],
      ]),
    )
  })

  it('takes a key that was moved and is there again for a new one', async () => {
    const cluster = withSource(TWO)
    await performStep(stepOf(), cluster.context(sentBefore(['a'], true)))
    expect(found(cluster)).toEqual(valuesOf(TWO))
  })

  it.each([
    [false, ['']],
    [true, ['a', 'b']],
  ])('finds what had arrived although nobody heard of it, and has each key once (copied: %s)', async (copy, left) => {
    const cluster = withSource(TWO)
    cluster.nodes[1]!.keysIn().set('a', 'value of a')
    await performStep(stepOf({ copy, replace: true }), cluster.context(sentBefore(['a'], false)))
    expect(found(cluster)).toEqual(valuesOf(TWO))
    expect(cluster.lone.allKeys.join()).toEqual(left.join())
    expect(cluster.texts).toContain('note: Migrating a to 127.0.0.1:7002: already there')
  })

  it('overwrites none of which it does not know whether it had arrived, and was changed then', async () => {
    const cluster = withSource(TWO)
    cluster.nodes[1]!.keysIn().set('a', 'changed since')
    await expect(
      performStep(stepOf({ replace: true }), cluster.context(sentBefore(['a'], false))),
    ).rejects.toMatchObject({
      code: 'MOVE_FAILED',
      lines: [
        expect.stringContaining('1 of 2 keys'),
        '      They may have arrived before the import was interrupted, and clients have changed them since: delete each of them at the server or in the cluster.',
      ],
    })
    expect([found(cluster).get('a'), cluster.lone.allKeys]).toEqual(['changed since', ['a']])
  })

  it('says of such a key, too, why it does not go', async () => {
    const cluster = withSource(TWO)
    cluster.nodes[1]!.keysIn().set('a', 'value of a')
    cluster.lone.next(/MIGRATE.* a$/, new Error('ERR no'))
    await expect(performStep(stepOf(), cluster.context(sentBefore(['a'], false)))).rejects.toMatchObject({
      lines: ['[ERR] 1 of 2 keys were not imported; the first: a: ERR no'],
    })
    expect(cluster.lone.allKeys).toEqual(['a'])
  })

  it('knows which keys stayed, and of which nobody has heard', async () => {
    const cluster = withSource(['a', 'b', 'c'])
    cluster.nodes[1]!.keysIn().set('a', 'another value')
    cluster.lone.next(/MIGRATE.* b$/, new Error('IOERR error or timeout reading to target instance'))
    await expect(performStep(stepOf(), cluster.context())).rejects.toMatchObject({
      lines: [expect.stringContaining('2 of 3 keys'), expect.stringContaining('--replace overwrites them')],
    })
    expect(await Array.fromAsync(readMovedKeys(path))).toEqual([
      { keys: ['c'], isSettled: true },
      { keys: ['b'], isSettled: false, isChecked: true },
    ])
  })

  it('is not begun anew in the place of one that has not ended', async () => {
    const cluster = withSource(TWO)
    sentBefore(['a'], false)
    await expect(performStep(stepOf(), cluster.context())).rejects.toMatchObject({ code: 'BAD_PLAN' })
    expect([cluster.lone.allKeys, cluster.touched, cluster.lone.openConnections]).toEqual([TWO, [], 0])
  })
})

describe('an import that is taken back', () => {
  it('does not speak of overwritten keys where there are none', async () => {
    const cluster = withSource(TWO)
    await undoStep(stepOf(), cluster.context())
    expect(cluster.texts).toEqual(['note: *** 0 keys are back at 127.0.0.1:7000'])
  })
})

describe('an import that cannot be taken back', () => {
  it.each([
    [
      'copies',
      { copy: true },
      'Clients may have changed the copies in the cluster, so they stay; 127.0.0.1:7000 is left as it is.',
    ],
    [
      'keys that nobody wrote down',
      { movedKeysPath: undefined },
      'There is no record of which keys this import has moved, so they stay in the cluster; 127.0.0.1:7000 is left as it is.',
    ],
  ])('says so: %s', async (_, own, text) => {
    const cluster = withSource(TWO)
    await performStep(stepOf(own), cluster.context())
    cluster.events.length = 0
    await undoStep(stepOf(own), cluster.context())
    expect(cluster.events).toEqual([{ kind: 'warning', text }])
    expect(found(cluster)).toEqual(valuesOf(TWO))
  })
})
