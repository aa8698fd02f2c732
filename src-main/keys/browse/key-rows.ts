import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import { displayText } from '../../shared/quoting/display-text.ts'
import { exactText } from '../../shared/quoting/exact-text.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import type { FolderRow, KeyRow } from './browse-data.ts'
import type { KeyTree, TreeRow } from './key-tree.ts'
import { patternOfName } from './name-patterns.ts'
import { inNaturalOrder } from './natural-order.ts'

const MAX_LABEL_CHARS = 200
/** A call takes names of 65,536 characters, and a byte may need four. */
export const MAX_NAME_BYTES = 16_000
export const MAX_PATTERN_CHARS = 4096

/** A row as the page gets it. */
export function shownRow(
  { kind, name: bytes, parent, depth, isOpen }: TreeRow,
  tree: KeyTree,
  cluster: ClusterConnections,
): KeyRow | FolderRow {
  const name = bytes.length > MAX_NAME_BYTES ? undefined : exactText(bytes)
  if (kind === 'key') {
    const slot = cluster.topology.kind === 'cluster' ? keySlot(bytes) : undefined
    return { kind, name, depth, label: labelOf(bytes.slice(parent.length)), slot, owner: cluster.ownerOf(bytes) }
  }
  const pattern = name === undefined ? undefined : exactText(`${patternOfName(bytes)}*`)
  const label = labelOf(bytes.slice(parent.length, -tree.separator!.length))
  return {
    kind,
    name,
    depth,
    label,
    isOpen,
    keyCount: tree.keyCountIn(bytes),
    pattern: pattern !== undefined && pattern.length <= MAX_PATTERN_CHARS ? pattern : undefined,
  }
}

/** @returns null if there are more than `most`, or one is too long to be sent back */
export function shownNames(tree: KeyTree, most: number): string[] | null {
  if (tree.keyCount > most) return null
  const { keys } = tree
  return keys.some(({ length }) => length > MAX_NAME_BYTES) ? null : inNaturalOrder(keys).map(exactText)
}

function labelOf(part: Bytes): string {
  if (part.length <= MAX_LABEL_CHARS) return exactText(part)
  const { text } = displayText(part, MAX_LABEL_CHARS)
  return part.length > 4 * MAX_LABEL_CHARS && !text.endsWith('…') ? `${text}…` : text
}
