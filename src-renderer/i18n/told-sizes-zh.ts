import type { Rule } from './told-rules.ts'

export const SIZES: readonly Rule[] = []
