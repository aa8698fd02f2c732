import type { Rule } from './told-rules.ts'

export const KEYS: readonly Rule[] = []
