import { type Rule, translated } from './told-rules.ts'

/* 简体中文：故障、演练文件和演练被拒绝或失败的原因。 */

const FAULTS: readonly Rule[] = [
  [
    /^the links between real servers can only be disturbed/,
    '只有带中继（--relay）启动的沙箱，才能干扰真实服务器之间的链路',
  ],
  [
    /^a real server uses this machine's own disk and clock/,
    '真实服务器使用本机的磁盘和时钟，只有内置节点才能有这种故障',
  ],
  [
    /^a relay needs loopback addresses/,
    '中继需要 127.0.0.1 以外的回环地址，而此系统没有。内置节点的链路不用中继也能切断',
  ],
  [/^(.+) is too old for a relay/, (program) => `${program} 版本太旧。中继需要 Redis 7 或 Valkey`],
  [
    /^node (\d+) can't save its keys, because its disk is full/,
    (port) => `节点 ${port} 的磁盘已满，无法保存键。请先解除故障，或者强制终止它`,
  ],
  [/^these are all nodes of the sandbox/, '这些是沙箱的全部节点，另一侧没有节点了'],
  [/^node (\w+) can't be on both sides of a link$/, (node) => `节点 ${node} 不能同时位于链路的两侧`],
  [/^\S+ needs a .*, a whole number from (\S+) to (\S+)$/, (least, most) => `需要 ${least} 到 ${most} 之间的整数`],
]

const FIELDS: readonly Rule[] = [
  [/^(must be .+?), not (.+)$/s, (rule, given) => `${translated(rule, FIELDS) ?? rule}，不能是 ${given}`],
  [/^is no field here$/, '不是这里的字段'],
  [/^is missing$/, '缺失'],
  [/^must be a text$/, '必须是文本'],
  [/^must be a list$/, '必须是列表'],
  [/^must be true or false$/, '必须是 true 或 false'],
  [/^must have fields/, '必须包含“名称: 值”形式的字段'],
  [/^must have at least one step$/, '至少要有一步'],
  [/^must have at most (\d+) characters$/, (most) => `最多 ${most} 个字符`],
  [/^must have at most (\d+) /, (most) => `最多 ${most} 项`],
  [/^must be a whole number from (\d+) to (\d+)$/, (least, most) => `必须是 ${least} 到 ${most} 之间的整数`],
  [/^must be a time /, '必须是时间，例如 500ms 或 2s'],
  [/^must be from (\S+) to (\S+) ms$/, (least, most) => `必须在 ${least} 到 ${most} 毫秒之间`],
  [/^must name a node/, '必须是节点的名字，例如 A 是第一个主节点，A1 是它的第一个副本'],
  [/^must be a fault, or one of (.+)$/, (words) => `必须是一种故障，或者是以下之一：${words}`],
  [/^must be one of (.+)$/, (words) => `必须是以下之一：${words}`],
]

const IN_FILE: readonly Rule[] = [
  [/^"(.*)" ((?:is|must) .+)$/s, (field, why) => `“${field}”${translated(why, FIELDS) ?? why}`],
  [/^this is not YAML \((.*)\)$/s, (why) => `这不是 YAML（${why}）`],
  [/^a drill needs a title and steps$/, '演练需要 title 和 steps'],
  [/^this cluster has no node (\w+)$/, (node) => `这个集群没有节点 ${node}`],
  [/^the reshard before this one/, '上一次 reshard 需要先有 finish-reshard'],
  [/^a reshard needs two different primaries$/, 'reshard 需要两个不同的主节点'],
  [/^there is no reshard to finish$/, '没有可以完成的 reshard'],
  ...FAULTS,
]

export const DRILLS: readonly Rule[] = [
  [/^Line (\d+): (.+)\.$/s, (line, why) => `第 ${line} 行：${translated(why, IN_FILE) ?? why}。`],
  [/^Step (\d+): (.+)\.$/s, (step, why) => `第 ${step} 步：${translated(why, FAULTS) ?? why}。`],
  [/^This is not YAML \((.*)\)\.$/s, (why) => `这不是 YAML（${why}）。`],
  [/^A drill may have at most (\d+) characters\.$/, (most) => `演练文件最多 ${most} 个字符。`],
  [/^another drill or experiment is going on$/, '另一个演练或实验正在进行。'],
  [/^nobody has done this step for (\d+) minutes$/, (minutes) => `这一步已经 ${minutes} 分钟没有人做了。`],
  [/^there is no such run$/, '没有这次运行。'],
  [/^waited (\d+) s in vain until (.+)$/, (seconds, what) => `等待了 ${seconds} 秒，仍未发生：${what}`],
  [/^node (\d+) is no primary with a replica any more$/, (port) => `节点 ${port} 已不再是带副本的主节点。`],
  [/^the cluster did not take the example keys$/, '集群没有接受示例键。'],
  ...FAULTS,
]
