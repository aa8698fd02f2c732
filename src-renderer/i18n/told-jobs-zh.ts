import type { Rule } from './told-rules.ts'

/* 简体中文：trib 对创建集群、导入、备份和恢复的说明。 */

const CREATE: readonly Rule[] = [
  [/^Some slaves are in the same host as their master$/, '有些副本与它们的主节点位于同一台主机。'],
  [/^Some slaves of the same master are in the same host$/, '同一主节点的多个副本位于同一台主机。'],
  [
    /^With (\d+) masters? no replica takes over by itself.* at least (\d+)\.$/,
    (count, least) => `只有 ${count} 个主节点时，副本无法自动接替故障的主节点。至少需要 ${least} 个。`,
  ],
  [
    /^Invalid configuration for cluster creation\..* At least (\d+) nodes are required\.$/,
    (count) => `这样的副本数至少需要 ${count} 个节点。`,
  ],
  [/^Node (\S+) is given twice\.$/, (node) => `${node} 出现了两次。`],
  [/^(\S+) and (\S+) are the same node.*$/, (one, other) => `${one} 和 ${other} 是同一个节点，或节点 ID 相同。`],
  [/^Node (\S+) is not configured as a cluster node\.$/, (node) => `${node} 没有以集群模式运行。`],
]

const IMPORT: readonly Rule[] = [
  [
    /^Sorry, can't connect to node (\S+) .*It is (?:the server that keys are imported from|a sentinel).*$/,
    (node) => `${node} 需要密码，或密码不正确。`,
  ],
  [/^The source node should not be a cluster node\.$/, '源服务器不能是集群节点。'],
  [/^(\S+) is no sentinel.*$/, (node) => `${node} 不是哨兵。`],
  [/^Sentinel (\S+) watches no primary\.$/, (node) => `哨兵 ${node} 没有监控任何主节点。`],
  [
    /^Sentinel (\S+) watches (?:several primaries|no primary named .*, only): (.+?)\.(?: Choose one.*)?$/,
    (node, names) => `哨兵 ${node} 监控的主节点有：${names}。请填写其中一个名称。`,
  ],
  [
    /^Keys of database (.+) are not copied\..*$/,
    (databases) => `数据库 ${databases} 的键不会被复制。一次导入只复制一个数据库，写入数据库 0。`,
  ],
  [
    /^This import writes to database 0, but database (\d+) is chosen\..*$/,
    (db) => `此导入写入数据库 0，但当前选择的是数据库 ${db}。请选择数据库 0，或用“键 › 批量操作”复制这些键。`,
  ],
  [
    /^Clients of this server have used (.+)\. In a cluster.*$/,
    (names) => `此服务器的客户端用过 ${names}。在集群中，这类命令的所有键必须有相同的哈希标签。`,
  ],
  [
    /^Clients of this server have used (.+), which a cluster refuses\.$/,
    (names) => `此服务器的客户端用过 ${names}，集群不支持。`,
  ],
  [
    /^(\d+) of (\d+) keys were not imported; the first: (.+)$/s,
    (count, all, first) => `${all} 个键中有 ${count} 个未能导入。第一个：${first}`,
  ],
  [
    /^The cluster has (\d+) keys? that this import did not bring.*?: (.+) They stay as they are.*$/s,
    (count, names) => `集群中有 ${count} 个同名的键不是这次导入带来的：${names.trim()}。在集群中删除它们之后才能切换。`,
  ],
]

const BACKUP: readonly Rule[] = [
  [/^save all keys in (.+)$/s, (folder) => `将所有键保存到 ${folder}`],
  [/^restore the keys in (.+)$/s, (folder) => `恢复 ${folder} 中的键`],
  [/^Backup created into: (.+)$/s, (folder) => `已备份到 ${folder}`],
  [
    /^(\d+) keys? restored, (\d+) already there.*$/,
    (count, kept) => `已恢复 ${count} 个键，${kept} 个已存在并保持不变。`,
  ],
  [
    /^The cluster has (\d+) keys? of this backup already\..*$/,
    (count) => `集群中已有此备份中的 ${count} 个键。它们的值会先被保存，然后被覆盖。`,
  ],
  [/^The values that are overwritten are saved in (.+)$/s, (folder) => `被覆盖的值保存在 ${folder}`],
  [
    /^Not fully verified: (\d+) keys? in \d+ slots? read back from the files, (\d+) fewer.*$/,
    (count, fewer) =>
      `未能完全验证：从文件读回 ${count} 个键，比服务器的计数少 ${fewer} 个。客户端可能在此期间替换了键。`,
  ],
  [
    /^Not fully verified: (\d+) keys? in \d+ slots? read back from the files\. Keys that only a replica has are missing\.$/,
    (count) => `未能完全验证：从文件读回 ${count} 个键。只存在于副本上的键不在备份中。`,
  ],
  [
    /^Not fully verified: (\d+) keys? in \d+ slots? read back from the files\. No known node serves (\d+) slots?.*$/,
    (count, slots) => `未能完全验证：从文件读回 ${count} 个键。有 ${slots} 个槽没有已知节点负责，其中的键不在备份中。`,
  ],
  [/^Line (\d+) of (.+) is not a function library of a backup\.$/, (line, file) => `${file} 的第 ${line} 行已损坏。`],
  [
    /^Left out: (\d+) keys? that expired since the backup.*$/,
    (count) => `有 ${count} 个键在备份之后已过期，不会恢复。`,
  ],
  [/^The cluster needs repair: the backup holds.*$/, '集群需要修复：备份只包含可连接的主节点上的键。'],
  [/^There is a backup in (.+) already\..*$/s, (folder) => `${folder} 中已有备份，请选择其他文件夹。`],
  [/^(.+) is not a folder that you may write to\.$/s, (path) => `${path} 不是可写入的文件夹。`],
  [/^There is no backup in (.+?)(?: {6}.*)?$/s, (folder) => `${folder} 中没有备份。`],
  [
    /^(?:The backup in|A backup into) (.+) was not finished:.*$/s,
    (folder) => `${folder} 中有未完成的备份，它缺少部分键。`,
  ],
  [/^Line (\d+) of (.+) is not a key of a backup\.$/, (line, file) => `${file} 的第 ${line} 行已损坏。`],
  [
    /^The value of key (.+) in (\S+) is damaged: its checksum is wrong\..*$/s,
    (key, file) => `${file} 中键 ${key} 的值已损坏：校验和不符。没有恢复任何键。`,
  ],
  [
    /^Node (\S+) does not say which keys it has: this user may not run EXISTS$/,
    (node) => `此用户无权在 ${node} 上运行 EXISTS，无法得知它已有哪些键。`,
  ],
  [/^Node (\S+) does not say which keys it has: (.+)$/s, (node, error) => `无法得知 ${node} 已有哪些键：${error}`],
  [
    /^The backup holds keys of database (\d+), which node (\S+) does not have.*$/s,
    (database, node) => `备份包含数据库 ${database} 的键，而 ${node} 没有该数据库。没有恢复任何键。`,
  ],
  [
    /^Stopped between two keys\. The backup is incomplete\. What was read so far is in (.+), in files.*$/s,
    (folder) => `已停下。${folder} 中的备份不完整。`,
  ],
]

const LIBRARIES: readonly Rule[] = [
  [
    /^Function library (\S+) is left out: (\S+) has other code.*$/,
    (name, node) => `不会加载函数库 ${name}：${node} 上已有同名但代码不同的函数库。`,
  ],
  [
    /^Function library (\S+) is left out: (\S+) replied to (FUNCTION \w+): (.*)$/s,
    (name, node, command, reply) => `不会加载函数库 ${name}：${node} 对 ${command} 的回复是 ${reply}`,
  ],
  [
    /^The cluster has other code for these function libraries\..*: (.+)$/,
    (names) => `集群中这些函数库的代码不同，它们会先被保存，然后被替换：${names}`,
  ],
  [/^The function libraries that are replaced are saved in (.+)$/s, (folder) => `被替换的函数库保存在 ${folder}`],
  [
    /^If (\S+) has function libraries, they are left out\. It replied to FUNCTION LIST: (.*)$/s,
    (node, reply) => `如果 ${node} 有函数库，它们不会被包含。它对 FUNCTION LIST 的回复是 ${reply}`,
  ],
  [
    /^The backup has different code for function library (\S+),.*$/,
    (name) => `备份中各主节点的函数库 ${name} 代码不同，将恢复第一份。`,
  ],
  [
    /^Function libraries that were copied stay in the cluster: (.+)$/,
    (names) => `已复制的函数库仍留在集群中：${names}`,
  ],
]

export const JOBS: readonly Rule[] = [...CREATE, ...IMPORT, ...BACKUP, ...LIBRARIES]
