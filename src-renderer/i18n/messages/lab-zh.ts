import type { Translations } from '../../../src-main/contract/messages.ts'

export const labZh: Translations['lab'] = {
  noKeyColumn: '此表格有多列，但没有名为“key”的列。请把键所在的列改名为“key”，或删去其他列。',
  slotNotServed: (slot) => `槽 ${slot} 未分配。`,
  ownsSlotAlready: (node, slot) => `槽 ${slot} 已属于 ${node}：请选择另一个分片。`,
  slotOpen: (slot) => `槽 ${slot} 已在迁移中，请先完成迁移或修复。`,
  wrongPhase: '该槽当前的状态不允许这一步。',
  tooManyKeys: (slot, keys, maxKeys) =>
    `槽 ${slot} 有 ${keys} 个键，这里最多处理 ${maxKeys} 个。请用 npx slotscope trib reshard。`,
  epochUnknown: (to, from) => `${to} 还不知道 ${from} 的纪元，请稍后重试。`,
  noPrimary: '该节点不是此集群的主节点。',
}
