import type { Message } from '../../../shared/message.ts'
import type { Problem } from '../../finding.ts'
import { OTHER_FAILURES } from '../../logs/event-patterns.ts'
import type { LogEventKind } from '../../logs/log-data.ts'
import { type LoggedEvent, unresolvedEvents } from '../../logs/log-events.ts'
import { logRuleMessages } from '../../messages/log-rules.ts'
import type { Rule } from '../../rule.ts'
import { quoteLatest } from '../server/helpers/logged.ts'
import { addressesOf } from '../server/helpers/servers.ts'
import { RESTART_WITH_DATA } from '../cluster/helpers/saving.ts'

const ADVICE = new Map<LogEventKind, { cause: Message; text: Message }>([
  ['config-refused', { cause: logRuleMessages.badConfig, text: logRuleMessages.correctConfig }],
  ['config-needed', { cause: logRuleMessages.unwritableCause, text: logRuleMessages.makeWritable }],
  ['listen-failed', { cause: logRuleMessages.portTaken, text: logRuleMessages.findOtherProcess }],
  ['nodes-conf-locked', { cause: logRuleMessages.fileTaken, text: logRuleMessages.findOtherProcess }],
])

export const startRefused: Rule = {
  name: 'start-refused',
  reference: {
    finds:
      'A server or sentinel that exits because its configuration is invalid or not writable, or its port or nodes.conf is in use.',
    remedy: 'Correct what the log names. Do not start a primary with less data than its replicas have.',
  },
  needs: [],
  explains: ['node-down', 'node-unreachable'],
  hiddenBy: ['sentinel-hostnames'],
  check(deployment) {
    const running = new Set(addressesOf(deployment.servers.filter(({ info }) => info !== undefined)))
    const events = unresolvedEvents(deployment, ...ADVICE.keys(), ...OTHER_FAILURES).filter(
      ({ node }) => !running.has(node),
    )
    return [...Map.groupBy(events, ({ node }) => node).values()].flatMap(problemsAt)
  },
}

function problemsAt(events: readonly LoggedEvent[]): Problem[] {
  const last = events.findLast(({ kind }) => ADVICE.has(kind))
  if (last === undefined) return []
  const { cause, text } = ADVICE.get(last.kind)!
  const isDuplicate = last.detail?.startsWith('Duplicate')
  const isSentinel = isDuplicate || last.log.role === 'sentinel'
  return [
    {
      severity: 'error',
      nodes: [last.node],
      summary: logRuleMessages.cannotStart(last.node),
      impact: logRuleMessages.exits,
      cause,
      evidence: quoteLatest(events),
      // A supervisor starts the server as soon as the fault is gone, so the warning comes first.
      remedy: [
        ...(isSentinel ? [] : [RESTART_WITH_DATA]),
        { text: isDuplicate ? logRuleMessages.removeDuplicate : text },
      ],
    },
  ]
}
