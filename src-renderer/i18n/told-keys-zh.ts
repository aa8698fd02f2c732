import type { Rule } from './told-rules.ts'

/* 简体中文：键的搜索失败的原因。 */

export const KEYS: readonly Rule[] = [
  [/^that search has ended$/, '该搜索已结束。'],
  [/^the reply to SCAN is not a cursor with keys$/, 'SCAN 的回复不是游标加键的形式。'],
]
