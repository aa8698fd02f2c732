import { rangesText, rangesOf } from '../shared/slots.ts'
import { SLOT_COUNT } from '../shared/key-slot.ts'
import type { ClusterNodeLine } from '../client/replies/nodes.ts'

/** Who serves which slots in one node's view, as one text that can be compared. redis-trib calls it the config signature. */
export function slotSignature(lines: readonly ClusterNodeLine[]): string {
  return lines
    .filter((line) => line.slotRanges.length > 0)
    .map((line) => `${line.nodeId}:${rangesText([...line.slotRanges].sort((a, b) => a[0] - b[0]))}`)
    .sort()
    .join('|')
}

export interface NamedView {
  readonly name: string
  readonly lines: readonly ClusterNodeLine[]
}

/** Which nodes see other slot owners than most nodes do, and for which slots. One sentence for each node and pair of owners; empty if all agree. */
export function disagreements(views: readonly NamedView[]): string[] {
  const bySignature = new Map<string, NamedView[]>()
  for (const view of views) {
    const signature = slotSignature(view.lines)
    bySignature.set(signature, [...(bySignature.get(signature) ?? []), view])
  }
  const [most, ...rest] = [...bySignature.values()].sort((a, b) => b.length - a.length)
  if (most === undefined) return []
  const owners = ownersOf(most[0]!.lines)
  return rest.flat().flatMap((view) => differences(view, owners, most.length))
}

function differences(view: NamedView, most: readonly (string | undefined)[], mostCount: number): string[] {
  const own = ownersOf(view.lines)
  const slotsByPair = new Map<string, number[]>()
  for (let slot = 0; slot < SLOT_COUNT; slot++) {
    if (own[slot] === most[slot]) continue
    const pair = `${own[slot] ?? 'nobody'} ${most[slot] ?? 'nobody'}`
    const slots = slotsByPair.get(pair) ?? []
    slotsByPair.set(pair, slots)
    slots.push(slot)
  }
  return [...slotsByPair].map(([pair, slots]) => {
    const [mine, theirs] = pair.split(' ') as [string, string]
    return `${view.name} sees slots ${rangesText(rangesOf(slots))} with ${short(mine)}; ${mostCount} other node(s) see them with ${short(theirs)}.`
  })
}

function ownersOf(lines: readonly ClusterNodeLine[]): (string | undefined)[] {
  const owners = new Array<string | undefined>(SLOT_COUNT).fill(undefined)
  for (const line of lines) for (const [first, last] of line.slotRanges) owners.fill(line.nodeId, first, last + 1)
  return owners
}

function short(nodeId: string): string {
  return nodeId === 'nobody' ? nodeId : `${nodeId.slice(0, 8)}...`
}
