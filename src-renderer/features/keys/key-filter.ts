import type { KeyFilter } from '../../../src-main/contract/model.ts'

/** Whether a filter leaves no key out, however its pattern is spelt: `*`, `"*"`, `'**'`, `"\x2a"` or `?*`. */
export function takesAllKeys({ pattern, type, expiry, slots: [first, last] = [0, 16383] }: KeyFilter): boolean {
  const [, quote, quoted] = /^\s*(["'])(.*)\1\s*$/.exec(pattern) ?? []
  const plain = quote === '"' ? quoted!.replace(/\\x2a|\\\*/gi, '*').replace(/\\x3f|\\\?/gi, '?') : (quoted ?? pattern)
  return /^(\**|\*+\?\**|\?\*+)$/.test(plain) && type === undefined && expiry === undefined && last - first === 16383
}
