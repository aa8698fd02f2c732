import { setTimeout as sleep } from 'node:timers/promises'
import { SLOT_COUNT } from '../../../src-main/shared/key-slot.ts'
import { type ClusterNodeLine, parseClusterNodes } from '../../../src-main/client/replies/nodes.ts'
import { countSlots } from '../../../src-main/shared/slots.ts'
import { run } from '../support/program.ts'
import type { TestNode } from '../support/redis-nodes.ts'
import { cliProgram } from '../support/server-kinds.ts'
import { asComplaint, type Complaint } from './complaint.ts'
import { isUp, type KindCluster } from './kind-cluster.ts'

/** Each node hears from each other one once in half a node timeout, on a busy machine later. */
const GOSSIP_MS = 30_000
const PAUSE_MS = 100
const ENDED_WITH_OUTPUT = 2000

/** Whatever keeps a cluster from being whole: a server that is down, an open slot, nodes that disagree, the server's own tool that finds something. */
export async function brokenParts(cluster: KindCluster): Promise<Complaint[]> {
  const down = cluster.servers.filter((node) => !isUp(node))
  if (down.length > 0)
    return down.map(({ port, process }) => ({
      brief: 'a server is down',
      detail: `The server on port ${port} is down. It printed last:\n${process.output().slice(-ENDED_WITH_OUTPUT)}`,
    }))
  const members = [...cluster.members]
  const found = [
    await lasting(() => disagreement(members)),
    await lasting(() => verdictOfOwnTool(cluster)),
    await lasting(() => lateReplica(cluster)),
  ]
  return found.filter((complaint) => complaint !== undefined)
}

/** What is still so after a while, and not just until gossip has told everybody. */
async function lasting(look: () => Promise<Complaint | undefined>): Promise<Complaint | undefined> {
  const deadline = performance.now() + GOSSIP_MS
  for (;;) {
    // A replica that is loading, say, refuses everything for a moment.
    const found = await look().catch(asComplaint)
    if (found === undefined || performance.now() > deadline) return found
    await sleep(PAUSE_MS)
  }
}

/** Every member has to list all the others, and nobody else, as well, and to know the same primaries, replicas and owners of slots. */
export async function disagreement(members: readonly TestNode[]): Promise<Complaint | undefined> {
  const ids = (await Promise.all(members.map((node) => node.text('cluster', 'myid')))).sort()
  let first: string | undefined
  for (const node of members) {
    const text = await node.text('cluster', 'nodes')
    const complain = (brief: string): Complaint => ({
      brief,
      detail: `${brief}, says the node on port ${node.port}, which has to list ${ids.join(', ')}:\n${text}`,
    })
    const lines = parseClusterNodes(text)
    if (lines.some(({ migrating, importing }) => migrating.length + importing.length > 0))
      return complain('a slot is open')
    const ailing = lines.find(({ flags }) => ['fail', 'fail?', 'handshake', 'noaddr'].some((flag) => flags.has(flag)))
    if (ailing !== undefined) return complain(`a node is listed as ${[...ailing.flags].join(',')}`)
    const listed = lines.map(({ nodeId }) => nodeId).sort()
    if (listed.join() !== ids.join()) return complain(`${listed.length} nodes are listed, not ${ids.length}`)
    if (!(await node.text('cluster', 'info')).includes('cluster_state:ok')) return complain('the cluster is not ok')
    if (lines.reduce((sum, { slotRanges }) => sum + countSlots(slotRanges), 0) !== SLOT_COUNT)
      return complain('a slot has no owner, or two')
    const shape = shapeText(lines)
    first ??= shape
    if (shape !== first)
      return {
        brief: 'nodes disagree',
        detail: `Nodes disagree. Port ${members[0]!.port} says:\n${first}\nPort ${node.port} says:\n${shape}`,
      }
  }
  return undefined
}

/** Who is what, and serves which slots. */
function shapeText(lines: readonly ClusterNodeLine[]): string {
  return lines
    .map(({ nodeId, role, primaryId, slotRanges }) =>
      [nodeId, role, primaryId, ...slotRanges.map((range) => range.join('-'))].join(' '),
    )
    .sort()
    .join('\n')
}

async function verdictOfOwnTool({ versions: { from: kind }, seed }: KindCluster): Promise<Complaint | undefined> {
  const { code, stdout, stderr } = await run(cliProgram(kind), ['--cluster', 'check', seed])
  const isContent =
    code === 0 &&
    stdout.includes('[OK] All nodes agree') &&
    stdout.includes(`[OK] All ${SLOT_COUNT} slots covered`) &&
    !/\[(WARNING|ERR)\]/.test(stdout)
  return isContent
    ? undefined
    : {
        brief: 'its own tool complains',
        detail: `${cliProgram(kind)} --cluster check ${seed} ended with ${String(code)}:\n${stdout}${stderr}`,
      }
}

async function lateReplica(cluster: KindCluster): Promise<Complaint | undefined> {
  const difference = await cluster.replicaDifference()
  return difference === undefined ? undefined : { brief: 'a replica lacks keys', detail: difference }
}
