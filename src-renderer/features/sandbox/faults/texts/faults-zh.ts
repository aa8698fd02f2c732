import type { Wording } from '../../../../i18n/en.ts'
import type { faultsEn } from './faults-en.ts'
import { durationZh } from '../../../../i18n/forms-zh.ts'

/* 简体中文：沙箱的故障。 */

const far = (others: string | undefined) => (others === undefined ? '其他所有节点' : ` ${others} `)
const links = (nodes: string, others: string | undefined, isOneWay: boolean) =>
  isOneWay ? `从 ${nodes} 到${far(others)}的单向链路` : ` ${nodes} 与${far(others)}之间的链路`

export const faultsZh: Wording<typeof faultsEn> = {
  faults: {
    label: '故障',
    comma: '、',
    andMore: (nodes, count) => `${nodes} 及另外 ${count} 个节点`,
    allOthers: '其他所有节点',
    nodeCount: (count) => `${count} 个节点`,
    link: (one, other) => `${one} 与 ${other} 之间的链路`,
    marks: { cut: '切断', slow: '延迟', lossy: '丢包', 'disk-full': '磁盘已满', 'clock-jump': '时钟', pause: '已暂停' },
    has: {
      cut: '有链路被切断',
      slow: '有链路延迟',
      lossy: '有链路丢包',
      'disk-full': '磁盘已满',
      'clock-jump': '时钟不准',
      pause: '已暂停',
    },
    more: (count) => `另有 ${count} 项`,
    hint: '右键点击节点或链路，或拖动套索圈选节点。按住 Shift 点击可逐个添加。',
    next: '演练的下一步涉及此节点',
    do: {
      kill: (nodes) => `强制终止 ${nodes}`,
      shutdown: (nodes) => `关闭 ${nodes}`,
      pause: (nodes) => `暂停 ${nodes}`,
      resume: (nodes) => `让 ${nodes} 继续运行`,
      restart: (nodes) => `重启 ${nodes}`,
      start: (nodes) => `重新启动 ${nodes}`,
      'restart-empty': (nodes) => `清空数据并重启 ${nodes}`,
      'disk-full': (nodes) => `写满 ${nodes} 的磁盘`,
      clock: (nodes, by, isAhead) =>
        `把 ${nodes} 的时钟调${isAhead ? '快' : '慢'} ${durationZh(by).replace(/ d$/, ' 天')}`,
      cut: (nodes, others, isOneWay) => `切断${links(nodes, others, isOneWay)}`,
      slow: (nodes, others, isOneWay, delay) => `让${links(nodes, others, isOneWay)}延迟 ${durationZh(delay)}`,
      lossy: (nodes, others, isOneWay, percent) => `让${links(nodes, others, isOneWay)}丢包 ${percent}%`,
      heal: (nodes, others) =>
        nodes === undefined
          ? '解除全部故障'
          : others === undefined
            ? `解除 ${nodes} 的故障`
            : `恢复${links(nodes, others, false)}`,
    },
    emptyLead:
      '节点上的所有键都会被删除。如果主节点在被替换之前就恢复运行，它的副本会复制这份空数据集，这些键将永久丢失。',
    links: {
      title: '切断或干扰链路',
      lead: '链路承载集群总线、复制和哨兵的探测。客户端仍然可以访问每个节点。',
      kind: '故障',
      hints: {
        cut: '数据无法送达，连接也不会关闭。',
        slow: '数据都能送达，但会迟到。',
        lossy: 'TCP 会重传丢失的包，后面的数据因此被耽搁。',
      },
      ports: '一侧的节点',
      others: '另一侧的节点',
      way: '方向',
      ways: { both: '双向', out: '仅从前者到后者', in: '仅从后者到前者' },
      delay: '延迟',
      loss: '丢包率',
      needsSides: '每一侧至少要选择一个节点。',
    },
    clock: {
      title: '让时钟跳变',
      lead: '键按这个时钟过期。多次跳变会累加，直到解除故障。',
      by: '幅度',
      unit: '单位',
      units: { seconds: '秒', minutes: '分钟', hours: '小时', days: '天' },
      ways: { ahead: '调快', back: '调慢' },
    },
    apply: '应用',
    relay: '允许切断和延迟链路',
    relayHint: '服务器之间经由中继通信。需要 Linux 或 Windows，以及 Redis 7 及以上版本或 Valkey。',
  },
}
