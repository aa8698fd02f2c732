import type { Wording } from '../../../i18n/en.ts'
import type { trialsEn } from './trials-en.ts'

/* 简体中文：可以用副本和哨兵做的尝试。 */

export const trialsZh: Wording<typeof trialsEn> = {
  trials: {
    heading: '动手试试',
    offer: '动手试试副本和哨兵',
    lead: '每项约一分钟。输入的是真实命令，页面会注意到发生了什么。',
    notHere: '这些尝试会故意制造故障。请先把此连接设为可写。',
    noScene: '这需要一个正在跟随主节点的副本。',
    progress: (done, all) => `${done} / ${all}`,
    type: '替我输入',
    typeOpen: '替我输入开头',
    at: (address) => `在 ${address} 上`,
    waiting: '等待中…',
    again: '重新开始',
    leave: '结束',
    leaveHint: '已更改的设置会保持不变，剩下的步骤本来会把它们恢复。',
    toSentinels: '观察哨兵',
    names: {
      readOnly: {
        title: '向副本写入',
        end: '副本拒绝写入，因为写入的内容永远到不了其他节点。请写主节点，读哪个都可以。',
      },
      lag: {
        title: '读取落后的副本',
        end: '复制不会等待：主节点在副本得到数据之前就已答复。从副本读取，可能读到旧值。',
      },
      overflow: {
        title: '写满积压缓冲区',
        end: '积压缓冲区中已没有副本需要的内容，所以它复制了全部数据。缓冲区足够大，能撑过平常的中断，这种情况就很少见。',
      },
      stale: {
        title: '拒绝提供旧数据',
        end: '设置 replica-serve-stale-data no 后，失去主节点的副本不再答复任何读取。默认情况下，它会提供已有的数据。',
      },
      password: {
        title: '忘记密码',
        end: '副本像普通客户端一样登录主节点。主节点一旦设置了 requirepass，副本就需要 masterauth。',
      },
      expired: {
        title: '让键过期',
        end: '副本会隐藏过期的键，但自己从不删除，而是等主节点通知，这样两边的数据始终相同。',
      },
      failover: {
        title: '失去主节点',
        end: '哨兵们达成一致，选出领导者，并替换了主节点。旧的主节点恢复后，被改成了副本。',
      },
      quorum: {
        title: '失去法定人数',
        end: '单个哨兵可以怀疑主节点，但不能替换它。否则网络中断时，两边会各选出一个主节点。',
      },
    },
    steps: {
      shrinkBacklog: '把积压缓冲区调小，让它很快写满。',
      barReplica: '切断副本：让它用错误的用户名或密码登录主节点。',
      cutLinks: '关闭所有副本的连接。其他副本会立刻恢复。',
      fillBacklog: '写入超过缓冲区容量的数据，同时观察副本在环上的位置。',
      healFull: '让副本恢复连接。它必须复制全部数据。',
      heal: '让副本恢复连接。',
      restoreBacklog: '恢复积压缓冲区原来的大小。',
      writeToReplica: '试着向副本写入。',
      writeToPrimary: '向主节点写入同样的内容。',
      readCopy: '从副本读取它。',
      refuseStale: '让副本不再提供旧数据。',
      readRefused: '在副本断开连接时，从它读取。',
      serveStale: '允许它重新提供旧数据。',
      setPassword: '给主节点设置密码。副本还不知道这个密码。',
      forgetPassword: '让副本忘记主节点的密码。',
      lockedOut: '关闭副本的连接，让它们必须重新登录。',
      givePassword: '把主节点的密码告诉副本。',
      dropPassword: '再把密码去掉。',
      writeSoonGone: '写入一个 30 秒后过期的键，并在它过期之前继续下一步。',
      readExpired: '从副本读取它，直到读不到为止。',
      countExpired: '统计副本上的键数：过期的键仍在其中。',
      writeOld: '写入一个值。',
      writeNew: '写入一个新值。副本收不到它。',
      readOld: '从副本读取：仍是旧值。',
      readNew: '再读一次。',
      hangPrimary: '让主节点失去响应：一段时间内它不答复任何人。',
      awaitDecision: '哨兵们怀疑它、达成一致、投票，并选出新的主节点。',
      awaitReturn: '旧的主节点很快会恢复响应。看看它会变成什么。',
      stopSentinel: '停止这个哨兵。',
      hangAlone: '现在让主节点失去响应。',
      awaitRecovery: '没有谁替换它，直到它自己恢复响应。',
      startSentinels: '在命令行中重新启动这些哨兵。',
    },
  },
}
