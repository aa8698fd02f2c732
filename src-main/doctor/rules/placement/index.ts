import type { Rule } from '../../rule.ts'
import { failureDomain } from './failure-domain.ts'
import { severalClusters } from './several-clusters.ts'
import { timeoutsDiffer } from './timeouts-differ.ts'

export const PLACEMENT_RULES: readonly Rule[] = [failureDomain, severalClusters, timeoutsDiffer]
