import type { ClusterView, LoadedNode } from '../cluster-view.ts'
import type { WrongBelief } from '../plan/fix/contested-slots.ts'
import { rangesHave, slotsOf } from '../../shared/slots.ts'

/** Finds nodes that take a slot for somebody else's, or nobody's, although exactly one primary claims it. */
export function wrongBeliefs(view: ClusterView): WrongBelief[] {
  const owners = soleOwners(view)
  return view.loaded.flatMap((one) => beliefsOf(one, owners))
}

/** Redis ignores news of a slot that it imports. So it misses a failover of the source, and answers MIGRATE with CLUSTERDOWN. */
export function missedFailovers(view: ClusterView): WrongBelief[] {
  const importers = view.loaded.filter(({ myself }) => myself.role === 'primary' && myself.importing.length > 0)
  if (importers.length === 0) return []
  const owners = [...soleOwners(view)]
  return importers.flatMap((one) => {
    const served = one.lines.filter(({ flags }) => !flags.has('fail')).flatMap(({ slotRanges }) => slotRanges)
    const unserved = new Set(one.myself.importing.map(({ slot }) => slot).filter((slot) => !rangesHave(served, slot)))
    return beliefsOf(one, new Map(owners.filter(([slot]) => unserved.has(slot))))
  })
}

function soleOwners(view: ClusterView): ReadonlyMap<number, LoadedNode> {
  const owners = new Map<number, LoadedNode>()
  const contested = new Set<number>()
  for (const one of view.loaded) {
    if (one.myself.role === 'replica') continue
    for (const slot of slotsOf(one.myself.slotRanges)) {
      if (owners.has(slot)) contested.add(slot)
      owners.set(slot, one)
    }
  }
  for (const slot of contested) owners.delete(slot)
  return owners
}

function beliefsOf({ node, myself, lines }: LoadedNode, owners: ReadonlyMap<number, LoadedNode>): WrongBelief[] {
  const believed: string[] = []
  for (const { nodeId, slotRanges } of lines) for (const slot of slotsOf(slotRanges)) believed[slot] = nodeId
  const wrong = Map.groupBy(
    [...owners].filter(([slot, owner]) => believed[slot] !== owner.myself.nodeId),
    ([, owner]) => owner,
  )
  return [...wrong].map(([owner, entries]) => ({
    nodeId: myself.nodeId,
    name: node.name,
    ownerId: owner.myself.nodeId,
    ownerName: owner.node.name,
    slots: entries.map(([slot]) => slot),
    isReplica: myself.role === 'replica',
  }))
}
