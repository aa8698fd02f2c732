import { setTimeout as delay } from 'node:timers/promises'
import type { ClusterView } from '../cluster-view.ts'
import type { Finding, TribListener } from '../event.ts'
import { tribMessages } from '../messages/trib.ts'
import { readReplicaLink, skippedCommands, type ReplicaLink } from '../replica-link.ts'
import type { TribNode } from '../trib-node.ts'

/** A replica tries to connect once a second, so a link that is down for less may just be new. */
const RECONNECT_MS = 1500
const POLL_MS = 100

/**
 * Names the replicas that could not take over, because they lack their primary's data. A sync under way ends by itself, so it is no finding.
 * @throws TribRefusal, ConnectFailure
 */
export async function reportReplicaLinks(
  view: ClusterView,
  { onEvent, isNew }: { readonly onEvent: TribListener; readonly isNew?: boolean | undefined },
): Promise<Finding[]> {
  const links = await Promise.all(
    view.loaded.flatMap(({ node, myself }) => {
      const primary = view.loaded.find((other) => other.myself.nodeId === myself.primaryId)
      return primary === undefined ? [] : [steadyLink(node, primary.node)]
    }),
  )
  const findings: Finding[] = []
  for (const link of links) {
    if (link.state === 'syncing' && isNew !== true) onEvent({ kind: 'warning', text: link.sentence })
    if (link.state === 'down')
      findings.push({
        code: 'REPLICA_LINK_DOWN',
        level: 'warning',
        sentence: link.sentence,
        details: [tribMessages.linkAdvice],
      })
  }
  const skipped = await Promise.all(
    view.loaded.filter(({ myself }) => myself.role === 'replica').map(({ node }) => skippedCommands(node)),
  )
  for (const text of skipped) if (text !== undefined) onEvent({ kind: 'warning', text })
  for (const finding of findings) onEvent({ kind: 'finding', ...finding })
  return findings
}

async function steadyLink(replica: TribNode, primary: TribNode): Promise<ReplicaLink> {
  const endsAt = performance.now() + RECONNECT_MS
  for (;;) {
    const link = await readReplicaLink(replica, primary)
    if (link.state !== 'down' || performance.now() > endsAt) return link
    await delay(POLL_MS)
  }
}
