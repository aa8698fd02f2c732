import type { homeEn } from './home-en.ts'

export const homeZh: typeof homeEn = {
  home: {},
}
