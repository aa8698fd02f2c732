import type { Rule } from './told-rules.ts'

export const LISTENING: readonly Rule[] = []
