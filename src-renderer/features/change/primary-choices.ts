import type { Topology } from '../../../src-main/contract/model.ts'
import { displayAddress } from '../../../src-main/shared/address.ts'

/** A primary as a choice in a list. */
export interface PrimaryChoice {
  readonly nodeId: string
  readonly address: string
  readonly letter: string
  readonly colorIndex: number
  readonly slotCount: number
  /** Letter and address. */
  readonly name: string
}

export function primaryChoices({ shards, nodes }: Pick<Topology, 'shards' | 'nodes'>): PrimaryChoice[] {
  const byId = new Map(nodes.map((node) => [node.nodeId, node]))
  return shards.flatMap(({ primaryId: nodeId, letter, colorIndex, slotCount }) => {
    const node = byId.get(nodeId)
    if (node === undefined) return []
    const address = displayAddress(node)
    return [{ nodeId, address, letter, colorIndex, slotCount, name: `${letter} ${address}` }]
  })
}
