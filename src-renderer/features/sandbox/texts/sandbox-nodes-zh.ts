import type { Wording } from '../../../i18n/en.ts'
import type { sandboxNodesEn } from './sandbox-nodes-en.ts'

/* 简体中文：沙箱的节点，以及如何增加节点。 */

export const sandboxNodesZh: Wording<typeof sandboxNodesEn> = {
  growth: {
    addShard: '添加分片',
    addShardHint: '启动一个主节点和与其他分片相同数量的副本，并规划它应分得的槽',
    starting: '正在启动节点…',
    waiting: (count) => `${count} 个节点尚未加入`,
    idle: (count) => `${count} 个节点不是成员`,
    remove: () => '移除',
  },
  nodeActions: {
    start: '重新启动',
    restart: '重启',
    shutdown: '关闭',
    kill: '强制终止',
    pause: '暂停',
    resume: '继续',
    remove: '移除',
  },
}
