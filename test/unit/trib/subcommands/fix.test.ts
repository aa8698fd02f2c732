import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, it } from 'vitest'
import { keyFileName } from '../../../../src-main/trib/backup/backup-folder.ts'
import { readStoredLine } from '../../../../src-main/trib/backup/stored-key.ts'
import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'
import { useStillTime } from '../../../tools/support/still-time.ts'
import { healthyCluster, trib, type TribRun } from '../command-line/paper-trib.ts'
import type { PaperCluster } from '../steps/paper/paper-cluster.ts'
import type { PaperNode } from '../steps/paper/paper-node.ts'

const SEED = '127.0.0.1:7001'
const COVER = ['random node', 'those nodes'].map(
  (how) => `Fix these slots by covering with ${how.startsWith('r') ? 'a ' : ''}${how}? (type 'yes' to accept): `,
)
const GATHER = "Fix these slots by moving keys into a single node? (type 'yes' to accept): "

let cluster: PaperCluster
let first: PaperNode
let second: PaperNode
beforeEach(() => {
  useStillTime()
  cluster = healthyCluster([0, 8192])
  ;[first, second] = cluster.nodes as [PaperNode, PaperNode]
})

const keyOf = (slot: number, number = 1): string => `{${tagOfSlot(slot)}}:${number}`
const put = (node: PaperNode, ...keys: readonly string[]): void =>
  keys.forEach((key) => node.keysIn().set(key, `value of ${key}`))
const fix = (answers: readonly string[] = [], options = ''): Promise<TribRun> =>
  trib(cluster, `fix ${options} ${SEED}`.replace('  ', ' '), answers)

/** Slot 5 has no keys, slot 6 has some at one node, slot 7 at both. */
function uncover(): void {
  for (const slot of [5, 6, 7]) first.slots.delete(slot)
  put(first, keyOf(7, 1), keyOf(7, 2))
  put(second, keyOf(6), keyOf(7, 3))
}

describe('slots that nobody serves', () => {
  it('go to the nodes that have their keys, once the user agrees to each kind', async () => {
    uncover()
    const { exitCode, lines, questions } = await fix(['yes', 'yes', 'yes'])
    expect([exitCode, questions]).toEqual([0, [...COVER, GATHER]])
    expect([first.slots.size, second.slots.has(6), first.slots.has(7)]).toEqual([8191, true, true])
    expect([first.allKeys, second.allKeys]).toEqual([[keyOf(7, 1), keyOf(7, 2), keyOf(7, 3)], [keyOf(6)]])
    expect(lines.slice(lines.indexOf('[ERR] Not all 16384 slots are covered by nodes.') + 1).slice(0, 7)).toEqual([
      '>>> Fixing slots coverage...',
      'The following uncovered slots have no keys across the cluster:',
      '5',
      '>>> Covering slot 5 with 127.0.0.1:7001',
      '    Why: Nobody serves 1 slot(s), and nobody has keys of them. 127.0.0.1:7001 takes them.',
      '    Command: CLUSTER ADDSLOTS 5 and BUMPEPOCH at 127.0.0.1:7001',
      '    Risk: If a lost node held keys of them, they are not in the cluster any more.',
    ])
    expect(lines).toContain('>>> Setting 7 as STABLE in 127.0.0.1:7002')
  })

  it('stay as they are without a yes, and are named at the end', async () => {
    uncover()
    const { exitCode, questions } = await fix(['no', 'yes', 'n'])
    expect([
      exitCode,
      questions.length,
      [5, 6, 7].filter((slot) => first.slots.has(slot) || second.slots.has(slot)),
    ]).toEqual([1, 3, [6]])
  })

  it('are only spoken of in a dry run', async () => {
    uncover()
    const { exitCode, lines, questions } = await fix([], '--dry-run')
    expect([exitCode, questions, first.heard, second.heard]).toEqual([0, [], [], []])
    expect(lines).toContain('Dry run: nothing was changed. 1 step(s) would be done: set-owner')
    expect(lines).not.toContain('>>> Still wrong after the repair:')
  })
})

describe('a slot that is open', () => {
  it('goes on to where it was going, after all others have an owner', async () => {
    first.migrating.set(0, second.nodeId)
    second.importing.set(0, first.nodeId)
    first.slots.delete(5)
    put(first, keyOf(0, 1))
    put(second, keyOf(0, 2))
    const { exitCode, lines } = await fix([], '--yes')
    expect([
      exitCode,
      [...second.keysIn().keys()].sort(),
      second.slots.has(0),
      first.migrating.size,
      second.importing.size,
    ]).toEqual([0, [keyOf(0, 1), keyOf(0, 2)].sort(), true, 0, 0])
    const [covering, fixing] = ['>>> Covering slot 5 with 127.0.0.1:7001', '>>> Fixing open slot 0'].map((line) =>
      lines.indexOf(line),
    ) as [number, number]
    expect([covering > 0, fixing > covering]).toEqual([true, true])
    expect(lines).toContain(
      '    Command: CLUSTER SETSLOT IMPORTING at 127.0.0.1:7002, MIGRATING at 127.0.0.1:7001, MIGRATE, SETSLOT NODE everywhere: 0',
    )
  })

  it('goes back if its target takes no more keys', async () => {
    first.migrating.set(0, second.nodeId)
    second.importing.set(0, first.nodeId)
    put(first, keyOf(0, 1))
    second.isFull = true
    const { lines } = await fix([], '--yes')
    expect(lines).toContain('>>> Taking back what was moved, for the rest cannot follow')
    expect([first.allKeys, first.slots.has(0), first.migrating.size, second.importing.size]).toEqual([
      [keyOf(0, 1)],
      true,
      0,
      0,
    ])
  })
})

describe('a slot that goes to several nodes at once', () => {
  it('stays where most of its keys are, and gets the others back', async () => {
    cluster = healthyCluster([0, 4, 8194])
    const [source, target, other] = cluster.nodes as [PaperNode, PaperNode, PaperNode]
    source.migrating.set(0, target.nodeId)
    put(source, keyOf(0, 1), keyOf(0, 2))
    for (const [i, node] of [target, other].entries()) {
      node.importing.set(0, source.nodeId)
      put(node, keyOf(0, 3 + i))
    }
    const { exitCode, lines } = await fix()
    expect([exitCode, cluster.nodes.map(({ allKeys }) => allKeys.length)]).toEqual([0, [4, 0, 0]])
    expect(lines).toContain('>>> Fixing open slot 0')
  })
})

describe('a slot that two nodes take for their own', () => {
  it('stays with the one that has most of its keys, which gets the others', async () => {
    second.slots.add(8)
    put(first, keyOf(8, 1))
    put(second, keyOf(8, 2), keyOf(8, 3))
    const { exitCode, lines } = await fix()
    expect([exitCode, first.slots.has(8), second.allKeys.length, first.allKeys]).toEqual([0, false, 3, []])
    expect(lines).toContain('>>> Setting slot 8 owner: 127.0.0.1:7002')
  })
})

describe('a key where no client finds it', () => {
  beforeEach(() => {
    first.keysIn().set(keyOf(9), 'of the owner')
    second.keysIn().set(keyOf(9), 'of the stray')
    for (const node of cluster.nodes) {
      node.next(/^STRLEN/, 12, Infinity)
      node.next(/^GETRANGE/, () => node.keysIn().get(keyOf(9)), Infinity)
    }
  })

  it.each([
    ['owner', 'of the owner'],
    [' stray ', 'of the stray'],
  ])('is settled by the user, who sees both values: %s', async (answer, value) => {
    const { exitCode, lines, questions } = await fix([answer])
    expect([exitCode, questions]).toEqual([
      0,
      ["Which one is to stay? (type 'owner' or 'stray'; anything else leaves both): "],
    ])
    expect([first.keysIn().get(keyOf(9)), second.allKeys]).toEqual([value, []])
    const at = lines.indexOf(`*** Key ${keyOf(9)} is at two nodes with different values:`)
    expect(lines.slice(at + 1, at + 3)).toEqual([
      '    owner: 127.0.0.1:7001, which clients see: string, 12 bytes, lives for ever: of the owner',
      '    stray: 127.0.0.1:7002, which no client sees: string, 12 bytes, lives for ever: of the stray',
    ])
    const aside = lines.find((line) => line.startsWith('*** The other value is kept in '))!.slice(31)
    const kept = readStoredLine(readFileSync(join(aside, keyFileName('aside', 0)), 'utf8').trimEnd())
    expect(kept).toEqual({
      key: keyOf(9),
      dump: value === 'of the owner' ? 'of the stray' : 'of the owner',
      ttlMs: 0,
      endsAtMs: undefined,
    })
  })

  it.each([
    [['both'], ''],
    [[], '--yes'],
  ])('stays at both where nobody decides: %j', async (answers, options) => {
    expect((await fix(answers, options)).exitCode).toBe(1)
    expect([first.keysIn().get(keyOf(9)), second.keysIn().get(keyOf(9))]).toEqual(['of the owner', 'of the stray'])
  })
})

describe('a key with two values in a slot that is moving', () => {
  it('is settled by the user, and the slot goes on', async () => {
    first.migrating.set(0, second.nodeId)
    second.importing.set(0, first.nodeId)
    first.keysIn().set(keyOf(0), 'of the source')
    second.keysIn().set(keyOf(0), 'of the target')
    for (const node of cluster.nodes) {
      node.next(/^STRLEN/, 13, Infinity)
      node.next(/^GETRANGE/, () => node.keysIn().get(keyOf(0)), Infinity)
    }
    const { exitCode, lines } = await fix(['owner'])
    expect(lines).toContain(
      '    owner: 127.0.0.1:7001, which clients see: string, 13 bytes, lives for ever: of the source',
    )
    expect([exitCode, [...second.keysIn()], first.allKeys, second.slots.has(0)]).toEqual([
      0,
      [[keyOf(0), 'of the source']],
      [],
      true,
    ])
  })
})

describe('a cluster in which something breaks meanwhile', () => {
  it('is not said to be repaired', async () => {
    first.next(/^CLUSTER COUNTKEYSINSLOT 16383$/, () => void first.slots.delete(0))
    const { exitCode, lines } = await fix()
    expect([exitCode, lines.slice(lines.indexOf('>>> Still wrong after the repair:') + 1)]).toEqual([
      1,
      ['[ERR] Not all 16384 slots are covered by nodes.', '   Without an owner: 0 (1 slot)'],
    ])
  })
})

describe('a healthy cluster', () => {
  it('is left alone', async () => {
    const { exitCode, lines } = await fix([], '--search-multiple-owners')
    expect([exitCode, first.heard, second.heard, lines.slice(-4)]).toEqual([
      0,
      [],
      [],
      [
        '>>> Check slots coverage...',
        '[OK] All 16384 slots covered.',
        '>>> Check for multiple slot owners...',
        '[OK] No multiple owners found.',
      ],
    ])
  })
})

describe('a node that does not know who serves a slot', () => {
  it('is told', async () => {
    second.beliefs.set(10, '')
    const { exitCode, lines } = await fix()
    expect([exitCode, second.beliefs.get(10)]).toEqual([0, first.nodeId])
    expect(lines).toContain('>>> Telling 127.0.0.1:7002 that 127.0.0.1:7001 serves 1 slot(s)')
    expect(lines).toContain(`    Command: CLUSTER SETSLOT 10 NODE ${first.nodeId} at 127.0.0.1:7002`)
  })
})
