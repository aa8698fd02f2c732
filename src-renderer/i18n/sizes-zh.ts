import type { sizesEn } from './sizes-en.ts'

export const sizesZh: typeof sizesEn = {
  sizes: {},
}
