import type { NodeServices } from './node-services.ts'

/** What a node is, in the words of INFO and HELLO. */
export function modeOf({
  cluster,
  sentinel,
}: Pick<NodeServices, 'cluster' | 'sentinel'>): 'standalone' | 'cluster' | 'sentinel' {
  if (sentinel !== undefined) return 'sentinel'
  return cluster === undefined ? 'standalone' : 'cluster'
}
