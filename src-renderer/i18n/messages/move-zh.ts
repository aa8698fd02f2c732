import type { Translations } from '../../../src-main/contract/messages.ts'

export const moveZh: Translations['move'] = {
  notAtomic: (why) => `这些槽无法整体迁移：${why}`,
  hasKeysInDatabase: (database) => `的数据库 ${database} 中有键`,
  getsKeysInDatabase: (database) => `的数据库 ${database} 将要接收键`,
  targetLacksDatabase: (source, database, target) =>
    `${source} 的数据库 ${database} 中有键，而 ${target} 没有该数据库。请调高它的 cluster-databases 后重新启动。`,
  mayHaveKeysInDatabase: (database) => `的数据库 ${database} 中可能有键`,
  sizeUnknown: (node, reason) => `无法得知 ${node} 有多少个键。它对 DBSIZE 的回复是：${reason}`,
  databaseForbidden: (node, what) => `${node} ${what}，而此用户无权选择它。请使用可访问所有数据库的用户。`,
  databasesLeftOut: (node) => `此用户无权在 ${node} 上选择其他数据库。如果其中有键，它们会被略过。`,
  commandMayBeDropped: (command, source) => `客户端正在向 ${source} 发送 ${command}，而原子迁移可能会丢弃它的写入`,
  migrationEnded: (source, target, hasFailed, reason) =>
    `从 ${source} 到 ${target} 的迁移${hasFailed ? '失败' : '已取消'}${reason === '' ? '' : `：${reason}`}`,
  takeOverTooSlow: (target, slots, source) =>
    `${target} 接管槽 ${slots} 耗时过长，${source} 又重新接受了对这些槽的写入。这些写入可能已丢失。`,
  migrationUnknown: (name, source, target) =>
    `服务器已不再知道从 ${source} 到 ${target} 的迁移 ${name}。它是否重启过？`,
  librariesMayBeReplaced: '此用户无权列出函数库，而原子迁移可能会替换其中一些。',
  loadsLibraries: (source, target) => `原子迁移会把 ${source} 的函数库加载到 ${target}，覆盖期间在那里部署的代码。`,
  writesNotPassedOn: (command, source) =>
    `槽迁移期间客户端向 ${source} 发送了 ${command}，而它未必会转发该命令。这些写入可能已丢失。`,
  bigKey: (key, slot, node, megabytes, seconds) =>
    `键 ${key}（槽 ${slot}，位于 ${node}）占用 ${megabytes} MB：迁移它会使两个节点停顿约 ${seconds} 秒。`,
  bigKeysNotMoved: '这些槽都没有迁移。允许迁移大键后，它们仍会迁移，期间节点超时会被调高。',
  shortTimeout: (timeoutMs, target) =>
    `MIGRATE 最多等待 ${target} ${timeoutMs} 毫秒，之后副本可能会取代它。如需等待更久，请调高 cluster-node-timeout。`,
  targetReplaced: (target, successor) => `${target} 在接收键时被它的副本 ${successor} 取代。`,
  mayBeReplaced: (node) => `${node} 曾经离线，可能即将被副本取代。`,
  replicasBehind: (target) => `${target} 的副本都没有跟上它，此时由副本接管会丢失键。`,
  expiryTooLate: (key, node, reason) => `${node} 上的键 ${key} 过期时间太晚，MIGRATE 会丢失它，且无法更改：${reason}`,
  expiryUnknown: (key, node, reason) =>
    `无法从 ${node} 读取键 ${key} 的过期时间，而 MIGRATE 会丢失使用最大过期时间的键：${reason}`,
  expiryShortened: (node, key) =>
    `${node} 上的一些键（如 ${key}）使用了最大的过期时间，MIGRATE 会因此丢失它们。现已提前一年，即 2.92 亿年后过期。`,
  slotChangeRefused: (node, slot, error) => `节点 ${node} 拒绝更改槽 ${slot}：${error}`,
  nodeNotTold: (node, count, why) => `未能告知 ${node} 有 ${count} 个槽已迁移，它会通过 gossip 得知：${why}`,
  stoppedInSlot: '已停下。继续或回滚之前，当前的槽保持迁移状态。',
  lateKeys: (target, count, source) =>
    `${target} 在 MIGRATE 超时之后收到了 ${count} 个键。其中已被客户端在 ${source} 上删除的键又出现了。`,
  valuesDiffer: (count, source, target) =>
    `有 ${count} 个键同时存在于源节点 ${source} 和目标节点 ${target}，且值不同：`,
  fixKeys: '请手动处理这些键后重试，或选择覆盖：',
  orReplace: '源节点的值保留，目标节点的值保存到磁盘。',
  failed: (source, target, error) => `从 ${source} 到 ${target} 迁移键失败：${error}`,
  targetUnreachable: (source, target, targetAddress, error) =>
    `${source} 无法通过 ${targetAddress} 连接 ${target}：${error}。该地址必须对其他节点开放，而不仅仅对你开放。`,
  targetUnknown: (source, target) => `节点 ${source} 不认识节点 ${target}。`,
  portMissing: (source, usesTls, setting, target) =>
    `节点 ${source} 与其他节点通信时${usesTls ? '使用' : '不使用'} TLS（tls-cluster ${setting}），而节点 ${target} 没有相应的端口。请为它设置 ${usesTls ? 'tls-port' : 'port'}，或把所有节点的 tls-cluster 设为相同的值。`,
  takesPassword: '从 Redis 4.0.7 起才支持密码',
  takesUser: '从 Redis 6.0 起才支持用户名',
  tooOldToLogIn: (source, takes) =>
    `节点 ${source} 版本太旧，无法登录其他节点：MIGRATE ${takes}。请升级它，或在迁移期间去掉密码。`,
  fallsBackToKeys: (source, target, refusal) =>
    `从 ${source} 到 ${target} 的槽改为逐键迁移，因为无法整体迁移：${refusal}`,
  straysLostWithLastSlot: (source, strayCount) =>
    `${source} 有 ${strayCount} 个会丢失的键。请先修复集群，把它们移到所属节点。`,
  atomicNotOffered: '两端节点并非都支持原子槽迁移（Valkey 9、Redis 8.4）。',
  keysInSeveralDatabases: (source) => `${source} 有多个数据库，整体迁移时服务器会弄混对它们的写入。`,
  slotOpen: '其中一个节点上有正在迁移的槽。',
  targetHasKeys: (target) => `${target} 上已有这些槽的键。`,
  keysAskedFor: '按要求逐键迁移。',
  limitsAskedFor: '设置了针对单个键的限制，只能逐键迁移。',
  msetexNotRedirected: (source) =>
    `客户端正在向 ${source} 发送 MSETEX，而它不会重定向该命令，写入迁移中的槽的数据会丢失。请停止这些客户端，或让它们改用 SET。`,
  silentOnBus: (importer, owner) => `节点 ${importer} 在集群总线上收不到 ${owner} 的消息。`,
  replicaSilent: (replica, node, seconds) => `节点 ${node} 的副本 ${replica} 已有 ${seconds} 秒没有响应。`,
  waitsForReplicas: (node) => `${node} 要等所有副本都得知后才会更改槽的状态。请重启或停止该副本，然后继续。`,
  wrongRoute: (source, target, address) =>
    `${source} 无法通过 ${address} 访问 ${target}。可能有一个键的副本被发送到了其他服务器。请在 ${target} 上把 cluster-announce-ip 设为其他节点使用的地址。`,
  lateWritesLost: (successor, ranges) =>
    `当时槽 ${ranges} 正在移交。客户端在那一刻于 ${successor} 上对这些槽的写入可能已丢失。`,
  deletedMayBeBack: (owner, ranges) =>
    `${owner} 此前不知道槽 ${ranges} 正在迁移。客户端在此期间删除的键可能已重新出现。`,
  emptiedOrClosed: (owner, ranges, holder) =>
    `${owner} 上缺少槽 ${ranges} 的大部分键，因此它们的副本会从 ${holder} 移除并保存。如果这些键不是客户端删除的，而是槽被手动关闭了，请恢复保存的键。`,
  notClearedUp: (source, target) =>
    `在继续或回滚此操作之前，客户端可能找不到正从 ${source} 迁往 ${target} 的键，它们删除的键也可能重新出现。`,
  sourceReplaced: (source, successor) => `${source} 在发送键时被它的副本 ${successor} 取代。`,
  keysSplit: (count, holder, owner) =>
    `源节点丢失时有 ${count} 个键被分成了两份：一个值已迁移到 ${holder}，而 ${owner} 提供了另一个值，且没有把客户端重定向过去。`,
  moreSplitKeys: (count) => `以及另外 ${count} 个`,
  splitValuesSaved: (owner, folder) =>
    `集群保留 ${owner} 的值。较早的值保存在 ${folder}。如需取回，请先给对应的键改名，在丢失的节点恢复或被忘记之后运行：slotscope trib restore ${owner} ${folder}`,
  stoppedSafely: '已在安全位置停下：没有槽处于迁移状态。',
  stoppedWithOpenSlots: (count, source, target, slots) =>
    `已停下，从 ${source} 到 ${target} 仍有 ${count} 个槽未关闭：${slots}。客户端仍可访问其中所有的键。继续或回滚即可关闭它们。`,
  freeMemory: '它的内存已满：请调高 maxmemory 或释放内存，然后继续。',
  updateTarget: '它的版本比源节点旧，无法读取这些键：请升级它，或选择其他目标。',
  fixAndContinue: '请排除问题后继续。',
  targetRefuses: (target, error, hint) => `${target} 不接受键：${error} ${hint}`,
  newOwnerUnknown: (source, target, count) => `${source} 还不知道 ${target} 负责 ${count} 个槽。`,
  lastKeysSaved: (command) => `它最后收到的键已保存。节点恢复一致并继续操作之后，请执行：${command}`,
  unreplicatedSaved: (target, savedCount, command) =>
    `${target} 最后收到的键还没有到达任何副本，因此先保存了其中 ${savedCount} 个。如果故障转移丢失了它们：${command}`,
  needsReplicas: (target, neededCount) =>
    `${target} 要有 ${neededCount} 个副本完成同步后才接受写入（min-replicas-to-write）。`,
  epochUnknown: (nodeId, configEpoch, otherId) => `节点 ${nodeId} 还不知道节点 ${otherId} 的纪元 ${configEpoch}。`,
  sameEpoch: (nodeId, otherId, configEpoch) => `节点 ${nodeId} 和 ${otherId} 的纪元仍然相同：${configEpoch}。`,
  keysUnchecked: (source) => `计划没有测量 ${source} 的所有键。大键会在迁移其所在的槽之前被发现。`,
  atomicUnderWay: (slots, source, target, state) => `槽 ${slots} 正在从 ${source} 原子迁移到 ${target}：${state}。`,
}
