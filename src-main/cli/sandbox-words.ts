import type { NodeRole } from '../sandbox/modes/mode.ts'
import type { SandboxModeName } from '../sandbox/modes/modes.ts'
import type { SandboxNode } from '../sandbox/snapshot.ts'
import { plural } from '../shared/plural.ts'

const ROLE_WORDS = [
  ['primary', 'primary', 'primaries'],
  ['replica', 'replica', 'replicas'],
  ['sentinel', 'sentinel', 'sentinels'],
] as const

/** "1 primary, 2 replicas and 3 sentinels" */
function inWords(roles: readonly NodeRole[]): string {
  const counts = ROLE_WORDS.map(
    ([role, one, many]) => [roles.filter((each) => each === role).length, one, many] as const,
  )
  const parts = counts
    .filter(([count, one]) => count > 0 || one === 'replica')
    .map(([count, one, many]) => plural(count, one, many))
  return `${parts.slice(0, -1).join(', ')} and ${parts.at(-1)}`
}

/** "3 primaries and 3 replicas, with 2 nodes that are no members" */
export function nodesInWords(nodes: readonly SandboxNode[], mode: SandboxModeName | undefined): string {
  if (mode === 'empty') return `${nodes.length} nodes that are not a cluster yet`
  const members = nodes.filter(({ membership }) => membership === 'member')
  const others = nodes.length - members.length
  const beside = others === 0 ? '' : `, with ${plural(others, 'node that is no member', 'nodes that are no members')}`
  return `${inWords(members.map(({ role }) => role))}${beside}`
}
