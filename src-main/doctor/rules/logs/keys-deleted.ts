import { recentEvents } from '../../logs/log-events.ts'
import { logRuleMessages } from '../../messages/log-rules.ts'
import type { Rule } from '../../rule.ts'
import { warningOf } from './helpers/warnings.ts'

export const keysDeleted: Rule = {
  name: 'keys-deleted',
  reference: {
    finds: 'A log of Valkey in which a node deletes its keys in slots that another node serves.',
    remedy: 'Keep all data files, check whether keys are missing, and restore those.',
  },
  needs: [],
  check: (deployment) =>
    warningOf(recentEvents(deployment, 'slot-keys-deleted'), {
      summary: logRuleMessages.deletedKeys,
      impact: logRuleMessages.keysMayBeMissing,
      cause: logRuleMessages.deletedKeysCause,
      remedy: [{ text: logRuleMessages.restoreMissing }],
    }),
}
