import type { Translations } from '../../../src-main/contract/messages.ts'

export const verifyZh: Translations['verify'] = {
  failed: (lack) => `验证失败：${lack}`,
  slotUnverifiable: (slot, node) => `无法验证槽 ${slot} 中的键：${node} 没有响应。`,
  noCopyOnDisk: (reason) => `第一批键迁移时没有在磁盘上保留副本：${reason}`,
  slotsLeftOpen: (slots, node) => `槽 ${slots} 在 ${node} 上仍处于迁移状态。修复集群可关闭它们。`,
  stoppedAnswering: (node) => `${node} 在键清点之后停止了响应。`,
  lastKeysUnreplicated: (node) => `${node} 最后收到的键还没有到达任何副本，此时发生故障转移会丢失它们。`,
  overLimit: (node, size) => `${node} 的数据超出 maxmemory ${size}，正在拒绝写入。`,
  keysUnaccounted: (fewerCount, _slotCount, slots) => `有 ${fewerCount} 个键去向不明，位于槽 ${slots}。`,
  keysStranded: (strandedCount, nodes) =>
    `有 ${strandedCount} 个键留在 ${nodes} 上，客户端无法访问。修复集群可将它们移到所属节点。`,
  strayKeysGone: (count) => `有 ${count} 个键消失了，它们原本位于不负责其槽的节点上。`,
  keysAltered: (count, keys) => `有 ${count} 个键的类型或过期时间变了：${keys}。`,
  librariesGone: (names) => `这些函数库消失了：${names}。`,
  missingFromSample: (keys) => `样本中缺少：${keys}。`,
  meanwhile: (expired, removals) => `在此期间有 ${expired} 个键过期，客户端发送了 ${removals} 条删除命令。`,
  sampleAltered: (count, keys) =>
    `样本中有 ${count} 个键的类型或过期时间变了，而服务器的计数不能说明是客户端所为：${keys}。`,
  bringNodesBack: (text, operationId) =>
    `${text}请先恢复它们，或放弃它们并继续：slotscope trib resume ${operationId} --accept-missing-keys`,
  evicted: (node, count) => `${node} 在此期间淘汰了 ${count} 个键。`,
  keysUnreachable: (hiddenCount) =>
    `现在有 ${hiddenCount} 个键无法被客户端访问。修复集群可将它们移到负责相应槽的节点。`,
  bringKeysBack: (operationId) =>
    `请先找回这些键，或放弃它们并继续：slotscope trib resume ${operationId} --accept-missing-keys`,
  firstBatchSaved: (command) => `第一批键在迁移之前已保存。等能加载它们的节点负责这些槽之后，请执行：${command}`,
  countsSaved: (path) => `各槽的计数保存在 ${path}`,
  evictedWhileReceiving: (node, count) =>
    `验证失败：${node} 在接收键期间至少淘汰了 ${count} 个键。请调高它的 maxmemory，或允许它淘汰键。`,
  streamErrors: (node) => `${node} 未能加载收到的全部数据，详情见它的日志。`,
  flushed: (node) => `${node} 在此期间被清空过。`,
  restarted: (node) => `${node} 在此期间重启过。`,
  tookOver: (node) => `${node} 在此期间接管了它的主节点。`,
}
