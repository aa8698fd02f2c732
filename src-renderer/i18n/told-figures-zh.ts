import type { Rule } from './told-rules.ts'

export const METRICS: readonly Rule[] = []
