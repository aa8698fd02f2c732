import { countSlots } from '../shared/slots.ts'
import type { ClusterNodeLine } from '../client/replies/nodes.ts'
import type { Shard } from './topology.ts'

/**
 * Gives each shard a letter and a colour, which it keeps for life: through failover (the promoted replica takes over the letter),
 * reshards and restarts. The letter of a shard that has had slots is never reused.
 */
export class ShardLetters {
  private readonly indexByPrimary = new Map<string, number>()
  /** The last known shard of each node. */
  private readonly indexByMember = new Map<string, number>()
  /** Former primaries that were replaced, with the shard they belonged to. */
  private replaced: ReadonlyMap<string, number> = new Map()
  private next = 0
  /** From this index on, no shard has had slots yet. */
  private firstProvisional = 0

  /** The shards of a cluster, sorted by their first slot. Those without slots come last. */
  shardsOf(lines: readonly ClusterNodeLine[]): Shard[] {
    if (
      lines.some(
        ({ nodeId, role }) => role === 'replica' && (this.indexByPrimary.get(nodeId) ?? -1) >= this.firstProvisional,
      )
    )
      this.dropProvisional()
    const replicas = Map.groupBy(
      lines.filter((line) => line.role === 'replica'),
      (line) => line.primaryId,
    )
    const all = lines.filter((line) => line.role === 'primary').sort(byFirstSlot)
    this.replaced = this.replacedAmong(all, replicas)
    const primaries = all.filter(({ nodeId }) => !this.replaced.has(nodeId))
    // A node that is no primary any more loses its claim to the letter, so that it does not take it along to another shard.
    for (const { nodeId, role } of lines)
      if (role === 'replica' || this.replaced.has(nodeId)) this.indexByPrimary.delete(nodeId)
    this.nameAll(primaries)
    const shards = primaries.map((primary) => this.shardOf(primary, replicas.get(primary.nodeId) ?? []))
    for (const shard of shards)
      for (const id of [shard.primaryId, ...shard.replicaIds]) this.indexByMember.set(id, shard.colorIndex)
    for (const { slotCount, colorIndex } of shards)
      if (slotCount > 0) this.firstProvisional = Math.max(this.firstProvisional, colorIndex + 1)
    return shards
  }

  /** Every node joins as a primary. One that then becomes a replica was never a shard, and must leave no gap in the letters. */
  private dropProvisional(): void {
    for (const indexes of [this.indexByPrimary, this.indexByMember])
      for (const [nodeId, index] of indexes) if (index >= this.firstProvisional) indexes.delete(nodeId)
    this.next = this.firstProvisional
  }

  /**
   * Finds failed primaries whose shard has a new primary. CLUSTER NODES still lists them as primaries, without slots. They stay with their
   * shard while they come back too, until they are its replica or have slots again.
   */
  private replacedAmong(
    primaries: readonly ClusterNodeLine[],
    replicas: ReadonlyMap<string | undefined, unknown>,
  ): ReadonlyMap<string, number> {
    const leading = new Set(
      primaries.filter(({ slotRanges }) => slotRanges.length > 0).map(({ nodeId }) => this.indexByMember.get(nodeId)),
    )
    const replaced = new Map<string, number>()
    for (const { nodeId, slotRanges, flags } of primaries) {
      const index = this.indexByMember.get(nodeId)
      if (index === undefined || slotRanges.length > 0 || replicas.has(nodeId) || !leading.has(index)) continue
      if (flags.has('fail') || flags.has('fail?') || this.replaced.has(nodeId)) replaced.set(nodeId, index)
    }
    return replaced
  }

  private nameAll(primaries: readonly ClusterNodeLine[]): void {
    const taken = new Set<number>()
    const nameless: ClusterNodeLine[] = []
    for (const primary of primaries) {
      const index = this.indexByPrimary.get(primary.nodeId)
      if (index !== undefined && (primary.slotRanges.length > 0 || !this.promotedWithin(index, primaries)))
        taken.add(index)
      else nameless.push(primary)
    }
    for (const primary of nameless) {
      const inherited = this.indexByMember.get(primary.nodeId)
      const index = inherited !== undefined && !taken.has(inherited) ? inherited : this.next++
      taken.add(index)
      this.indexByPrimary.set(primary.nodeId, index)
    }
  }

  /** Whether a former replica of this shard now has slots. It then is the shard's primary, whatever the old one still claims. */
  private promotedWithin(index: number, primaries: readonly ClusterNodeLine[]): boolean {
    return primaries.some(
      (other) =>
        other.slotRanges.length > 0 &&
        this.indexByMember.get(other.nodeId) === index &&
        this.indexByPrimary.get(other.nodeId) !== index,
    )
  }

  private shardOf(primary: ClusterNodeLine, replicas: readonly ClusterNodeLine[]): Shard {
    const index = this.indexByPrimary.get(primary.nodeId)!
    const former = [...this.replaced].filter(([, of]) => of === index).map(([nodeId]) => nodeId)
    return {
      letter: letterOf(index),
      colorIndex: index,
      primaryId: primary.nodeId,
      replicaIds: replicas.map((line) => line.nodeId).sort(),
      ...(former.length === 0 ? {} : { formerPrimaryIds: former.sort() }),
      slotRanges: [...primary.slotRanges].sort((a, b) => a[0] - b[0]),
      slotCount: countSlots(primary.slotRanges),
    }
  }
}

/** 0 is A, 25 is Z, 26 is AA. */
export function letterOf(index: number): string {
  const rest = Math.floor(index / 26)
  return (rest > 0 ? letterOf(rest - 1) : '') + String.fromCharCode(65 + (index % 26))
}

function byFirstSlot(a: ClusterNodeLine, b: ClusterNodeLine): number {
  return firstSlot(a) - firstSlot(b) || a.address.port - b.address.port || (a.nodeId < b.nodeId ? -1 : 1)
}

function firstSlot(line: ClusterNodeLine): number {
  return line.slotRanges.reduce((lowest, [first]) => Math.min(lowest, first), 16384)
}
