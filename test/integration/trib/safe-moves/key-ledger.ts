import { keySlot } from '../../../../src-main/shared/key-slot.ts'
import type { TestNode } from '../../../tools/support/redis-nodes.ts'
import type { TribCluster } from '../trib-cluster.ts'

interface Entry {
  readonly key: string
  readonly database: number
  /** Unix time in milliseconds; undefined for ever. */
  readonly endsAtMs: number | undefined
}

/** A key that ends so soon may be gone when it is looked for. */
const TOO_SOON_MS = 2000
const BATCH = 1000

/** What keys a cluster was given, and whether each is there once, with its value and end. */
export class KeyLedger {
  private readonly cluster: TribCluster
  private readonly entries: Entry[] = []

  constructor(cluster: TribCluster) {
    this.cluster = cluster
  }

  /** Writes keys of the lowest slots straight into the node that has them. @param endsWithinMs each ends at its own time until then */
  async fill(
    node: TestNode,
    request: {
      readonly slots: number
      readonly keysPerSlot: number
      readonly endsWithinMs?: number
      readonly database?: number
    },
  ): Promise<void> {
    const { slots, keysPerSlot, endsWithinMs, database = 0 } = request
    const now = Date.now()
    const tags = tagsOf(slots)
    const count = slots * keysPerSlot
    const entries = Array.from({ length: count }, (_, i): Entry => ({
      key: `{${tags[i % slots]!}}:${database}:${i}`,
      database,
      endsAtMs:
        endsWithinMs === undefined ? undefined : now + 1000 + Math.floor(((i * 7919) % count) * (endsWithinMs / count)),
    }))
    if (database !== 0) await node.call('select', database)
    for (let at = 0; at < entries.length; at += BATCH) {
      await Promise.all(
        entries
          .slice(at, at + BATCH)
          .map(({ key, endsAtMs }) =>
            endsAtMs === undefined
              ? node.call('set', key, `value of ${key}`)
              : node.call('set', key, `value of ${key}`, 'PXAT', endsAtMs),
          ),
      )
    }
    if (database !== 0) await node.call('select', 0)
    this.entries.push(...entries)
  }

  /** Everything that is wrong, a line each; nothing when each living key is at exactly one primary, as it was written. */
  async faults(): Promise<string[]> {
    const found = new Map<string, number>()
    const faults: string[] = []
    for (const database of new Set(this.entries.map((entry) => entry.database))) {
      for (const node of await this.primaries()) faults.push(...(await this.lookAt(node, database, found)))
    }
    const now = Date.now()
    const lost = this.entries.filter(
      ({ key, endsAtMs }) => !found.has(key) && (endsAtMs ?? Infinity) > now + TOO_SOON_MS,
    )
    const doubled = [...found].filter(([, count]) => count > 1)
    if (lost.length > 0) faults.push(`${lost.length} of ${this.entries.length} keys are lost, such as ${lost[0]!.key}`)
    if (doubled.length > 0) faults.push(`${doubled.length} keys are at two nodes, such as ${doubled[0]![0]}`)
    return faults
  }

  private async primaries(): Promise<TestNode[]> {
    const nodes: TestNode[] = []
    for (const node of this.cluster.nodes)
      if (/myself,master/.test(await node.text('cluster', 'nodes'))) nodes.push(node)
    return nodes
  }

  /** Asks for slots by SETSLOT's own view, so that keys a client would not find are found as well. */
  private async lookAt(node: TestNode, database: number, found: Map<string, number>): Promise<string[]> {
    const faults: string[] = []
    const entries = this.entries.filter((entry) => entry.database === database)
    const slots = [...new Set(entries.map(({ key }) => keySlot(key)))]
    const ends = new Map(entries.map(({ key, endsAtMs }) => [key, endsAtMs]))
    if (database !== 0) await node.call('select', database)
    for (const slot of slots) {
      const keys = (await node.call('cluster', 'getkeysinslot', slot, 100_000)) as string[]
      const facts = await Promise.all(
        keys.map(
          async (key) =>
            [
              await node.callAsking('get', key).catch(String),
              await node.callAsking('pttl', key).catch(String),
            ] as const,
        ),
      )
      keys.forEach((key, i) => {
        const [value, leftMs] = facts[i]!
        const endsAtMs = ends.get(key)
        // Expired, and not removed yet.
        if (value === null && endsAtMs !== undefined && endsAtMs < Date.now() + TOO_SOON_MS) return
        found.set(key, (found.get(key) ?? 0) + 1)
        if (value !== `value of ${key}`) faults.push(`${key} has another value: ${String(value)}`)
        const offMs = endsAtMs === undefined ? 0 : Math.abs(Date.now() + Number(leftMs) - endsAtMs)
        if (endsAtMs === undefined ? Number(leftMs) !== -1 : offMs > 5000)
          faults.push(`${key} ends at another time: ${String(leftMs)} ms are left`)
      })
    }
    if (database !== 0) await node.call('select', 0)
    return faults
  }
}

/** A hash tag for each of the lowest slots. */
export function tagsOf(slots: number): string[] {
  const tags: string[] = []
  for (let i = 0, found = 0; found < slots; i++) {
    const slot = keySlot(String(i))
    if (slot >= slots || tags[slot] !== undefined) continue
    tags[slot] = String(i)
    found++
  }
  return tags
}
