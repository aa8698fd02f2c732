import type { commandsEn } from './commands-en.ts'

export const commandsZh: typeof commandsEn = {
  commands: {
    mode: '运行什么',
    modes: { commands: '命令', lua: 'Lua 脚本' },
    load: '打开文件…',
    home: '不带键的命令发往',
    goesOn: '出错后继续',
    goesOnHint: '此时命令以管道方式发送，速度快得多。',
    run: '运行',
    runAll: '全部运行',
    scopes: {
      commands: '有文本被选中，因此没有运行。请选择“全部运行”或“运行所选的行”（Ctrl+Shift+Enter）。',
      lua: '有文本被选中，因此没有运行。脚本只能整体运行，请选择“运行”。',
    },
    stillRunning: '未运行：之前的命令尚未结束。',
    failedUnseen: (name) => `发往 ${name} 的命令没有全部成功。报告在“键 › 运行命令”中。`,
    leftEarly: '你在检查命令期间离开了页面，因此没有运行任何命令。',
    runSelection: '运行所选的行',
    stop: '停止',
    words: '用空格分隔',
    confirmTitle: '要在生产环境中运行吗？',
    confirmLead: (writes, all) => `${all} 条命令中有 ${writes} 条可能会做出修改。`,
    moreWrites: (count) => `…另有 ${count} 条使用相同的命令。`,
    otherDatabases: '这还可能修改其他数据库或服务器，例如 FLUSHALL、MOVE、MIGRATE 或含有 SELECT 的脚本。',
    results: '结果',
    empty: '尚未运行',
    hints: {
      commands:
        '每行一条命令，写法与 redis-cli 相同。Tab 补全名称，Ctrl+Enter 运行所有行，Ctrl+Shift+Enter 运行所选的行。',
      lua: '脚本在它的键所在的节点上运行。Tab 补全名称，Ctrl+Enter 运行。',
    },
    problems: (count) => `没有发送任何命令。有 ${count} 行需要修改。`,
    line: (line) => `第 ${line} 行`,
    answered: (count, all) => `${all} 条中有 ${count} 条运行成功。`,
    running: (count, all) => `正在运行：${all} 条中已有 ${count} 条得到回复。`,
    failed: (count) => `${count} 条失败。`,
    unknown: (count) => `${count} 条没有得到回复，可能已经运行。`,
    notSent: (count) => `${count} 条未发送。`,
    stoppedBefore: (line) => `已在第 ${line} 行之前停止。`,
    outcomes: { unknown: '可能已运行', unsent: '未发送' },
    unlisted: (count) => `另有 ${count} 条回复未显示。`,
    mayStillRun:
      '没有得到回复的脚本可能仍在运行，并会阻塞它的节点。如果它还没有写入，可以在终端中用 SCRIPT KILL 结束它。',
    cutOff: '窗口与这次运行失去了联系，实际运行的命令可能比显示的多。',
  },
}
