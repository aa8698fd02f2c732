import type { drillsEn } from './drills-en.ts'
import type { Wording } from './en.ts'

/* 简体中文：演练与实验。 */

export const drillsZh: Wording<typeof drillsEn> = {
  drills: {
    pages: { drills: '演练', stopwatch: '故障转移计时', 'write-loss': '写入丢失', resharding: '重新分片', gossip: 'Gossip' },
  },
}
