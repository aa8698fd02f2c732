import type { CallArgument } from '../../../src-main/contract/contract.ts'
import type { SandboxInfo, SandboxNodeInfo } from '../../../src-main/contract/model.ts'

export type NodeAction = CallArgument<'sandbox.node'>['action']

/** What can be done to a sandbox's node as it is now, the most usual first. */
export function nodeActions({ status }: Pick<SandboxInfo, 'status'>, node: SandboxNodeInfo): readonly NodeAction[] {
  if (status !== 'ready' || node.status === 'starting') return []
  const removal: readonly NodeAction[] = node.membership === 'member' ? [] : ['remove']
  if (node.status === 'paused') return ['resume', 'kill', ...removal]
  if (node.status !== 'running') return ['restart', ...removal]
  return ['restart', 'shutdown', 'kill', 'pause', ...removal]
}

/** How many replicas a further primary gets: as many as the others have. */
export function replicasEach(nodes: readonly SandboxNodeInfo[]): number {
  const members = nodes.filter(({ membership }) => membership === 'member')
  const replicaCount = members.filter(({ role }) => role === 'replica').length
  return replicaCount === members.length ? 0 : Math.round(replicaCount / (members.length - replicaCount))
}
