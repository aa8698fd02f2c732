import type { Rule } from './told-rules.ts'

/* 简体中文：槽为何逐键迁移或整体迁移。 */

export const WAYS: readonly Rule[] = [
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

/** 原子迁移的警告，以及它可能丢失的命令。 */
export const ATOMIC_WARNINGS: readonly Rule[] = [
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
    /^An atomic migration loads the function libraries of (\S+) at (\S+), .*$/,
    (source, target) => `原子迁移会把 ${source} 的函数库加载到 ${target}，覆盖期间在那里部署的代码。`,
  ],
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
    /^Clients send VADD to (\S+)\. With CAS.*$/s,
    (node) =>
      `客户端正在向 ${node} 发送 VADD。若带有 CAS，迁移中的键会丢失元素，服务器也会在暂停写入时崩溃。请先停止这些客户端，或让它们去掉 CAS。`,
  ],
  [
    /^Replica (\S+) has no atomic migration, and would keep.*$/,
    (node) => `副本 ${node} 不支持原子迁移，会保留从其主节点迁出的键。`,
  ],
  [
    /^An atomic migration of slots (\S+) from (\S+) to (\S+) is under way: (.+)\.$/,
    (slots, from, to, state) => `槽 ${slots} 正在从 ${from} 原子迁移到 ${to}：${state}。`,
  ],
  [
    /^Stray keys at (\S+) cannot be counted until its atomic migration has ended\.$/,
    (node) => `${node} 上的原子迁移结束之前，无法统计不属于它的键。`,
  ],
]
