import { beforeEach, describe, expect, it } from 'vitest'
import { useStillTime } from '../../../tools/support/still-time.ts'
import { healthyCluster, trib } from '../command-line/paper-trib.ts'
import type { PaperCluster } from '../steps/paper/paper-cluster.ts'
import type { PaperNode } from '../steps/paper/paper-node.ts'

const SEED = '127.0.0.1:7002'
const QUESTION = "Make it the master? (type 'yes' to accept): "

let cluster: PaperCluster
let lost: PaperNode
let second: PaperNode
let replica: PaperNode
/** The first primary is gone, with four slots. */
beforeEach(() => {
  useStillTime()
  cluster = healthyCluster([0, 4, undefined])
  ;[lost, second, replica] = cluster.nodes as [PaperNode, PaperNode, PaperNode]
  lost.isDown = true
})

describe('a primary that is gone', () => {
  beforeEach(() => void (replica.primaryId = lost.nodeId))

  it('is replaced by its replica, which has its keys, if the user says that it is gone', async () => {
    const { exitCode, lines, questions } = await trib(cluster, `fix --fix-with-unreachable-masters ${SEED}`, ['yes'])
    expect([exitCode, questions, replica.heard, replica.slots.size]).toEqual([0, [QUESTION], ['FAILOVER TAKEOVER'], 4])
    const at = lines.indexOf(`>>> Master ${lost.nodeId} is gone; its replica 127.0.0.1:7003 has its keys`)
    expect(lines.slice(at + 1, at + 3)).toEqual([
      '    Command: CLUSTER FAILOVER TAKEOVER at 127.0.0.1:7003',
      expect.stringContaining('Risk: if the other masters are only cut off'),
    ])
  })

  it('is not replaced from the smaller side of what may be a partition', async () => {
    const { exitCode, problems } = await trib(cluster, `fix --yes ${SEED}`)
    expect([exitCode, replica.heard, second.heard]).toEqual([1, [], []])
    expect(problems[0]).toContain('Only 1 of 2 masters can be reached.')
  })

  it('is not replaced in a dry run', async () => {
    await trib(cluster, `fix --dry-run --fix-with-unreachable-masters ${SEED}`)
    expect(replica.heard).toEqual([])
  })
})

describe('a primary that is gone while most others are there', () => {
  let lost: PaperNode
  let replica: PaperNode
  beforeEach(() => {
    cluster = healthyCluster([0, 4, 8194, undefined])
    ;[lost, , , replica] = cluster.nodes as [PaperNode, PaperNode, PaperNode, PaperNode]
    lost.isDown = true
    replica.primaryId = lost.nodeId
  })

  it('is replaced with their votes', async () => {
    expect((await trib(cluster, `fix --yes ${SEED}`)).exitCode).toBe(0)
    expect([replica.heard, replica.slots.size]).toEqual([['FAILOVER FORCE'], 4])
  })

  it('is not replaced without a yes', async () => {
    const { exitCode, problems } = await trib(cluster, `fix ${SEED}`, ['no'])
    expect([exitCode, replica.heard]).toEqual([1, []])
    expect(problems[0]).toMatch(/^\*\*\* Fixing slots coverage with 1 unreachable masters is dangerous: /)
  })

  it('may be replaced by then, and nobody is asked', async () => {
    let looks = 0
    replica.next(
      /^CLUSTER INFO/,
      () => {
        if (++looks !== 4) return undefined
        replica.primaryId = undefined
        for (const slot of lost.slots) replica.slots.add(slot)
        lost.slots.clear()
        return undefined
      },
      Infinity,
    )
    expect(await trib(cluster, `fix ${SEED}`)).toMatchObject({ exitCode: 0, questions: [] })
    expect(replica.heard).toEqual([])
  })
})

describe('a node that goes away during the repair', () => {
  let away: PaperNode
  let other: PaperNode
  beforeEach(() => {
    cluster = healthyCluster([undefined, 0, undefined])
    ;[away, other] = cluster.nodes as [PaperNode, PaperNode]
    // Towards the end, all slots are looked at, and this node is the last to answer.
    cluster.nodes[2]!.next(/^CLUSTER COUNTKEYSINSLOT 16383$/, () => void (away.isDown = true))
  })

  it('is waited for', async () => {
    let looks = 0
    other.next(
      /^CLUSTER INFO/,
      () => {
        if (away.isDown && ++looks === 5) away.isDown = false
        return undefined
      },
      Infinity,
    )
    const { exitCode, lines } = await trib(cluster, `fix ${SEED}`)
    expect([exitCode, looks, lines.filter((line) => line.includes('was away'))]).toEqual([0, 5, []])
  })

  it('is named if it does not come back', async () => {
    const { exitCode, lines } = await trib(cluster, `fix ${SEED}`)
    expect([exitCode, lines.at(-1)]).toEqual([
      1,
      '*** 127.0.0.1:7001 was away during the repair, and what it serves was not looked at. Run fix again once it is back.',
    ])
  })
})

describe('slots of a primary that is gone without a replica', () => {
  it('are not given to others by the way', async () => {
    const { exitCode, problems } = await trib(cluster, `fix --yes ${SEED}`)
    expect([exitCode, second.heard, problems[1]]).toEqual([
      1,
      [],
      '    This can cause data loss and is rarely what you want to do. If you really want to proceed use the --fix-with-unreachable-masters option.',
    ])
  })

  it('are given to others where the user says that they are lost', async () => {
    const { exitCode } = await trib(cluster, `fix --yes --fix-with-unreachable-masters ${SEED}`)
    expect([exitCode, second.slots.size + replica.slots.size]).toEqual([0, 16384])
  })
})
