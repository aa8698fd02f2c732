import type { Problem } from '../../finding.ts'
import { type LoggedEvent, unresolvedEvents } from '../../logs/log-events.ts'
import { serverRuleMessages } from '../../messages/server.ts'
import type { Rule } from '../../rule.ts'
import { quoteLatest } from './helpers/logged.ts'
import { addressesOf } from './helpers/servers.ts'
import { RESTART_WITH_DATA } from '../cluster/helpers/saving.ts'

export const serverExited: Rule = {
  name: 'server-exited',
  reference: {
    finds: 'A log that ends in a crash, or in an RDB or append-only file that cannot be loaded.',
    remedy: 'Copy the files away and remove the cause. Do not start a primary with less data than its replicas have.',
  },
  needs: [],
  explains: ['node-down', 'node-unreachable'],
  hides: ['save-failed'],
  check(deployment) {
    const running = new Set(addressesOf(deployment.servers.filter(({ info }) => info !== undefined)))
    const exits = unresolvedEvents(deployment, 'crashed', 'out-of-memory', 'load-failed').filter(
      (event) => event.role !== 'child' && !running.has(event.node) && !isSuperseded(event),
    )
    return [...Map.groupBy(exits, ({ node }) => node)].map(([node, events]) => problemAt(node, events))
  },
}

/** The server is starting again, or `corrupt-nodes-conf` has the better remedy. */
function isSuperseded({ log, lastAtMs: exitAtMs = Infinity }: LoggedEvent): boolean {
  return log.events.some(
    ({ kind, lastAtMs = 0, isResolved }) =>
      (kind === 'started' && lastAtMs > exitAtMs) || (kind === 'corrupt-nodes-conf' && !isResolved),
  )
}

function problemAt(node: string, events: readonly LoggedEvent[]): Problem {
  const cannotLoad = events.some(({ kind }) => kind === 'load-failed')
  return {
    severity: 'error',
    nodes: [node],
    summary: cannotLoad ? serverRuleMessages.cannotLoad(node) : serverRuleMessages.crashed(node),
    impact: serverRuleMessages.exitedImpact,
    cause: cannotLoad ? serverRuleMessages.cannotLoadCause : serverRuleMessages.crashedCause,
    evidence: quoteLatest(events),
    // A supervisor starts it as soon as the cause is gone.
    remedy: [
      ...((events.at(-1)!.role ?? 'primary') === 'primary' ? [RESTART_WITH_DATA] : []),
      ...(cannotLoad
        ? [
            { text: serverRuleMessages.copyUnreadableFiles },
            { text: serverRuleMessages.syncInsteadOfLoading, startsServer: true },
            { text: serverRuleMessages.repairFiles, isFallback: true },
          ]
        : [{ text: serverRuleMessages.readCrashReport }, { text: serverRuleMessages.startAgain, startsServer: true }]),
    ],
  }
}
