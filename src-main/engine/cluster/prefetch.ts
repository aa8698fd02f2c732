import type { ClusterNode } from './node.ts'

/*
 * Has the processor load nodes that are about to be used. Among a thousand, hardly any is in its cache. Code that works on
 * one node after the other waits for each in turn; in a short loop that only reads, the waits overlap.
 */

/** Takes what was read. The compiler would drop a read whose result is never used. */
const witness = { sum: 0 }

export function prefetch(nodes: Iterable<ClusterNode>): void {
  let sum = 0
  for (const node of nodes) sum += node.pingSentMs + node.pongReceivedMs + node.busPort
  witness.sum = sum
}

/** Each loop loads what the next one needs: the list, the nodes, and their times, which V8 keeps apart from them. */
export function prefetchAt(list: readonly (ClusterNode | undefined)[], positions: readonly number[]): void {
  let sum = 0
  for (const position of positions) if (list[position] !== undefined) sum++
  for (const position of positions) sum += list[position]?.busPort ?? 0
  for (const position of positions) {
    const node = list[position]
    if (node) sum += node.pingSentMs + node.pongReceivedMs
  }
  witness.sum = sum
}
