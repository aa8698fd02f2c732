import { setTimeout as delay } from 'node:timers/promises'
import { sameAddress } from '../../shared/address.ts'
import type { Message } from '../../shared/message.ts'
import { slotSignature } from '../agreement.ts'
import type { TribListener } from '../event.ts'
import { stepMessages } from '../messages/step.ts'
import { TribRefusal } from '../refusal.ts'
import type { NodeView, TribNode } from '../trib-node.ts'

/** A node and the role it is going to have. */
export interface JoiningNode {
  readonly node: TribNode
  readonly nodeId: string
  /** Undefined for a primary. */
  readonly primaryId: string | undefined
}

export interface JoinWait {
  readonly nodes: readonly JoiningNode[]
  readonly onEvent: TribListener
  readonly signal: AbortSignal | undefined
  readonly timeoutMs: number
  /** Called each time the wait reports what it is waiting for. */
  readonly whileWaiting?: () => Promise<void>
}

const POLL_MS = 20
/** The wait reports what it is waiting for each time this much has passed. */
const SAY_EVERY_MS = 3000

/** What one node's view still lacks, in words. `views` holds the views of all nodes, in their order. */
type LackOf = (joining: JoiningNode, view: NodeView, views: readonly NodeView[]) => Message | undefined

/**
 * Waits until `lackOf` finds nothing lacking in any node's view.
 * @throws TribRefusal JOIN_TIMEOUT, CANCELLED
 */
async function waitUntil(wait: JoinWait, lackOf: LackOf): Promise<void> {
  const startedAt = performance.now()
  let saidAt = startedAt
  for (;;) {
    refuseCancelled(wait.signal)
    const lack = await firstLack(wait.nodes, lackOf)
    if (lack === undefined) return
    const now = performance.now()
    if (now - startedAt > wait.timeoutMs)
      throw new TribRefusal('JOIN_TIMEOUT', [stepMessages.joinTimeout(Math.round(wait.timeoutMs / 1000), lack)])
    if (now - saidAt > SAY_EVERY_MS) {
      saidAt = now
      wait.onEvent({ kind: 'waiting', text: lack, elapsedMs: Math.round(now - startedAt) })
      await wait.whileWaiting?.()
    }
    await delay(POLL_MS)
  }
}

async function firstLack(nodes: readonly JoiningNode[], lackOf: LackOf): Promise<Message | undefined> {
  const views = await Promise.all(nodes.map(({ node }) => node.view()))
  return nodes.map((joining, i) => lackOf(joining, views[i]!, views)).find((lack) => lack !== undefined)
}

/**
 * Waits until every node knows every other by its real id, with no handshake left between them. When two nodes have each met the other, a
 * handshake may be left over. It would bring a node back if that node were forgotten now.
 */
export function waitUntilMet(wait: JoinWait): Promise<void> {
  return waitUntil(wait, ({ node }, view, views) => {
    const known = new Set(
      view.lines
        .filter((line) => !line.flags.has('handshake') && line.linkState === 'connected')
        .map((line) => line.nodeId),
    )
    const absent = wait.nodes.filter(({ nodeId }) => !known.has(nodeId))
    if (absent.length === 0) {
      const isGreetingAgain = view.lines.some(
        (line) => line.flags.has('handshake') && views.some(({ myself }) => sameAddress(myself.address, line.address)),
      )
      return isGreetingAgain ? stepMessages.inHandshake(node.name) : undefined
    }
    const { busPort } = views[wait.nodes.indexOf(absent[0]!)]!.myself
    // Most joins that hang do so because the bus port is closed (redis#2816, redis#6372).
    return stepMessages.notMet(node.name, absent.map((other) => other.node.name).join(', '), busPort)
  })
}

/** Waits until all agree on the slots, every node sees every role as planned, and no handshake is under way. */
export function waitUntilAgreed(wait: JoinWait): Promise<void> {
  return waitUntil(wait, ({ node }, view, [first]) => {
    if (slotSignature(view.lines) !== slotSignature(first!.lines))
      return stepMessages.slotsDisagree(node.name, wait.nodes[0]!.node.name)
    const primaryOf = new Map(view.lines.map((line) => [line.nodeId, line.primaryId]))
    const stale = wait.nodes.find(({ nodeId, primaryId }) => primaryOf.get(nodeId) !== primaryId)
    if (stale) return stepMessages.roleUnknown(node.name, stale.node.name)
    return view.lines.some((line) => line.flags.has('handshake')) ? stepMessages.inHandshake(node.name) : undefined
  })
}

/**
 * Waits until every node says cluster_state:ok. A primary of real Redis waits at least one node timeout (0.5 s to 5 s) after it gets its
 * first slots before it says so (clusterUpdateState, CLUSTER_MAX_REJOIN_DELAY).
 */
export function waitUntilOk(wait: JoinWait): Promise<void> {
  return waitUntil(wait, ({ node }, view) => {
    const state = view.info.get('cluster_state') ?? 'unknown'
    return state === 'ok' ? undefined : stepMessages.clusterState(node.name, state)
  })
}

export function refuseCancelled(signal: AbortSignal | undefined): void {
  if (signal?.aborted === true) throw new TribRefusal('CANCELLED', [stepMessages.joinCancelled])
}
