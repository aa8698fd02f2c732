import { type Rule, translated } from './told-rules.ts'

/* 简体中文：gossip 查看器和模拟器拒绝或结束的原因。 */

const OF_FIELD: readonly Rule[] = [
  [/^is missing$/, '缺失'],
  [/^must be an object$/, '必须是对象'],
  [/^must be text$/, '必须是文本'],
  [/^must be a number from (\S+) to (\S+)$/, (least, most) => `必须是 ${least} 到 ${most} 之间的数`],
  [/^must be a whole number from (\S+) to (\S+)$/, (least, most) => `必须是 ${least} 到 ${most} 之间的整数`],
  [/^must be one of (.+)$/, (names) => `必须是以下之一：${names}`],
  [/^must be a list of at most (\d+)$/, (most) => `必须是最多 ${most} 项的列表`],
  [/^must not be negative$/, '不能为负数'],
  [/^must not be more than the nodes$/, '不能多于节点数'],
]

export const GOSSIP: readonly Rule[] = [
  [/^In the scenario, (\S+) (.+)\.$/, (path, words) => `场景中的 ${path} ${translated(words, OF_FIELD) ?? words}。`],
  [/^This is no scenario: it has neither /, '这不是场景文件：其中既没有 "schedule"，也没有 "large"。'],
  [/^This is no scenario: it is not JSON \((.*)\)\.$/s, (why) => `这不是场景文件：它不是 JSON（${why}）。`],
  [
    /^Of (\d+) primaries at most (\d+) can be lost: /,
    (primaries, most) => `${primaries} 个主节点中最多只能失去 ${most} 个：必须留下多数来投票。`,
  ],
  [
    /^The simulation needs more than (\d+) MB\./,
    (size) => `模拟需要的内存超过了 ${size} MB。请减少节点数或加长节点超时。`,
  ],
  [/^The simulation broke: (.*)$/s, (why) => `模拟出错：${why}`],
  [/^The simulation was stopped\.$/, '模拟已停止。'],
  [/^no simulation is being played$/, '没有正在播放的模拟'],
  [/^no sandbox is being watched$/, '没有正在观察的沙箱'],
  [
    /^not all primaries were replaced within (\d+) node timeouts$/,
    (count) => `在 ${count} 倍节点超时内，仍有主节点未被取代`,
  ],
  [/^the nodes did not (?:meet|become ready) within (\d+) ms$/, (ms) => `节点在 ${ms} 毫秒内未能组成集群`],
]
