import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes, type RespValue } from '../../resp/reply-value.ts'
import { textFromBytes } from '../../shared/text.ts'
import { askClusterNodes } from '../../client/replies/nodes-substitute.ts'
import { ConnectFailure } from '../../client/connect-failure.ts'
import { mapConcurrently } from '../../shared/concurrency.ts'
import { preferredEndpointType, withPreferredEndpoints } from '../../client/replies/preferred-endpoints.ts'
import { connectFailureText } from '../connect-failure-line.ts'
import { safeLine } from '../../shared/quoting/screen-safety.ts'
import type { TerminalLink } from '../terminal-link.ts'
import { factsOf, type Fact } from './answer-facts.ts'
import type { Answers } from './answers.ts'
import { compareFacts } from './compare.ts'
import { targetNodesIn, type TargetNode, type Target } from './node-roll.ts'
import { parseClusterNodes } from '../../client/replies/nodes.ts'
import { ownersAtOneAddress } from '../../client/service/recognise.ts'

/** How many nodes are asked at once. The others wait their turn. */
const AT_ONCE = 32
const ANSWER_TIMEOUT_MS = 30_000
const MAX_ROWS = 2000
const MAX_CELL_LENGTH = 2000

/** Is told of each node that gave an error reply, or none. */
type FailureListener = (kind: 'error' | 'unanswered') => void

/** A command could not be sent to several nodes. The message says why. */
export class BroadcastRefusal extends Error {
  override readonly name = 'BroadcastRefusal'
}

/** Lists the nodes for a target, as the prompt's node sees the cluster. @throws BroadcastRefusal, ConnectFailure */
export async function listTargetNodes(link: TerminalLink, target: Target): Promise<TargetNode[]> {
  const reply = await askClusterNodes((args) => link.ask(args), link.address)
  if (reply.type === 'error')
    throw new BroadcastRefusal(`Cannot list the nodes of the cluster: ${safeLine(textFromBytes(reply.message))}`)
  // The same server would get the command once for each, and the others not at all.
  if (ownersAtOneAddress(parseClusterNodes(replyBytes(reply) ?? '')).length > 1)
    throw new BroadcastRefusal(
      'The cluster lists all its primaries at one address, so they cannot be asked one by one.',
    )
  const slots = await link.ask(['CLUSTER', 'SLOTS'])
  const targets = targetNodesIn(textFromBytes(replyBytes(reply) ?? ''), link.address, target, (lines) =>
    withPreferredEndpoints(lines, preferredEndpointType(slots, lines), link.address),
  )
  if (targets.length === 0)
    throw new BroadcastRefusal(
      target === 'replicas' ? 'This cluster has no replicas.' : 'CLUSTER NODES lists no node that can be asked.',
    )
  return targets
}

/** Sends a command to all `nodes` and compares the answers. For a node that cannot be reached, the reason is its answer. */
export async function broadcast(
  link: TerminalLink,
  nodes: readonly TargetNode[],
  target: Target,
  args: readonly Bytes[],
  onFailure?: FailureListener,
): Promise<Answers> {
  const facts = await mapConcurrently(nodes, AT_ONCE, (node) => answerOf(link, node, args, onFailure))
  const rows = compareFacts(facts)
  const shown = rows.slice(0, MAX_ROWS).map((row) => ({ ...row, cells: row.cells.map(cut) }))
  return {
    command: safeLine(args.map(textFromBytes).join(' ')).slice(0, MAX_CELL_LENGTH),
    target,
    nodes,
    rows: shown,
    cutRowCount: rows.length - shown.length,
  }
}

async function answerOf(
  link: TerminalLink,
  { host, port }: TargetNode,
  args: readonly Bytes[],
  onFailure: FailureListener | undefined,
): Promise<Fact[]> {
  try {
    const reply: RespValue = await link.sendBeside({ host, port }, args, ANSWER_TIMEOUT_MS)
    if (reply.type === 'error') onFailure?.('error')
    return factsOf(args, reply)
  } catch (error) {
    if (!(error instanceof ConnectFailure)) throw error
    onFailure?.('unanswered')
    return [{ label: '', value: safeLine(connectFailureText(error)) }]
  }
}

function cut(cell: string | null): string | null {
  return cell === null || cell.length <= MAX_CELL_LENGTH ? cell : `${cell.slice(0, MAX_CELL_LENGTH - 1)}…`
}
