import type { figuresEn } from './figures-en.ts'

export const figuresZh: typeof figuresEn = {
  figures: {},
}
