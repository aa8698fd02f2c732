import type { Translations } from '../../../src-main/contract/messages.ts'

export const placementZh: Translations['placement'] = {
  noPrimaryLost: '不会失去主节点。',
  failsOver: (count) => `经过 ${count} 次自动故障转移后继续提供服务。最后的写入可能丢失。`,
  mayGoWorse: (rules) => `结果可能更糟，因为故障转移所需的节点存在这些问题：${rules}。`,
  importerLost: (nodes) => `已迁移到 ${nodes} 的键将无法访问：没有槽的主节点不会被副本替换。`,
  majorityLost: (left, total, needed) => `整个集群下线：${total} 个主节点只剩 ${left} 个，而多数需要 ${needed} 个。`,
  coverageLost: (slotCount) => `整个集群下线：${slotCount} 个槽没有主节点，且 cluster-require-full-coverage 为 yes。`,
  coverageDisputed: '有些槽被多个节点同时声明，因此无法判断结果。',
  unsyncedTakesOver: (replicas) =>
    `数据会丢失：${replicas} 未经同步就会接替主节点。该分片的其他服务器随后会复制它，它们的文件也会被替换。`,
  slotsDown: (slotCount) => `${slotCount} 个槽下线，其余的槽仍可用。`,
  writesStop: (primaries) => `写入中断：没有副本会自动接替 ${primaries}。`,
  sentinelsLost: (left, total, needed) => `故障转移需要 ${needed} 个哨兵，而 ${total} 个中只剩 ${left} 个。`,
  noOtherCopy: (count, keyCount) =>
    `${count} 个主节点的数据${keyCount === undefined ? '' : `（${keyCount} 个键）`}在别处没有副本。`,
  notOnDisk: (count) => `${count} 个主节点未开启持久化，这些数据会丢失。`,
  onDisk: '只要磁盘完好，已保存的数据就能恢复。不带这些数据启动的主节点会清空它的副本。',
  onlyAtReplica: (primaries) => `${primaries} 不保存任何数据；如果它在副本接管之前启动，就会清空副本及其文件。`,
  downAlready: '集群已经下线。',
  assumedDown: (count) => `${count} 个节点已经下线，假定它们不会恢复。`,
  assumedSynced: (count) => `缺少 ${count} 个节点的 INFO，假定它们正在运行且已同步。`,
  assumedApart: '有些主机以名称表示，有些以 IP 表示，这里假定它们是不同的机器。如果不是，请使用 --machine。',
  assumedConnected: '有些运行中的节点无法互相访问。在恢复之前，即使这里预测会发生故障转移，它也可能失败。',
  assumedConfig: '有服务器拒绝了 CONFIG。假定哨兵能够发送该命令：如果它对哨兵也被重命名或禁用，故障转移就不会成功。',
  assumedRights: '假定哨兵有权互相请求投票并提升副本。',
  assumedLogin: '假定哨兵拥有服务器当前的密码。只有它们的 sentinel.conf 能显示这一点。',
  severalClusters: (nodes) => `${nodes} 分属不同的集群，因此未检查主机和可用区。`,
  severalClustersImpact: '没有影响，除非客户端把它们当作同一个集群。',
  noCommonNode: '它们的视图包含相同的槽，却没有共同的节点。',
  oneClusterOnly: '请分别诊断每个集群。',
  hostUnknown: (count) => `${count} 个节点的主机未知，假定它们在别处运行。`,
  zoneUnknown: (count) => `${count} 个节点的可用区未知，假定它们不在这些可用区中。`,
  partialView: (slotCount) => `文本中有 ${slotCount} 个槽没有所有者。如果文本遗漏了节点，这些结果就不成立。`,
  assumedFullCoverage: '假定 cluster-require-full-coverage 为默认值 yes。',
  singlePoint: (domain, otherCount) =>
    `${domain} ${otherCount === 0 ? '' : `或另外 ${otherCount} 处中的任何一处`}发生故障都会导致服务中断。`,
  ifItFails: (domain, effect) => `在${domain} 发生故障之前没有影响。${effect}`,
  shardTogether: '主节点与所有能接替它的副本位于同一处。',
  votersTogether: '参与故障转移投票的节点过多地位于同一处。',
  oneAddress: '如果这个地址背后有多台机器，请用 --machine 指明。',
  holdsShard: (domain, primary, replicas) => `${domain}：主节点 ${primary} 及其副本 ${replicas}`,
  holdsPrimaries: (domain, count, total) => `${domain}：${total} 个持有槽的主节点中的 ${count} 个`,
  holdsSentinels: (domain, primary, count, total, needed) =>
    `${domain}：主节点 ${primary} 以及 ${total} 个哨兵中的 ${count} 个；故障转移需要 ${needed} 个`,
  longerTimeout: (nodes, setting) => `${nodes} 的 ${setting} 远大于其他节点。`,
  failoverWaits: (time) => `需要这些节点投票的故障转移要在 ${time} 之后才会开始。`,
  ownTimeouts: '每个投票者都按自己的超时判断故障。很可能某次修改只到达了其中一部分。',
  alignTimeouts: (setting) => `在所有主节点都在运行、所有副本都已连接时，将各处的 ${setting} 设为相同的值。`,
  moreShards: (count) => `另有 ${count} 项`,
  domainDown: (domain, count) => `${domain} 的 ${count} 个节点全部下线。`,
  untilFailover: '在其主节点恢复或被副本接替之前，发给它们的命令都会失败。',
  lessRedundancy: '每个分片都有主节点，但再发生一次故障就可能导致服务中断。',
  probablyFailed: '别处没有节点下线，因此很可能是它发生了故障或网络中断。',
  downNodes: (nodes) => `已下线：${nodes}`,
  excludePartition: (domain) =>
    `请到${domain}的机器上确认节点是否仍在运行。如果在运行或无法确认，请修复网络，不要提升任何副本：它们可能仍在接受写入，而提升会丢弃这些写入。`,
  bringBack: (domain) =>
    `如果节点已停止，请恢复${domain}，并用原有的数据和配置文件启动节点。但磁盘上没有最新数据的主节点要保持停止：它的所有副本（包括同处一地的）都会复制它。此时请只启动其他节点，再次诊断以获得提升副本的步骤。`,
  addReplica: '在另一台主机上（如果使用可用区，则在另一个可用区）启动一个空服务器，并把它设为该主节点的副本。',
  addSentinels: '在别处逐个添加哨兵，直到任一主机或可用区之外的哨兵都构成多数并达到法定人数。',
  barredFirst: (replicas) =>
    `${replicas} 目前无法接替主节点，因此没有计入。请先处理这个问题。如果有 trib 操作被中断，trib resume 会列出它。`,
  addNodes: (isZone) =>
    `现有节点不够。请用 trib add-node --replica 在其他${isZone ? '可用区' : '主机'}添加副本。至少需要三个${isZone ? '可用区' : '主机'}、三个分片，且每个分片有一个副本。`,
  spread:
    '在所有节点都运行时分散主节点和副本。被移动的副本会丢弃现有数据，并从新的主节点同步。计划会列出在此期间没有已同步副本的分片。如果节点之间存在版本等差异，计划会拒绝调换并说明原因。',
}
