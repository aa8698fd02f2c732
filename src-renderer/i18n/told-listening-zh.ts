import type { Rule } from './told-rules.ts'

export const LISTENING: readonly Rule[] = [
  [
    /^at most (\d+) subscriptions at a time; a pattern covers many channels$/,
    (count) => `最多同时有 ${count} 个订阅；一个模式可以涵盖许多频道`,
  ],
  [
    /^a message reaches applications, so a read-only connection sends none$/,
    '消息会送达应用程序，所以只读连接不发送消息',
  ],
  [/^the message may or may not have been published: (.*)$/, (reason) => `无法确定消息是否已发布：${reason}`],
  [/^the reply is not a number$/, '回复不是数字'],
  [/^no node serves this channel$/, '没有节点负责此频道'],
  [/^one of the chosen nodes is no longer there$/, '所选的某个节点已不存在'],
  [/^MONITOR has not run yet$/, 'MONITOR 尚未运行过'],
]
