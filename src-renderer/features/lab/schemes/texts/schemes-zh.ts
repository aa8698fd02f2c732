import type { Wording } from '../../../../i18n/en.ts'
import type { schemesEn } from './schemes-en.ts'

/* 简体中文：分区实验室。 */

export const schemesZh: Wording<typeof schemesEn> = {
  schemes: {
    heading: '分配键的五种方式',
    lead: '添加、移除节点或调整权重，看看每种方案如何处理同一批键。',
    least: (count, share) => `要保持均匀，至少需要移动 ${count} 个键（${share}）。外环：现在；内环：之前。`,
    missNote:
      '前四种方案中，只有客户端知道键属于哪个节点，没有人把键搬到新节点，所以下一次查找会落空。Redis Cluster 把键随槽一起迁移，每个槽只重定向客户端一次。',
    picture: '各节点负责空间的哪一部分。外环：现在；内环：之前。',
    fullest: '最满的节点',
    moved: '移动的键',
    missed: '落空的查找',
    points: (count) => `V = ${count}`,
    kinds: {
      range: { name: '范围分区', formula: 'node = ⌊rank(key) · N / keys⌋', position: (rank) => `序号 ${rank}` },
      modulo: { name: '哈希取余', formula: 'node = md5(key) mod N', position: (hash) => `哈希值 ${hash}` },
      ring: {
        name: '一致性哈希',
        formula: 'node = 环上 md5(key) 之后的第一个点',
        position: (hash) => `哈希值 ${hash}`,
      },
      'virtual-ring': { name: '带虚拟节点', formula: '同上，每个节点有 V 个点', position: (hash) => `哈希值 ${hash}` },
      slots: {
        name: '哈希槽（Redis Cluster）',
        formula: 'node = table[crc16(key) mod 16384]',
        position: (slot) => `槽 ${slot}`,
      },
    },
    nodes: {
      label: '节点',
      add: '添加节点',
      undo: '撤销',
      remove: (letter) => `移除节点 ${letter}`,
      weight: (letter) => `节点 ${letter} 的权重`,
    },
    keys: {
      label: '键',
      ofExample: (count) => `${count} 个示例键`,
      of: (count, name) => `${count} 个键，来自 ${name}`,
      sampleOf: (count, name) => `从 ${name} 抽样的 ${count} 个键`,
      loading: '正在读取键…',
      example: '示例',
      lab: '取自“数据倾斜”',
      file: '打开文件…',
      scan: '扫描集群',
      tooLarge: '文件超过 4 MB。比较这些方案，几万个键就够了。',
    },
  },
}
