import type { Rule } from './told-rules.ts'

export const BULK: readonly Rule[] = []
