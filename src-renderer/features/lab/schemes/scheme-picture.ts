import type { Stretch, WeightedNode } from '../../../../src-main/contract/model.ts'

export function nodeLetter(nodeId: number): string {
  return String.fromCharCode(65 + nodeId)
}

/** The nodes with one more, which takes the first letter that is free. */
export function withNewNode(nodes: readonly WeightedNode[]): WeightedNode[] {
  let id = 0
  while (nodes.some((node) => node.id === id)) id++
  return [...nodes, { id, weight: 1 }]
}

/** For each node, one SVG path with all its arcs on a circle around 0,0. The space begins at the top and runs clockwise. */
export function arcsByNode(
  stretches: readonly Stretch[],
  radius: number,
): { readonly nodeId: number; readonly path: string }[] {
  const point = (share: number): string =>
    `${(radius * Math.sin(2 * Math.PI * share)).toFixed(2)} ${(-radius * Math.cos(2 * Math.PI * share)).toFixed(2)}`
  const paths = new Map<number, string>()
  stretches.forEach(({ start, nodeId }, at) => {
    const end = stretches[at + 1]?.start ?? 1
    // In two halves, because one arc can't be a whole circle.
    const arcs = [(start + end) / 2, end].map((share) => `A${radius} ${radius} 0 0 1 ${point(share)}`).join('')
    paths.set(nodeId, `${paths.get(nodeId) ?? ''}M${point(start)}${arcs}`)
  })
  return [...paths].map(([nodeId, path]) => ({ nodeId, path }))
}
