import { WAYS } from './told-change-moves-zh.ts'
import type { Rule } from './told-rules.ts'

/* 简体中文：trib 拒绝更改集群的原因。 */

export const REFUSALS: readonly Rule[] = [
  [
    /^(\S+) and (\S+) are in different clusters by now\..*$/,
    (one, other) => `${one} 和 ${other} 现在属于不同的集群。如果让它们互相认识，主节点会丢弃自己的键。`,
  ],
  [
    /^Node (\S+) has got slots since this was planned, so it stays in the cluster: (.+)$/,
    (node, slots) => `节点 ${node} 在规划之后得到了槽，因此留在集群中：${slots}`,
  ],
  [
    /^No client can reach (\d+) keys? now\..*$/,
    (count) => `现在有 ${count} 个键无法被客户端访问。修复集群可将它们移到负责相应槽的节点。`,
  ],
  [
    /^Operation (\S+) has overwritten keys since.*$/,
    (operation) => `此后操作 ${operation} 覆盖了一些键，此次导入可能会把它们当作自己的键。没有做任何更改。`,
  ],
  [
    /^Slot (\d+) has changed since this was planned: (?:node )?(\S+) .*out of date.*$/s,
    (slot, node) =>
      `制定计划之后槽 ${slot} 已有变化：${node} 正在负责或导入它。没有做任何更改。此次修复已过时，请重新修复。`,
  ],
  [
    /^Slot (\d+) has changed since this was planned: (?:node )?(\S+) .*$/s,
    (slot, node) =>
      `制定计划之后槽 ${slot} 已有变化：${node} 正在负责或导入它。没有做任何更改。如果该槽处于打开状态，请先完成其迁移或修复集群；否则请回滚此操作或重新制定计划。`,
  ],
  [
    /^Operation (\S+) has imported from the same server since.*$/,
    (operation) => `此后操作 ${operation} 已从同一服务器导入，集群中的键属于它。未做任何更改。`,
  ],
  [
    /^Master (\S+) is back, and this repair was planned without it\..*$/,
    (node) => `主节点 ${node} 已恢复，而此修复在规划时没有考虑它。请在其他节点发现它之后再次修复。`,
  ],
  [
    /^Master (\S+) is gone, and its replica (\S+) ha[sd] (?:had no|lost its) link.*$/,
    (primary, replica) =>
      `主节点 ${primary} 已消失，而它的副本 ${replica} 在此之前就已断开连接。如果由该副本接管，主节点恢复后会丢弃之后的写入。`,
  ],
  [
    /^Node (\S+) is no longer at (\S+), where (\S+) answers now\.$/,
    (nodeId, address, otherId) => `节点 ${nodeId} 已不在 ${address}，现在该地址上是 ${otherId}。`,
  ],
  [
    /^(\S+) reaches another server at (\S+) than this machine does\. A copy.*$/,
    (source, node) => `${source} 通过 ${node} 访问到的服务器与本机不同。可能有一个键的副本被发送到了那里。`,
  ],
  [/^The imported keys stay in the cluster\.$/, '已导入的键仍留在集群中。'],
  [
    /^Replica (\S+) is not in sync with a master, and has (\d+) keys? more.*$/,
    (replica, count) =>
      `副本 ${replica} 未与主节点同步，且在相同的槽中比各主节点多 ${count} 个键：它们可能是仅存的副本。`,
  ],
  [
    /^To keep them, send it SAVE.*: (slotscope .+)$/,
    (command) => `如需保留，请向它发送 SAVE，把它的 RDB 文件复制到一个空文件夹，然后运行：${command}`,
  ],
  [/^Afterwards, or to give them up.*$/, '之后（或决定放弃这些键时），让它与主节点同步，或清空数据后重启它。'],
  [
    /^Replica (\S+) has only (\d+) of the (\d+) key.*$/,
    (replica, held, count) =>
      `副本 ${replica} 只有其主节点 ${count} 个键中的 ${held} 个，其余的键会丢失。请先让它完成同步。`,
  ],
  [/^Do not restart (\S+) now\.$/, (node) => `现在不要重启 ${node}。`],
  [/^(\S+) cannot be reached, so it was not told to shut down\.$/, (node) => `无法连接 ${node}，因此没有让它关闭。`],
  [
    /^This user may not run CLIENT LIST and CLIENT SETNAME.*$/,
    '该用户无权执行 CLIENT LIST 和 CLIENT SETNAME，因此 trib 看不到其他机器上的操作。两个操作同时迁移相同的槽可能丢失键。',
  ],
  [
    /^Node (\S+) still has the shard id of (\S+)\. .*$/,
    (node, other) => `节点 ${node} 仍带有 ${other} 的分片 ID。客户端会把两者当作同一个分片。`,
  ],
  [/^Send it CLUSTER RESET HARD, and try again\.$/, '请向它发送 CLUSTER RESET HARD，然后重试。'],
  [/^(\S+) has a new node id and shard id.*$/, (node) => `${node} 已获得新的节点 ID 和分片 ID（CLUSTER RESET HARD）。`],
  [
    /^(\S+) has kept the shard id of (\S+), so.*$/,
    (node, other) =>
      `${node} 保留了 ${other} 的分片 ID，因此 CLUSTER SHARDS 会把两者显示为一个分片。如果客户端使用该命令，请用 trib shrink 移除它，再重新添加。`,
  ],
  [
    /^The AOF of (\S+), if it has one, may still have keys.*$/,
    (node) => `${node} 的 AOF（如果有）中可能还有重置之前的键。请在它重启前向它发送 BGREWRITEAOF。`,
  ],
  [
    /^trib cannot use master (\S+), but the cluster has not lost it\..*$/,
    (node) => `trib 无法使用主节点 ${node}，但集群仍能联系到它。如果由其他节点取代，它会丢弃自己的键。`,
  ],
  [/^Give trib access to it\. If it hangs.*$/, '请让 trib 能够访问它。如果它没有响应，请在节点超时之后再次修复。'],
  [
    /^(.+) and (.+) have different (values|expiries) of (.+)\. Nothing was restored\.$/,
    (one, other, what, key) =>
      `${one} 和 ${other} 中 ${key} 的${what === 'values' ? '值' : '过期时间'}不同。未恢复任何内容。`,
  ],
  [
    /^Keep one snapshot of each server in the folder.*$/,
    '请在文件夹中只保留每台服务器的一个快照，或分两个文件夹恢复，先恢复较新的。',
  ],
  [/^Please fix your cluster problems before .+$/, '集群存在问题，请先修复。'],
  [
    /^The slots cannot be moved as a whole: (.+)$/s,
    (why) =>
      `这些槽无法整体迁移：${WAYS.map(([pattern, words]) => (pattern.test(why) && typeof words === 'string' ? words : '')).join('') || why}`,
  ],
  [/^Every node has the weight 0, so none can take the slots\.$/, '所有节点的权重都为 0，没有节点可以接收槽。'],
  [
    /^The specified node \((.+)\) is not known or not a master, please retry\.$/,
    (node) => `节点 ${node} 不存在，或不是主节点。`,
  ],
  [/^No such (?:node ID|master node) (\S+)$/, (node) => `没有节点 ${node}。`],
  [/^It is not possible to use the target node as source node\.$/, '目标节点不能同时作为来源。'],
  [/^No source nodes given, operation aborted\.$/, '没有可以迁出槽的节点。'],
  [
    /^Node (\S+) does not measure processor time by slot.*$/,
    (node) => `${node} 不按槽统计处理器时间（CLUSTER SLOT-STATS）。`,
  ],
  [
    /^(\d+) node\(s\) are not enough for one primary with (\d+) replica\(s\)\.$/,
    (nodes, replicas) => `${nodes} 个节点不足以组成一个带 ${replicas} 个副本的主节点。`,
  ],
  [/^Node (\S+) is a replica itself\.$/, (node) => `${node} 本身就是副本。`],
  [
    /^Node (\S+) has no replica that could take over while it restarts\..*$/,
    (node) => `${node} 没有副本可以在它重启时接替它。请先为它添加副本。`,
  ],
  [/^Node (\S+) could not be restarted: (.+)$/s, (node, why) => `无法重启 ${node}：${why}`],
  [
    /^The link of replica (\S+) to its master (\S+) is down\..*$/s,
    (node, primary) =>
      `副本 ${node} 与主节点 ${primary} 的复制连接已断开。原因见副本的日志，常见的是 masterauth 缺失或有误。`,
  ],
  [
    /^Replica (\S+) starts to sync with its master (\S+) again and again.*$/s,
    (node, primary) => `副本 ${node} 反复与主节点 ${primary} 开始同步，却始终无法完成。原因见副本的日志。`,
  ],
  [
    /^Replica (\S+) has none of the (\d+) key\(s\) of its master.*$/s,
    (node, count) => `副本 ${node} 没有主节点的 ${count} 个键中的任何一个，这些键会全部丢失。请先让它完成同步。`,
  ],
  [
    /^Master (\S+) is gone, and its replica (\S+) has never synced with it\..*$/s,
    (primary, node) =>
      `主节点 ${primary} 已消失，而它的副本 ${node} 从未完成同步。请恢复该主节点；继续修复意味着放弃它的键。`,
  ],
  [/^A node cannot be its own replica\.$/, '节点不能成为自己的副本。'],
  [/^Node (\S+) serves slots: reshard them away first\.$/, (node) => `${node} 仍有槽，请先将其迁走。`],
  [/^Node (\S+) is not empty! Reshard data away.*$/s, (node) => `${node} 仍有槽，请先把它们迁移到其他主节点。`],
  [
    /^Node (\S+) is not empty\. Either the node already knows other nodes.*$/s,
    (node) => `${node} 不是空节点：它已认识其他节点，或已有键。`,
  ],
  [/^Node (\S+) is not empty\. It serves slots already.*$/, (node) => `${node} 不是空节点：它已经有槽。`],
  [/^There is no other master that could take the slots\.$/, '没有其他主节点可以接管这些槽。'],
  [/^There is no other master for the replicas.*$/, '没有其他主节点可以接收被移除节点的副本。'],
  [
    /^Node (\S+) answers\. Remove it with del-node.*$/,
    (node) => `${node} 仍在响应。请移除它，而不是忘记它，否则它会重新出现。`,
  ],
  [/^Node (\S+) still serves slots\..*$/, (node) => `${node} 仍拥有槽。请先通过修复把它们交给其他节点。`],
  [/^Node (\S+) is a master\. Name one of its replicas\.$/, (node) => `${node} 已经是主节点。`],
  [/^The master of (\S+) cannot be reached\..*$/, (node) => `无法连接 ${node} 的主节点。请选择不经主节点的方式。`],
  [
    /^Only (\d+) of (\d+) masters can be reached\..*$/s,
    (count, total) =>
      `${total} 个主节点中只能连接 ${count} 个。其余的可能正在网络分区的另一侧提供服务；如果副本在这里接管，那些写入会丢失。`,
  ],
  [
    /^Nodes (\S+) and (\S+) both serve slot (\d+), and have keys of it\..*$/s,
    (one, other, slot) =>
      `${one} 和 ${other} 都负责槽 ${slot}，且都有它的键。其中之一的值可能已过时。请在节点达成一致后重新备份。`,
  ],
  [
    /^Slot (\d+) is on its way to node (\S+), which may have the only copies.*$/s,
    (slot, node) => `槽 ${slot} 正在迁往节点 ${node}，它的部分键可能只存在于该节点。请先恢复该节点，再继续迁移或修复。`,
  ],
  [
    /^Slot (\d+) is open at (\S+), and its replica does not know that\..*$/s,
    (slot, node) =>
      `槽 ${slot} 在 ${node} 上处于打开状态，而它的副本并不知道，客户端将找不到已迁走的键。请先继续迁移或修复。`,
  ],
  [
    /^A node has far less data than at the earlier backup, so that one is kept in (.+)$/,
    (folder) => `有节点的数据比上一次备份时少得多，因此上一次备份保留在 ${folder}`,
  ],
  [/^This rollback does not bring back the values that --replace has overwritten\.$/, '此次回滚不会恢复已被覆盖的值。'],
  [
    /^Slot (\d+) is open at (\S+), so its keys may be at two nodes\..*$/s,
    (slot, node) => `槽 ${slot} 在 ${node} 上处于打开状态，它的键可能分布在两个节点上。请先继续迁移或修复。`,
  ],
  [
    /^Master (\S+) does not answer\. If it was importing.*$/s,
    (node) =>
      `主节点 ${node} 没有响应。如果它正在导入将要迁移的槽，恢复后会接管该槽，Valkey 会因此删除其中的键。请先恢复它；如果它已永久下线，请删除它的 nodes.conf 并让集群忘记它。`,
  ],
  [
    /^The backup in (.+) has changed since this restore was planned\..*$/s,
    (folder) => `${folder} 中的备份在计划此次恢复之后已有变化。请回滚此次恢复（不会删除任何内容），然后重新开始恢复。`,
  ],
  [
    /^(\S+) was restarted before this resume\..*$/,
    (node) => `${node} 在此次继续之前已重启，无法比较其 ACL 用户的密码和规则。`,
  ],
  [
    /^Fixing (.+) with (\d+) unreachable masters is dangerous.*$/s,
    (_, count) => `有 ${count} 个主节点无法连接。继续修复意味着放弃它们上面的键。`,
  ],
  [/^The cluster has changed since the plan was made.*$/, '制定计划之后集群已有变化，请重新制定计划。'],
  [/^there is no such plan any more: plan again$/, '该计划已失效，请重新制定计划。'],
  [/^Operation (\S+) .*is changing this cluster.*$/, (name) => `操作 ${name} 正在更改此集群。请等它结束，或先停止它。`],
  [/^Stopped at a safe point.*$/, '已在安全位置停下。'],
  [
    /^Stopped with (\d+) slot\(s\) still open from (\S+) to (\S+): ([\d,-]+)\..*$/s,
    (count, from, to, slots) =>
      `已停下，从 ${from} 到 ${to} 仍有 ${count} 个槽未关闭：${slots}。客户端仍可访问其中所有的键。继续或回滚即可关闭它们。`,
  ],
  [
    /^(\d+) key\(s\) were split when their source was lost: one value had moved to (\S+), and (\S+) served another without sending clients there\.(.*)$/s,
    (count, holder, owner, rest) =>
      `源节点丢失时有 ${count} 个键被分成了两份：一个值已迁移到 ${holder}，而 ${owner} 提供了另一个值，且没有把客户端重定向过去。${rest}`,
  ],
  [
    /^Another migration must end before slots can move to (\S+): (.+)$/s,
    (node, why) => `另一个迁移结束后，槽才能迁移到 ${node}：${why}`,
  ],
  [/^Stopped (?:while waiting|between two keys)\..*$/s, '已停下。'],
  [/^Node (\S+) does not take keys: (.+)$/s, (node, why) => `${node} 不接受键：${why}`],
  [/^Moving keys from (\S+) to (\S+) failed: (.+)$/s, (from, to, why) => `从 ${from} 到 ${to} 迁移键失败：${why}`],
  [
    /^Node (\S+) does not reach node (\S+) at (\S+): (.+?)\s+MIGRATE connects.*$/s,
    (from, to, at, why) => `${from} 无法通过 ${at} 连接 ${to}：${why}。该地址必须对其他节点开放，而不仅仅对你开放。`,
  ],
  [/^Node (\S+) replied to (.+?): (.+)$/s, (node, command, why) => `${node} 对 ${command} 的回复：${why}`],
  [
    /^Node (\S+) has (\d+) key\(s\) of slots that it does not serve, and does not say of which\..*$/s,
    (node, count) =>
      `${node} 上有 ${count} 个键属于不由它负责的槽，但无法得知是哪些槽。请使用有权执行 MULTI 和 EXEC 的用户来修复。`,
  ],
  [
    /^Node (\S+) has (\d+) key\(s\), and its master does not answer.*$/,
    (node, count) => `${node} 有 ${count} 个键，而它的主节点没有响应：这些可能是唯一的副本。`,
  ],
  [
    /^Node (\S+) has (\d+) key\(s\) (?:that would be lost|of slots that it does not serve).*$/s,
    (node, count) => `${node} 有 ${count} 个会丢失的键。请先修复集群，把它们移到所属节点。`,
  ],
  [/^Gave up after (\d+) s\..*$/s, (seconds) => `等待 ${seconds} 秒后放弃。`],
  [
    /^Replica (\S+) has failed to run (\d+) command\(s\) of its master.*$/s,
    (node, count) => `副本 ${node} 有 ${count} 条来自主节点的命令执行失败，可能缺少部分数据。详情见它的日志。`,
  ],
  [
    /^Node (\S+) would lose function libraries with its last slot that none of the receiving nodes has: (.+?)\.\s+Load.*$/s,
    (node, names) =>
      `${node} 交出最后一个槽时会丢失这些函数库，而接收节点都没有它们：${names}。请先在接收节点上加载，或将其删除。`,
  ],
  [
    /^Node (\S+) (?:has|may have) keys in database (\d+), which this user may not select\..*$/s,
    (node, database) => `${node} 的数据库 ${database} 中可能有键，而此用户无权选择它。请使用可访问所有数据库的用户。`,
  ],
  [
    /^Node (\S+) has only (.+) left under maxmemory, and would evict.*$/s,
    (node, free) => `${node} 距 maxmemory 只剩 ${free}，继续下去会淘汰键。请调高 maxmemory。`,
  ],
  [
    /^Node (\S+) would become a replica of (\S+) and exit: it lacks modules for its keys of type (\S+)\..*$/s,
    (node, primary, type) =>
      `${node} 将成为 ${primary} 的副本并因此退出：它缺少加载 ${type} 类型的键所需的模块。请先在该节点加载这些模块。`,
  ],
  [
    /^Replica (\S+) cannot load keys from (\S+)\. .*$/s,
    (node, source) => `副本 ${node} 无法加载来自 ${source} 的键，故障转移时会丢失它们。请先升级它。`,
  ],
  [
    /^Replica (\S+) lacks at least (\d+) key\(s\) of its master.*$/s,
    (node, count) => `副本 ${node} 虽已连接，却至少缺少主节点的 ${count} 个键。请让它重新全量同步。`,
  ],
  [
    /^Replica (\S+) lacks entries of stream (.+?), although it is connected\..*$/s,
    (node, key) =>
      `副本 ${node} 虽已连接，却缺少流 ${key} 的部分条目。请停止发送带 IDMP 的 XADD 的客户端，再让它重新全量同步。`,
  ],
  [
    /^Replica (\S+) has evicted (\d+) key\(s\) by itself.*$/s,
    (node, count) =>
      `副本 ${node} 自行淘汰了 ${count} 个键（replica-ignore-maxmemory no），可能缺少主节点的部分数据。请让它重新全量同步。`,
  ],
  [
    /^Node (\S+) would not keep large values compact as (\S+) does.*Set its (\S+) to (\d+).*$/s,
    (node, source, setting, value) =>
      `${node} 不会像 ${source} 那样用紧凑编码保存大值，可能因此淘汰键。请把它的 ${setting} 设为 ${value}。`,
  ],
  [
    /^Node (\S+) would not compress lists as (\S+) does.*$/s,
    (node, source) =>
      `${node} 不会像 ${source} 那样压缩列表，可能因此淘汰键。请把两者的 list-compress-depth 设为相同的值。`,
  ],
  [
    /^(\S+) has no command (\S+), which an atomic migration may send\.$/,
    (node, command) => `${node} 没有 ${command} 命令，而原子迁移可能会发送它。`,
  ],
  [
    /^Replica (\S+) cannot save to its disk\..*$/s,
    (node) => `副本 ${node} 无法写入磁盘。成为主节点后，它会拒绝写入（MISCONF）。原因见它的日志。`,
  ],
  [
    /^Replica (\S+) holds more than its maxmemory of (.+?B)\..*$/s,
    (node, limit) => `副本 ${node} 的数据已超过它的 maxmemory（${limit}）。成为主节点后，它会淘汰键或拒绝写入。`,
  ],
  [
    /^Node (\S+) cannot load keys of type (\S+) from (.+?): .*$/s,
    (node, type, source) => `${node} 无法加载来自 ${source} 的 ${type} 类型的键。请升级它，或选择其他目标。`,
  ],
  [
    /^Node (\S+) has (.+) left under maxmemory, and would get about (.+?B)\.\s+(It would evict)?.*$/s,
    (node, free, size, evicts) =>
      `${node} 距 maxmemory 还剩 ${free}，却将收到约 ${size}。请调高 maxmemory${evicts ? '，或允许它淘汰键' : ''}。`,
  ],
  [
    /^Verification failed: (\S+) has evicted (\d+) keys? while.*$/s,
    (node, count) => `验证失败：${node} 在接收键期间淘汰了 ${count} 个键。请调高它的 maxmemory。`,
  ],
  [
    /^Verification failed: (\d+) keys? unaccounted for, in slots? (.+?)\.(?:\s+(.*))?$/s,
    (count, slots, more = '') => `验证失败：有 ${count} 个键去向不明，位于槽 ${slots}。${more}`,
  ],
  [/^Verification failed: (.+)$/s, (why) => `验证失败：${why}`],
  [/^there is no (?:such (?:change|operation)|unfinished operation with this name)$/, '它已经不存在了。'],
]
