import type { gossipEn } from './gossip-en.ts'

export const gossipZh: typeof gossipEn = { gossip: {} }
