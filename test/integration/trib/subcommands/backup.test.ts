import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, it } from 'vitest'
import { readLibraryFile } from '../../../../src-main/trib/backup/library-file.ts'
import { readStoredLine } from '../../../../src-main/trib/backup/stored-key.ts'
import { Seeded } from '../../../tools/fuzz/seeded.ts'
import { drawPeopleKeys } from '../../../tools/support/people-data/people-keys.ts'
import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'
import { mixedCluster, temporaryFolder, trib } from '../../../unit/trib/command-line/paper-trib.ts'
import type { PaperCluster } from '../../../unit/trib/steps/paper/paper-cluster.ts'
import type { PaperNode } from '../../../unit/trib/steps/paper/paper-node.ts'
import { keySlot } from '../../../../src-main/shared/key-slot.ts'

let cluster: PaperCluster
let first: PaperNode
let second: PaperNode
let third: PaperNode
let folder: string
beforeEach(() => {
  cluster = mixedCluster()
  ;[first, second, third] = cluster.nodes as [PaperNode, PaperNode, PaperNode]
  folder = temporaryFolder()
})

const keyOf = (slot: number, number = 1): string => `{${tagOfSlot(slot)}}:${number}`
const backup = () => trib(cluster, `backup 127.0.0.1:7001 ${folder}`)
const fileOf = (node: PaperNode): string => `keys-127.0.0.1-${node.port}-${node.nodeId}.jsonl`
const valuesIn = (name: string): Map<string, string> =>
  new Map(
    readFileSync(join(folder, name), 'utf8')
      .split('\n')
      .flatMap((line) => (line === '' ? [] : [readStoredLine(line)!]))
      .map(({ key, dump }) => [key, dump]),
  )
const INCOMPLETE = (): string =>
  `*** The backup is incomplete. What was read so far is in ${folder}, in files named *.part, which restore reads only with --partial.`

describe('trib backup', () => {
  it("keeps each primary's keys and the layout", async () => {
    const keys = drawPeopleKeys(new Seeded(3), {
      slots: [0, 5, 9000],
      databases: 1,
      hasFieldExpiry: false,
      nowMs: 0,
      keyCount: 300,
    }).map(({ name }) => name.toString('latin1'))
    for (const key of keys)
      [first, second, third]
        .find(({ slots }) => slots.has(keySlot(key)))!
        .keysIn()
        .set(key, `value of ${key}`)
    const { exitCode, lines } = await backup()
    const said = [first, second, third].flatMap((node) => [
      `>>> Node ${node.name} -> Saving keys...`,
      `${node.allKeys.length} keys written to '${fileOf(node)}'`,
    ])
    expect([exitCode, lines.slice(-9)]).toEqual([
      0,
      [
        ...said,
        "Verified: 301 keys in 11 slots read back from the files, and compared with the servers' counts.",
        'Saving cluster configuration to: nodes.json',
        `[OK] Backup created into: ${folder}`,
      ],
    ])
    for (const node of [first, second, third]) expect(valuesIn(fileOf(node))).toEqual(node.keysIn())
    const nodes = JSON.parse(readFileSync(join(folder, 'nodes.json'), 'utf8')) as unknown[]
    expect(nodes.length).toBe(4)
    expect(nodes[0]).toEqual({
      name: first.nodeId,
      host: '127.0.0.1',
      port: 7001,
      replicate: null,
      slots: [[0, 3]],
      slots_count: 4,
      flags: 'master',
      current_epoch: 1,
    })
    expect(nodes[3]).toMatchObject({ replicate: first.nodeId, slots: [], slots_count: 0, flags: 'slave' })
  })

  it('finds a key that had moved on while it was read', async () => {
    first.keysIn().set(keyOf(5), 'stale')
    third.next(/^SCAN/, () => void second.keysIn().set(keyOf(5), 'value'))
    const { lines } = await backup()
    expect(lines).toContain("1 key that moved meanwhile written to 'keys-moved-meanwhile.jsonl'")
    expect(valuesIn('keys-moved-meanwhile.jsonl')).toEqual(new Map([[keyOf(5), 'value']]))
  })

  it("saves only the owner's value of a key that another node has too", async () => {
    first.keysIn().set(keyOf(5), 'stale')
    second.keysIn().set(keyOf(5), 'value')
    expect((await backup()).exitCode).toBe(0)
    expect(
      readdirSync(folder)
        .filter((name) => name.startsWith('keys-'))
        .flatMap((name) => [...valuesIn(name)]),
    ).toEqual([[keyOf(5), 'value']])
  })

  it.each([1, 11])('is none while %d keys are out of reach', async (count) => {
    for (let i = 1; i <= count; i++) first.keysIn().set(keyOf(5, i), 'value')
    const { exitCode, problems } = await backup()
    const named = Array.from({ length: Math.min(count, 10) }, (_, i) => `    ${keyOf(5, i + 1)} at 127.0.0.1:7001`)
    expect([exitCode, problems]).toEqual([
      1,
      [
        `[ERR] ${count} key(s) are at nodes that do not serve their slot, where nobody can read them:`,
        ...named,
        ...(count > 10 ? ['    and 1 more'] : []),
        '    Bring them to their owners first: slotscope trib fix',
        INCOMPLETE(),
      ],
    ])
    expect(readdirSync(folder).filter((name) => !name.endsWith('.part'))).toEqual([])
  })

  it('is none if its files have fewer keys than the servers count', async () => {
    for (const number of [1, 2]) first.keysIn().set(keyOf(0, number), 'value')
    first.next(/^DUMP/, () => [])
    const { exitCode, lines, problems } = await backup()
    expect([exitCode, problems[0], problems.at(-1)]).toEqual([
      1,
      '[ERR] Verification failed: 1 key unaccounted for, in slot 0.',
      INCOMPLETE(),
    ])
    expect(lines.join()).not.toContain('Backup created')
  })

  it('has the function libraries of all primaries, and names those that differ or are hidden', async () => {
    first.libraries!.set('a', 'one')
    second.libraries!.set('a', 'other').set('b', 'two')
    third.next(/^FUNCTION LIST/, new Error('NOPERM no'))
    expect((await backup()).lines).toEqual(
      expect.arrayContaining([
        `[WARNING] If ${third.name} has function libraries, they are left out. It replied to FUNCTION LIST: NOPERM no`,
        '[WARNING] The backup has different code for function library a, from different primaries. The first is restored.',
      ]),
    )
    expect(readLibraryFile(folder, 'functions.jsonl')).toEqual([
      ['a', 'one'],
      ['a', 'other'],
      ['b', 'two'],
    ])
  })

  it('is none if a primary with slots does not answer', async () => {
    third.isDown = true
    const { exitCode, lines, problems } = await backup()
    expect([exitCode, problems]).toEqual([
      1,
      [
        `[ERR] 1 master(s) with slots could not be reached; their keys are not in the backup: ${third.nodeId}`,
        INCOMPLETE(),
      ],
    ])
    expect(lines).toContain('[WARNING] The cluster needs repair: the backup holds what its reachable primaries hold.')
  })

  it('is none if slots change hands meanwhile', async () => {
    third.next(/^SCAN/, () => void (second.slots.delete(4) && first.slots.add(4)))
    expect((await backup()).problems).toEqual([
      '[ERR] Slots of node 127.0.0.1:7001 moved while keys were read, so some keys may be missing. Back up again when no slots are moving.',
      INCOMPLETE(),
    ])
  })

  it('has a file for each database', async () => {
    first.keysIn(3).set(keyOf(0), 'of database 3')
    const { lines } = await backup()
    expect(lines).toContain(`1 key written to 'db3-${fileOf(first)}'`)
    expect(valuesIn(`db3-${fileOf(first)}`)).toEqual(new Map([[keyOf(0), 'of database 3']]))
  })

  it('has the keys of a slot that is moving, from both of its nodes', async () => {
    first.migrating.set(0, second.nodeId)
    second.importing.set(0, first.nodeId)
    first.keysIn().set(keyOf(0, 1), 'not moved yet')
    second.keysIn().set(keyOf(0, 2), 'moved')
    expect((await backup()).exitCode).toBe(0)
    expect([valuesIn(fileOf(first)), valuesIn('keys-moved-meanwhile.jsonl')]).toEqual([
      new Map([[keyOf(0, 1), 'not moved yet']]),
      new Map([[keyOf(0, 2), 'moved']]),
    ])
  })

  it('needs no right to ask how many keys there are', async () => {
    first.keysIn().set(keyOf(0), 'value')
    first.next(/^INFO keyspace/, new Error('NOPERM no'))
    first.next(/^DBSIZE/, new Error('NOPERM no'))
    expect((await backup()).lines).toContain(`1 key written to '${fileOf(first)}'`)
  })

  it('gives up on a key whose expiry is never the same twice', async () => {
    first.keysIn().set(keyOf(0), 'value')
    let count = 0
    first.next(/^PTTL/, () => (count++ % 2 === 0 ? -1 : 5000), Infinity)
    expect((await backup()).problems[0]).toBe(
      `[ERR] Clients of node 127.0.0.1:7001 keep changing the expiry of ${keyOf(0)}, so it cannot be read.`,
    )
  })

  it('sets aside what a node that has left had in an earlier one', async () => {
    await backup()
    cluster = mixedCluster()
    const gone = fileOf(third)
    for (const slot of third.slots) cluster.nodes[1]!.slots.add(slot)
    cluster.nodes[2]!.slots.clear()
    cluster.nodes[2]!.primaryId = cluster.nodes[1]!.nodeId
    expect((await backup()).lines).toContain(
      `'${gone}' is from an earlier backup. It was renamed, so that restore ignores it`,
    )
  })
})
