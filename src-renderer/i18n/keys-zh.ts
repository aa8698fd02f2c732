import type { keysEn } from './keys-en.ts'

export const keysZh: typeof keysEn = {
  keys: { pages: { browse: '浏览', sizes: '大键与热键', bulk: '批量操作' } },
}
