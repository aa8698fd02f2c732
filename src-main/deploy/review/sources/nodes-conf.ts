import { SLOT_COUNT } from '../../../shared/key-slot.ts'
import { type ClusterNodeLine, parseClusterNodes } from '../../../client/replies/nodes.ts'
import type { DeployFile } from '../../deploy-data.ts'
import { Findings, printable } from '../findings.ts'
import type { Review, ReviewedNode } from '../review-data.ts'

export function isNodesConf({ text }: DeployFile): boolean {
  return /^[ \t"]*[0-9a-f]{40}[ \t]+[^ \t]*:\d/im.test(text)
}

/** The cluster as a nodes.conf or a pasted reply of CLUSTER NODES shows it. Of several files, the first is read. */
export function reviewNodesConf([file, ...others]: readonly DeployFile[]): Review {
  const findings = new Findings()
  const lines = file!.text
    .split(/\r\n|\r|\n|\\n/)
    .map((line) => line.replace(/^[ \t"]+|"$/g, '').replace(/[ \t\u00a0]+/g, ' '))
  const isCut = (line: string): boolean => /^[0-9a-f]{40}\b/i.test(line) && !/ (dis)?connected\b/.test(line)
  const nodes = parseClusterNodes(lines.filter((line) => !isCut(line)).join('\n'))
  const strayAt = lines.findIndex((line) => isCut(line) || !/^([0-9a-f]{40} |vars |#| ?$)|cluster nodes/i.test(line))
  if (strayAt !== -1) findings.add('unread-part', [file!.path], `line ${strayAt + 1}`)
  if (others.length > 0)
    findings.add(
      'unused-file',
      others.map(({ path }) => path),
    )
  const hasFailed = ({ flags }: ClusterNodeLine): boolean => flags.has('fail')
  const owners = new Array<ClusterNodeLine | undefined>(SLOT_COUNT).fill(undefined)
  for (const node of nodes) {
    for (const [first, last] of node.slotRanges) owners.fill(node, first, last + 1)
    if (
      ['fail', 'fail?', 'noaddr', 'handshake'].some((flag) => node.flags.has(flag)) ||
      node.linkState === 'disconnected'
    )
      findings.add('node-failing', [nameOf(node)])
    for (const { slot } of [...node.migrating, ...node.importing]) findings.add('open-slot', [nameOf(node)], slot)
    if (node.role === 'replica' && !nodes.some(({ nodeId }) => nodeId === node.primaryId))
      findings.add('unknown-primary', [nameOf(node)], node.primaryId)
  }
  const [free, lost] = [
    owners.filter((owner) => owner === undefined),
    owners.filter((owner) => owner !== undefined && hasFailed(owner)),
  ]
  if (free.length > 0) findings.add('slots-uncovered', [], free.length)
  if (lost.length > 0)
    findings.add(
      'slots-failed',
      [...new Set(lost)].map((node) => nameOf(node!)),
      lost.length,
    )
  for (const [address, same] of Map.groupBy(
    nodes.filter(({ address: { port } }) => port !== 0),
    addressOf,
  ))
    if (same.length > 1) findings.add('same-address', same.map(nameOf), address)
  const shape = {
    primaries: nodes.filter(({ slotRanges }) => slotRanges.length > 0).length,
    replicas: nodes.filter(({ role }) => role === 'replica').length,
  }
  if (shape.primaries > 0 && shape.primaries < 3) findings.add('few-primaries', [], shape.primaries)
  return { kind: 'nodes-conf', nodes: nodes.map(shown), shape, findings: findings.all, others: [] }
}

function nameOf({ nodeId }: ClusterNodeLine): string {
  return nodeId.slice(0, 8)
}

function addressOf({ address }: ClusterNodeLine): string {
  return `${address.host || '?'}:${address.port}`
}

function shown(node: ClusterNodeLine): ReviewedNode {
  const slots = node.slotRanges.map(([first, last]) => (first === last ? first : `${first}-${last}`)).join(' ')
  return {
    name: nameOf(node),
    role: node.role,
    port: node.address.port,
    busPort: node.busPort,
    announced: printable(addressOf(node)),
    published: undefined,
    networks: [],
    slots: printable(slots),
  }
}
