import type { Translations } from '../../../src-main/contract/messages.ts'

export const importZh: Translations['import'] = {
  onlyDatabaseZero: (database) =>
    `此导入写入数据库 0，但当前选择的是数据库 ${database}。请选择数据库 0，或用“键 › 批量操作”复制这些键。`,
  bigKeysLeft: '其余的键都已导入。请调高 cluster-node-timeout 后继续，或允许迁移大键。',
  keysAtBoth: (count, source) => `${count} 个键留在集群中，因为 ${source} 上也有它们：`,
  renameKeys: '它们的值可能不同。请在其中一处逐个改名，然后再次回滚。',
  movedKeysGone: (source, absentCount) =>
    `导入迁移过的键中，有 ${absentCount} 个既不在 ${source} 上也不在集群中。它们已过期、被删除或丢失。`,
  keysStay: '已导入的键仍留在集群中。',
  overwrites: (count, node) => `集群中已有约 ${count} 个与 ${node} 同名的键。它们的值会先保存，再被覆盖。`,
  reachesOtherServer: (sender, receiver, advice, key) =>
    `${sender} 通过 ${receiver} 访问到的服务器与本机不同。可能有一个键的副本被发送到了那里，回滚不会删除它：${key}。${advice}`,
  directSource: (options) => `[ERR] 这次导入直接连接源服务器，使用 ${options} 可能会连到另一台服务器。请去掉该选项。`,
  changedSourceWay: (options) =>
    `[ERR] 制定这次导入的计划之后，${options} 的地址或线路已经改变，可能通向另一台服务器。请按原样保存。`,
  foreignSetting: (node, setting) =>
    `${node} 的 ${setting} 不是这次导入设置的，因此保持不变。如果它不是导入的源服务器，那么源服务器仍在拒绝写入。`,
  notLockedNow: (node, setting) =>
    `${node} 已重新启动且没有被锁定，因此不会更改它，也不会更改它的配置文件：请确认该文件中也没有锁定设置。如果它不是导入来源的那台服务器，则那台服务器仍在拒绝写入：请重置它的 ${setting}。`,
  displacedStaysLocked: (node, setting) =>
    `之前在 ${node} 被锁定的服务器已不在该地址，副本中也没有找到它。它成为主节点后会拒绝写入：请重置它的 ${setting}，配置文件中的也要重置。`,
  otherSourceWay: (options) => `[ERR] 这次导入通过 ${options} 连接来源。请再次提供相同的选项。`,
  sourceNeedsPassword: '这是导入的源服务器，请填写它的密码。',
  noTracking: (source, version) =>
    `${source} 是 Redis ${version}，无法告知哪些键有变化（需要 Redis 6）。请先升级，或在无人写入时使用普通导入。`,
  trackingRefused: (source, reason) => `${source} 不告知哪些键有变化。它对 CLIENT TRACKING 的回复是：${reason}`,
  keyRefused: (node, key, reason) => `节点 ${node} 不接受 ${key}：${reason}`,
  differingSaved: (source, savedCount, command) =>
    `集群中有 ${savedCount} 个键的值与 ${source} 不同。这些值可能更新，因此已保存。恢复命令：${command}`,
  cannotCompare: (source) => `集群中有节点离线，或有槽正在迁移，因此无法与 ${source} 比较所有副本。请稍后重试。`,
  noSentinelForName: (address) => `${address} 不是哨兵。`,
  replicasUnlisted:
    '没有哨兵列出副本（SENTINEL REPLICAS），因此无法得知已宕机的副本，也不会锁定它。如果它成为主节点，就会接受写入。',
  foreignMachine: '它位于你指定的机器之外，因此没有访问',
  noSentinel: (sentinel) => `${sentinel} 不是哨兵。`,
  sentinelNeedsPassword: '这是哨兵，它可能有自己的密码。',
  copiedCountDiffers: (sourceCount, copiedCount) =>
    `源服务器有 ${sourceCount} 个永不过期的键，已复制其中 ${copiedCount} 个。`,
  clusterCountDiffers: (copiedCount, clusterCount) =>
    `集群收到了 ${copiedCount} 个永不过期的键，现在只有 ${clusterCount} 个。它是否在淘汰键？请查看 maxmemory 和 maxmemory-policy。`,
  noNodeTakes: (key, count) => `集群中没有节点接受 ${key} 和另外 ${count} 个键。`,
  stopped: (source) => `已停下。${source} 照常提供服务。`,
  goneCopiesSaved: (source, folder) => `${source} 上已不存在的键，其副本会先保存到 ${folder}，再被删除。`,
  following: (keyCount, source) => `已复制 ${keyCount} 个键。集群正在同步 ${source}。`,
  notSwitchedOver: (source) => `${source} 未能切换，照常提供服务。`,
  deletedMayBeBack: (moreCount, source) =>
    `集群比 ${source} 多 ${moreCount} 个键。期间有主节点重启或被替换，已删除的键可能又出现了。`,
  sourceLost: (source) => `与 ${source} 的连接已断开。正在查找它的主节点，以便重新比较所有键。`,
  primaryFound: (source) => `${source} 是主节点。`,
  sourceShrank: (source, keyCount, copyCount) =>
    `${source} 只剩 ${keyCount} 个键。集群中有 ${copyCount} 个键的副本，它们可能是仅存的。如果这是预期的情况，请继续：这些副本会先保存在日志旁边，再被删除。`,
  noPrimaryAnyMore: '它已不再是主节点',
  tooManyKeys: (source, keyCount, maxKeys) => `${source} 有 ${keyCount} 个键。在线导入最多支持 ${maxKeys} 个。`,
  comparingAgain: (why) => `${why}切换之前将重新比较所有键。`,
  libraryGone: (name) =>
    `源服务器上已没有函数库 ${name}。它可能是丢失的，因此集群中的副本保留。如果它是被删除的，请向所有主节点发送 FUNCTION DELETE。`,
  libraryChanged: (name, folder) =>
    `源服务器上函数库 ${name} 已不是这份代码。集群中的副本先保存到 ${folder}，再与源保持一致。`,
  fewSentinels: (count, sentinelCount, source) =>
    `${sentinelCount} 个哨兵中只有 ${count} 个响应。其余的可能已经替换了 ${source}。`,
  chainedReplica: '它的主节点也是副本',
  foreignKeys: (count, keys) => `集群中有 ${count} 个同名的键不是这次导入带来的，或已被客户端改动：${keys}`,
  foreignKeysStay: '它们保持不变。在集群中删除它们之后才能切换。',
  earlierCopies: (operationId) =>
    `操作 ${operationId} 留下了同一服务器的键的副本。此后在该服务器上删除的键会留在集群中。`,
  changedCopiesStay: (source, count, keys) =>
    `${source} 上已没有 ${count} 个键，但客户端在集群中改动过它们（PFCOUNT 和 SORT 也算改动），因此它们留在集群中：${keys}`,
  writesMayBeLost: (source) => `${source} 可能在重启、清空或故障转移中丢失了写入。`,
  swapUnnoticed: (source) => `此用户无权在 ${source} 上执行 INFO，因此导入无法发现那里的 SWAPDB，可能会遗漏键。`,
  rewritesConfig: (source) =>
    `切换时，${source} 及其副本会重写配置文件（CONFIG REWRITE），以便重启后仍拒绝写入。用户和密码会被写入这些文件并优先于 requirepass，文件也可能变为所有人可读。`,
  otherDatabases: (databases) => `数据库 ${databases} 的键不会被复制。一次导入只复制一个数据库，写入数据库 0。`,
  multiKeyCommands: (commands) => `此服务器的客户端用过 ${commands}。在集群中，这类命令的所有键必须有相同的哈希标签。`,
  refusedCommands: (commands) => `此服务器的客户端用过 ${commands}，集群不支持。`,
  sourceIsCluster: (key, source) =>
    `删除集群中的副本时，${source} 上的键 ${key} 也消失了，因此该地址可能指向集群本身。该键已放回，没有删除任何内容。`,
  scriptsRun: (source) =>
    `有客户端在 ${source} 上运行脚本。在 Redis 7.0 之前，脚本在切换后仍能写入，而这些写入不会被复制。请先停止这些客户端。`,
  scriptsRan: (source) =>
    `曾有客户端在 ${source} 上运行脚本。在 Redis 7.0 之前，脚本仍能在那里写入，而这些写入不会被复制。`,
  scriptsUnknown: (source) =>
    `没有 INFO 权限，无法得知客户端是否在 ${source} 上运行脚本。在 Redis 7.0 之前，脚本仍能在那里写入，而这些写入不会被复制。`,
  watchesNone: (sentinel) => `哨兵 ${sentinel} 没有监控任何主节点。`,
  watchesSeveral: (sentinel, names) => `哨兵 ${sentinel} 监控的主节点有：${names}。请填写其中一个名称。`,
  watchesOthers: (sentinel, _name, names) => `哨兵 ${sentinel} 监控的主节点有：${names}。请填写其中一个名称。`,
  otherSwitchOver: (node) => `另一次在线导入正在 ${node} 上切换。`,
  settingsNotSaved: (node, reason, setting, value) =>
    `${node} 已恢复原来的设置，但未能保存（${reason}）。如果其配置文件中有“${setting} ${value}”，请删除该行，否则它重启后会拒绝写入。`,
  pauseRefused: (node, reason) => `${node} 没有暂停写入。它对 CLIENT PAUSE 的回复是：${reason}`,
  replicaUnreachable: (replica, reason) => `无法连接 ${replica}（${reason}）。如果它成为主节点，就会接受写入。`,
  willNotLock: (source) =>
    `${source} 拒绝 CONFIG，因此切换后仍会接受写入，而这些写入不会被复制。请在切换前停止它的客户端。`,
  cannotLock: (source) => `无法阻止 ${source} 接受写入，因此集群可能缺少之后的写入。`,
  lockedByOther: (source) => `另一次在线导入已使 ${source} 拒绝写入。如果回滚那次导入，所有数据库都会重新接受写入。`,
  configRefused: (replica) => `${replica} 拒绝 CONFIG。如果它成为主节点，就会接受写入。`,
  databasesSwapped: '数据库被交换了。',
  databaseEmptied: '有数据库被清空了。',
  keysInTheWay: '集群中有同名的键。',
  primaryChanged: '哨兵已选出另一个主节点。',
  clusterChanged: '集群现在由其他节点提供服务。',
  lockNotSaved: (servers) => `${servers} 重启后会重新接受写入：那里无法写入配置文件（CONFIG REWRITE）。`,
  takenBackButLocked: (source, backCount) =>
    `另一次在线导入已完成切换，因此 ${source} 仍拒绝写入。请把那次导入也回滚。已删除集群中的 ${backCount} 个副本。`,
  takenBack: (source, backCount) => `${source} 已重新接受写入。已删除集群中的 ${backCount} 个副本。`,
  changedSinceCopy: (keys) => `复制之后又被改动的键：${keys}`,
  clusterKeeps: (leftCount, source, changed) =>
    `集群保留 ${leftCount} 个键。客户端在那里写入的内容不会回到 ${source}。${changed}`,
  startedBefore: (path) =>
    `此计划曾被启动但没有完成。请先继续或回滚那次操作。如果它不在列表中，说明已经结束：请删除 ${path}`,
  sourceIsClusterNode: '源服务器不能是集群节点。',
  changedValuesStay: (otherCount) =>
    `集群中有 ${otherCount} 个键的值与导入前不同。它们可能是客户端写入的，因此予以保留。`,
  oldValuesBack: (count, keys) =>
    `有主节点被重启或取代，且有 ${count} 个键的值与导入前相同：${keys}。如果源服务器上的值不同，集群已丢失这些值。`,
  librariesNotBack: (folder) => `被覆盖的函数库没有全部恢复。它们原来的代码在 ${folder}`,
  librariesStay: (names) => `已复制的函数库仍留在集群中：${names}`,
  sourceReplaced: (successor, source) =>
    `${successor} 已取代 ${source} 成为主节点，迁回的键将会丢失。请先让 ${source} 重新成为唯一的主节点再回滚，或从 ${successor} 导入其余的键。`,
  returnedKeysSaved: (command) => `迁回的键已保存：${command}`,
  sourceChanged: (source, isOtherProcess, keyCount, leftCount) =>
    `自本次导入开始以来，${source} ${isOtherProcess ? '被重启或替换' : '丢失了键'}。它现有 ${keyCount} 个键，应有 ${leftCount} 个。`,
  confirmSource: (text) => `${text}请确认它是同一台服务器，然后加上 --accept-missing-keys 重新执行命令。`,
  slotUnknown: (slot, key) =>
    `键 ${key} 所在的槽 ${slot} 不由此操作已知的任何节点负责。如果之后有节点加入，请为剩下的键开始新的操作。`,
  secondPrimary: (node) => `${node} 也在充当主节点。客户端写入那里的数据没有被复制。`,
  falseReplica: (node, sourceName) =>
    `${node} 被列为 ${sourceName} 的副本，但该地址上的服务器持有其他数据，因此未作改动。某台旧服务器可能仍接受写入。`,
  useLive: '请使用 --live，它会经由本机复制键。',
  keysWithoutTls: (source, advice) =>
    `集群通过 TLS 连接，而 ${source} 会以明文向它发送键和密码（tls-cluster no）。${advice}`,
  passwordWithoutTls: (source, advice) => `集群的密码会以明文发送给 ${source}。${advice}`,
  copiesMayHaveChanged: '客户端可能已改动集群中的副本，因此它们予以保留',
  noRecord: '没有记录表明此次导入迁移了哪些键，因此它们留在集群中',
  sourceLeftAlone: (why, source) => `${why}；${source} 保持不变。`,
  arrivedKeysGone: (count, keys) =>
    `有主节点被重启或取代，且集群缺少 ${count} 个已到达的键：${keys}。除非它们已过期或被删除，否则集群已丢失这些键。`,
  sourceStillWritten: (source, count, key) =>
    `${source} 上仍有 ${count} 个键，例如 ${key}：客户端在此期间写入过。请停止客户端后再次导入，或使用实时导入。`,
  sourceLinkDown: (source) => `${source} 是一个复制链路已断开的副本，其中的键可能已过时。请从它的主节点导入。`,
  passwordRefused: (reason) => `集群不接受该密码：${reason}`,
  keysNotImported: (count, keyCount, key, reason) =>
    `${keyCount} 个键中有 ${count} 个未能导入。第一个：${key}: ${reason}`,
  presentKeysStay: '集群中已有的键保持不变，除非选择覆盖。',
  mayHaveArrived: '它们可能在导入中断之前就已到达，之后又被客户端改动：请在源服务器或集群中逐个删除。',
  keysBroughtSince: (operationId) =>
    `此后操作 ${operationId} 写入了一些键。如果其中某个键的名称和值与本次导入的副本相同，现在只有源服务器上还有它。`,
  liveStartedBefore: '此计划曾被启动。请继续或回滚那次操作，或重新制定计划。',
  clusterNodeNow: (node) => `${node} 现在是集群节点，因此不改动它的设置。`,
  unlocksOtherImport: (node) =>
    `另一次在线导入也已在 ${node} 上完成切换，它的数据库同样会重新接受写入。如果还没有回滚那次导入，请一并回滚。`,
  settingsBack: (node) => `${node} 已恢复原来的设置。`,
  stillLocked: '这些服务器没有恢复原来的设置，因此仍拒绝写入，或在恢复后会拒绝写入：',
  startAndRetry: '请启动它们或排除原因，然后重试。',
  lockedForOtherImport: (servers) => `另一次在线导入已完成切换，因此这些服务器继续拒绝写入：${servers}`,
  copyFromCluster: '键不会从集群中移走。请选择复制一次，或复制并持续同步。',
  patternNeedsCopy: '源不是集群时，只有一次性复制（--copy）可以使用匹配模式。',
  readOnlySource: '源是只读连接。移动会删除源上的键，持续同步会锁定它；一次性复制（--copy）只读取它。',
  databasesUnknown: (source) => `${source} 没有告知哪些数据库中有键。只会复制其中一个。`,
  noPrimaryBehind: (source) => `通过 ${source} 找不到可复制键的主节点。`,
  primaryIsRead: (replica, primary) => `${replica} 是副本。将从它的主节点 ${primary} 读取键。`,
  copyByCommands: '一次性复制（--copy）会改用命令写入这些值。',
  sameCluster: (source) => `${source} 就是本集群的节点。`,
  otherCluster: (node) => `${node} 所属的集群已不是规划此导入时的那个。`,
  toCopy: (keys, size, duration, usesDumps) =>
    `将${usesDumps ? '以转储' : '用命令'}复制并比较约 ${keys} 个键，${size}，约需 ${duration}。`,
  typesNotCarried: (types) => `集群无法加载这些类型的键，因此无法迁移：${types}`,
  typesNotAsked: (types) => `无法用 RESTORE 询问集群，因此不知道它能否加载这些类型的转储：${types}`,
  vectorSetsNotCompared:
    '向量集会被复制，但副本的转储不同，无法比较。届时只有加上 --accept-missing-keys 才能结束导入。',
  fieldExpiriesNotCarried: '集群没有 HPEXPIRE，因此字段会过期的哈希无法迁移。',
  presentKeysCompared: (count, source) =>
    `集群中已有约 ${count} 个与 ${source} 同名的键。值不同的键会保留，导入也因此无法结束；--replace 会覆盖它们。`,
  patternIsNotLocked: (source) => `使用模式时，${source} 在切换后仍接受写入。请在切换前停止这些键的客户端。`,
  copyingCluster: (source, isFirst) => `正在${isFirst ? '复制' : '逐一检查'} ${source} 的键`,
  copiedByCommands: '转储被拒绝，因此改用命令复制值。',
  comparing: (source, target) => `正在比较 ${source} 和 ${target} 的键`,
  differsAfterCopy: '刚复制完仍不相同。',
  copiesSaved: (command) =>
    `一些副本与源不同；源并非一直被同步，可能丢失过数据。这些副本在更新前会先保存。如需恢复：${command}`,
  laterCopiesSaved: (folder) => `其间再次变化的副本保存在 ${folder}`,
  shardShrank: (node, leftCount, goneCount) =>
    `${node} 只剩 ${leftCount} 个键。集群中还有至少 ${goneCount} 个键的副本，可能是仅存的。如果这符合预期，请用 --accept-missing-keys 继续：副本会先保存再删除。`,
  sourceHasShrunk: (source, slots, keyCount, leftCount) =>
    `规划此导入时，${source} 在槽 ${slots} 中有 ${keyCount} 个键，现在只剩 ${leftCount} 个。`,
  shrunkRefusal: (loss) => `${loss}如果这些键已丢失，请找回后继续；如果这符合预期，请用 --accept-missing-keys 继续。`,
  slotsMoving: '源或集群中有槽处于打开或迁移状态。如果没有正在进行的重新分片，请修复集群以关闭它们。',
  shardsUnknown: (source) => `${source} 自称是集群节点，却没有列出集群的节点。`,
  primariesChanging: (source) => `${source} 的主节点正在变化。`,
  feedBroken: (source) => `${source} 有主节点失联、加入或被清空，或变更的键过多。将重新检查所有键。`,
  targetDisturbed: '集群有主节点被替换、加入或清空，或淘汰了键。',
  targetWithoutInfo: '没有 INFO 权限，无法得知比较之后集群的主节点是否被清空或淘汰过键。',
  sideChanged: '两个集群之一在此期间发生了变化。',
  copyingAgain: (why) => `${why} 将重新检查所有键。`,
  notScanned: (node, reason) => `对 ${node} 的扫描没有完成。${reason}`,
  keysDiffer: (count) => `${count} 个键在两侧不同。`,
  fixOrAccept: '请排除原因后继续。如要按现状结束导入，请用 --accept-missing-keys 继续。',
  notCompared: '并非所有键都能比较。',
  stillWritten: (source) => `如果客户端仍在写入 ${source}，请停止它们，或改用持续同步的导入。`,
  librariesDiffer: '无法确认每个主节点都有源的函数库。',
  notReplicated: (nodes) => `没有副本确认 ${nodes} 最近的写入，那里的故障转移可能丢失键。`,
  replicasLackKeys: (nodes) => `这些副本的键少于其主节点，或未能执行主节点的命令，故障转移到它们会丢失键：${nodes}`,
  nodesNotLocked: (nodes) => `这些节点无法访问或拒绝 CONFIG。成为主节点后它们会接受写入：${nodes}`,
  waitingForQuiet: (source) => `${source} 不会被禁止写入。正在等待其客户端停止写入。`,
  neverQuiet: (source) => `客户端仍在写入 ${source}。请停止它们，然后继续。`,
  targetHasOthers: (count, source) => `集群中另有 ${count} 个 ${source} 没有、其当前值也非此导入写入的键。它们会保留。`,
  notFullyVerified: (count, source) => `未完全验证：${count} 个键与 ${source} 相同，但请查看上面的警告。`,
  allEqual: (count, source, pattern, isLive) =>
    `已验证：${source} 的全部 ${count} 个${pattern === '' ? '' : `匹配 ${pattern} 的`}键在集群中相同${isLive ? '，切换前变更的键也相同' : ''}。`,
  clusterLocked: (operationId) =>
    `原集群仍可读取，但拒绝写入（NOREPLICAS）。请将应用指向新集群。如需撤回：slotscope trib rollback ${operationId}`,
  clusterNotLocked: '原集群仍接受写入。此后写入其中的数据不会被复制。',
  nothingMatches: (source, pattern) => `${source} 没有匹配 ${pattern} 的键。`,
  noMigrateOptions: '此导入不发送 MIGRATE，因此 --pipeline、--timeout 和 --move-big-keys 不起作用。',
  sourceIsReplica: (source, primary) => `${source} 是副本。将复制它的主节点 ${primary}，切换后该主节点不再接受写入。`,
}
