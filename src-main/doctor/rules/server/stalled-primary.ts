import { formatDuration, formatExactly } from '../../../shared/format.ts'
import type { Deployment } from '../../deployment.ts'
import { numberAt, quoteFields, ratePerSecond } from '../../fields.ts'
import type { Problem, RemedyStep } from '../../finding.ts'
import { failedWhileRunning } from '../../logs/failovers/failed-while-running.ts'
import { quoteEvent, unresolvedEvents } from '../../logs/log-events.ts'
import { logMessages } from '../../messages/log.ts'
import type { Rule } from '../../rule.ts'
import type { ServerSnapshot, SlowEvent } from '../../snapshot.ts'
import { quoteSome } from '../cluster/helpers/evidence.ts'
import { type FailureTimeout, failureTimeouts, TIMEOUT_SETTINGS } from './helpers/failure-timeout.ts'
import { shortList } from './helpers/node-list.ts'
import { addressesOf, dataServers } from './helpers/servers.ts'
import { configSet, KEEP_SETTINGS } from './helpers/steps.ts'

const DAY_MS = 86_400_000
/** By the slow command or event. Lazy eviction is no remedy: the server then evicts far more keys than it needs to. */
const LAZY_SETTINGS = [
  [/^del$/i, 'lazyfree-lazy-user-del'],
  [/^expire-(?:del|cycle)$/, 'lazyfree-lazy-expire'],
] as const

const ADVICE = {
  command: { cause: logMessages.commandCause, text: logMessages.avoidSlowCommands },
  disk: { cause: logMessages.diskCause, text: logMessages.fasterDisk },
  unknown: { cause: logMessages.stallCause, text: logMessages.findStall },
}

type Reason = keyof typeof ADVICE

interface Stall extends SlowEvent {
  readonly address: string
  readonly reason: Reason
  readonly timeout: FailureTimeout
}

export const stalledPrimary: Rule = {
  name: 'stalled-primary',
  reference: {
    finds:
      'A slow command or latency event of the last day that took half of `cluster-node-timeout` or `down-after-milliseconds`, or more. In logs, a primary that counted as failed without having stopped. Delayed AOF writes alone are a note, and a warning while their count grows or a log of the last day has them.',
    remedy: 'Avoid the slow command, free memory lazily, or use a faster disk. Until then, raise the timeout.',
  },
  backup: 'needless',
  needs: ['SLOWLOG GET', 'LATENCY LATEST'],
  check(deployment) {
    const problems = [...measured(deployment), ...logged(deployment), ...slowDisks(deployment)]
    const named = new Set<string>()
    return problems.filter(({ nodes }) => {
      const isNew = nodes.some((node) => !named.has(node))
      for (const node of nodes) named.add(node)
      return isNew
    })
  },
}

/** Replicas count too: a primary that was replaced is one now. */
function stallsIn(deployment: Deployment): Stall[] {
  const timeoutOf = failureTimeouts(deployment)
  return dataServers(deployment).flatMap(({ address, info, slowCommands = [], latencyEvents = [] }) => {
    const timeout = timeoutOf(address)
    if (timeout === undefined) return []
    const nowMs = (numberAt(info, 'server_time_usec') ?? 0) / 1000 || (deployment.takenAtMs ?? 0)
    return [
      ...slowCommands.map((event) => ({ ...event, address, timeout, reason: 'command' as const })),
      ...latencyEvents.map((event) => ({ ...event, address, timeout, reason: reasonOf(event.name) })),
    ].filter(({ atMs, durationMs }) => nowMs - atMs <= DAY_MS && durationMs >= timeout.limitMs / 2)
  })
}

function reasonOf(event: string): Reason {
  return /^aof-|fsync/.test(event) ? 'disk' : /command|script/.test(event) ? 'command' : 'unknown'
}

function measured(deployment: Deployment): Problem[] {
  const longestFirst = stallsIn(deployment).sort((a, b) => b.durationMs - a.durationMs)
  return [...Map.groupBy(longestFirst, ({ timeout }) => timeout)].map(([timeout, stalls]) => {
    const { durationMs, reason } = stalls[0]!
    return {
      severity: 'warning',
      nodes: addressesOf(stalls),
      summary: logMessages.stalled(
        shortList(addressesOf(stalls)),
        formatDuration(durationMs),
        formatExactly(timeout.limitMs),
      ),
      impact: logMessages.stallImpact,
      cause: ADVICE[reason].cause,
      evidence: [
        ...quoteSome(stalls, (stall) => `${stall.address} ${stall.name} ${formatDuration(stall.durationMs)}`),
        timeout.isAssumed ? logMessages.timeoutAssumed : `${timeout.setting}:${timeout.limitMs}`,
      ],
      remedy: [
        ...[...new Set(stalls.map((stall) => stall.reason))].map((each) => ({ text: ADVICE[each].text })),
        ...timeout.raiseTo(Math.ceil((3 * durationMs) / 1000) * 1000),
        ...freeLazily(stalls, dataServers(deployment)),
      ],
      value: durationMs,
    }
  })
}

function freeLazily(stalls: readonly Stall[], servers: readonly ServerSnapshot[]): RemedyStep[] {
  const wanted = LAZY_SETTINGS.filter(([event]) => stalls.some(({ name }) => event.test(name)))
  const commands = wanted.flatMap(([, name]) =>
    configSet(
      servers.filter(({ config }) => config?.get(name) === 'no'),
      name,
      'yes',
    ),
  )
  return commands.length === 0 ? [] : [{ text: logMessages.freeLazily, commands }, KEEP_SETTINGS]
}

function logged(deployment: Deployment): Problem[] {
  const cases = failedWhileRunning(deployment)
  return [...Map.groupBy(cases, ({ stall }) => reasonOf(stall?.kind ?? ''))].map(([reason, alike]) => ({
    severity: 'warning',
    nodes: addressesOf(alike),
    summary: logMessages.replacedAlive(shortList(addressesOf(alike))),
    impact: logMessages.stallImpact,
    cause: ADVICE[reason].cause,
    evidence: quoteSome(alike, ({ stall, proof }) => [...(stall ? [stall] : []), ...proof].map(quoteEvent)),
    remedy: [{ text: ADVICE[reason].text }, { text: logMessages.raiseTimeout(TIMEOUT_SETTINGS[alike[0]!.by]) }],
  }))
}

function slowDisks(deployment: Deployment): Problem[] {
  const servers = dataServers(deployment).filter(({ info }) => numberAt(info, 'aof_delayed_fsync'))
  const events = unresolvedEvents(deployment, 'slow-fsync')
  const nodes = [...new Set([...addressesOf(servers), ...events.map(({ node }) => node)])]
  if (nodes.length === 0) return []
  return [
    {
      severity:
        events.length > 0 || servers.some((server) => ratePerSecond(server, 'aof_delayed_fsync')) ? 'warning' : 'info',
      nodes,
      summary: logMessages.diskStalls(shortList(nodes)),
      impact: logMessages.stallImpact,
      cause: ADVICE.disk.cause,
      evidence: [
        ...quoteSome(servers, (server) => quoteFields(server, 'aof_delayed_fsync', 'uptime_in_days')),
        ...quoteSome(events, quoteEvent),
      ],
      remedy: [{ text: ADVICE.disk.text }],
    },
  ]
}
