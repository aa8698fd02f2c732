import { describe, expect, it } from 'vitest'
import { turnRound } from '../../../../src-main/trib/mover/turn-round.ts'
import { ModelCluster } from './model/model-cluster.ts'
import { failed } from './model/reply.ts'

const SLOTS = [1, 2, 3]
const VALKEY = 'redis_version:7.2.4\r\nserver_name:valkey\r\nvalkey_version:9.0.0\r\nrun_id:1'

/** Half-moved slots with keys at both nodes. Gossip comes round after a while. */
function start(): { readonly cluster: ModelCluster; readonly turn: (slots?: readonly number[]) => Promise<void> } {
  const cluster = ModelCluster.start([...SLOTS, 100])
  const { source, target } = cluster
  cluster.fill(SLOTS)
  cluster.open(SLOTS)
  for (const slot of SLOTS) {
    const [key] = source.keysIn(slot) as [string]
    target.keys().set(key, source.keys().get(key)!)
    source.keys().delete(key)
  }
  const hear = (): undefined => void (performance.now() > 200 && cluster.gossip())
  source.when(/CLUSTER NODES/, hear, Infinity)
  return {
    cluster,
    turn: (slots = SLOTS) => turnRound(slots, { sourceId: source.nodeId, targetId: target.nodeId }, cluster.context()),
  }
}

function statesOf({ source, target }: ModelCluster): unknown {
  const owned = SLOTS.filter((slot) => target.slots.owns(slot) && source.slots.owners.get(slot) === target.nodeId)
  return {
    owned,
    migrating: [...target.slots.migrating],
    importing: [...source.slots.importing],
    left: [...source.slots.migrating.keys(), ...target.slots.importing.keys()],
  }
}

describe.each([
  ['Redis', undefined],
  ['Valkey', VALKEY],
])('half-moved slots of %s that cannot go on', (_, facts) => {
  it("are the target's from now on, which sends clients back for what the source has", async () => {
    const { cluster, turn } = start()
    const { source, target } = cluster
    if (facts !== undefined) target.facts = facts
    const keys = [source, target].map((server) => new Map(server.keys()))
    const seen: boolean[] = []
    target.when(
      /SETSLOT 1 NODE/,
      () =>
        void seen.push(
          SLOTS.some((slot) => source.slots.owns(slot)),
          source.slots.migrating.size > 0,
        ),
    )
    source.when(/SETSLOT 1 IMPORTING/, () => void seen.push(source.slots.owners.get(3) === target.nodeId))
    await turn()
    expect(statesOf(cluster)).toEqual({
      owned: SLOTS,
      migrating: SLOTS.map((slot) => [slot, source.nodeId]),
      importing: SLOTS.map((slot) => [slot, target.nodeId]),
      left: [],
    })
    expect([source, target].map((server) => server.keys())).toEqual(keys)
    // The source's claim goes before the target's comes, and it imports only from a node that it takes for the owner.
    expect(seen).toEqual([false, false, true])
  })

  it('are told again only where the target took a slot and did not open it', async () => {
    const { cluster, turn } = start()
    if (facts !== undefined) cluster.target.facts = facts
    cluster.target.when(/SETSLOT 2 MIGRATING/, () => failed('ERR busy'))
    await turn()
    expect([...cluster.target.slots.migrating.keys()].sort()).toEqual(SLOTS)
    expect(
      SLOTS.map((slot) => cluster.target.heard.filter((command) => command.includes(`SETSLOT ${slot} NODE`)).length),
    ).toEqual([1, 2, 1])
  })

  it('take a second word where the target refuses the first', async () => {
    const { cluster, turn } = start()
    if (facts !== undefined) cluster.target.facts = facts
    cluster.target.when(/SETSLOT 2 NODE/, () => failed('ERR busy'))
    await turn()
    expect(statesOf(cluster)).toMatchObject({ owned: SLOTS, left: [] })
    expect([...cluster.target.slots.migrating.keys()].sort()).toEqual(SLOTS)
  })
})

describe('turning slots round', () => {
  it('lets nobody come between where a transaction may hold it, which would end Valkey', async () => {
    const transactions = async (facts?: string): Promise<number> => {
      const { cluster, turn } = start()
      if (facts !== undefined) cluster.target.facts = facts
      await turn()
      return cluster.target.heard.filter((command) => command === 'MULTI').length
    }
    expect(await transactions()).toBe(2)
    expect(await transactions(VALKEY)).toBe(0)
  })

  it('tells in whose words the target refuses it', async () => {
    const { cluster, turn } = start()
    cluster.target.when(/SETSLOT 1 NODE/, () => failed('ERR no'), Infinity)
    await expect(turn()).rejects.toMatchObject({
      lines: ['[ERR] Node 127.0.0.1:7001 refused the change of slot 1: ERR no'],
    })
  })

  it('says for whom it waits', async () => {
    const { cluster, turn } = start()
    cluster.gossip = () => undefined
    await expect(turn()).rejects.toMatchObject({
      code: 'JOIN_TIMEOUT',
      lines: [
        '[ERR] Gave up after 60 s.',
        '      127.0.0.1:7000 has not heard yet that 127.0.0.1:7001 serves 3 slot(s).',
      ],
    })
  })

  it('goes on where it was cut off: the source has dropped its claim already', async () => {
    const { cluster, turn } = start()
    for (const slot of SLOTS) cluster.source.slots.owners.delete(slot)
    await turn()
    expect(statesOf(cluster)).toMatchObject({ owned: SLOTS, left: [] })
    expect(cluster.source.heard.filter((command) => command.includes('DELSLOTS'))).toEqual([])
  })

  it('does nothing without slots', async () => {
    const { cluster, turn } = start()
    await turn([])
    expect([cluster.source.heard, cluster.target.heard]).toEqual([[], []])
  })
})

it('a source imports nothing until it has heard of the target, and of each of its slots', async () => {
  const { cluster, turn } = start()
  const { source, target } = cluster
  const news = [...SLOTS]
  const lineOf = source.lineOf.bind(source)
  source.lineOf = (node) => (node === target && news.length === SLOTS.length ? '' : lineOf(node))
  cluster.gossip = () => void source.slots.owners.set(news.shift()!, target.nodeId)
  await turn()
  expect(news).toEqual([])
})

it('a single slot is turned round in one transaction', async () => {
  const { cluster, turn } = start()
  await turn([1])
  expect(cluster.target.heardOf(/MULTI|SETSLOT|EXEC/)).toEqual([
    'MULTI',
    `CLUSTER SETSLOT 1 NODE ${cluster.target.nodeId}`,
    `CLUSTER SETSLOT 1 MIGRATING ${cluster.source.nodeId}`,
    'EXEC',
  ])
})
