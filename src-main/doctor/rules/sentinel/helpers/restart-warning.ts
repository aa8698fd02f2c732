import type { Rule } from '../../../rule.ts'
import { RESTART_WITH_DATA } from '../../cluster/helpers/saving.ts'

/** Reports show no remedy of a symptom, so a rule that explains `primary-down` takes over its warning against a restart without data. */
export function withRestartWarning(rule: Rule): Rule {
  if (!rule.explains?.includes('primary-down')) return rule
  return {
    ...rule,
    check(deployment) {
      const down = new Set(deployment.shards.flatMap(({ primary }) => (primary.isDown ? [primary.address] : [])))
      return rule.check(deployment).map((problem) => {
        const { nodes, affected = [], remedy } = problem
        const lacksIt = [...nodes, ...affected].some((node) => down.has(node)) && !remedy.includes(RESTART_WITH_DATA)
        return lacksIt ? { ...problem, remedy: [RESTART_WITH_DATA, ...remedy] } : problem
      })
    },
  }
}
