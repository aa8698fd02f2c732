import { formatBytes, formatCount, formatDuration } from '../../../../src-main/shared/format.ts'
import type { Wording } from '../../../i18n/en.ts'
import type { jobsEn } from './jobs-en.ts'

/* 简体中文：创建集群、导入键、备份和恢复。 */

export const jobsZh: Wording<typeof jobsEn> = {
  keys: (count) => `${formatCount(count)} 个键`,
  missing: {
    nodes: '请输入或粘贴其他服务器的地址，然后按 Tab。六台服务器可以组成三个分片，各带一个副本。',
    source: '请输入源服务器或源集群中任一节点的地址，然后按回车。',
    folder: '选择文件夹后即可看到计划。',
  },
  create: {
    others: (first) => `${first} 之外的服务器`,
    othersHint: '每行一个 host:port。它们必须以集群模式运行、没有数据，并使用相同的密码。',
    replicas: '每个主节点的副本数',
    primary: '主节点',
    itsReplicas: '副本',
    ifHostFails: '如果所在主机故障',
    outlives: '仍有副本',
    lost: '没有副本幸存',
  },
  import: {
    source: '源服务器或源集群',
    connection: '源服务器的已保存连接',
    sourceIs: (name: string) => `它的源服务器是已保存的连接 ${name}。`,
    noConnection: '无：直接连接',
    oneAddress: '请输入一个 host:port 形式的地址，例如 127.0.0.1:6379。',
    isSentinel: '这是哨兵：向它询问主节点',
    primaryName: '主节点名称',
    onlyOne: '唯一的那个',
    user: '用户',
    password: '密码',
    sentinelPassword: '哨兵的密码',
    same: '同上',
    ways: { live: '复制并持续同步，然后切换', copy: '只复制一次', move: '移动键' },
    database: '数据库',
    pattern: '只导入匹配的键',
    total: ({ keyCount, sizeBytes, estimatedMs }) =>
      `约 ${formatCount(keyCount)} 个键，${formatBytes(sizeBytes)}，约需 ${formatDuration(estimatedMs)}`,
    following: (count, rate, behindMs) =>
      `已复制 ${formatCount(count)} 个键。每秒同步 ${formatCount(rate)} 项变更，落后 ${formatDuration(behindMs)}`,
    switchOver: '切换',
    switchTitle: '切换到集群？',
    switchLead:
      '复制完最后的变更后，原服务器将拒绝写入（除非计划中已警告不会如此）。请随即使用集群客户端启动你的应用。',
    takeBackLead: '键回到原服务器，它们重新接受写入。如果是持续同步的导入，客户端已写入集群的数据会留在集群中。',
    loginAgain: '如果 Slotscope 中途关闭过，需要重新输入原服务器的密码。',
  },
  backup: {
    folder: '文件夹',
    otherFolder: '或其他文件夹',
    folderHint: '名称或完整路径。只填名称时，备份会存入 Slotscope 的数据文件夹，并在“恢复备份”中列出。',
    known: '备份',
    aside: (operation) => `${operation} 保存的值`,
    replace: '覆盖已存在的键',
    renewsTtl: '沿用备份时的剩余生存时间，此后已过期的键也会恢复',
    isPartial: '也读取未完成的备份',
  },
}
