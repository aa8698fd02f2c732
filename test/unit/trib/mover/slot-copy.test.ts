import { randomBytes } from 'node:crypto'
import { beforeEach, describe, expect, it } from 'vitest'
import type { Bytes } from '../../../../src-main/shared/bytes.ts'
import type { TribEvent } from '../../../../src-main/trib/event.ts'
import { type CopyOutcome, SlotCopy } from '../../../../src-main/trib/mover/slot-copy.ts'
import { SlotTextReader } from '../../../../src-main/trib/mover/slot-texts.ts'
import { PHRASES } from '../../../tools/support/people-data/people-values.ts'
import { DataCluster } from './data/data-cluster.ts'
import type { DataServer } from './data/data-server.ts'
import { contentOf, keyOf, SLOTS, TAGS, writeEveryKind, writeTexts } from './data/people.ts'
import { failed } from './data/replies.ts'

const [TAG] = TAGS
const [SLOT] = SLOTS

let cluster: DataCluster
let source: DataServer
let target: DataServer
let unanswered: number[]

beforeEach(() => {
  cluster = DataCluster.start(SLOTS)
  ;({ source, target } = cluster)
  target.importing.set(SLOT, source.nodeId)
  unanswered = []
})

/** Copies the slot and hands it over. */
async function copy(clockDifferenceMs = 0): Promise<CopyOutcome> {
  const ends = await cluster.ends()
  const onEvent = (event: TribEvent): unknown => cluster.events.push(event)
  return new SlotCopy(
    {
      ...ends,
      clockDifferenceMs,
      onEvent,
      guard: { confirm: async () => undefined, received: () => undefined },
      onUnanswered: (slot) => unanswered.push(slot),
    },
    SLOT,
  ).run(source.keysIn(SLOT).length, new SlotTextReader(ends.source))
}

/** Lists and strings in turns. */
function writeMixed(): Bytes[] {
  const keys = PHRASES.slice(0, 8).map((phrase) => keyOf(TAG, phrase))
  keys.forEach((key, i) => source.run(i % 2 === 0 ? 'RPUSH' : 'SET', key, `value ${i}`))
  return keys
}
/** Some end, each at its own time. */
function writeEnding(): Bytes[] {
  const keys = writeMixed()
  keys.forEach((key, i) => i > 3 && source.run('PEXPIREAT', key, String(source.clock.nowMs() + 60_000 + i)))
  return keys
}
const KINDS = [
  ['strings', () => writeTexts(source, TAG)],
  ['values of several types', writeMixed],
  ['keys of which some end', writeEnding],
] as const

describe('a slot that is not copied', () => {
  it.each(['SET', 'RPUSH'])('has more bytes than a sample has shown (%s)', async (command) => {
    for (let i = 0; i < 5; i++) source.run(command, keyOf(TAG, String(i)), randomBytes(1_000_000).toString('latin1'))
    expect([await copy(), source.db.size, target.db.size]).toEqual([{ isOpen: false, why: 'large' }, 5, 0])
  })
})

describe('a slot that is copied', () => {
  it('brings strings that stay, and says which keys have gone from the source', async () => {
    const keys = writeTexts(source, TAG)
    const before = contentOf(source)
    expect(await copy()).toEqual({ isOpen: true, movedCount: keys.length })
    expect(contentOf(target)).toEqual(before)
    expect(source.db.size).toBe(0)
    expect(source.migrating).toEqual(new Map([[SLOT, target.nodeId]]))
    expect(cluster.events).toEqual([
      { kind: 'deletion', node: '127.0.0.1:7001', seenAt: '127.0.0.1:7002', commandCount: 1, keys },
    ])
    // However many there are, their source is asked five times.
    expect(source.heard.map((command) => command.split(' ')[0])).toEqual(['CLUSTER', 'TIME', 'MGET', 'INFO', 'EVAL'])
  })

  it.each([0, 5000, -5000])(
    'brings values of every type, each with its end, to a clock that is %i ms ahead',
    async (difference) => {
      writeEveryKind(source, TAG, 1)
      target.clock.set(source.clock.nowMs() + difference)
      const before = contentOf(source)
      expect(await copy(difference)).toEqual({ isOpen: true, movedCount: before.size })
      const expected = [...before].map(
        ([key, [dump, endsAtMs]]) => [key, [dump, endsAtMs === undefined ? undefined : endsAtMs + difference]] as const,
      )
      expect(contentOf(target)).toEqual(new Map(expected))
      expect(source.db.size).toBe(0)
      expect(target.heard.filter((command) => !command.startsWith('RESTORE'))).toEqual([
        `CLUSTER COUNTKEYSINSLOT ${SLOT}`,
      ])
      expect(cluster.events).toEqual([
        {
          kind: 'deletion',
          node: '127.0.0.1:7001',
          seenAt: '127.0.0.1:7002',
          commandCount: 1,
          keys: [...before.keys()],
        },
      ])
    },
  )

  it('is opened although its last key has gone since it was counted', async () => {
    writeTexts(source, TAGS[1])
    expect(await copy()).toEqual({ isOpen: true, movedCount: 0 })
    expect(source.migrating.has(SLOT)).toBe(true)
  })

  it.each([
    ['value', /^DUMP/],
    ['end', /^PEXPIRETIME/],
  ])('leaves out a key that has gone before its %s is read', async (_, words) => {
    const keys = writeMixed()
    source.run('PEXPIREAT', keys[3]!, String(source.clock.nowMs() + 60_000))
    source.when(words, () => void source.run('DEL', keys[0]!))
    expect(await copy()).toEqual({ isOpen: true, movedCount: keys.length - 1 })
    expect(target.keysIn(SLOT)).toEqual(keys.slice(1))
  })
})

describe.each(KINDS)('clients that write while a slot is copied: %s', (_, write) => {
  it('find what they have changed, deleted and created at the source, and all else at the target', async () => {
    const keys = write()
    const before = contentOf(source)
    const [changed, deleted, untouched] = [keys[1]!, keys[2]!, keys.filter((__, i) => i !== 1 && i !== 2)]
    source.when(/^EVAL/, () => {
      source.run('SET', changed, 'changed')
      source.run('DEL', deleted)
      source.run('SET', `{${TAG}}:new`, 'new')
    })
    expect(await copy()).toEqual({ isOpen: true, movedCount: untouched.length })
    expect(contentOf(target)).toEqual(new Map([...before].filter(([key]) => untouched.includes(key))))
    expect(source.keysIn(SLOT).sort()).toEqual([changed, `{${TAG}}:new`].sort())
    expect(source.run('GET', changed)).toContain('changed')
    expect(
      cluster.events.flatMap((event) =>
        event.kind === 'deletion' && event.node === '127.0.0.1:7001' ? [[...event.keys].sort()] : [],
      ),
    ).toEqual([[...untouched].sort()])
  })

  it.each([
    ['may change a key in each of four attempts: it goes without these', 4, true],
    ['keep it at its node if they do so once more', 5, false],
  ])('%s', async (__, times, isOpen) => {
    const keys = write()
    let turn = 0
    source.when(/^EVAL/, () => void source.run('SET', keys[turn++]!, 'changed'), times)
    const outcome = await copy()
    expect(outcome).toEqual(isOpen ? { isOpen, movedCount: keys.length - times } : { isOpen, why: 'changing' })
    expect(source.migrating.has(SLOT)).toBe(isOpen)
    expect(target.db.size).toBe(isOpen ? keys.length - times : 0)
    expect(source.db.size + target.db.size).toBe(keys.length)
  })

  it('are heard when they give a key an end', async () => {
    const keys = write()
    const hadEnds = source.db.slots.expiries.count > 0
    source.when(/^EVAL/, () => void source.run('PEXPIREAT', keys[0]!, String(source.clock.nowMs() + 90_000)))
    // Where no key had one, none was asked for its end.
    expect(await copy()).toEqual(
      hadEnds ? { isOpen: true, movedCount: keys.length - 1 } : { isOpen: false, why: 'changing' },
    )
    expect(source.keysIn(SLOT)).toEqual(hadEnds ? [keys[0]] : keys)
    expect(target.db.size).toBe(hadEnds ? keys.length - 1 : 0)
    expect(cluster.events[0]).toEqual({
      kind: 'deletion',
      node: '127.0.0.1:7002',
      seenAt: '127.0.0.1:7001',
      keys: hadEnds ? [keys[0]] : expect.arrayContaining(keys),
    })
  })
})

describe.each(KINDS)('a target that does not take all: %s', (_, write) => {
  it.each([
    [
      "OOM command not allowed when used memory > 'maxmemory'.",
      { isOpen: false, why: 'not-taken', refusal: "OOM command not allowed when used memory > 'maxmemory'." },
    ],
    ['BUSYKEY Target key name already exists.', { isOpen: false, why: 'changing' }],
  ] as const)('costs no key: %s', async (refusal, outcome) => {
    const keys = write()
    const before = contentOf(source)
    const isBusy = refusal.startsWith('BUSYKEY')
    target.when(/^RESTORE/, ([, key]) => {
      if (isBusy) target.run('SET', key!, 'of another')
      return failed(refusal)
    })
    expect(await copy()).toEqual(outcome)
    expect(contentOf(source)).toEqual(before)
    expect(target.keysIn(SLOT)).toEqual(isBusy ? keys.slice(0, 1) : [])
    expect(source.migrating.size).toBe(0)
    expect(target.heard.filter((command) => command.startsWith('EXISTS'))).toEqual([])
  })

  it('or has thrown one out again before the source deletes any: that one stays at the source', async () => {
    const keys = write()
    target.when(/COUNTKEYSINSLOT/, () => void target.run('DEL', keys[1]!))
    expect(await copy()).toEqual({ isOpen: true, movedCount: keys.length - 1 })
    expect(source.keysIn(SLOT)).toEqual([keys[1]])
    expect(target.keysIn(SLOT)).toEqual(keys.filter((key) => key !== keys[1]))
  })
})

describe('a source that refuses', () => {
  it.each(['MGET', 'DUMP', 'PEXPIRETIME'])('%s has its slot moved in another way', async (command) => {
    const keys = writeMixed()
    source.run('PEXPIREAT', keys[0]!, String(source.clock.nowMs() + 60_000))
    source.when(
      new RegExp(`^${command} `),
      () => failed('NOPERM this user has no permissions to access one of the keys'),
      command === 'MGET' ? 2 : 1,
    )
    expect(await copy()).toEqual({ isOpen: false, why: 'refused' })
    expect(source.db.size).toBe(keys.length)
    expect(target.heard).toEqual([])
  })

  it('PEXPIRETIME, as before Redis 7.0, needs it only where keys end', async () => {
    const keys = writeMixed()
    source.when(/^PEXPIRETIME/, () => failed("ERR unknown command 'PEXPIRETIME'"), 99)
    expect(await copy()).toEqual({ isOpen: true, movedCount: keys.length })
  })

  it.each(KINDS)('to open slots in scripts keeps its keys, and the target has no copies: %s', async (_, write) => {
    const keys = write()
    source.when(
      /^EVAL/,
      () => {
        // A client deletes a key that has been copied.
        source.run('DEL', keys[0]!)
        return failed("NOPERM User op has no permissions to run the 'eval' command")
      },
      9,
    )
    expect(await copy()).toEqual({ isOpen: false, why: 'refused' })
    expect(source.keysIn(SLOT)).toEqual(keys.slice(1))
    expect(target.db.size).toBe(0)
  })
})

describe.each(KINDS)('a source that fails in the middle of handing over: %s', (_, write) => {
  it.each([
    [1, true],
    [2, true],
    [1, false],
    [2, false],
  ])(
    'costs no key: what it has deleted in attempt %i stays at the target, whether the slot was opened (%s) or not',
    async (attempt, isOpen) => {
      const keys = write()
      if (attempt === 2) source.when(/^EVAL/, () => void source.run('SET', keys[4]!, 'changed'))
      source.when(/^EVAL/, () => {
        source.run('DEL', keys[0]!)
        if (isOpen) source.migrating.set(SLOT, target.nodeId)
        return failed(isOpen ? 'ERR Error running script' : 'KEYSDELETED ERR no')
      })
      expect(await copy()).toEqual({ isOpen: false, why: 'refused' })
      expect(source.keysIn(SLOT).sort()).toEqual(keys.slice(1).sort())
      expect(target.keysIn(SLOT)).toEqual([keys[0]])
      expect(unanswered).toEqual([])
    },
  )

  it('or is lost then: it says which slot may have gone', async () => {
    write()
    source.when(/^EVAL/, () => 'lost')
    await expect(copy()).rejects.toMatchObject({ reason: 'lost' })
    expect(unanswered).toEqual([SLOT])
    expect(target.db.size).toBe(source.db.size)
  })
})

it.each(KINDS)(
  'a slot in which nothing changes is handed over by one script, with a key that came after the count: %s',
  async (_, write) => {
    const keys = write()
    source.when(/GETKEYSINSLOT/, () => void source.run('SET', `{${TAG}}:new`, 'new'))
    expect(await copy()).toEqual({ isOpen: true, movedCount: keys.length + 1 })
    expect(source.heard.filter((command) => command.startsWith('EVAL'))).toHaveLength(1)
  },
)

it('a key that has gone before its value is read is left out, also where no key ends', async () => {
  const keys = writeMixed()
  source.when(/^DUMP/, () => void source.run('DEL', keys[0]!))
  await copy()
  expect(target.keysIn(SLOT)).toEqual(keys.slice(1))
})

it('a slot without keys has no values to ask for', async () => {
  await copy()
  expect(source.heard.filter((command) => command.startsWith('MGET'))).toEqual([])
})
