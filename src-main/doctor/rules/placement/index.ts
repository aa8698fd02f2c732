import type { Rule } from '../../rule.ts'
import { failureDomain } from './failure-domain.ts'
import { timeoutsDiffer } from './timeouts-differ.ts'

export const PLACEMENT_RULES: readonly Rule[] = [failureDomain, timeoutsDiffer]
