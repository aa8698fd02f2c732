import type { bulkEn } from './bulk-en.ts'

export const bulkZh: typeof bulkEn = {
  bulk: {},
}
