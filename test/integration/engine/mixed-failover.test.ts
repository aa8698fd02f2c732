import { afterEach, describe, expect, it } from 'vitest'
import { slotscope } from '../../tools/support/program.ts'
import { type ServerKind, startNode, startNodes, stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { amount, variants } from '../../tools/support/tier.ts'
import { isKindMissing } from '../../tools/support/server-kinds.ts'
import { until } from '../../tools/support/until.ts'

/** Kills in a row. */
const ROUNDS = amount('SLOTSCOPE_FAILOVER_ROUNDS', 2, 20)
const ARGUMENTS = [
  '--cluster-enabled',
  'yes',
  '--cluster-node-timeout',
  '1000',
  '--save',
  '',
  '--appendonly',
  'no',
  '--repl-diskless-sync-delay',
  '0',
]
const KEYS_PER_ROUND = 50

/** Which kind stands where; the first three start as primaries, the others as their replicas. */
const ARRANGEMENTS: Record<string, readonly ServerKind[]> = {
  'embedded primaries, real replicas': [
    'slotscope',
    'slotscope',
    'slotscope',
    'redis-server',
    'redis-server',
    'redis-server',
  ],
  'real primaries, embedded replicas': [
    'redis-server',
    'redis-server',
    'redis-server',
    'slotscope',
    'slotscope',
    'slotscope',
  ],
  'both kinds in both roles': ['slotscope', 'redis-server', 'slotscope', 'redis-server', 'slotscope', 'redis-server'],
  // Never in one cluster: Valkey 8.1 takes a bus extension of Redis 8.0 for a client address, saves it, and then can't read its own nodes.conf.
  'embedded primaries, newer replicas of Redis': [
    'slotscope',
    'slotscope',
    'slotscope',
    'redis-8',
    'redis-8',
    'redis-8',
  ],
  'embedded primaries, newer replicas of Valkey': [
    'slotscope',
    'slotscope',
    'slotscope',
    'valkey-8',
    'valkey-8',
    'valkey-9',
  ],
  'Redis 8.0 alone': Array<ServerKind>(6).fill('redis-8'),
  'Valkey 8.1 alone': Array<ServerKind>(6).fill('valkey-8'),
  'Valkey 9.1 alone': Array<ServerKind>(6).fill('valkey-9'),
}

interface Member {
  readonly id: string
  readonly port: number
  readonly isPrimary: boolean
  readonly primaryId: string
  readonly isFailed: boolean
  readonly firstSlot: number | undefined
}

describe.each(
  variants(
    Object.keys(ARRANGEMENTS),
    'real primaries, embedded replicas',
    'embedded primaries, newer replicas of Valkey',
  ),
)('kill -9 of a primary: %s', (arrangement) => {
  const kinds = ARRANGEMENTS[arrangement]!
  let nodes: TestNode[] = []
  afterEach(() => stopNodes(nodes))

  it.skipIf(kinds.some((kind) => isKindMissing(kind, 'failover in clusters of both kinds')))(
    'promotes a replica and loses nothing that was replicated',
    async () => {
      nodes = await startInOrder(kinds)
      const created = await slotscope([
        'trib',
        'create',
        '--yes',
        '--replicas',
        '1',
        ...nodes.map((node) => `127.0.0.1:${node.port}`),
      ])
      expect(created.code).toBe(0)
      await untilWhole()
      const written = new Map<string, string>()
      for (let round = 0; round < ROUNDS; round++) await killOnePrimary(round, written)
      for (const [key, value] of written) expect(await read(key), key).toBe(value)
    },
    60_000 + ROUNDS * 40_000,
  )

  async function killOnePrimary(round: number, written: Map<string, string>): Promise<void> {
    const primaries = (await members(nodes[0]!)).filter((member) => member.isPrimary && member.firstSlot !== undefined)
    const target = primaries[round % primaries.length]!
    const victim = nodes.find((node) => node.port === target.port)!
    await writeReplicated(victim, round, written)
    await victim.process.stop('SIGKILL')
    const survivors = nodes.filter((node) => node !== victim)
    await until(
      `a replica of ${victim.kind} ${victim.port} takes over`,
      async () => {
        const seen = await Promise.all(
          survivors.map(
            async (node) =>
              (await members(node)).find(
                (member) => member.firstSlot === target.firstSlot && member.isPrimary && !member.isFailed,
              )?.id,
          ),
        )
        return seen.every((id) => id !== undefined && id !== target.id && id === seen[0])
      },
      40_000,
    )
    nodes[nodes.indexOf(victim)] = await startNode(victim.kind, victim.port, ARGUMENTS, victim.folder)
    await untilWhole()
  }

  /** Keys that a replica has acknowledged: no failover may lose them (WAIT, and the windows of the Redis Cluster specification). */
  async function writeReplicated(primary: TestNode, round: number, written: Map<string, string>): Promise<void> {
    const fresh = new Map<string, string>()
    for (let i = 0; fresh.size < KEYS_PER_ROUND && i < 2000; i++) {
      const key = `round:${round}:${i}`
      const isServed = await primary.call('set', key, `${i}`).then(
        () => true,
        () => false,
      )
      if (isServed) fresh.set(key, `${i}`)
    }
    expect(await primary.call('wait', 1, 30_000)).toBeGreaterThanOrEqual(1)
    for (const [key, value] of fresh) written.set(key, value)
  }

  async function read(key: string): Promise<unknown> {
    for (const node of nodes) {
      const answer = await node.call('get', key).catch(() => undefined)
      if (answer !== undefined) return answer
    }
    return undefined
  }

  /** Every node says ok, names the same owners, and every replica follows. */
  async function untilWhole(): Promise<void> {
    await until(
      'the cluster is whole',
      async () => {
        const states = await Promise.all(nodes.map((node) => node.text('cluster', 'info')))
        const views = await Promise.all(nodes.map(members))
        const owners = views.map((view) =>
          view
            .filter((member) => member.firstSlot !== undefined)
            .map((member) => `${member.id}:${member.firstSlot}`)
            .sort()
            .join(),
        )
        const links = await Promise.all(nodes.map((node) => node.text('info', 'replication')))
        const replicas = links.filter((text) => text.includes('role:slave'))
        return (
          states.every((state) => state.includes('cluster_state:ok')) &&
          new Set(owners).size === 1 &&
          replicas.length === 3 &&
          replicas.every((text) => text.includes('master_link_status:up'))
        )
      },
      30_000,
    )
  }
})

async function startInOrder(kinds: readonly ServerKind[]): Promise<TestNode[]> {
  const byKind = new Map<ServerKind, TestNode[]>()
  for (const kind of new Set(kinds))
    byKind.set(kind, await startNodes(kind, kinds.filter((each) => each === kind).length, ARGUMENTS))
  return kinds.map((kind) => byKind.get(kind)!.shift()!)
}

async function members(node: TestNode): Promise<Member[]> {
  const lines = (await node.text('cluster', 'nodes')).split('\n').filter((line) => line !== '')
  return lines.map((line) => {
    const [id, address, flags, primaryId, , , , , firstRange] = line.split(' ') as [
      string,
      string,
      string,
      string,
      string,
      string,
      string,
      string,
      string | undefined,
    ]
    const firstSlot =
      firstRange === undefined || firstRange.startsWith('[') ? undefined : Number(firstRange.split('-')[0])
    return {
      id,
      port: Number(/:(\d+)@/.exec(address)![1]),
      isPrimary: flags.includes('master'),
      primaryId,
      isFailed: flags.includes('fail'),
      firstSlot,
    }
  })
}
