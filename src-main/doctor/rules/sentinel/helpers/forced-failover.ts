import type { RemedyStep } from '../../../finding.ts'
import { sentinelRuleMessages } from '../../../messages/sentinel.ts'

export function forcedFailover(name: string, node: string): RemedyStep {
  return { text: sentinelRuleMessages.forceFailover, commands: [{ node, args: ['SENTINEL', 'FAILOVER', name] }] }
}
