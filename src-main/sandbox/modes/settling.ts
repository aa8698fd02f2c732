import { setTimeout as sleep } from 'node:timers/promises'
import { ConnectFailure } from '../../client/connect-failure.ts'
import type { NodeConnection } from '../../client/node-connection.ts'
import type { Message } from '../../shared/message.ts'
import { connectTo } from '../connect.ts'
import { sandboxMessages } from '../messages.ts'
import { SandboxRefusal } from '../refusal.ts'
import type { NodeIdentity, NodePlace, ReadyOptions } from './mode.ts'

const MIN_POLL_INTERVAL_MS = 15
const MAX_POLL_INTERVAL_MS = 500
/** A hundred nodes that start at once on a busy machine can keep their threads busy for seconds. */
const REPLY_TIMEOUT_MS = 20_000

/** What all nodes said when they were asked once. */
export interface Look {
  readonly identities: readonly NodeIdentity[]
  /** What keeps the nodes from being ready; undefined when nothing does. */
  readonly doubt: Message | undefined
  /** How many nodes have no doubt of their own. */
  readonly sureNodes: number
  /** Nodes load or copy data. That may take long, and the time limit starts when they are done. */
  readonly isWorking?: boolean
}

/**
 * Asks the nodes again and again until no doubt is left.
 * @throws SandboxRefusal TIMEOUT with the last doubt, unless it may stay; CANCELLED when the signal aborts
 */
export async function untilSettled(
  places: readonly NodePlace[],
  options: ReadyOptions,
  look: (connections: readonly NodeConnection[]) => Promise<Look>,
): Promise<NodeIdentity[]> {
  let connections = await Promise.all(places.map(connect))
  try {
    const intervalMs = pollIntervalMs(places.length)
    for (let deadline = Date.now() + options.timeoutMs; ; await sleep(intervalMs)) {
      if (options.signal.aborted) throw new SandboxRefusal('CANCELLED', sandboxMessages.stoppedWhileStarting)
      // A sentinel that gives a server another role cuts all its connections.
      connections = await Promise.all(
        connections.map((connection, index) => (connection.isOpen ? connection : connect(places[index]!))),
      )
      const { identities, doubt, sureNodes, isWorking = false } = await look(connections).catch(cutOff)
      options.onAgreed?.(sureNodes)
      if (doubt === undefined) return [...identities]
      if (isWorking) deadline = Date.now() + options.timeoutMs
      if (Date.now() <= deadline) continue
      if (options.mayStayInDoubt === true) return [...identities]
      throw new SandboxRefusal('TIMEOUT', sandboxMessages.noAgreement(options.timeoutMs, doubt))
    }
  } finally {
    for (const connection of connections) connection.close()
  }
}

function cutOff(failure: unknown): Look {
  if (failure instanceof ConnectFailure && failure.reason === 'lost')
    return { identities: [], doubt: failure.text, sureNodes: 0 }
  throw failure
}

function connect(place: NodePlace): Promise<NodeConnection> {
  return connectTo(place, REPLY_TIMEOUT_MS)
}

/**
 * Every check reads a line for every node from every node, so its cost grows with the square of their number. Large clusters are checked
 * less often.
 */
function pollIntervalMs(nodes: number): number {
  return Math.min(MAX_POLL_INTERVAL_MS, Math.max(MIN_POLL_INTERVAL_MS, (nodes * nodes) / 50))
}
