import type { Wording } from '../../../../i18n/en.ts'
import type { adviceEn } from './advice-en.ts'
import { listZh } from '../../../../i18n/forms-zh.ts'

/* 简体中文：画面中缺少什么、检查之后的建议，以及可以对沙箱做什么。 */

export const adviceZh: Wording<typeof adviceEn> = {
  advice: {
    tells: {
      INFO: '复制进度和版本',
      DBSIZE: '键的数量',
      'CLUSTER INFO': '集群状态',
      'CLUSTER NODES': '迁移中的槽和各节点自己的视角',
    },
    and: '、',
    barred: (user, commands, missing) => `用户 ${user} 无权发送 ${listZh(commands)}，因此这里无法显示：${missing}。`,
    barredFix: '管理员可以这样授权：',
    silentSince: (time) => `自 ${time} 起没有响应，这里显示的是当时的状态。`,
    silentShort: (time) => `最后更新于 ${time}`,
    moved: (count) => `${count} 个节点换了新地址，而集群并不知道`,
    movedWhy:
      '它们以新地址重新启动时，没有其他节点在运行，所以集群无从得知。下面的命令会让它们重新加入集群，不会改动任何数据。',
    movedFrom: (actual, listed) => `${actual}，而集群认为它在 ${listed}`,
    sendTo: (address) => `发送到 ${address}：`,
    astray: (addresses) => `${listZh(addresses)} 没有响应。`,
    astrayHint: '如果节点现在使用另一个地址，请连接到该地址，然后重新检查：这里会显示让它重新加入集群的命令。',
    checkedAt: (time) => `检查于 ${time}`,
    outdated: '此后集群已有变化。',
    checkAgain: '重新检查',
  },
  matters: {
    'primary-failed': (letter, count) =>
      `分片 ${letter} 的主节点已下线，没有副本接管，它的 ${count} 个槽目前无人服务。`,
    blank: () => '这台服务器是空的，还不属于任何集群。',
    'slots-uncovered': (_about, count) =>
      `有 ${count} 个槽未分配。默认情况下，所有槽都分配之前，集群会拒绝访问任何键。`,
    'slots-open': (_slot, count) => `有 ${count} 个槽标记为正在迁移，但没有进展。访问其中的键时，部分命令可能被拒绝。`,
    'replica-behind': (address) => `${address} 与主节点的连接已断开。它收不到新的写入。`,
    'no-replica': (letter, count) =>
      `${count === '1' ? `分片 ${letter} ` : `${count} 个分片`}没有副本，主节点发生故障时无人接管。`,
    'slots-uneven': (letter, _count, share) => `分片 ${letter} 拥有全部槽的 ${share}，负载不均衡。`,
    'no-slots': (address) => `${address} 没有槽，因此不存储任何数据。`,
    'one-host': (host, count) => `有 ${count} 个主节点运行在 ${host} 上。如果这台机器发生故障，它们会同时下线。`,
  },
  moreMatters: (count) => `另有 ${count} 条`,
  sandboxActions: {
    stopTitle: (name) => `停止 ${name}？`,
    stopLead: '它的节点会关闭，应用会断开连接。数据会保留，之后可以重新启动。',
    stopLosing: '它的节点会关闭，应用会断开连接。数据会丢失，因为启动时没有使用 --keep。',
    stop: '停止',
    start: (name) => `重新启动 ${name}`,
    starting: '正在启动…',
    stoppedNote: '已停止 · 点击启动',
    elsewhere: (name) => `${name} 是在命令行中启动的`,
    elsewhereNote: (port) => `从命令行启动 · 端口 ${port}`,
    remove: (name) => `删除 ${name}`,
    removeTitle: (name) => `删除 ${name}？`,
    removeLead: '其中所有的键都会被永久删除。',
    removeSubmit: '删除',
  },
}
