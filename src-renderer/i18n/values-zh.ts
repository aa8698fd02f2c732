import type { valuesEn } from './values-en.ts'

export const valuesZh: typeof valuesEn = {
  values: {},
}
