import type { Wording } from '../../../../i18n/en.ts'
import type { sentinelEventsEn } from './sentinel-events-en.ts'

/* 简体中文：哨兵报告的事件，按事件名排列。 */

export const sentinelEventsZh: Wording<typeof sentinelEventsEn> = {
  sentinelEvents: {
    told: (sentinel, text) => `哨兵 ${sentinel} ${text}`,
    other: (name, detail) => `报告 ${name}${detail === '' ? '' : `：${detail}`}`,
    known: {
      '+sdown': ({ who }) => `收不到 ${who} 的响应（主观下线 SDOWN）`,
      '-sdown': ({ who }) => `又收到了 ${who} 的响应`,
      '+odown': ({ who, quorum }) =>
        `确认有足够多的哨兵认为 ${who} 已下线（客观下线 ODOWN${quorum === '' ? '' : `，${quorum}`}）`,
      '-odown': ({ who }) => `发现认为 ${who} 已下线的哨兵不再足够`,
      '+new-epoch': ({ epoch }) => `进入纪元 ${epoch}`,
      '+try-failover': () => '请其他哨兵投票',
      '+vote-for-leader': ({ other }) => `投票给 ${other}`,
      '+elected-leader': () => '当选，将领导这次故障转移',
      '+failover-state-select-slave': () => '正在挑选最合适的副本',
      '+selected-slave': ({ who }) => `选中了 ${who}`,
      '+failover-state-send-slaveof-noone': ({ who }) => `让 ${who} 成为主节点`,
      '+failover-state-wait-promotion': ({ who }) => `等待 ${who} 成为主节点`,
      '+promoted-slave': ({ who }) => `确认 ${who} 已成为主节点`,
      '+failover-state-reconf-slaves': () => '让其他副本改为复制新的主节点',
      '+slave-reconf-sent': ({ who }) => `已通知 ${who} 复制新的主节点`,
      '+slave-reconf-inprog': ({ who }) => `看到 ${who} 正在连接新的主节点`,
      '+slave-reconf-done': ({ who }) => `看到 ${who} 已在复制新的主节点`,
      '+failover-end': () => '结束了故障转移',
      '+failover-end-for-timeout': () => '结束了故障转移，但并非所有副本都已跟上',
      '-failover-abort-no-good-slave': () => '放弃：没有适合成为主节点的副本',
      '-failover-abort-not-elected': () => '放弃：没有得到足够的票数',
      '-failover-abort-master-timeout': () => '放弃：主节点超时',
      '-failover-abort-slave-timeout': () => '放弃：选中的副本没有及时成为主节点',
      '+switch-master': ({ who, other }) => `让客户端改用 ${other}，不再使用 ${who}`,
      '+config-update-from': ({ who }) => `从 ${who} 接受了新的配置`,
      '+convert-to-slave': ({ who }) => `让 ${who} 成为副本`,
      '+fix-slave-config': ({ who }) => `纠正 ${who} 的复制对象`,
      '-role-change': ({ who, isPrimary }) => `得知 ${who} 现在是${isPrimary ? '主节点' : '副本'}`,
      '+slave': ({ who }) => `发现副本 ${who}`,
      '+sentinel': ({ who }) => `发现哨兵 ${who}`,
      '+reboot': ({ who }) => `发现 ${who} 重启过`,
      '+monitor': ({ who }) => `开始监视 ${who}`,
      '-monitor': ({ who }) => `不再监视 ${who}`,
      '+tilt': () => '不信任自己的时钟，暂时只监视、不行动（TILT）',
      '-tilt': () => '恢复行动（TILT 结束）',
    },
  },
}
