import type { Translations } from '../../../src-main/contract/messages.ts'

export const gossipZh: Translations['gossip'] = {
  outOfMemory: (megabytes) => `模拟需要的内存超过了 ${megabytes} MB。请减少节点数或加长节点超时。`,
  broke: (reason) => `模拟出错：${reason}`,
  stopped: '模拟已停止。',
  noScenario: '这不是场景文件：其中既没有 "schedule"，也没有 "large"。',
  inScenario: (path, reason) => `场景中的 ${path} ${reason}。`,
  noMajorityLeft: (primaries, maxCount) => `${primaries} 个主节点中最多只能失去 ${maxCount} 个：必须留下多数来投票。`,
  notJson: (reason) => `这不是场景文件：它不是 JSON（${reason}）。`,
  notReplaced: (count) => `在 ${count} 倍节点超时内，仍有主节点未被取代`,
  needsNumber: (min, max) => `必须是 ${min} 到 ${max} 之间的数`,
  needsList: (maxCount) => `必须是最多 ${maxCount} 项的列表`,
  needsObject: '必须是对象',
  needsText: '必须是文本',
  negative: '不能为负数',
  moreThanNodes: '不能多于节点数',
}
