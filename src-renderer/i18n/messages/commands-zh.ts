import type { Translations } from '../../../src-main/contract/messages.ts'

export const commandsZh: Translations['commands'] = {
  badQuotes: '引号没有闭合，或者引号后面缺少空格。',
  straySyntax: (sign) => `${sign} 及其后的内容会作为参数发送。请把注释或命令单独写在一行，或者给这个词加上引号。`,
  commaInKeys: '请用空格而不是逗号分隔键。以逗号结尾的键名请加引号。',
  zeroByte: '这一行含有零字节。请写作 "\\x00"。',
  unknown: (name) => `服务器没有 ${name} 命令。`,
  noReadOnlyScripts: '这台服务器无法阻止脚本写入。这需要 Redis 7.0 起才有的 EVAL_RO。',
  badArguments: (name) => `${name} 不接受这个子命令或这个参数个数。`,
  crossSlot: '这些键位于不同的槽。请给它们相同的哈希标签，例如 {user1}。',
  needsTerminal: (name) => `${name} 针对的是连接本身，只能在终端中使用。`,
  otherDatabase: '请在上方菜单中选择数据库，并分别运行每个数据库的命令。',
  noExec: '这个 MULTI 没有对应的 EXEC。',
  noMulti: '这个 EXEC 没有对应的 MULTI。',
  nestedMulti: '已有一个未结束的事务。',
  transactionCrossSlot: '这个事务的键位于不同的槽。',
  keylessInTransaction: '它不带键，却会在这个事务的键所在的节点上运行。请把它移到事务之外。',
  protocolFile: '这是 Redis 协议格式，不是每行一条命令。请这样发送：slotscope cli -n DATABASE --pipe',
  tooLarge: (megabytes) =>
    `编辑器最多接受 ${megabytes} MB。更大的文件请去掉注释后这样发送：slotscope cli -c -n DATABASE < FILE`,
  noSuchPrimary: (node) => `${node} 已不是主节点。请为不带键的命令另选一个。`,
  primaryReplaced: (node) => `检查之后 ${node} 已不再是主节点，因此没有发送任何命令。请重新运行。`,
  partlySent: (first, last) => `第 ${first} 到 ${last} 行中，只发送了发往可连接节点的那些，之后的行都没有发送。`,
  planGone: '这些命令已经运行过或已被替换。请重新运行。',
  stillRunning: '这个窗口的其他命令仍在运行。',
  mayBeLost: (node) => `${node} 已被替换，或无法确认它仍是主节点。这些写入可能会丢失。`,
}
