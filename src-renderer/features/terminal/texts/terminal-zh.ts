import type { Wording } from '../../../i18n/en.ts'
import { durationZh } from '../../../i18n/forms-zh.ts'
import type { terminalEn } from './terminal-en.ts'

/* 简体中文：终端屏幕之外的部分。命令发往何处、回复如何显示、并排的回复。 */

export const terminalZh: Wording<typeof terminalEn> = {
  terminalTools: {
    target: '命令发往',
    targets: { node: '当前节点', masters: '所有主节点', replicas: '所有副本', all: '所有节点' },
    mode: '回复显示为',
    modes: {
      standard: 'redis-cli',
      table: '表格',
      json: 'JSON',
      'quoted-json': 'JSON（ASCII）',
      raw: '原文',
      csv: 'CSV',
    },
    same: (what, line) => `${what}（${line}）`,
    stop: '停止',
    stopHint: '停止正在运行的命令（Ctrl C）',
    check: '在终端运行 trib check',
    streaming: '正在接收消息',
    waiting: '正在等待回复',
    operation: 'trib 正在运行',
    tool: '正在运行',
    question: '正在等待你的回答',
    progress: (slots, slotCount, keys, keyCount) => `槽 ${slots} / ${slotCount}，键 ${keys} / ${keyCount}`,
    speed: (keysPerSecond) => `${keysPerSecond} 键/秒`,
    left: (time) => `还需 ${durationZh(time)}`,
    on: '新建终端，连接到…',
    onCluster: '集群（跟随重定向）',
    onNode: (address, role) => `${address}（${role}）`,
    roles: { primary: '主节点', replica: '副本', unknown: '角色未知' },
  },
  answers: {
    label: (command) => `${command} 的回复`,
    same: (nodes) => `${nodes} 个节点，回复相同`,
    differ: (nodes) => `${nodes} 个节点，回复不同`,
    differing: (nodes, rows, of) => `${nodes} 个节点，${of} 行中有 ${rows} 行不同`,
    only: '只看差异',
    copy: '复制为文本',
    close: '关闭回复',
    field: '字段',
    node: '节点',
    answer: '回复',
    odd: '不同',
    missing: '缺少',
    more: (count) => `再显示 ${count} 行`,
    cut: (count) => `另有 ${count} 行未显示。`,
    none: '没有差异。',
  },
  terminal: {
    label: (name) => `终端：${name}`,
    tabs: '终端',
    add: '新建终端',
    close: (name) => `关闭终端 ${name}`,
    none: '集群专用的 redis-cli',
    noneHint:
      '它像 redis-cli -c 一样跟随重定向，并显示每一次重定向。可以试试 :masters dbsize，一次询问所有主节点；或者试试 trib check。',
    needsConnection: '请先启动沙箱或连接到集群。',
    open: '打开终端',
    closed: (reason) => `会话已结束${reason === '' ? '' : `：${reason}`}。`,
    reopen: '重新打开',
    notLoaded: '无法加载终端。请重新加载页面。',
    wayOut: '离开终端',
  },
}
