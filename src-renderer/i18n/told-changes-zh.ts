import type { Rule } from './told-rules.ts'

/* 简体中文：trib 对集群更改的说明，包括步骤、迁移方式、警告、修复和拒绝的原因。 */

const MODES: Readonly<Record<string, string>> = { force: '强制', takeover: '直接接管' }
const STATES: Readonly<Record<string, string>> = { migrating: '迁出中', importing: '导入中' }
const many = (nodes: string) => nodes.split(/, | and /).join('、')

export const STEPS: readonly Rule[] = [
  [/^move (\d+) slots? from (\S+) to (\S+)$/, (count, from, to) => `将 ${count} 个槽从 ${from} 迁移到 ${to}`],
  [/^bring the keys of slot (\d+) from (\S+) to (\S+)$/, (slot, from, to) => `将槽 ${slot} 的键从 ${from} 移到 ${to}`],
  [/^keep the value that (\S+) has of a key$/, (node) => `保留 ${node} 上某个键的值`],
  [/^give (\d+) slots? to (\S+)$/, (count, node) => `将 ${count} 个槽分配给 ${node}`],
  [/^make (\S+) the owner of (\d+) slots?$/, (node, count) => `使 ${node} 成为 ${count} 个槽的所属节点`],
  [/^tell (\S+) that (\S+) owns (\d+) slots?$/, (node, owner, count) => `告知 ${node}：${count} 个槽属于 ${owner}`],
  [
    /^open slot (\d+) at (\S+) \((\w+)\)$/,
    (slot, node, state) => `在 ${node} 上将槽 ${slot} 标记为${STATES[state] ?? state}`,
  ],
  [/^close slot (\d+) at (\S+)$/, (slot, node) => `在 ${node} 上结束槽 ${slot} 的迁移状态`],
  [/^give (\d+) nodes their first configEpoch$/, (count) => `为 ${count} 个节点设置初始配置纪元`],
  [/^check that (\d+) nodes are empty$/, (count) => `确认 ${count} 个节点为空`],
  [/^introduce (.+)$/, (nodes) => `让 ${many(nodes)} 加入集群`],
  [/^wait until (\d+) nodes know each other$/, (count) => `等待 ${count} 个节点互相认识`],
  [/^wait until (\d+) nodes agree$/, (count) => `等待 ${count} 个节点达成一致`],
  [/^make (\S+) a replica of (\S+)$/, (node, primary) => `使 ${node} 成为 ${primary} 的副本`],
  [/^make all nodes forget (\S+)$/, (node) => `让所有节点忘记 ${node}`],
  [/^reset (\S+)$/, (node) => `重置 ${node}`],
  [/^shut (\S+) down$/, (node) => `关闭 ${node}`],
  [/^copy functions from (\S+) to (\S+)$/, (from, to) => `将函数从 ${from} 复制到 ${to}`],
  [/^set the node timeout of (\d+) nodes to (\d+) ms$/, (count, ms) => `将 ${count} 个节点的节点超时设为 ${ms} 毫秒`],
  [/^copy the keys of (\S+), follow it, and switch over$/, (node) => `复制 ${node} 的键，持续同步，然后切换`],
  [/^Restart (\S+) now\..*$/, (node) => `现在请重启 ${node}。它恢复后会继续下一步。`],
  [/^restart (\S+)$/, (node) => `重启 ${node}`],
  [/^import the keys of (\S+)$/, (node) => `导入 ${node} 的键`],
  [
    /^fail over from (\S+) to (\S+?)(?: \((force|takeover)\))?$/,
    (from, to, mode) => `从 ${from} 故障转移到 ${to}${mode === undefined ? '' : `（${MODES[mode] ?? mode}）`}`,
  ],
]

const WAYS: readonly Rule[] = [
  [/^Moving key by key was asked for .*$/, '按要求逐键迁移。'],
  [/^Limits for single keys .*$/, '设置了针对单个键的限制，只能逐键迁移。'],
  [/^The nodes do not both offer atomic slot migration .*$/, '两端节点并非都支持原子槽迁移（Valkey 9、Redis 8.4）。'],
  [
    /^(\S+) has (?:keys in )?several databases, and servers mix up.*$/,
    (node) => `${node} 有多个数据库，整体迁移时服务器会弄混对它们的写入。`,
  ],
  [/^A slot is open at one of the nodes\.$/, '其中一个节点上有正在迁移的槽。'],
  [/^(\S+) has keys of these slots already\.$/, (node) => `${node} 上已有这些槽的键。`],
  [
    /^(\S+) may not be able to load every key of (\S+)\.$/,
    (target, source) => `${target} 可能无法加载 ${source} 的所有键。`,
  ],
  [
    /^(\S+) evicts keys when it is full, so its room is watched while keys move\.$/,
    (node) => `${node} 在内存满时会淘汰键，因此迁移期间会监视它的剩余空间。`,
  ],
  [
    /^This user may not ask (\S+) how much room it has\..*$/s,
    (node) => `此用户无权查询 ${node} 的剩余空间。如果它已满并会淘汰键，键将会丢失。`,
  ],
  [
    /^This user may not list function libraries\. Any that only (\S+) has.*$/,
    (node) => `此用户无权列出函数库。只有 ${node} 才有的函数库会随它的最后一个槽一起丢失。`,
  ],
  [/^This user may not list function libraries.*$/, '此用户无权列出函数库，而原子迁移可能会替换其中一些。'],
  [
    /^(\S+) may leave arriving keys out of its AOF \(this user.*$/,
    (node) => `${node} 的 AOF 可能会漏掉迁入的键（此用户无权读取 aof-use-rdb-preamble）。`,
  ],
  [
    /^(\S+) may leave arriving keys out of its AOF.*$/,
    (node) => `${node} 的 AOF 可能会漏掉迁入的键（aof-use-rdb-preamble no）。`,
  ],
  [
    /^The clock of (\S+) is (.+?) (ahead of|behind) that of (\S+)\.(?: Keys move.*)?$/,
    (target, time, way, source) =>
      `${target} 的时钟比 ${source} ${way === 'behind' ? '慢' : '快'} ${time}。键将逐个迁移，以保留其剩余生存时间。`,
  ],
  [
    /^The clock of (\S+) is (.+?) ahead of that of (\S+)\. As a master.*$/,
    (replica, time, primary) => `${replica} 的时钟比 ${primary} 快 ${time}。成为主节点后，它会让键提前过期。`,
  ],
  [
    /^(\S+) has no masterauth, unlike (\S+)\. .*$/,
    (primary, replica) =>
      `${primary} 没有设置 masterauth，而 ${replica} 设置了。之后它可能无法跟随该节点，分片将没有副本。`,
  ],
  [
    /^The clock of (\S+) is (.+?) ahead of that of (\S+|this machine)\. Fields of hashes.*$/,
    (target, time, source) =>
      `${target} 的时钟比${source === 'this machine' ? '本机' : ` ${source} `}快 ${time}。哈希的字段会在那里提前过期。`,
  ],
  [
    /^The cluster is reached with TLS, and (\S+) would send.*$/,
    (source) => `集群通过 TLS 连接，而 ${source} 会以明文向它发送键和密码（tls-cluster no）。`,
  ],
  [
    /^The cluster's password goes to (\S+) without TLS.*$/,
    (source) => `集群的密码会以明文发送给 ${source}。请使用 --live，它会经由本机复制键。`,
  ],
  [
    /^This user may not compare the clocks of (\S+) and (\S+) \(TIME\)\. If .*$/,
    (source, target) =>
      `此用户无权比较 ${source} 和 ${target} 的时钟（TIME）。如果后者较快，哈希的字段会在那里提前过期。`,
  ],
  [/^Set the clocks right first\.$/, '请先校准时钟。'],
  [/^Use --live, which copies the keys through this machine\.$/, '请使用 --live，它会经由本机复制键。'],
  [
    /^This user may not compare the clocks of (\S+) and (\S+) .*$/,
    (source, target) => `此用户无权比较 ${source} 和 ${target} 的时钟（TIME）。`,
  ],
  [
    /^(\d+) keys of the sample have another type or expiry, and .*?: (.*)\.$/,
    (count, names) => `样本中有 ${count} 个键的类型或过期时间变了，而服务器的计数不能说明是客户端所为：${names}。`,
  ],
  [
    /^Slots (\S+) are still open at (\S+)\. .*$/,
    (slots, node) => `槽 ${slots} 在 ${node} 上仍处于迁移状态。可用 slotscope trib fix 关闭。`,
  ],
  [
    /^(\S+) is a replica whose link is down.*$/,
    (node) => `${node} 是一个复制链路已断开的副本，其中的键可能已过时。请从它的主节点导入。`,
  ],
  [
    /^(\S+) may refuse writes while too few replicas follow it.*$/,
    (node) => `${node} 在副本不足时会拒绝写入（min-replicas-to-write）。`,
  ],
  [/^(\S+) has little room left under maxmemory\.$/, (node) => `${node} 的内存已接近 maxmemory。`],
  [
    /^(\S+) has (\d+) key\(s\) of slots that it does not serve\.(?: Keys move.*)?$/,
    (node, count) => `${node} 上有 ${count} 个键属于不由它负责的槽。逐键迁移不会删除它们。`,
  ],
  [
    /^(\S+) runs (.+), which is newer than any server that trib was tested on\.(.*)$/,
    (node, name, more) =>
      `${node} 运行的 ${name} 比 trib 测试过的所有服务器都新。${more === '' ? '' : '将使用 MIGRATE 逐键迁移。'}`,
  ],
  [
    /^(\S+) lacks function libraries of (\S+), or has other code for them: (.+)\.$/,
    (target, source, names) => `${target} 缺少 ${source} 的这些函数库，或其代码不同：${names}。`,
  ],
]

const WARNINGS: readonly Rule[] = [
  [
    /^(\S+) has other code for function library (.+) than (\S+) gets\.$/,
    (node, name, target) => `${node} 上函数库 ${name} 的代码与 ${target} 将得到的不同。`,
  ],
  [
    /^These ACL users of (\S+) are not as they were before its restart: (.+)\.$/,
    (node, names) => `${node} 上的这些 ACL 用户与重启前不同：${names}。`,
  ],
  [
    /^This user may no longer list the ACL users of (\S+), .*$/s,
    (node) => `此用户已无权列出 ${node} 的 ACL 用户，因此它们与重启前不同。`,
  ],
  [
    /^This user may list the ACL users of only one of (\S+) and (\S+), .*$/,
    (node, other) => `此用户只能列出 ${node} 和 ${other} 其中之一的 ACL 用户，因此两者的用户并不相同。`,
  ],
  [
    /^These ACL users differ between (\S+) and (\S+): (.+)\. Nodes don't share users.*$/,
    (node, other, names) =>
      `${node} 与 ${other} 上的这些 ACL 用户不同：${names}。节点之间不共享用户，客户端在该节点上可能被拒绝，也可能获得更多权限。`,
  ],
  [
    /^The cluster has other values than (\S+) for (\d+) of its keys\..* To bring them back: (.+)$/,
    (source, count, command) =>
      `集群中有 ${count} 个键的值与 ${source} 不同。这些值可能更新，因此已保存。恢复命令：${command}`,
  ],
  [
    /^This user may not run INFO at (\S+), so the import would not notice SWAPDB.*$/,
    (source) => `此用户无权在 ${source} 上执行 INFO，因此导入无法发现那里的 SWAPDB，可能会遗漏键。`,
  ],
  [
    /^(\S+) may have lost writes in a restart, a flush or a failover\.$/,
    (source) => `${source} 可能在重启、清空或故障转移中丢失了写入。`,
  ],
  [
    /^(\S+) is a replica\. Its primary (\S+) is copied, and.*$/,
    (replica, primary) => `${replica} 是副本。将复制它的主节点 ${primary}，切换后该主节点不再接受写入。`,
  ],
  [
    /^(\S+) has newer writes than the files beside it, and restore does not read it\.$/,
    (name) => `${name} 含有比旁边的文件更新的写入，恢复时不会读取它。`,
  ],
  [
    /^These files may have other keys, and are not read: (.+)$/,
    (names) => `这些文件可能含有其他键，但不会被读取：${names}`,
  ],
  [
    /^Keys at (\S+), such as (.+), have the greatest expiry time.*$/,
    (node, key) =>
      `${node} 上的一些键（如 ${key}）使用了最大的过期时间，MIGRATE 会因此丢失它们。现已提前一年，即 2.92 亿年后过期。`,
  ],
  [
    /^(\S+) loses its function libraries (.+), so they are saved\. To load them in the cluster: (.+)$/,
    (node, names, command) => `${node} 将失去函数库 ${names}，因此已将其保存。加载到集群的命令：${command}`,
  ],
  [
    /^MIGRATE waits only (\d+) ms for (\S+), because.*$/,
    (ms, node) =>
      `MIGRATE 最多等待 ${node} ${ms} 毫秒，之后副本可能会取代它。如需等待更久，请调高 cluster-node-timeout。`,
  ],
  [
    /^(\S+) is full, and may evict keys.*$/,
    (node) => `${node} 的内存已满，可能会为 trib 命令的缓冲区和统计数据淘汰键，预演时也是如此。`,
  ],
  [/^(\S+) has evicted (\d+) keys? meanwhile\.$/, (node, count) => `${node} 在此期间淘汰了 ${count} 个键。`],
  [
    /^No replica of (\S+) has its last keys yet\. A failover.*$/,
    (node) => `${node} 最后收到的键还没有到达任何副本，此时发生故障转移会丢失它们。`,
  ],
  [
    /^No replica of (\S+) has its last keys yet, so (\d+) of them.*loses them: (.+)$/,
    (node, count, command) =>
      `${node} 最后收到的键还没有到达任何副本，因此先保存了其中 ${count} 个。如果故障转移丢失了它们：${command}`,
  ],
  [/^No replica of (\S+) keeps up with it\..*$/, (node) => `${node} 的副本都没有跟上它，此时由副本接管会丢失键。`],
  [
    /^(\S+) holds (.+) more than its maxmemory, and refuses writes\.$/,
    (node, size) => `${node} 的数据超出 maxmemory ${size}，正在拒绝写入。`,
  ],
  [/^(\S+) has stopped answering since its keys were counted\.$/, (node) => `${node} 在键清点之后停止了响应。`],
  [
    /^(\S+) still has (\d+) keys?, such as (.+): clients have written there meanwhile\..*$/s,
    (node, count, key) =>
      `${node} 上仍有 ${count} 个键，例如 ${key}：客户端在此期间写入过。请停止客户端后再次导入，或使用实时导入。`,
  ],
  [
    /^(\S+) refuses writes until (\d+) of its replicas follow it.*$/,
    (node, count) => `${node} 要有 ${count} 个副本完成同步后才接受写入（min-replicas-to-write）。`,
  ],
  [/^Operation (\S+) is unfinished\. The copies.*$/, (name) => `操作 ${name} 尚未完成，先删除它留下的键副本。`],
  [
    /^Clients (?:have )?run scripts at (\S+)\. Before Redis 7\.0.*$/s,
    (node) =>
      `有客户端在 ${node} 上运行脚本。在 Redis 7.0 之前，脚本在切换后仍能写入，而这些写入不会被复制。请先停止这些客户端。`,
  ],
  [
    /^No client can reach (\d+) of them\..*$/,
    (count) => `其中 ${count} 个键客户端无法访问，可能是已删除键的副本。请先继续操作或修复集群，再重新备份。`,
  ],
  [/^(\S+) was restarted meanwhile\.$/, (node) => `${node} 在此期间重启过。`],
  [/^(\S+) was flushed meanwhile\.$/, (node) => `${node} 在此期间被清空过。`],
  [/^(\S+) has taken over from its master meanwhile\.$/, (node) => `${node} 在此期间接管了它的主节点。`],
  [
    /^Node (\S+) was replaced by its replica (\S+) while it received keys\.(?:.* agree again: (.+))?$/s,
    (node, replica, command) =>
      `${node} 在接收键时被它的副本 ${replica} 取代。${command === undefined ? '' : `它最后收到的键已保存。节点恢复一致后请执行：${command}`}`,
  ],
  [
    /^Replica (\S+) is older than (\S+), and will not be able to sync.*$/,
    (replica, primary) => `副本 ${replica} 的版本比 ${primary} 旧，升级之前无法与它同步。`,
  ],
  [
    /^Slots (\S+) did not go back to (\S+): (\S+) serves them\.$/,
    (slots, source, owner) => `槽 ${slots} 没有回到 ${source}：它们由 ${owner} 负责。`,
  ],
  [
    /^The cluster has about (\d+) keys? of (\S+) already\..*$/,
    (count, source) => `集群中已有约 ${count} 个与 ${source} 同名的键。它们的值会先保存，再被覆盖。`,
  ],
  [
    /^Neither (\S+) nor the cluster has (\d+) keys? that the import had moved\..*$/,
    (source, count) => `导入迁移过的键中，有 ${count} 个既不在 ${source} 上也不在集群中。它们已过期、被删除或丢失。`,
  ],
  [
    /^Copies of keys that (\S+) no longer has are saved in (.+), and then deleted\.$/s,
    (source, folder) => `${source} 上已不存在的键，其副本会先保存到 ${folder}，再被删除。`,
  ],
  [
    /^This move cannot be rolled back: (\S+) cannot load keys from (\S+), which is newer\.$/,
    (source, target) => `此迁移无法回滚：${target} 的版本较新，${source} 无法加载来自它的键。`,
  ],
  [
    /^(\S+) lacks modules that (\S+) has: (.+)\. A key of their types will stop the move\.$/,
    (target, source, names) => `${target} 缺少 ${source} 的这些模块：${names}。遇到这些类型的键时，迁移会停止。`,
  ],
  [
    /^Node (\S+) has (.+) left under maxmemory, and would get about (.+?B)\. It will evict keys \((\S+)\)\.$/,
    (node, free, size, policy) => `${node} 距 maxmemory 还剩 ${free}，却将收到约 ${size}。它会淘汰键（${policy}）。`,
  ],
  [
    /^Not every key of (\S+) could be checked in time\..*$/,
    (node) => `未能及时检查 ${node} 的所有键。大键会在迁移其所在的槽之前被发现。`,
  ],
  [
    /^Node (\S+) was not told about (\d+) moved slots, and will learn of them by gossip: (.+)$/,
    (node, count, why) => `未能告知 ${node} 有 ${count} 个槽已迁移，它会通过 gossip 得知：${why}`,
  ],
  [
    /^Moving slots from (\S+) to (\S+) key by key, because .*: clients send (\S+) to .*$/s,
    (from, to, command) =>
      `从 ${from} 到 ${to} 的槽改为逐键迁移，因为客户端正在发送 ${command}，而原子迁移可能会丢弃它的写入。`,
  ],
  [
    /^Moving slots from (\S+) to (\S+) key by key, because they cannot be moved as a whole: (.+)$/s,
    (from, to, why) => `从 ${from} 到 ${to} 的槽改为逐键迁移，因为无法整体迁移：${why}`,
  ],
  [
    /^(\S+) has not waited for its master\..*$/,
    (node) => `${node} 没有等待它的主节点。它尚未收到的写入已经丢失，其中修改了值的写入无法通过计数发现。`,
  ],
  [
    /^The cluster has other values than before the import for (\d+) keys?\..*$/,
    (count) => `集群中有 ${count} 个键的值与导入前不同。它们可能是客户端写入的，因此予以保留。`,
  ],
  [
    /^The cluster has (\d+) keys? more than (\S+)\. One of.*$/,
    (count, source) => `集群比 ${source} 多 ${count} 个键。期间有主节点重启或被替换，已删除的键可能又出现了。`,
  ],
  [
    /^The source no longer has function library (\S+)\. It may.*$/,
    (name) =>
      `源服务器上已没有函数库 ${name}。它可能是丢失的，因此集群中的副本保留。如果它是被删除的，请向所有主节点发送 FUNCTION DELETE。`,
  ],
  [
    /^The source no longer has this code of function library (\S+)\. The cluster's copy is saved in (.+), and then.*$/,
    (name, folder) => `源服务器上函数库 ${name} 已不是这份代码。集群中的副本先保存到 ${folder}，再与源保持一致。`,
  ],
  [
    /^Left out: (\d+) keys? whose fields have all expired.*$/,
    (count) => `已跳过 ${count} 个哈希：它们的字段在备份之后全部过期。哈希字段的过期时间不会重新计算。`,
  ],
  [
    /^This user may not run (\S+) at (\S+), which MIGRATE.*$/s,
    (command, node) => `此用户无权在 ${node} 上执行 ${command}，而 MIGRATE 需要它。请使用有此权限的用户。`,
  ],
  [
    /^Only (\d+) of (\d+) sentinels answer\. The others may have replaced (\S+)\.$/,
    (count, total, source) => `${total} 个哨兵中只有 ${count} 个响应。其余的可能已经替换了 ${source}。`,
  ],
  [
    /^(\S+) is named as a replica of (\S+), but the server at that address has other data.*$/,
    (node, source) =>
      `${node} 被列为 ${source} 的副本，但该地址上的服务器持有其他数据，因此未作改动。某台旧服务器可能仍接受写入。`,
  ],
  [
    /^(\S+) has taken the place of (\S+) as the primary, so keys that go back would be lost\..*$/s,
    (successor, source) =>
      `${successor} 已取代 ${source} 成为主节点，迁回的键将会丢失。请先让 ${source} 重新成为唯一的主节点再回滚，或从 ${successor} 导入其余的键。`,
  ],
  [
    /^Keys are saved before they go back\. If a failover of (\S+) loses them: (.+)$/,
    (source, command) => `键在迁回之前会先保存。如果 ${source} 的故障转移导致它们丢失，请运行：${command}`,
  ],
  [
    /^Operation (\S+) is unfinished, and may have left old copies of keys of slot (\d+)\..*$/s,
    (operation, slot) =>
      `操作 ${operation} 尚未完成，可能留下了槽 ${slot} 中键的旧副本。请先继续或回滚该操作，或修复集群。`,
  ],
  [
    /^The shard of (\S+) will refuse writes (afterwards|during each restart): min-replicas-to-write is (\d+)\.$/,
    (node, when, count) =>
      `${node} 所在的分片${when === 'afterwards' ? '此后' : '在每次重启期间'}将拒绝写入：min-replicas-to-write 为 ${count}。`,
  ],
  [
    /^The shard of (\S+) may refuse writes (afterwards|during each restart): this user.*$/,
    (node, when) =>
      `${node} 所在的分片${when === 'afterwards' ? '此后' : '在每次重启期间'}可能拒绝写入：此用户无权读取 min-replicas-to-write。`,
  ],
  [
    /^The RDB file of (\S+), if it has one, may still have keys.*$/,
    (node) => `${node} 的 RDB 文件（如果有）可能仍含有重置之前的键。请在该节点重启之前将其删除。`,
  ],
  [/^(\S+) acts as a primary, too\..*$/, (node) => `${node} 也在充当主节点。客户端写入那里的数据没有被复制。`],
  [
    /^This user may not measure keys at (\S+) \(MEMORY USAGE\)\. .* room at (\S+), that node evicts keys\.$/,
    (source, target) =>
      `此用户无权在 ${source} 上测量键的大小（MEMORY USAGE）。如果某个非字符串键大于 ${target} 的剩余空间，该节点会淘汰键。`,
  ],
  [
    /^The replica has an old view of that slot\..*$/,
    '该副本对这个槽的认识已过时。请在 slotscope trib check 确认所有节点一致后重试。',
  ],
  [
    /^Node (\S+) would become a replica of (\S+), and is too old.*$/,
    (replica, primary) =>
      `节点 ${replica} 将成为 ${primary} 的副本，但它的版本太旧，无法同步。故障转移可能在它没有任何键时选中它。`,
  ],
  [/^Update it first, choose another primary.*$/, '请先升级它、选择其他主节点，或将它移除。'],
  [
    /^Update it first, remove its shard.*$/,
    '请先升级它、用 trib shrink 移除它所在的分片，或在该分片中将 cluster-allow-replica-migration 设为 no。',
  ],
  [
    /^Node (\S+) was replaced by its replica (\S+) while it sent keys\.$/,
    (node, replica) => `${node} 在发送键时被它的副本 ${replica} 取代。`,
  ],
  [
    /^(\S+) has no slots, so its weight counts only.*$/,
    (node) => `${node} 没有槽，因此只有在使用空主节点（--use-empty-masters）时，它的权重才会生效。`,
  ],
  [/^The load is uneven, but every slot.*$/, '负载不均衡，但每个可迁移的槽都太重，无法使负载均衡。'],
  [
    /^A master was restarted or replaced, and (\d+) keys? have the same value as before the import: (.*)\. If the source.*$/s,
    (count, keys) =>
      `有主节点被重启或取代，且有 ${count} 个键的值与导入前相同：${keys}。如果源服务器上的值不同，集群已丢失这些值。`,
  ],
  [
    /^A master was restarted or replaced during the restore.*$/,
    '恢复期间有主节点被重启或取代，因此一些键可能已丢失或又变回了原来的值。',
  ],
  [
    /^A master was restarted or replaced, and the cluster lacks (\d+) keys? that had arrived: (.*)\. Unless.*$/s,
    (count, keys) =>
      `有主节点被重启或取代，且集群缺少 ${count} 个已到达的键：${keys}。除非它们已过期或被删除，否则集群已丢失这些键。`,
  ],
  [
    /^(\S+) took too long to take over slots (.+), and (\S+) accepted writes to them again\..*$/,
    (target, slots, source) =>
      `${target} 接管槽 ${slots} 耗时过长，${source} 又重新接受了对这些槽的写入。这些写入可能已丢失。`,
  ],
  [
    /^Clients send MSETEX to (\S+), which does not redirect it\..*$/s,
    (node) =>
      `客户端正在向 ${node} 发送 MSETEX，而它不会重定向该命令，写入迁移中的槽的数据会丢失。请停止这些客户端，或让它们改用 SET。`,
  ],
  [
    /^Clients have sent MSETEX to (\S+), which an atomic migration drops\.$/,
    (node) => `客户端曾向 ${node} 发送 MSETEX，而原子迁移会丢弃该命令。`,
  ],
  [
    /^This user may not ask (\S+) whether clients send MSETEX.*$/,
    (node) => `此用户无权查询是否有客户端向 ${node} 发送 MSETEX 等会被原子迁移丢弃的命令。`,
  ],
  [
    /^(\S+) does not redirect MSETEX, which clients have sent\..*$/,
    (node) => `客户端曾向 ${node} 发送 MSETEX，而它不会重定向该命令。用它写入迁移中的槽的数据可能会丢失。`,
  ],
  [
    /^Clients sent (\S+) to (\S+) while its slots moved.*$/,
    (command, node) => `槽迁移期间客户端向 ${node} 发送了 ${command}，而它未必会转发该命令。这些写入可能已丢失。`,
  ],
  [
    /^Clients send (\S+) to (\S+), which an atomic migration may drop\.$/,
    (command, node) => `客户端正在向 ${node} 发送 ${command}，而原子迁移可能会丢弃它的写入。`,
  ],
  [
    /^Clients have sent VADD to (\S+)\. An atomic.*$/,
    (node) => `客户端曾向 ${node} 发送 VADD。原子迁移会丢弃对已有元素的修改，带有 CAS 时还可能导致崩溃。`,
  ],
  [
    /^Stream (.+) has pending entries, and an atomic migration.*$/s,
    (key) => `流 ${key} 有待确认的条目，原子迁移会丢弃其中消息已被删除的条目。`,
  ],
  [
    /^(\S+) is the only node of its shard that keeps an (AOF|RDB) file\.$/,
    (node, file) => `${node} 是其分片中唯一保存 ${file} 文件的节点。`,
  ],
  [
    /^Another live import keeps (\S+) from taking writes\..*$/,
    (source) => `另一次在线导入已使 ${source} 拒绝写入。如果回滚那次导入，所有数据库都会重新接受写入。`,
  ],
  [/^Another live import is switching over at (\S+)\.$/, (source) => `另一次在线导入正在 ${source} 上切换。`],
  [
    /^(\S+) does not know master (\S+), whose keys are not in the backup\..*$/s,
    (seed, primary) => `${seed} 不认识主节点 ${primary}，因此它的键不在备份中。请指定一个认识它的节点。`,
  ],
  [
    /^Another live import has switched over at (\S+), whose database.*$/,
    (source) =>
      `另一次在线导入也已在 ${source} 上完成切换，它的数据库同样会重新接受写入。如果还没有回滚那次导入，请一并回滚。`,
  ],
  [
    /^Another live import has switched over, so these servers go on refusing writes: (.+)$/,
    (names) => `另一次在线导入已完成切换，因此这些服务器继续拒绝写入：${names}`,
  ],
  [
    /^A node that this cluster has forgotten is still running\..*$/s,
    '一个已被集群遗忘的节点仍在运行。如果它负责这些槽，这些槽有了新的主节点后，它会删除自己的键。要保留这些键，请在 CLUSTER FORGET 一分钟之后用 CLUSTER MEET 让它回到集群；否则请先停止它。',
  ],
  [/^(\S+) knows no node that serves slots\..*$/s, (node) => `${node} 不认识任何负责槽的节点。它是否已被移出集群？`],
  [
    /^(\S+) is a cluster node now, so its settings stay as they are\.$/,
    (node) => `${node} 现在是集群节点，因此不改动它的设置。`,
  ],
  [
    /^Operation (\S+) has left copies of the same server's keys\..*$/,
    (id) => `操作 ${id} 留下了同一服务器的键的副本。此后在该服务器上删除的键会留在集群中。`,
  ],
  [
    /^These ACL users were changed at other nodes while (\S+) restarted, and not at this one: (.+?)\.(?:\s.*)?$/s,
    (node, names) => `${node} 重启期间，这些 ACL 用户在其他节点上被修改，而该节点上没有：${names}。`,
  ],
  [
    /^Key (.+) went at (\S+) with its copy in the cluster.*$/s,
    (key, source) =>
      `删除集群中的副本时，${source} 上的键 ${key} 也消失了，因此该地址可能指向集群本身。该键已放回，没有删除任何内容。`,
  ],
  [
    /^Node (\S+) knows no other node, but a cluster still contacts it\..*$/s,
    (node) =>
      `节点 ${node} 不认识其他节点，但仍有一个集群在联系它。如果它获得槽，那个集群可能会删除这些槽中的键。请在那个集群的各节点上对它执行 CLUSTER FORGET，或用 CLUSTER MEET 让它回到那个集群。`,
  ],
  [
    /^This user may not run MIGRATE at (\S+), or it was renamed\..*$/s,
    (node) => `此用户无权在 ${node} 上执行 MIGRATE，或该命令已被重命名。迁移可能因此中止，并留下未关闭的槽。`,
  ],
  [
    /^An atomic migration loads the function libraries of (\S+) at (\S+), .*$/,
    (source, target) => `原子迁移会把 ${source} 的函数库加载到 ${target}，覆盖期间在那里部署的代码。`,
  ],
  [
    /^(\S+) has kept no (AOF|RDB) file since its restart.*$/,
    (node, file) => `${node} 重启后不再保存 ${file} 文件。该设置是否没有写入配置文件？`,
  ],
  [
    /^(\S+) no longer has (\d+) keys? that clients have changed in the cluster.* They stay there: (.+)$/s,
    (source, count, names) =>
      `${source} 上已没有 ${count} 个键，但客户端在集群中改动过它们（PFCOUNT 和 SORT 也算改动），因此它们留在集群中：${names}`,
  ],
  [
    /^(\S+) keeps no (AOF|RDB) file, unlike .*$/,
    (node, file) => `${node} 不保存 ${file} 文件，而键的来源节点会保存。它重启后可能丢失这些键。`,
  ],
  [
    /^Only whole keys get their time to live anew\..*$/,
    '只有整个键会重新获得存活时间。哈希的字段保留原来的过期时刻，可能已经过期。',
  ],
  [
    /^(\S+) got (\d+) keys? after MIGRATE had timed out\. Those that clients had removed at (\S+) .*$/,
    (target, count, source) =>
      `${target} 在 MIGRATE 超时之后收到了 ${count} 个键。其中已被客户端在 ${source} 上删除的键又出现了。`,
  ],
  [/^(?:\*\*\* )?May be back although it was deleted: (.+)$/s, (key) => `虽已删除，却可能再次出现：${key}`],
  [
    /^Clients have sent HPERSIST or HGETEX to (\S+)\. .*$/,
    (node) =>
      `客户端曾向 ${node} 发送 HPERSIST 或 HGETEX。如果副本在这类字段原定的过期时刻正在重启或存在延迟，它就已丢失该字段。`,
  ],
  [
    /^(\S+) may lack fields of hashes that clients had made permanent\.$/,
    (node) => `${node} 可能缺少已被客户端取消过期时间的哈希字段。`,
  ],
  [
    /^Clients have sent VADD to (\S+)\. Those that.*$/,
    (node) => `客户端曾向 ${node} 发送 VADD。对已有元素的修改只有在全量同步时才会到达副本，故障转移时会丢失。`,
  ],
  [
    /^(\S+) does not reach (\S+) at (\S+)\. A copy.*$/s,
    (source, target, address) =>
      `${source} 无法通过 ${address} 访问 ${target}。可能有一个键的副本被发送到了其他服务器。请在 ${target} 上把 cluster-announce-ip 设为其他节点使用的地址。`,
  ],
  [
    /^Clients send VADD to (\S+)\. With CAS.*$/s,
    (node) =>
      `客户端正在向 ${node} 发送 VADD。若带有 CAS，迁移中的键会丢失元素，服务器也会在暂停写入时崩溃。请先停止这些客户端，或让它们去掉 CAS。`,
  ],
  [
    /^(\S+) (was restarted or replaced|has lost keys) since this import began\. It has (\d+) keys?, and should have (\d+)\.(.*)$/s,
    (node, what, count, wanted, advice) =>
      `自本次导入开始以来，${node} ${what === 'has lost keys' ? '丢失了键' : '被重启或替换'}。它现有 ${count} 个键，应有 ${wanted} 个。${advice ? '请确认它是同一台服务器，然后加上 --accept-missing-keys 重新执行命令。' : ''}`,
  ],
  [
    /^This restore was planned without --replace.*$/,
    '本次恢复在计划时没有使用 --replace，因此已有的键会保留。要覆盖它们，请重新开始一次恢复。',
  ],
  [
    /^Replica (\S+) has no atomic migration, and would keep.*$/,
    (node) => `副本 ${node} 不支持原子迁移，会保留从其主节点迁出的键。`,
  ],
  [
    /^Replica (\S+) has failed to run (\d+) command.* Start it without its RDB.*$/,
    (node, count) =>
      `副本 ${node} 有 ${count} 条来自主节点的命令执行失败。请在不带 RDB 和 AOF 文件的情况下启动它，使其进行全量同步。`,
  ],
  [
    /^Replica (\S+) had failed to run commands of its master, and came back without.*$/s,
    (node) =>
      `副本 ${node} 曾有来自主节点的命令执行失败，重启后也没有进行全量同步，它的值可能有误。请删除它的 RDB 和 AOF 文件后再重启一次，然后再继续。`,
  ],
  [/^A resume writes all keys once more\.$/, '继续操作会把所有键重新写入一遍。'],
  [
    /^(\S+) refuses CONFIG\. If it becomes the primary.*$/,
    (replica) => `${replica} 拒绝 CONFIG。如果它成为主节点，就会接受写入。`,
  ],
  [
    /^Operation (\S+) has brought keys since\..*$/,
    (operation) =>
      `此后操作 ${operation} 写入了一些键。如果其中某个键的名称和值与本次导入的副本相同，现在只有源服务器上还有它。`,
  ],
  [
    /^Key (.+) \(slot (\d+)\) takes about (\d+) MB: its node would stop for about ([\d.]+) s.*$/s,
    (key, slot, size, seconds) =>
      `键 ${key}（槽 ${slot}）约占用 ${size} MB：加载它会使节点停顿约 ${seconds} 秒，副本可能因此取代该节点。`,
  ],
  [
    /^Raise cluster-node-timeout to (\d+) \(trib set-timeout\).*$/,
    (timeout) =>
      `请将 cluster-node-timeout 提高到 ${timeout}（trib set-timeout），或使用 --move-big-keys 自行承担风险。`,
  ],
  [
    /^Node (\S+) is no longer at (\S+), where a server without cluster mode answers now\.$/,
    (nodeId, address) => `节点 ${nodeId} 已不在 ${address}，现在该地址上是一个未启用集群模式的服务器。`,
  ],
  [
    /^(\S+) cannot be kept from taking writes.*$/,
    (source) => `无法阻止 ${source} 接受写入，因此集群可能缺少之后的写入。`,
  ],
  [
    /^(\S+) has its old settings again, but has not saved them .* has "(.+)", remove.*$/s,
    (node, line) =>
      `${node} 已恢复原来的设置，但未能保存。如果其配置文件中有“${line}”，请删除该行，否则它重启后会拒绝写入。`,
  ],
  [
    /^(\S+) still refuses writes, since another live import .* (\d+) copies were deleted in the cluster\.$/,
    (source, count) =>
      `另一次在线导入已完成切换，因此 ${source} 仍拒绝写入。请把那次导入也回滚。已删除集群中的 ${count} 个副本。`,
  ],
  [
    /^At the switch-over, (\S+) and its replicas rewrite.*$/,
    (source) =>
      `切换时，${source} 及其副本会重写配置文件（CONFIG REWRITE），以便重启后仍拒绝写入。用户和密码会被写入这些文件并优先于 requirepass，文件也可能变为所有人可读。`,
  ],
  [
    /^Clients have written to keys again that are overwritten\. These values are saved in (.+)$/,
    (folder) => `客户端再次写入了将被覆盖的键。这些值保存在 ${folder}`,
  ],
  [
    /^Not all function libraries that --replace had overwritten are back\. Their former code is in (.+)$/,
    (folder) => `被覆盖的函数库没有全部恢复。它们原来的代码在 ${folder}`,
  ],
  [/^Replica (\S+) is not in sync with its master\..*$/, (node) => `副本 ${node} 与主节点不同步，它错过的写入会丢失。`],
  [
    /^Replica (\S+) has never synced and has none of its master's keys\..*$/,
    (node) => `副本 ${node} 从未完成同步，没有主节点的任何键。主节点恢复后会丢弃这些键。`,
  ],
  [
    /^An atomic migration of slots (\S+) from (\S+) to (\S+) is under way: (.+)\.$/,
    (slots, from, to, state) => `槽 ${slots} 正在从 ${from} 原子迁移到 ${to}：${state}。`,
  ],
  [
    /^Stray keys at (\S+) cannot be counted until its atomic migration has ended\.$/,
    (node) => `${node} 上的原子迁移结束之前，无法统计不属于它的键。`,
  ],
  [/^The following slots are open: (.+)$/, (slots) => `以下槽处于迁移状态：${slots}`],
  [/^After (\d+) s the nodes do not .* yet\..*$/, (seconds) => `${seconds} 秒后各节点仍未达成一致。请检查集群。`],
  [/^The log of this operation cannot be written: (.+)$/s, (why) => `无法写入此操作的日志：${why}`],
  [
    /^Key (.+) \(slot (\d+), at (\S+)\) takes (\d+) MB: moving it will stop both nodes for about ([\d.]+) s.*$/s,
    (key, slot, node, size, seconds) =>
      `键 ${key}（槽 ${slot}，位于 ${node}）占用 ${size} MB：迁移它会使两个节点停顿约 ${seconds} 秒。`,
  ],
]

const REPAIRS: readonly Rule[] = [
  [
    /^Nobody serves (\d+) slot\(s\), and nobody has keys of them\. (\S+) takes them\.$/,
    (count, node) => `有 ${count} 个槽未分配，也没有它们的键。由 ${node} 接管。`,
  ],
  [
    /^Nobody serves (\d+) slot\(s\), but (\S+) has their keys and takes them\.$/,
    (count, node) => `有 ${count} 个槽未分配，但 ${node} 上有它们的键，由它接管。`,
  ],
  [
    /^Nobody serves slot (\d+), and (.+) have keys of it\. (\S+) has most of them and gets the others'\.$/,
    (slot, nodes, owner) => `槽 ${slot} 未分配，${many(nodes)} 都有它的键。${owner} 的最多，其余的键也会移到那里。`,
  ],
  [
    /^Slot (\d+) is on its way from (\S+), but no node takes it in.*$/,
    (slot, node) => `槽 ${slot} 正从 ${node} 迁出，但没有节点接收：迁移刚开始就中断了。槽留在原处。`,
  ],
  [
    /^Slot (\d+) is on its way from (\S+) to (\S+): a reshard that was interrupted\. It is finished\.$/,
    (slot, from, to) => `槽 ${slot} 从 ${from} 到 ${to} 的迁移被中断，现在将其完成。`,
  ],
  [
    /^Slot (\d+) is open at (\S+) and at (.+), but none of them is whom.*$/,
    (slot, node, others) =>
      `槽 ${slot} 在 ${node} 和 ${many(others)} 上都处于迁移状态，但互不对应，也没有键。槽留在原处。`,
  ],
  [
    /^Slot (\d+) belongs to (\S+), which should not have it open\.$/,
    (slot, node) => `槽 ${slot} 属于 ${node}，不应处于迁移状态。`,
  ],
  [
    /^Slot (\d+) belongs to (\S+), and (.+) should not have it open.*$/,
    (slot, owner, nodes) => `槽 ${slot} 属于 ${owner}，在 ${many(nodes)} 上不应处于迁移状态。`,
  ],
  [
    /^Slot (\d+) belongs to (\S+); no other node has keys of it\..*$/,
    (slot, node) => `槽 ${slot} 属于 ${node}，其他节点没有它的键。其他节点上的迁移状态将被清除。`,
  ],
  [
    /^Slot (\d+) belongs to (\S+), but (.+) ha(?:s|ve) keys of it that no client can reach\.$/,
    (slot, owner, nodes) => `槽 ${slot} 属于 ${owner}，但 ${many(nodes)} 上有客户端无法访问的键。`,
  ],
  [
    /^(.+) say of the same (\d+) slot\(s\) that they serve them\..*$/,
    (nodes, count) => `${many(nodes)} 都声称拥有同样的 ${count} 个槽。键最多的节点保留该槽。`,
  ],
  [
    /^(\S+) does not know that (\S+) serves (\d+) slot\(s\) and sends clients elsewhere\.$/,
    (node, owner, count) => `${node} 不知道 ${count} 个槽属于 ${owner}，会把客户端引向别处。`,
  ],
  [
    /^Master (\S+) is gone; its replica (\S+) has its keys$/,
    (primary, replica) => `主节点 ${primary} 已消失，它的副本 ${replica} 有它的键。`,
  ],
  [
    /^Master (\S+) is gone; its replica (\S+) has none of its keys$/,
    (primary, replica) => `主节点 ${primary} 已消失，它的副本 ${replica} 没有它的任何键。`,
  ],
  [
    /^If a key is at two nodes with different values, the value that moves.*$/,
    '如果同一个键在两个节点上的值不同，迁入的值会覆盖另一个值，被覆盖的值会先保存（--replace）。',
  ],
  [
    /^all writes since the replica lost its link are lost.*$/,
    '副本断开连接之后的所有写入都会丢失，即使主节点恢复也一样。',
  ],
  [/^all keys of that master are lost, even if it returns\.$/, '该主节点的所有键都会丢失，即使它恢复也一样。'],
  [
    /^If a lost node held keys of them, they are not in the cluster any more\.$/,
    '如果丢失的节点上有它们的键，这些键已不在集群中。',
  ],
  [/^None for the keys(?: that are there\.|: they stay.*)$/, '现有的键不受影响。'],
  [
    /^A key that is at (?:two nodes|both) with different values stops the repair; both are kept\.$/,
    '如果同一个键在两个节点上的值不同，修复会停止，两个值都会保留。',
  ],
  [
    /^if the other masters are only cut off from here.*$/,
    '如果其他主节点只是与这里断开了网络，该主节点此后接受的所有写入都会在网络恢复时丢失。',
  ],
  [/^writes the master acknowledged in its last moments.*$/, '主节点在最后时刻确认、但尚未传给副本的写入会丢失。'],
  [
    /^Node (\S+) has (\d+) key\(s\) of slots that it does not serve\.$/,
    (node, count) => `${node} 上有 ${count} 个键属于不由它负责的槽。`,
  ],
  [
    /^Not known yet: keys at (.+) are hidden from a dry run\..*$/,
    (nodes) => `尚不确定：试运行看不到 ${many(nodes)} 上的某些键。正式修复会先找到它们，步骤可能因此不同。`,
  ],
  [/^None: nothing is moved\.$/, '没有风险：不迁移任何数据。'],
  [
    /^None: keys are moved one batch at a time.*$/,
    '没有风险：键分批迁移；如果同一个键在两个节点上的值不同，修复会停止。',
  ],
  [/^None: only what a node believes is changed\.$/, '没有风险：只更改节点所知道的信息。'],
]

const REFUSALS: readonly Rule[] = [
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

export const CHANGES: readonly Rule[] = [...STEPS, ...WAYS, ...WARNINGS, ...REPAIRS, ...REFUSALS]
