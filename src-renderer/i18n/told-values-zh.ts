import type { Rule } from './told-rules.ts'

export const VALUES: readonly Rule[] = []
