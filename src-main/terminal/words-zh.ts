import { keySlot } from '../shared/key-slot.ts'
import { argumentText } from '../client/commands/command-text.ts'
import type { TerminalWords } from './terminal-words.ts'

const KEYS_SHOWN = 20

/** 简体中文：终端除 redis-cli 原有输出以外的提示语。 */
export const CHINESE: TerminalWords = {
  sendToSeveral: (command, nodeCount, db) =>
    `${command} 可能会改变${nodeCount === 1 ? '这个节点' : `这 ${nodeCount} 个节点`}${db === 0 ? '' : `的数据库 ${db}`}。要发送吗？(y/N) `,
  crossSlot: (keys) => [
    ...keys.slice(0, KEYS_SHOWN).map((key) => `${argumentText(key)} 在槽 ${keySlot(key)}`),
    ...(keys.length > KEYS_SHOWN ? [`……还有 ${keys.length - KEYS_SHOWN} 个键`] : []),
    '一条命令的所有键必须在同一个槽。请给它们相同的哈希标签，例如 {tag}:name：只对花括号内的部分计算哈希。',
  ],
  typedTooFarAhead: '命令运行期间输入的内容过多，这些内容均未运行。',
  movedTo: (address) => `-> 主节点现在是 ${address}`,
  withheld: {
    multi: '未发送：它所属的 MULTI 没有生效（执行失败，或连接已断开）。请用 DISCARD 结束事务，然后重新开始。',
    watch: '未发送：之前的 WATCH 没有生效（执行失败，或连接已断开）。请用 DISCARD 结束事务，然后重新开始。',
    exec: '未发送。此事务中的命令都没有执行。',
    select: '未发送：事务中的 SELECT 没有执行。请用 SELECT 选择数据库。',
    login: '未发送：登录状态已随连接丢失。请用 AUTH 重新登录。',
  },
  redirectInTransaction: '没有跟随：事务只能在一个节点上进行，它的键必须在同一个槽。',
  stopped: {
    'too-many-hops': '不再继续跟随：重定向次数过多。',
    'redirect-loop': '不再继续跟随：各节点在互相指向。',
    'foreign-host': '没有跟随：本机上的服务器指向了另一台机器。如果信任该地址，请直接连接它。',
  },
}
