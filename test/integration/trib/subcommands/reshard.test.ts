import { beforeEach, describe, expect, it } from 'vitest'
import { keySlot } from '../../../../src-main/shared/key-slot.ts'
import { reshard } from '../../../../src-main/trib/api.ts'
import { Seeded } from '../../../tools/fuzz/seeded.ts'
import { drawPeopleKeys } from '../../../tools/support/people-data/people-keys.ts'
import { useStillTime } from '../../../tools/support/still-time.ts'
import { mixedCluster, plannedBy, temporaryFolder, trib } from '../../../unit/trib/command-line/paper-trib.ts'
import type { PaperCluster } from '../../../unit/trib/steps/paper/paper-cluster.ts'
import type { PaperNode } from '../../../unit/trib/steps/paper/paper-node.ts'

const SEED = '127.0.0.1:7001'
const PROCEED = 'Do you want to proceed with the proposed reshard plan (yes/no)? '
const HOW_MANY = 'How many slots do you want to move (from 1 to 16384)? '
const TO_WHOM = 'What is the receiving node ID? '

let cluster: PaperCluster
let first: PaperNode
let second: PaperNode
let third: PaperNode
beforeEach(() => {
  useStillTime()
  cluster = mixedCluster()
  ;[first, second, third] = cluster.nodes as [PaperNode, PaperNode, PaperNode]
})

/** How many slots the first three have, which is all of them. */
const slotCounts = (): number[] => [first, second, third].map(({ slots }) => slots.size)
const BEFORE = [4, 8190, 8190]

describe('trib reshard', () => {
  it('shows the plan, asks, and moves slots with their keys', async () => {
    const keys = drawPeopleKeys(new Seeded(2), {
      slots: [0, 1, 2],
      databases: 1,
      hasFieldExpiry: false,
      nowMs: 0,
      keyCount: 200,
    })
      .map(({ name }) => name.toString('latin1'))
      .filter((name) => keySlot(name) < 4)
    for (const key of keys) first.keysIn().set(key, `value of ${key}`)
    const { exitCode, lines, questions } = await trib(
      cluster,
      `reshard --from ${first.nodeId},127.0.0.1:7001, --to 127.0.0.1:7002 --slots 3 ${SEED}`,
      ['yes'],
    )
    expect([exitCode, questions, slotCounts()]).toEqual([0, [PROCEED], [1, 8193, 8190]])
    expect(second.keysIn()).toEqual(
      new Map(keys.filter((key) => keySlot(key) < 3).map((key) => [key, `value of ${key}`])),
    )
    expect(first.allKeys).toEqual(keys.filter((key) => keySlot(key) === 3))
    const at = lines.indexOf('Ready to move 3 slots.')
    expect(lines.slice(at - 1, at + 11)).toEqual([
      '',
      'Ready to move 3 slots.',
      '  Source nodes:',
      `    M: ${first.nodeId} 127.0.0.1:7001`,
      '       slots:0-3 (4 slots) master',
      '       1 additional replica(s)',
      '  Destination node:',
      `    M: ${second.nodeId} 127.0.0.1:7002`,
      '       slots:4-8193 (8190 slots) master',
      '  Resharding plan:',
      `    Moving slot 0 from ${first.nodeId}`,
      `    Moving slot 1 from ${first.nodeId}`,
    ])
  })

  it('moves the slots that were named, whoever serves them', async () => {
    const { exitCode, lines } = await trib(cluster, `reshard --ranges 1-5,8192–8195 --to 127.0.0.1:7002 ${SEED}`, [
      'yes',
    ])
    expect([exitCode, slotCounts(), second.slots.has(1), first.slots.has(0)]).toEqual([0, [1, 8195, 8188], true, true])
    expect(lines).toContain('Ready to move 5 slots.')
    expect((await trib(cluster, `reshard --ranges 1-5 --to 127.0.0.1:7002 ${SEED}`, [])).exitCode).toBe(0)
  })

  it('asks for what was not said, until it is answered', async () => {
    const { exitCode, lines, questions } = await trib(cluster, `reshard ${SEED}`, [
      '0',
      'x',
      '16385',
      ' 2 ',
      ' ',
      second.nodeId,
      second.nodeId,
      first.nodeId,
      'done',
      'yes',
    ])
    expect(questions).toEqual([
      HOW_MANY,
      HOW_MANY,
      HOW_MANY,
      HOW_MANY,
      TO_WHOM,
      TO_WHOM,
      'Source node #1: ',
      'Source node #1: ',
      'Source node #2: ',
      PROCEED,
    ])
    expect([exitCode, slotCounts()]).toEqual([0, [2, 8192, 8190]])
    const at = lines.indexOf('Please enter all the source node IDs.')
    expect(lines.slice(at + 1, at + 4)).toEqual([
      "  Type 'all' to use all the nodes as source nodes for the hash slots.",
      "  Type 'done' once you entered all the source nodes IDs.",
      '*** It is not possible to use the target node as source node.',
    ])
  })

  it.each([
    ['--from all', []],
    ['', ['all']],
  ])('takes from all other primaries: %s', async (option, answers) => {
    const { questions } = await trib(
      cluster,
      `reshard ${option} --to 127.0.0.1:7001 --slots 4 ${SEED}`.replace('  ', ' '),
      [...answers, 'yes'],
    )
    expect([slotCounts(), questions.length]).toEqual([[8, 8188, 8188], answers.length + 1])
  })

  it.each([
    ['--from all --to 127.0.0.1:7002 --slots 1', ['no'], '*** Aborting...'],
    ['--from all --to 127.0.0.1:7002 --slots 1', [], '*** Aborting...'],
    ['--from all --to 127.0.0.1:7002', [], '*** No answer given, operation aborted.'],
    ['--to 127.0.0.1:7002 --slots 1', ['done'], '*** No source nodes given, operation aborted.'],
    ['--from , --to 127.0.0.1:7002 --slots 1', [], '*** No source nodes given, operation aborted.'],
    [
      '--from 127.0.0.1:7002 --to 127.0.0.1:7002 --slots 1',
      [],
      '*** It is not possible to use the target node as source node.',
    ],
    [
      '--from all --to 127.0.0.1:7004 --slots 1',
      [],
      '*** The specified node (127.0.0.1:7004) is not known or not a master, please retry.',
    ],
    [
      '--from bbbb --to 127.0.0.1:7002 --slots 1',
      [],
      '*** The specified node (bbbb) is not known or not a master, please retry.',
    ],
  ])('moves nothing with %s and answers %j', async (options, answers, problem) => {
    expect(await trib(cluster, `reshard ${options} ${SEED}`, answers)).toMatchObject({
      exitCode: 1,
      problems: [problem],
    })
    expect([slotCounts(), first.heard]).toEqual([BEFORE, []])
  })

  it('refuses a cluster that needs repair', async () => {
    second.slots.delete(6000)
    expect((await trib(cluster, `reshard --yes --from all --to 127.0.0.1:7001 --slots 1 ${SEED}`)).problems).toEqual([
      '*** Please fix your cluster problems before resharding',
    ])
  })

  it('does not mind a failed node without slots', async () => {
    cluster.nodes[3]!.isDown = true
    expect((await trib(cluster, `reshard --yes --from all --to 127.0.0.1:7001 --slots 1 ${SEED}`)).problems).toEqual([])
    expect(slotCounts()[0]).toBe(5)
  })

  it.each([0, 1.5, 16385])('refuses to move %d slots', async (slotCount) => {
    const request = {
      ...cluster.context().access,
      seed: { host: '127.0.0.1', port: 7001 },
      journalFolder: temporaryFolder(),
      onEvent: () => undefined,
    }
    await expect(reshard({ ...request, slotCount, from: ['all'], to: first.nodeId })).rejects.toMatchObject({
      code: 'BAD_ARGUMENT',
      lines: [`*** The number of slots must be from 1 to 16384, not ${slotCount}.`],
    })
  })

  it('can be planned only', async () => {
    const { exitCode, lines, plan } = await plannedBy(
      cluster,
      `reshard --from all --to 127.0.0.1:7001 --slots 2 ${SEED}`,
    )
    expect([exitCode, lines.at(-1), slotCounts()]).toEqual([
      0,
      'Dry run: nothing was changed. 2 step(s) would be done: move-slots x2',
      BEFORE,
    ])
    expect(plan).toMatchObject({
      version: 1,
      kind: 'reshard',
      steps: [
        { do: 'move-slots', sourceId: second.nodeId, targetId: first.nodeId, ranges: [[4, 4]] },
        { do: 'move-slots', sourceId: third.nodeId, ranges: [[8194, 8194]] },
      ],
    })
  })
})
