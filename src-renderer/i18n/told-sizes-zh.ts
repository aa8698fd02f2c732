import type { Rule } from './told-rules.ts'

export const SIZES: readonly Rule[] = [[/^no keys have been measured yet$/, '尚未测量任何键']]
