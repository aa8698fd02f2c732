import type { Rule } from './told-rules.ts'

export const FIGURES: readonly Rule[] = []
