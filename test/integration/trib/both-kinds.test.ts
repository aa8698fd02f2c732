import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { slotscope } from '../../tools/support/program.ts'
import { startNodes, stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { isKindMissing, REAL_KINDS, type ServerKind } from '../../tools/support/server-kinds.ts'
import { variants } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'

const KINDS: readonly ServerKind[] = [
  'slotscope',
  ...variants(REAL_KINDS, 'redis-server', 'valkey-9').filter(
    (kind) => !isKindMissing(kind, 'trib on real servers beside embedded ones'),
  ),
]

/** `trib` must not care whose nodes it works on: the same words, ids and ports apart. */
describe('trib on six nodes of each kind', () => {
  const nodes = new Map<ServerKind, TestNode[]>()

  beforeAll(async () => {
    for (const kind of KINDS) nodes.set(kind, await startNodes(kind, 6))
  })
  afterAll(async () => {
    for (const kind of KINDS) await stopNodes(nodes.get(kind) ?? [])
  })

  const onEach = async (
    ...args: (string | ((addresses: string[]) => string[]))[]
  ): Promise<{ code: number | null; lines: string[] }[]> => {
    const outcomes = []
    for (const kind of KINDS) {
      const addresses = nodes.get(kind)!.map((node) => `127.0.0.1:${node.port}`)
      const { code, stdout, stderr } = await slotscope(
        ['trib', ...args.flatMap((arg) => (typeof arg === 'string' ? [arg] : arg(addresses)))],
        { input: 'yes\n' },
      )
      expect(stderr).toBe('')
      outcomes.push({ code, lines: await anonymous(stdout, nodes.get(kind)!) })
    }
    return outcomes
  }

  it("refuses four nodes with four replicas each, in redis-trib's words", async () => {
    const addresses = nodes
      .get('slotscope')!
      .slice(0, 4)
      .map((node) => `127.0.0.1:${node.port}`)
    const { code, stdout, stderr } = await slotscope(['trib', 'create', '--replicas', '4', ...addresses])
    expect(code).toBe(1)
    expect(stdout + stderr).toContain('*** Redis Cluster requires at least 1 master node.')
    expect(stdout + stderr).toContain('*** At least 5 nodes are required.')
  })

  it('creates with the same plan and the same words', async () => {
    const [ours, ...others] = await onEach('create', '--replicas', '1', (addresses) => addresses)
    expect(ours!.code).toBe(0)
    for (const real of others) {
      expect(real.lines.slice(0, 20)).toEqual(ours!.lines.slice(0, 20))
      expect(sorted(real)).toEqual(sorted(ours!))
    }
    const text = ours!.lines.join('\n')
    for (const range of [
      'slots:0-5460 (5461 slots) master',
      'slots:5461-10922 (5462 slots) master',
      'slots:10923-16383 (5461 slots) master',
    ])
      expect(text).toContain(range)
    expect(text).toContain('[OK] All 16384 slots covered.')
  })

  it('checks with the same words', async () => {
    // Until then, check says that they lack their primaries' data.
    for (const own of nodes.values())
      await until(
        'the replicas are online',
        async () =>
          (await Promise.all(own.map((node) => node.text('info', 'replication'))))
            .join()
            .match(/state=online|master_link_status:up/g)?.length === 6,
      )
    const [ours, ...others] = await onEach('check', (addresses) => addresses.slice(0, 1))
    expect(ours!.code).toBe(0)
    for (const real of others) expect(sorted(real)).toEqual(sorted(ours!))
  })

  it('informs with the same words', async () => {
    const [ours, ...others] = await onEach('info', (addresses) => addresses.slice(3, 4))
    for (const real of others) expect(sorted(real)).toEqual(sorted(ours!))
    expect(ours!.lines).toContain('[OK] 0 keys in 3 masters.')
  })

  it('refuses nodes that are a cluster already', async () => {
    for (const kind of KINDS) {
      const { code, stdout, stderr } = await slotscope([
        'trib',
        'create',
        '--yes',
        ...nodes.get(kind)!.map((node) => `127.0.0.1:${node.port}`),
      ])
      expect(code).toBe(1)
      expect(stdout + stderr).toContain(
        'is not empty. Either the node already knows other nodes (check with CLUSTER NODES) or contains some key in database 0.',
      )
    }
  })
})

/** The order in which a node lists the others is chance. */
function sorted(outcome: { code: number | null; lines: string[] }): { code: number | null; lines: string[] } {
  return { ...outcome, lines: [...outcome.lines].sort() }
}

/** Ports become their index, ids the index of their node. */
async function anonymous(text: string, nodes: readonly TestNode[]): Promise<string[]> {
  let plain = text
  for (const [index, node] of nodes.entries()) {
    const id = await node.text('cluster', 'myid')
    plain = plain
      .replaceAll(id, `<id ${index}>`)
      .replaceAll(id.slice(0, 8), `<id ${index}>`)
      .replaceAll(`:${node.port}`, `:<port ${index}>`)
  }
  return plain.split('\n').filter((line) => !/^\.*$/.test(line))
}
