import type { WebSocketRoute } from 'playwright-core'
import type { Topology } from '../../../src-main/contract/model.ts'
import type { ChangePreview } from '../../../src-main/contract/trib.ts'

const SHARDS = 500
const SLOTS = 16384
const idOf = (shard: number, role: 'p' | 'r'): string => `${role}${String(shard).padStart(39, '0')}`

/** A cluster of a thousand nodes, whose slots are scattered: no two neighbours belong together. */
function enlarged(topology: Topology): Topology {
  const [template] = topology.nodes
  const nodes = Array.from({ length: SHARDS }, (_, i) => i).flatMap((i) =>
    (['p', 'r'] as const).map((role) => ({
      ...template!,
      nodeId: idOf(i, role),
      port: (role === 'p' ? 10_000 : 20_000) + i,
      role: role === 'p' ? ('primary' as const) : ('replica' as const),
      primaryId: role === 'p' ? undefined : idOf(i, 'p'),
    })),
  )
  const shards = Array.from({ length: SHARDS }, (_, i) => {
    const slotRanges = Array.from(
      { length: Math.ceil((SLOTS - i) / SHARDS) },
      (__, j) => [i + j * SHARDS, i + j * SHARDS] as const,
    )
    return {
      letter: `S${i}`,
      colorIndex: i,
      primaryId: idOf(i, 'p'),
      replicaIds: [idOf(i, 'r')],
      slotRanges,
      slotCount: slotRanges.length,
    }
  })
  return { ...topology, nodes, shards }
}

/** A plan in which every single slot moves. */
function movingAll(): ChangePreview {
  const moves = enlarged({ nodes: [], shards: [] } as unknown as Topology).shards.map(
    ({ primaryId, slotRanges }, i) => ({
      sourceId: primaryId,
      targetId: idOf((i + 1) % SHARDS, 'p'),
      ranges: slotRanges,
      cost: { keyCount: 1000, sizeBytes: 1e6, estimatedMs: 100 },
    }),
  )
  return {
    kind: 'rebalance',
    moves,
    steps: moves.map(({ sourceId, targetId }) => ({
      do: 'move-slots',
      words: `move 33 slots from ${sourceId} to ${targetId}`,
    })),
    estimate: { slotCount: SLOTS, keyCount: 500_000, sizeBytes: 5e8, estimatedMs: 50_000 },
    ways: [],
    bigKeys: [],
    repairs: [],
    warnings: [],
    nodes: [],
    lines: [],
    command: 'slotscope trib rebalance 127.0.0.1:10000',
  }
}

/** Puts a large cluster between the page and the app. @param onPlan is told when the plan is handed to the page */
export function enlarge(page: WebSocketRoute, onPlan: () => void): void {
  const server = page.connectToServer()
  const calls = new Map<number, string>()
  page.onMessage((text) => {
    const { id, call } = JSON.parse(String(text)) as { id: number; call: string }
    calls.set(id, call)
    server.send(text)
  })
  server.onMessage((text) => {
    const message = JSON.parse(String(text)) as {
      id?: number
      event?: string
      result?: { ok: boolean; value: unknown }
    }
    const call = calls.get(message.id ?? -1)
    // How the page takes news of large clusters is for other tests.
    if (message.event === 'topology.changed') return
    if (call === 'topology.get') message.result = { ok: true, value: enlarged(message.result!.value as Topology) }
    if (call === 'trib.plan') message.result = { ok: true, value: { planId: 'large', preview: movingAll() } }
    page.send(JSON.stringify(message))
    if (call === 'trib.plan') onPlan()
  })
}
