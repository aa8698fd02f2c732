import type { Translations } from '../../../src-main/contract/messages.ts'

export const preflightZh: Translations['preflight'] = {
  bigValue: (key, slot, megabytes, seconds, timeoutMs) =>
    `键 ${key}（槽 ${slot}）约占用 ${megabytes} MB：加载它会使节点停顿约 ${seconds} 秒，副本可能因此取代该节点。请将 cluster-node-timeout 提高到 ${timeoutMs}，或允许迁移大键并自行承担风险。`,
  fixAnew: '此次修复已过时，请重新修复。',
  finishOrPlanAnew: '如果该槽处于迁移状态，请先完成迁移或修复集群；否则请回滚此操作或重新制定计划。',
  slotChanged: (slot, what, advice) => `制定计划之后槽 ${slot} 已有变化：${what}。没有做任何更改。${advice}`,
  servesSlot: (node) => `${node} 正在负责它`,
  importsSlot: (node) => `${node} 正在导入它`,
  servesOrImportsSlot: (nodeId) => `节点 ${nodeId} 正在负责或导入它`,
  setClocks: '请先校准时钟。',
  replicaClockAhead: (replica, time, primary) =>
    `${replica} 的时钟比 ${primary} 快 ${time}。成为主节点后，它会让键提前过期。`,
  clocksUnknownForFields: (source, target) =>
    `此用户无权比较 ${source} 和 ${target} 的时钟（TIME）。如果后者较快，哈希的字段会在那里提前过期。`,
  thisMachine: '本机',
  clockAheadForFields: (target, time, source) =>
    `${target} 的时钟比 ${source} 快 ${time}。哈希的字段会在那里提前过期。`,
  encodingDiffers: (target, effect, source, policy, setting, value) =>
    `${target} 不会像 ${source} 那样${effect}，可能因此淘汰键（${policy}）。请把它的 ${setting} 设为 ${value}，或允许它淘汰键。`,
  compressLists: '压缩列表',
  keepCompact: '用紧凑编码保存大值',
  migrateForbidden: (source) => `此用户无权在 ${source} 上执行 MIGRATE，或该命令已被重命名。`,
  mayStopOpen: (lack) => `${lack}迁移及其回滚可能中止并留下未关闭的槽，届时需要有此权限的用户。`,
  needsMigrateRight: (lack) => `${lack}请使用有此权限（+migrate）的用户。`,
  commandForbidden: (command, target) =>
    `此用户无权在 ${target} 上执行 ${command}，而 MIGRATE 需要它。请使用有此权限的用户。`,
  keyForbidden: (key, node) => `此用户无权访问 ${node} 上的键 ${key}，因此无法迁移它。请使用可访问所有键（~*）的用户。`,
  importedSince: (operationId) => `此后操作 ${operationId} 已从同一服务器导入，集群中的键属于它。未做任何更改。`,
  overwrittenSince: (operationId) =>
    `此后操作 ${operationId} 覆盖了一些键，此次导入可能会把它们当作自己的键。没有做任何更改。`,
  replicaLacksModules: (replica, primary, type) =>
    `${replica} 将成为 ${primary} 的副本并因此退出：它缺少加载 ${type} 类型的键所需的模块。请先在该节点加载这些模块。`,
  mayNotLoad: (target, source) => `${target} 可能无法加载 ${source} 的所有键。`,
  lacksModules: (target, source, names) =>
    `${target} 缺少 ${source} 的这些模块：${names}。遇到这些类型的键时，迁移会停止。`,
  lacksLibraries: (target, source, names) => `${target} 缺少 ${source} 的这些函数库，或其代码不同：${names}。`,
  forbidReplicaMigration: '在该节点及其副本上将 cluster-allow-replica-migration 设为 no',
  librariesUnknown: (source) => `此用户无权列出函数库。只有 ${source} 才有的函数库会随它的最后一个槽一起丢失。`,
  losesLibraries: (source, names) =>
    `${source} 交出最后一个槽时会丢失这些函数库，而接收节点都没有它们：${names}。请先在接收节点上加载，或将其删除。`,
  untestedServer: (node, untestedName) => `${node} 运行的 ${untestedName} 比 trib 测试过的所有服务器都新。`,
  movesByMigrate: (fact) => `${fact}将使用 MIGRATE 逐键迁移。`,
  mayRefuseWrites: (target) => `${target} 在副本不足时会拒绝写入（min-replicas-to-write）。`,
  commandsUnknown: (source) => `此用户无权查询是否有客户端向 ${source} 发送 MSETEX 等会被原子迁移丢弃的命令。`,
  msetexDropped: (source) => `客户端曾向 ${source} 发送 MSETEX，而原子迁移会丢弃该命令。`,
  msetexNotRedirected: (source) =>
    `客户端曾向 ${source} 发送 MSETEX，而它不会重定向该命令。用它写入迁移中的槽的数据可能会丢失。`,
  commandDropped: (command, source) => `客户端正在向 ${source} 发送 ${command}，而原子迁移可能会丢弃它的写入。`,
  pendingEntries: (key) => `流 ${key} 有待确认的条目，原子迁移会丢弃其中消息已被删除的条目。`,
  streamsUnknown: (source) =>
    `此用户无权在 ${source} 上查找有待确认条目的流（SCAN、XINFO），而原子迁移会丢弃其中消息已被删除的条目。`,
  aofMayLackKeys: (node, preamble) =>
    `${node} 的 AOF 可能会漏掉迁入的键（${preamble === undefined ? '此用户无权读取 aof-use-rdb-preamble' : 'aof-use-rdb-preamble no'}）。`,
  clocksUnknown: (source, target) => `此用户无权比较 ${source} 和 ${target} 的时钟（TIME）。`,
  clocksDiffer: (target, time, aheadMs, source) =>
    `${target} 的时钟比 ${source} ${aheadMs > 0 ? '快' : '慢'} ${time}。`,
  keepsExpiries: (obstacle) => `${obstacle}键将逐个迁移，以保留其剩余生存时间。`,
  severalDatabases: (source) => `${source} 有多个数据库，整体迁移时服务器会弄混对它们的写入。`,
  replicaNotAtomic: (replica) => `副本 ${replica} 不支持原子迁移，会保留从其主节点迁出的键。`,
  strayKeys: (target, hiddenCount) => `${target} 上有 ${hiddenCount} 个键属于不由它负责的槽。`,
  keepsStrayKeys: (obstacle) => `${obstacle}逐键迁移不会删除它们。`,
  commandTableUnknown: (node) => `此用户无权在 ${node} 上执行 COMMAND INFO，因此无法得知原子迁移是否会丢弃写入。`,
  commandMissing: (node, command) => `${node} 没有 ${command} 命令，而原子迁移可能会发送它。`,
  littleRoom: (target) => `${target} 的内存已接近 maxmemory。`,
  roomWatched: (target) => `${target} 在内存满时会淘汰键，因此迁移期间会监视它的剩余空间。`,
  chooseOtherPrimary: '选择其他主节点',
  chooseOrRemove: '或选择其他主节点，或将它移除',
  replicaOlder: (replica, primary) => `副本 ${replica} 的版本比 ${primary} 旧，升级之前无法与它同步。`,
  shrinkOrForbidMigration: '或移除它所在的分片，或在该分片中将 cluster-allow-replica-migration 设为 no',
  replicaTooOld: (replica, primary, otherwise) =>
    `节点 ${replica} 将成为 ${primary} 的副本，但它的版本太旧，无法同步。故障转移可能在它没有任何键时选中它。请先升级它，${otherwise}。`,
  slotOpen: (slot, node) => `槽 ${slot} 在 ${node} 上处于打开状态，它的键可能分布在两个节点上。请先继续迁移或修复。`,
  silentPrimary: (address) =>
    `主节点 ${address} 没有响应。如果它正在导入将要迁移的槽，恢复后会接管该槽，Valkey 会因此删除其中的键。请先恢复它；如果它已永久下线，请删除它的 nodes.conf 并让集群忘记它。`,
  stillServesSlots: (nodeId) => `${nodeId} 仍拥有槽。请先通过修复把它们交给其他节点。`,
  importerHasOnlyCopies: (slot, nodeId) =>
    `槽 ${slot} 正在迁往节点 ${nodeId}，它的部分键可能只存在于该节点。请先恢复该节点，再继续迁移或修复。`,
  repairsMoveKeys: '修复时逐键迁移。',
  otherMigration: (target) => `另一个迁移结束后，槽才能迁移到 ${target}。`,
  syncNotSaved: (node) =>
    `${node} 开启了 repl-diskless-load 且没有 AOF，同步的数据不会写入磁盘。请在它同步完成后对它执行 BGSAVE，否则它作为主节点重启时可能清空整个分片。`,
  receiverNotPersistent: (receiver, file) =>
    `${receiver} 不保存 ${file} 文件，而键的来源节点会保存。它重启后可能丢失这些键。`,
  onlyPersistentNode: (node, file) => `${node} 是其分片中唯一保存 ${file} 文件的节点。`,
  rdbTooNew: (version) => `它无法读取第 ${version} 版的 RDB`,
  noModules: '它没有模块',
  noRollback: (source, target) => `此迁移无法回滚：${target} 的版本较新，${source} 无法加载来自它的键。`,
  typeUnreadable: (node, type, source) =>
    `${node} 无法加载来自 ${source} 的 ${type} 类型的键。请升级它，或选择其他目标。`,
  replicaCannotLoad: (replica, source, lacksModules) =>
    `副本 ${replica} 无法加载来自 ${source} 的键，故障转移时会丢失它们。它${lacksModules ? '缺少主节点的模块' : '的版本比源节点旧'}：请先升级它，或选择其他目标。`,
  primaryUnreachable: (replica) => `无法连接 ${replica} 的主节点。请选择不经主节点的方式。`,
  syncLoops: (replica, primary) =>
    `副本 ${replica} 反复与主节点 ${primary} 开始同步，却始终无法完成。原因见副本的日志。`,
  openSlotUnknownToReplica: (slot, primary) =>
    `槽 ${slot} 在 ${primary} 上处于打开状态，而它的副本并不知道，客户端将找不到已迁走的键。请先继续迁移或修复。`,
  replicaEmpty: (replica, keyCount, advice) =>
    `副本 ${replica} 没有主节点的 ${keyCount} 个键中的任何一个，这些键会全部丢失。请先让它完成同步。${advice}`,
  replicaIncomplete: (replica, heldCount, keyCount, advice) =>
    `副本 ${replica} 只有其主节点 ${keyCount} 个键中的 ${heldCount} 个，其余的键会丢失。请先让它完成同步。${advice}`,
  neverSynced: (replica) => `副本 ${replica} 从未完成同步，没有主节点的任何键。主节点恢复后会丢弃这些键。`,
  notInSync: (replica) => `副本 ${replica} 与主节点不同步，它错过的写入会丢失。`,
  hasExpiringFields: (replica) =>
    `${replica} 上有带过期字段的哈希。Redis 的副本可能漏掉字段已被设为永久的变更，并在接管后删除该字段。只有全量同步能纠正这一点。`,
  fieldsMayBeLost: (primary) =>
    `客户端曾向 ${primary} 发送 HPERSIST 或 HGETEX。如果副本在这类字段原定的过期时刻正在重启或存在延迟，它就已丢失该字段。`,
  replicationUnchecked: (primary, commands) =>
    `此用户无权检查 ${primary} 上是否有 Redis 副本可能漏掉、并在故障转移时丢失的写入（${commands}）。`,
  vectorsNotReplicated: (primary) =>
    `客户端曾向 ${primary} 发送 VADD。对已有元素的修改只有在全量同步时才会到达副本，故障转移时会丢失。`,
  raiseMaxmemory: '请调高 maxmemory，或允许它淘汰键。',
  evictedMeanwhile: (node, evictedCount) => `验证失败：${node} 在接收键期间淘汰了 ${evictedCount} 个键。`,
  evictsNow: (node, policy) =>
    `${node} 在此期间被设置为会淘汰键（maxmemory，${policy}），因此不再向它发送键。继续操作时会检查它的剩余空间，放得下则分小批迁移。`,
  wouldEvictNext: (node, size, policy) => `${node} 距 maxmemory 只剩 ${size}，继续下去会淘汰键（${policy}）。`,
  roomUnknown: (node) => `此用户无权查询 ${node} 的剩余空间。如果它已满并会淘汰键，键将会丢失。`,
  sizesUnknown: (source, target) =>
    `此用户无权在 ${source} 上测量键的大小（MEMORY USAGE）。如果某个非字符串键大于 ${target} 的剩余空间，该节点会淘汰键。`,
  alreadyFull: (node) => `${node} 的内存已满，可能会为 trib 命令的缓冲区和统计数据淘汰键，预演时也是如此。`,
  lacksRoom: (node, free, needed) => `${node} 距 maxmemory 还剩 ${free}，却将收到约 ${needed}。`,
  willEvict: (lack, policy) => `${lack}它会淘汰键（${policy}）。`,
  wouldEvict: (policy) => `它会淘汰键（${policy}）。请调高 maxmemory，或允许它淘汰键。`,
  staysInShard: (replica, primary) => `      移动之后 ${primary} 将依赖 ${replica}，请先修复该副本。`,
  appliesNothing: (replica) =>
    `${replica} 没有应用主节点的写入。如果它处于 CLIENT PAUSE 状态，请用 CLIENT UNPAUSE 解除。`,
  hasOutsideReplica: (node) =>
    `集群之外有服务器在复制 ${node}（见该节点的 INFO replication）。它会丢弃全部数据，转而复制另一个分片。请先备份它，并让它改为复制留在原分片的节点。`,
  needsNoLogin: (node, primary) =>
    `与 ${primary} 不同，${node} 无需登录或无需客户端证书，因此更多客户端能读取数据。请先给它同样的保护。`,
  aofWouldSkip: (node) => `${node} 的 default 用户权限不足，加载 AOF 文件时会跳过事务和脚本中的写入。`,
  commandDiffers: (node, primary, command) =>
    `${node} 和 ${primary} 中只有一个认识名为 ${command} 的命令，而副本会跳过不认识的写入。请比较它们的版本和 rename-command 配置。`,
  clientCommandDiffers: (node, other, command) =>
    `客户端只能在 ${node} 和 ${other} 中的一个上运行 ${command}。请比较它们的版本和 rename-command 配置。`,
  chooseMovesYourself: '      请先纠正该问题。如果接受这一风险，请用 trib replicate 和 trib failover 自行调整。',
  migrationRunning: (target) => `槽正在原子迁移到 ${target}，故障转移会中止该迁移。请先等它完成。`,
  notCompared: (node, command) => `${node} 拒绝执行 ${command}，因此无法确认变更后数据是否同样安全。`,
  settingsDiffer: (node, other, names) => `${node} 可能接替 ${other}，但两者的这些设置不同：${names}。`,
  nodesFileUntested: (node, error) =>
    `如果 ${node} 写不了 nodes.conf，它会在这次变更时退出，而它拒绝了用于检测的 CLUSTER SAVECONFIG：${error}`,
  sharesFile: (replica, other) =>
    `${replica} 与 ${other} 使用同一个 RDB 文件，会用另一个分片的键覆盖它。请先按 slotscope doctor 的说明为它们分别设置目录。`,
  backlogTooLarge: (primary, free, size) =>
    `有了第一个副本后，${primary} 的复制积压缓冲区（repl-backlog-size）需要 ${size}，但它距离 maxmemory 只剩 ${free}。`,
  failOverYourself: (replica) =>
    `      该计划需要 ${replica} 接替主节点。如果接受这一风险，请先备份主节点，用 trib failover 提升副本，再重新运行 spread。`,
  shardTooLarge: (replica, limit, primary, size) =>
    `副本 ${replica} 的 maxmemory 为 ${limit}，不足以接替已使用 ${size} 的 ${primary}。`,
  makeRoom: '请调高 maxmemory、释放内存，或少迁入一些键。',
  streamEntriesLacking: (replica, key) =>
    `副本 ${replica} 虽已连接，却缺少流 ${key} 的部分条目。请停止发送带 IDMP 的 XADD 的客户端，再让它重新全量同步。`,
  replicaLacksKeys: (replica, lackingCount) =>
    `副本 ${replica} 虽已连接，却至少缺少主节点的 ${lackingCount} 个键。请让它重新全量同步。`,
  needsInfo: (unknown) => `${unknown}请使用有权执行 INFO 的用户，或允许淘汰键并自行承担风险。`,
  evictKeys: (policy) => `淘汰键（${policy}）`,
  refuseWrites: '拒绝写入',
  replicaOverLimit: (replica, size, effect, evicts) =>
    `副本 ${replica} 的数据已超过它的 maxmemory（${size}）。成为主节点后，它会${effect}。请调高它的 maxmemory${evicts ? '，或允许它淘汰键' : ''}。`,
  backlogOutgrowsLimit: (replica, effect, evicts) =>
    `副本 ${replica} 的 repl-backlog-size 比主节点的大，而它的 maxmemory 容纳不下。成为主节点后，复制积压缓冲区写满时它会${effect}。请调低它的 repl-backlog-size 或调高 maxmemory${evicts ? '，或允许它淘汰键' : ''}。`,
  replicaEvicted: (replica, count) =>
    `副本 ${replica} 自行淘汰了 ${count} 个键（replica-ignore-maxmemory no），可能缺少主节点的部分数据。请让它重新全量同步。`,
  wouldExit: (node, error) =>
    `节点 ${node} 无法写入 nodes.conf（${error}）。这项变更会使它退出，并丢失尚未保存的数据。请先在不重启的前提下修复其磁盘。`,
  replicaCannotSave: (replica) =>
    `副本 ${replica} 无法写入磁盘。成为主节点后，它会拒绝写入（MISCONF）。原因见它的日志。`,
  duringEachRestart: '在每次重启期间',
  shardMayRefuseWrites: (node, when) => `${node} 所在的分片${when}可能拒绝写入：此用户无权读取 min-replicas-to-write。`,
  shardRefusesWrites: (node, when, neededCount) =>
    `${node} 所在的分片${when}将拒绝写入：min-replicas-to-write 为 ${neededCount}。`,
  vaddSent: (source) => `客户端曾向 ${source} 发送 VADD。原子迁移会丢弃对已有元素的修改，带有 CAS 时还可能导致崩溃。`,
  vaddWithCas: (node) =>
    `客户端正在向 ${node} 发送 VADD。若带有 CAS，迁移中的键会丢失元素，服务器也会在暂停写入时崩溃。请先停止这些客户端，或让它们去掉 CAS。`,
  differentClusters: (node, other) =>
    `${node} 和 ${other} 现在属于不同的集群。如果让它们互相认识，主节点会丢弃自己的键。`,
  gotSlots: (node, slots) => `节点 ${node} 在规划之后得到了槽，因此留在集群中：${slots}。请先迁走这些槽再移除它。`,
  cannotReplicate: (replica, primary, user, rights) =>
    `${replica} 将无法登录 ${primary} 进行复制。请更正它的 masteruser 和 masterauth，或在对方启用用户 ${user} 并授予 ${rights}。`,
  mayHaveOtherKeys: (replica) =>
    `副本 ${replica} 在其主节点失联之后仍有过复制连接。它持有的可能是另一台服务器的键，而主节点恢复后会丢弃自己的键。`,
  successorRefusesWrites: (replica, neededCount, count) =>
    `${replica} 成为主节点后会拒绝所有写入：它的 min-replicas-to-write 为 ${neededCount}，而它只会有 ${count} 个副本。`,
  replicaLacksTls: (replica, primary) =>
    `${replica} 无法复制只接受 TLS 的 ${primary}。请把它的 tls-replication 设为 yes。`,
  cannotStoreSync: (replica) => `${replica} 写入数据文件失败，全量同步也会失败。请先修复其磁盘并保存一次。`,
  maySkipWrites: (replica, primary) =>
    `${replica} 可能跳过 ${primary} 的写入，故障转移后这些写入会丢失：它运行的服务器较旧或种类不同，或 cluster-databases 较少。`,
  makeAlike: '请先统一所有节点的版本和数据库数量。',
  evictedAlone: (replica) =>
    `副本 ${replica} 淘汰过键，而它的主节点没有。如果它当时已是副本，就可能缺少部分数据。请让它重新全量同步。`,
  evictsEarlier: (successor, primary) =>
    `${successor} 成为主节点后会淘汰 ${primary} 本会保留的键。请为两者设置相同的 maxmemory 和 maxmemory-policy，或加上 --allow-eviction。`,
  noMasterauth: (primary, successor) =>
    `${primary} 没有设置 masterauth，而 ${successor} 设置了。之后它可能无法跟随该节点，分片将没有副本。`,
  usersListedByOne: (node, other) => `此用户只能列出 ${node} 和 ${other} 其中之一的 ACL 用户，因此两者的用户并不相同。`,
  usersDiffer: (node, other, names) =>
    `${node} 与 ${other} 上的这些 ACL 用户不同：${names}。节点之间不共享用户，客户端在该节点上可能被拒绝，也可能获得更多权限。`,
  afterwards: '此后',
}
