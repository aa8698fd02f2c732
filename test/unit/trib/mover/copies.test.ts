import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { Bytes } from '../../../../src-main/shared/bytes.ts'
import { readStoredLine } from '../../../../src-main/trib/backup/stored-key.ts'
import { dropLeftCopies } from '../../../../src-main/trib/mover/copies.ts'
import type { CopiedSlots } from '../../../../src-main/trib/operation/journal-record.ts'
import type { StepContext } from '../../../../src-main/trib/operation/operation-context.ts'
import { inEnglish } from '../../../tools/support/in-english.ts'
import { DataCluster } from './data/data-cluster.ts'
import type { DataServer } from './data/data-server.ts'
import { contentOf, SLOTS, TAGS, writeEveryKind, writeTexts } from './data/people.ts'

const [TAG, OTHER_TAG] = TAGS
const [SLOT, OTHER_SLOT] = SLOTS

let cluster: DataCluster
let source: DataServer
let target: DataServer
let third: DataServer
let folder: string

beforeEach(() => {
  cluster = DataCluster.start(SLOTS)
  ;({ source, target, third } = cluster)
  folder = join(mkdtempSync(join(tmpdir(), 'slotscope-copies-')), 'aside')
  for (const slot of SLOTS) target.importing.set(slot, source.nodeId)
})
afterEach(() => rmSync(join(folder, '..'), { recursive: true, force: true }))

/** Clears away what a process left that was copying these slots to the target. */
async function clear(copied: Partial<CopiedSlots> = {}, more: Partial<StepContext> = {}) {
  const left = {
    nodeId: target.nodeId,
    ranges: SLOTS.map((slot) => [slot, slot] as const),
    ownerRun: 'first',
    unanswered: undefined,
    ...copied,
  }
  return dropLeftCopies(
    { sourceId: source.nodeId, targetId: target.nodeId },
    cluster.context({ copied: left, asideFolder: folder, ...more }),
  )
}

/** What is kept on disk. */
function keptAside(): Map<Bytes, Bytes> {
  const lines = readdirSync(folder).flatMap((name) => readFileSync(join(folder, name), 'utf8').trim().split('\n'))
  return new Map(lines.map((line) => readStoredLine(line)!).map(({ key, dump }) => [key, dump]))
}

const notes = (): string[] => inEnglish(cluster.events.flatMap((event) => (event.kind === 'note' ? [event.text] : [])))
const dumpOf = (server: DataServer, key: Bytes): Bytes =>
  contentOf(server)
    .get(key)![0]
    .replace(/^\$\d+\r\n/, '')
    .slice(0, -2)

describe('copies that a killed process left', () => {
  it('go, as their owner has the keys', async () => {
    for (const server of [source, target]) for (const tag of [TAG, OTHER_TAG]) writeEveryKind(server, tag, 7)
    const before = contentOf(source)
    await clear()
    expect(target.db.size).toBe(0)
    expect(contentOf(source)).toEqual(before)
    expect(source.migrating.size).toBe(0)
    expect(notes()).toEqual([])
    expect(cluster.touched).toEqual([{ slots: [], copies: undefined }])
    // The keys are compared once, and nothing is asked for the sake of MIGRATE.
    expect(
      source.heard.filter((command) =>
        /^(DEBUG|CONFIG (?!GET cluster-node-timeout)|INFO (?!memory|server))/.test(command),
      ),
    ).toHaveLength(1)
  })

  it('are saved if a client creates their key at the owner right after the comparison', async () => {
    const key = `{${TAG}}:moved`
    target.run('SET', key, 'before')
    source.when(/^EXISTS/, () => void source.run('SET', key, 'after'))
    const dump = dumpOf(target, key)
    await clear()
    expect(keptAside().get(key)).toBe(dump)
  })

  it('are no keys of slots that the target does not import', async () => {
    target.importing.delete(SLOT)
    for (const server of [source, target]) writeTexts(server, TAG, 3)
    await clear()
    expect(target.keysIn(SLOT)).toHaveLength(3)
    expect(target.importing.has(SLOT)).toBe(false)
  })

  it('are looked for only where the journal names some', async () => {
    for (const server of [source, target]) for (const tag of TAGS) writeTexts(server, tag, 2)
    await clear({ ranges: [[SLOT, SLOT]] })
    expect(SLOTS.map((slot) => target.keysIn(slot).length)).toEqual([0, 2, 2])
    await clear()
    expect(target.db.size).toBe(0)
    expect(target.heard.filter((command) => command.includes('GETKEYSINSLOT'))).toHaveLength(3)
    const asked = cluster.servers.map(({ heard }) => heard.length)
    await dropLeftCopies({ sourceId: source.nodeId, targetId: target.nodeId }, cluster.context())
    expect(cluster.servers.map(({ heard }) => heard.length)).toEqual(asked)
  })

  it('are kept on disk where clients have changed or deleted the keys since', async () => {
    const keys = writeTexts(target, TAG, 5)
    const [changed, deleted] = keys as [Bytes, Bytes]
    writeTexts(source, TAG, 5)
    source.run('SET', changed, 'changed')
    source.run('DEL', deleted)
    const expected = new Map([changed, deleted].map((key) => [key, dumpOf(target, key)]))
    await clear()
    expect(target.db.size).toBe(0)
    expect(source.db.size).toBe(4)
    expect(keptAside()).toEqual(expected)
    expect(notes()).toEqual([
      `127.0.0.1:7002 had copies of 2 key(s) that clients have changed or deleted since. They are kept on disk; to bring them back: slotscope trib restore HOST:PORT ${folder}`,
    ])
    expect(cluster.events).toContainEqual({
      kind: 'deletion',
      node: '127.0.0.1:7002',
      seenAt: folder,
      keys: [changed, deleted],
    })
  })

  it('are of no account if they end meanwhile', async () => {
    const [key] = writeTexts(target, TAG, 1) as [Bytes]
    target.when(/^PTTL/, () => void target.run('DEL', key))
    await clear()
    expect(notes()).toEqual([])
  })

  it('stay where they are if they differ and there is no place for them', async () => {
    const [key] = writeTexts(target, TAG, 2) as [Bytes]
    writeTexts(source, TAG, 2)
    source.run('SET', key, 'changed')
    await clear({}, { asideFolder: undefined })
    expect(target.keysIn(SLOT)).toEqual([key])
    expect(notes()).toEqual([])
  })

  it('go by the word of whoever the target imports each slot from', async () => {
    for (const { owners } of cluster.servers) owners.set(OTHER_SLOT, third.nodeId)
    target.importing.set(OTHER_SLOT, third.nodeId)
    writeTexts(target, TAG, 3)
    writeTexts(target, OTHER_TAG, 3)
    writeTexts(source, TAG, 3)
    writeTexts(third, OTHER_TAG, 3)
    await clear()
    expect(cluster.servers.map(({ db }) => db.size)).toEqual([3, 0, 3])
  })
})

describe('slots that their owner has opened', () => {
  beforeEach(() => source.migrating.set(SLOT, target.nodeId))

  it("have their keys at the target alone, with the owner's values; others are kept on disk", async () => {
    const keys = writeTexts(source, TAG, 5)
    writeTexts(target, TAG, 5)
    target.run('SET', keys[0]!, 'of the target')
    target.run('SET', `{${TAG}}:own`, 'written after the slot was opened')
    const [expected, aside] = [contentOf(source), new Map([[keys[0], dumpOf(target, keys[0]!)]])]
    await clear()
    expect(source.db.size).toBe(0)
    expect(target.run('GET', `{${TAG}}:own`)).toContain('written after')
    target.run('DEL', `{${TAG}}:own`)
    expect(contentOf(target)).toEqual(expected)
    expect(keptAside()).toEqual(aside)
    expect(source.heard.filter((command) => command.startsWith('DEBUG'))).toHaveLength(1)
  })

  it.each([
    ['other', [{ kind: 'warning', text: expect.stringContaining('1 key(s) were split') }]],
    ['the same', []],
  ])('are reported as split if a restarted owner has %s values', async (values, warnings) => {
    source.facts = 'redis_version:7.2.4\r\nrun_id:second\r\n'
    const [key] = writeTexts(source, TAG, 1) as [Bytes]
    writeTexts(target, TAG, 1)
    if (values === 'other') target.run('SET', key, 'of the target')
    const splits = await clear()
    const split = { keys: [key], holder: '127.0.0.1:7002', owner: '127.0.0.1:7001', folder }
    expect(splits).toEqual(values === 'other' ? [split] : [])
    expect(cluster.events.filter(({ kind }) => kind === 'warning')).toEqual(warnings)
    expect(notes().some((note) => note.endsWith(`trib restore 127.0.0.1:7001 ${folder}`))).toBe(values === 'other')
  })

  it('are not reported as split if no value could be saved', async () => {
    source.facts = 'redis_version:7.2.4\r\nrun_id:second\r\n'
    const [key] = writeTexts(source, TAG, 1) as [Bytes]
    target.run('SET', key, 'of the target')
    expect([await clear({}, { asideFolder: undefined }), cluster.events]).toEqual([[], []])
  })

  it('have different values at both where nothing can be kept on disk', async () => {
    const [key] = writeTexts(source, TAG, 1) as [Bytes]
    target.run('SET', key, 'of the target')
    await clear({}, { asideFolder: undefined })
    expect([source.run('GET', key), target.run('GET', key)]).toEqual([
      expect.not.stringContaining('of the target'),
      expect.stringContaining('of the target'),
    ])
  })
})

describe('keys that their owner lacks', () => {
  /** The target has copies of six keys, and the owner the last `left` of them. */
  function write(left: number): Bytes[] {
    const keys = writeTexts(target, TAG, 6)
    writeTexts(source, TAG, 6)
    for (const key of keys.slice(0, 6 - left)) source.run('DEL', key)
    return keys.slice(0, 6 - left)
  }

  const unanswered = [[SLOT, SLOT]] as const

  it.each([
    ['most have gone, and it was restarted while it handed them over', 0, 'second', { unanswered }],
    ['more than half have gone, and it was restarted', 2, 'second', { unanswered }],
    ['the journal says that it had opened the slot', 5, 'first', { opened: unanswered }],
    ['it does not tell in which run it is', 0, '', { unanswered, ownerRun: undefined }],
  ])('are the keys themselves, if %s: its clients are sent after them', async (_, left, run, copied) => {
    source.facts = `redis_version:7.2.4\r\n${run === '' ? '' : `run_id:${run}\r\n`}`
    const gone = write(left)
    await clear(copied)
    expect(target.keysIn(SLOT)).toEqual(gone)
    expect(source.migrating).toEqual(new Map([[SLOT, target.nodeId]]))
    expect(notes()).toEqual([])
  })

  it.each([
    ['it was not restarted', 0, 'first', { unanswered }],
    ['it has half of them still', 3, 'second', { unanswered }],
    ['it was not asked to hand them over', 0, 'second', {}],
    ['it was asked to hand over others', 0, 'second', { unanswered: [[OTHER_SLOT, OTHER_SLOT]] as const }],
  ])('were deleted by clients, if %s', async (_, left, run, copied) => {
    source.facts = `redis_version:7.2.4\r\nrun_id:${run}\r\n`
    const gone = write(left)
    await clear(copied)
    expect(target.db.size).toBe(0)
    expect([...keptAside().keys()]).toEqual(gone)
    expect(source.migrating.size).toBe(0)
  })

  it('are counted slot by slot', async () => {
    source.facts = 'redis_version:7.2.4\r\nrun_id:second\r\n'
    write(0)
    const [deleted, ...others] = writeTexts(target, OTHER_TAG, 5) as [Bytes]
    writeTexts(source, OTHER_TAG, 5)
    source.run('DEL', deleted)
    await clear({ unanswered: SLOTS.map((slot) => [slot, slot]) })
    expect(others).toHaveLength(4)
    expect([target.keysIn(SLOT).length, target.keysIn(OTHER_SLOT).length]).toEqual([6, 0])
    expect([...source.migrating.keys()]).toEqual([SLOT])
  })
})

describe('after a failover', () => {
  it("the owner's replica, which does not know what was handed over, sends its clients after the keys", async () => {
    cluster = DataCluster.start(SLOTS, { replicaOf: 'source' })
    ;({ source, target, third } = cluster)
    for (const { owners } of cluster.servers) for (const slot of SLOTS) owners.set(slot, third.nodeId)
    source.primaryId = third.nodeId
    third.facts = 'redis_version:7.2.4\r\nrun_id:of the replica\r\n'
    for (const slot of SLOTS) target.importing.set(slot, source.nodeId)
    const keys = writeTexts(target, TAG, 3)
    writeTexts(third, TAG, 3)
    third.run('DEL', keys[0]!)
    await clear()
    expect(target.keysIn(SLOT)).toEqual([keys[0]])
    expect(third.migrating).toEqual(new Map([[SLOT, target.nodeId]]))
  })

  it('copies are found at the replica that took the place of the node which was given them', async () => {
    target.primaryId = third.nodeId
    target.importing.clear()
    third.owners.set(OTHER_SLOT, third.nodeId)
    const own = writeTexts(third, OTHER_TAG, 2)
    writeTexts(third, TAG, 3)
    writeTexts(source, TAG, 3)
    await clear()
    expect([...third.db.slots.entries()].map(({ key }) => key).sort()).toEqual(own.sort())
    // It had no key of the last slot, which needs no opening.
    expect([...third.importing]).toEqual([[SLOT, source.nodeId]])
  })

  it('a target that is a replica of the owner now has no copies of its own', async () => {
    target.primaryId = source.nodeId
    const keys = writeTexts(source, TAG, 3)
    source.owners.set(OTHER_SLOT, third.nodeId)
    writeTexts(source, OTHER_TAG, 3)
    await clear()
    expect(source.keysIn(SLOT)).toEqual(keys)
    expect(source.importing.size).toBe(0)
    expect(cluster.touched).toEqual([{ slots: [], copies: undefined }])
  })
})

it('a replica that took over and imports a slot already is not told to again', async () => {
  target.primaryId = third.nodeId
  third.importing.set(SLOT, source.nodeId)
  for (const server of [source, third]) writeTexts(server, TAG, 3)
  await clear()
  expect([third.db.size, third.heard.filter((command) => command.includes(`SETSLOT ${SLOT} `))]).toEqual([0, []])
  expect([...third.importing.keys()]).toEqual([SLOT])
})
