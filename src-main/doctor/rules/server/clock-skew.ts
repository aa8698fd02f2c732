import { formatSeconds } from '../../../shared/format.ts'
import { MAX_SKEW_MS } from '../../../trib/preflight/clocks.ts'
import { serverRuleMessages } from '../../messages/server.ts'
import type { Rule } from '../../rule.ts'
import { quoteSome } from '../cluster/helpers/evidence.ts'
import { nodeList } from './helpers/node-list.ts'
import { addressesOf, dataServers } from './helpers/servers.ts'

export const clockSkew: Rule = {
  name: 'clock-skew',
  reference: {
    finds: `Servers whose clock is more than ${MAX_SKEW_MS / 1000} s away from the median of all clocks, with this machine’s. Pasted text does not show it.`,
    remedy: 'Correct the clock before any failover or restart.',
  },
  needs: ['INFO'],
  holdsOtherRemedies: true,
  check(deployment) {
    const servers = dataServers(deployment).filter(({ clockOffsetMs }) => clockOffsetMs !== undefined)
    const offsetsMs = [0, ...servers.map(({ clockOffsetMs }) => clockOffsetMs!)].sort((a, b) => a - b)
    const medianMs = offsetsMs[Math.floor(servers.length / 2)]!
    const skewed = servers.filter(({ clockOffsetMs }) => Math.abs(clockOffsetMs! - medianMs) > MAX_SKEW_MS)
    if (skewed.length === 0) return []
    return [
      {
        severity: 'warning',
        nodes: addressesOf(skewed),
        summary: serverRuleMessages.clockSkew(nodeList(skewed)),
        impact: serverRuleMessages.clockSkewImpact,
        cause: serverRuleMessages.clockSkewCause,
        evidence: quoteSome(skewed, ({ address, clockOffsetMs = 0 }) => {
          const describe = clockOffsetMs > medianMs ? serverRuleMessages.clockAhead : serverRuleMessages.clockBehind
          return describe(address, formatSeconds(Math.round(Math.abs(clockOffsetMs - medianMs) / 1000)))
        }),
        remedy: [{ text: serverRuleMessages.correctClock }],
      },
    ]
  },
}
