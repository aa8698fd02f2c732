import type { Wording } from '../../../i18n/en.ts'
import type { findingsEn } from './findings-en.ts'

export const findingsZh: Wording<typeof findingsEn> = {
  findings: {
    title: '诊断结果',
    severity: { error: '错误', warning: '警告', info: '提示' },
    impact: '对客户端的影响',
    cause: '原因',
    evidence: '依据',
    remedy: '处理方法',
    stepsTaken: '我已完成上述步骤',
    held: '仅在上述数据已备份或不再需要时',
    fallback: '最后手段',
    copyCommands: '复制命令',
    symptoms: (count) => `${count} 个症状`,
    errors: (count) => `${count} 个错误`,
    notes: (count) => `${count} 条提示`,
    plans: {
      fix: '查看修复计划…',
      rebalance: '查看均衡计划…',
      spread: '查看分散计划…',
      forget: '查看遗忘节点的计划…',
      replicate: '查看更换主节点的计划…',
      failover: '查看故障转移计划…',
      'add-node': '查看添加副本的计划…',
    },
    details: '详情',
    none: '未发现问题。',
    checking: '正在检查…',
    unknown: '无法检查这些节点。',
    skipped: (count) => `${count} 项检查未能完整执行`,
    skippedFor: {
      refused: (command, nodeCount) => `${nodeCount} 个节点拒绝了 ${command}`,
      absent: (command) => `缺少 ${command} 的输出`,
    },
    marks: { 'refuses-writes': '拒绝写入', 'no-link': '复制中断', 'cannot-take-over': '无法接管' },
  },
}
