import type { Translations } from '../../../src-main/contract/messages.ts'

export const switchoverZh: Translations['switchover'] = {
  inCluster: (node) => `${node} 是集群节点。请使用 trib failover。`,
  isSentinel: (node) => `${node} 是哨兵。请指定要接替的副本，并用 --sentinel 指定哨兵。`,
  noInfo: (node) => `${node} 返回的 INFO 为空。`,
  alreadyPrimary: (node) => `${node} 已经是主节点，它的副本上也没有未完成的主从切换。`,
  chained: (replica, upstream) => `${replica} 复制的 ${upstream} 不是主节点。`,
  notListed: (replica, primary) =>
    `${primary} 列出的副本地址都不指向 ${replica}。请检查它的 replica-announce-ip 和 replica-announce-port。`,
  otherServer: (address, primary) =>
    `${primary} 列出的副本地址 ${address} 上是另一台服务器。请检查 replica-announce-ip 和 replica-announce-port。`,
  loopback: (successor, replica) =>
    `接替者的地址是 ${successor}，${replica} 无法访问。请设置它的 replica-announce-ip。`,
  notLinked: (replica) => `${replica} 与主节点之间没有可用的复制连接。`,
  askDoctor: '请对这些服务器运行 slotscope doctor，查看原因和处理方法。',
  keysDiffer: (replica, lackingCount, surplusCount) =>
    `${replica} 与主节点不一致：至少缺少 ${lackingCount} 个键，至少多出 ${surplusCount} 个键。`,
  olderSuccessor: (successor, primary) =>
    `${successor} 可能跳过了 ${primary} 的写入：它的版本更旧、是另一种服务器，或缺少模块。`,
  olderFollower: (replica, successor) =>
    `${replica} 的版本比 ${successor} 旧。它可能跳过写入，或因无法加载全量同步而失去自己的数据。请接着升级它。`,
  writable: (server) => `${server} 的 replica-read-only 为 no，或者它不提供该设置。它作为副本接受的写入会丢失。`,
  blockedEarlier: (primary) =>
    `之前的主从切换使 ${primary} 一直在拒绝写入。如果这一次被拒绝，slotscope doctor 会说明如何取消。`,
  stopped: '已在提升之前停止。',
  stillWrites: (primary) => `虽然写入已被阻止，${primary} 仍在修改数据，脚本或模块可能这样做。请先停止它们。`,
  tlsAtOne: (replica, successor) =>
    `${replica} 可能无法复制 ${successor}：两者中只有一个设置了 tls-replication yes。请先让所有服务器都通过 TLS 复制。`,
  unlistedReplica:
    '哨兵计入了一个未列出的副本，无论它有什么数据都可能被提升。请在 sentinel.conf 的 known-replica 行中找到它，并在切换期间为它设置 replica-announced yes。',
  syncPaused: (primary, restore) =>
    `为保住 ${primary} 的数据，已为它设置了一个会失败的复制登录。请对它执行 BGSAVE 并复制文件。要让它同步，请向它发送 ${restore}，再发送 CONFIG REWRITE。`,
  sentinelsMayNot: (successor, command) =>
    `哨兵无法提升 ${successor}：它们的用户无权在那里执行 ${command}，或者该命令已被重命名。`,
  cannotBlock: (primary) =>
    `无法停止 ${primary} 的写入：它拒绝 CONFIG GET，或者它的 min-replicas-to-write 已被别的操作调高。`,
  failoverUnavailable: (primary) => `${primary} 正在执行 FAILOVER，或者没有这条命令（自 Redis 6.2 起提供）。`,
  nameSentinel: (primary) =>
    `有哨兵在监控 ${primary}，或者它拒绝 PUBSUB NUMSUB 而无法判断。哨兵会撤销这次变更，请用 --sentinel 指定一个。`,
  groupCount: (sentinel, server, count) =>
    `在哨兵 ${sentinel} 中，${server} 属于 ${count} 个组，但必须恰好属于一个。哨兵最多需要 10 秒才能发现新的服务器。`,
  noMajority: '至少一半的哨兵已下线。',
  unsettled: (sentinel, primary) => `哨兵 ${sentinel} 正在故障转移，或者没有把 ${primary} 当作正常的主节点。`,
  someDown: (nodes) =>
    `哨兵认为 ${nodes} 已下线。其中的服务器恢复后会复制新的主节点；如果它的文件还有用，请先复制到别处。`,
  barred: (replica) => `${replica} 的 replica-priority 为 0，哨兵不会提升它。`,
  otherPreferred: (replica) => `${replica} 的 replica-priority 为 1，哨兵可能选择它。请先调高该值。`,
  priorityLeft: (replica, priority) => `未能把 ${replica} 的 replica-priority 改回 ${priority}。`,

  planPriority: (successor, priority) =>
    `把 ${successor} 的 replica-priority 设为 1，让哨兵选择它，之后改回 ${priority}。`,
  planBlock: (primary, successor) => `${primary} 以 NOREPLICAS 拒绝写入，直到 ${successor} 收到全部写入并接替它。`,
  planPromote: (successor, replicas) => `${successor} 成为 ${replicas} 的主节点。`,
  planRewrite:
    '用 CONFIG REWRITE 保存角色以及其他所有设置；没有哨兵时可用 --no-rewrite 自行处理。如果文件中有 include 行，或命令行带有 --loadmodule 或 --user，重写可能导致服务器无法启动，还可能使文件及其中的密码对所有人可读。没有 ACL 文件时，它会添加一行“user default”，此后在文件中修改 requirepass 将不再生效。',
  planFinish: (former, successor) =>
    `之前的主从切换已使 ${successor} 成为主节点。将恢复 ${former} 的 min-replicas-to-write，并让它的副本复制 ${successor}。`,
  switching: (successor) => `正在切换到 ${successor}`,
  notPreferredYet: (successor) => `哨兵还没有优先选择 ${successor}。`,
  behind: (replica) => `${replica} 还没有收到全部写入。`,
  notPromotedYet: (successor) =>
    `${successor} 还不是主节点。旧主节点必须能通过该地址访问它，哨兵也必须能向它发送 SLAVEOF。`,
  notDemotedYet: (server) => `${server} 还没有开始复制新的主节点。`,
  changed: (primary) => `制定计划之后，${primary} 或它的副本发生了变化。`,
  otherPromoted: (server) => `哨兵提升的是 ${server}。`,
  mayLackWrites: (successor, primary) =>
    `${successor} 已是主节点，但可能缺少 ${primary} 的写入：其中一个重启过，或者有写入绕过了阻止。请立即复制 ${primary} 的数据文件。`,
  calledOff: (primary) => `角色没有改变，${primary} 的 min-replicas-to-write 是原来的值。`,
  stillBlocked: (primary) =>
    `为避免丢失写入，${primary} 可能仍在拒绝写入。请再次运行 trib switchover；如果已有服务器接替，请指定那一台。`,
  hasAllWrites: (successor, primary) => `${successor} 已接替，并拥有 ${primary} 确认过的全部写入。`,
  afterwards: (successor, movesClients) =>
    `${movesClients ? `请立即把客户端指向 ${successor}。` : ''}如果 replicaof 写在命令行、被 include 的文件或生成的文件里，请在那里修改，否则重启会恢复旧的角色。`,
  roleNotSaved: (server) => `${server} 的角色没有保存到文件。请在它重启之前，修改启动配置中的 replicaof。`,
  unfinished: (successor) =>
    `${successor} 已是主节点，但主从切换尚未完成。请处理上面的问题，检查每份配置中的 replicaof，然后运行 slotscope doctor。`,
  done: (successor, replicaCount) => `${successor} 是主节点，${replicaCount} 个副本已同步。`,
}
