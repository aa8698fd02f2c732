import { beforeEach, describe, expect, it } from 'vitest'
import { createCluster } from '../../../../src-main/trib/api.ts'
import { useStillTime } from '../../../tools/support/still-time.ts'
import { plannedBy, trib } from '../command-line/paper-trib.ts'
import { PaperCluster } from '../steps/paper/paper-cluster.ts'

const QUESTION = "Can I set the above configuration? (type 'yes' to accept): "
const addresses = (count: number): string => Array.from({ length: count }, (_, i) => `127.0.0.1:${7001 + i}`).join(' ')

let cluster: PaperCluster
let ids: string[]
beforeEach(() => {
  useStillTime()
  cluster = PaperCluster.ofStrangers(6)
  for (const node of cluster.nodes) node.epoch = 0
  ids = cluster.nodes.map(({ nodeId }) => nodeId)
})

describe('trib create', () => {
  it('shows the plan and asks first', async () => {
    const { exitCode, lines, problems, questions } = await trib(cluster, `create --replicas 1 ${addresses(6)}`, ['no'])
    expect([exitCode, problems, questions, cluster.nodes[0]!.slots.size]).toEqual([
      1,
      ['*** Aborting...'],
      [QUESTION],
      0,
    ])
    expect(lines.slice(0, 12)).toEqual([
      '>>> Creating cluster',
      '>>> Performing hash slots allocation on 6 nodes...',
      'Using 3 masters:',
      '127.0.0.1:7001',
      '127.0.0.1:7002',
      '127.0.0.1:7003',
      'Adding replica 127.0.0.1:7005 to 127.0.0.1:7001',
      'Adding replica 127.0.0.1:7006 to 127.0.0.1:7002',
      'Adding replica 127.0.0.1:7004 to 127.0.0.1:7003',
      '>>> Trying to optimize slaves allocation for anti-affinity',
      '[WARNING] Some slaves are in the same host as their master',
      `M: ${ids[0]} 127.0.0.1:7001`,
    ])
    expect(lines.slice(12, 13)).toEqual(['   slots:0-5460 (5461 slots) master'])
    expect(lines.at(-1)).toMatch(/^ {3}replicates a+\d$/)
  })

  it('plans slots, epochs, meetings and replicas', async () => {
    const { exitCode, lines, plan } = await plannedBy(cluster, `create --replicas 1 --yes ${addresses(4)}`)
    expect([exitCode, plan.kind, plan.nodes.map(({ role }) => role)]).toEqual([
      0,
      'create',
      ['primary', 'primary', 'replica', 'replica'],
    ])
    expect(lines).toContain(
      '[WARNING] With 2 masters no replica takes over by itself when one fails. That needs at least 3.',
    )
    const [one, two, three, four] = plan.nodes.map(({ nodeId }) => nodeId)
    const nodeIds = [one, two, three, four]
    expect([one, two]).toEqual(ids.slice(0, 2))
    expect(plan.steps.slice(0, 6)).toEqual([
      { do: 'fresh-nodes', nodeIds },
      { do: 'add-slots', nodeId: one, ranges: [[0, 8191]] },
      { do: 'add-slots', nodeId: two, ranges: [[8192, 16383]] },
      { do: 'set-epoch', epochs: nodeIds.map((nodeId, i) => ({ nodeId, configEpoch: i + 1 })) },
      { do: 'meet', nodeIds },
      { do: 'joined', nodeIds },
    ])
    const replicates = plan.steps.slice(6, 8)
    expect(replicates).toMatchObject([
      { do: 'replicate', nodeId: three, previousId: null, isFresh: true },
      { do: 'replicate', nodeId: four, previousId: null, isFresh: true },
    ])
    const primaryOf = new Map(
      replicates.flatMap((step) => (step.do === 'replicate' ? [[step.nodeId, step.primaryId]] : [])),
    )
    expect([...primaryOf.values()].sort()).toEqual([one, two])
    expect(plan.steps.slice(8)).toEqual([
      { do: 'meet', nodeIds },
      {
        do: 'agreed',
        nodes: nodeIds.map((nodeId) => ({ nodeId, primaryId: primaryOf.get(nodeId!) ?? null })),
        waitForOk: false,
      },
    ])
  })

  it('warns of a single master, and waits for all to be ok where that is wanted', async () => {
    const { lines, plan } = await plannedBy(cluster, `create --wait --yes ${addresses(1)}`)
    expect(lines.at(-1)).toBe(
      '[WARNING] With 1 master no replica takes over by itself when one fails. That needs at least 3.',
    )
    expect(plan.steps.at(-1)).toMatchObject({ do: 'agreed', waitForOk: true })
  })

  it('makes a cluster that is healthy, and checks it', async () => {
    const { exitCode, lines } = await trib(cluster, `create --yes ${addresses(3)}`)
    expect([exitCode, lines.at(-1), cluster.nodes.map(({ slots }) => slots.size)]).toEqual([
      0,
      '[OK] All 16384 slots covered.',
      [5461, 5462, 5461, 0, 0, 0],
    ])
  })

  it.each([
    [
      '--replicas 4',
      4,
      [
        '*** ERROR: Invalid configuration for cluster creation.',
        '*** Redis Cluster requires at least 1 master node.',
        '*** This is not possible with 4 nodes and 4 replicas per node.',
        '*** At least 5 nodes are required.',
      ],
    ],
    ['127.0.0.1:7002', 3, ['[ERR] Node 127.0.0.1:7002 is given twice.']],
  ])('refuses %s with %d nodes', async (more, count, problems) => {
    expect(await trib(cluster, `create ${more} ${addresses(count)}`)).toEqual({
      exitCode: 1,
      lines: ['>>> Creating cluster'],
      problems,
      questions: [],
    })
  })
})

describe('a cluster that is made from code', () => {
  const request = () => ({
    ...cluster.context().access,
    nodes: cluster.nodes.slice(0, 4).map(({ host, port }) => ({ host, port })),
    replicas: 1,
    onEvent: (event: (typeof cluster.events)[number]) => void cluster.events.push(event),
  })

  it('has the roles that it says', async () => {
    const { nodes } = await createCluster(request())
    expect(nodes.map(({ address, role }) => `${address.port} ${role}`).sort()).toEqual([
      '7001 primary',
      '7002 primary',
      '7003 replica',
      '7004 replica',
    ])
    for (const { nodeId, primaryId } of nodes) expect(cluster.find(nodeId)!.primaryId).toBe(primaryId)
    expect(cluster.nodes.slice(0, 2).map(({ slots }) => slots.size)).toEqual([8192, 8192])
    const words = [
      'step: Nodes configuration updated',
      'step: Assign a different config epoch to each node',
      'step: Sending CLUSTER MEET messages to join the cluster',
      'note: Waiting for the cluster to join',
    ]
    expect(cluster.texts.slice(cluster.texts.indexOf(words[0]!))).toEqual(words)
  })

  it.each([-1, 0.5])('cannot have %d replicas', async (replicas) => {
    await expect(createCluster({ ...request(), replicas })).rejects.toMatchObject({
      code: 'BAD_ARGUMENT',
      lines: [`[ERR] The number of replicas must be a whole number, not ${replicas}.`],
    })
  })

  it('is not begun once it is cancelled', async () => {
    await expect(createCluster({ ...request(), signal: AbortSignal.abort() })).rejects.toMatchObject({
      code: 'CANCELLED',
    })
    expect(cluster.nodes.map(({ slots }) => slots.size)).toEqual([0, 0, 0, 0, 0, 0])
  })
})
