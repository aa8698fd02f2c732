import type { Translations } from '../../../src-main/contract/messages.ts'

const afterKey = (key: string | undefined): string => (key === undefined ? '' : `（在键 ${key} 之后）`)

export const rdbZh: Translations['rdb'] = {
  unreadable: (path, reason) => `无法读取 ${path}：${reason}。`,
  notAbsolute: (path) => `${path} 不是完整路径。`,
  noFile: (path) => `${path} 不是普通文件或文件夹。`,
  noFiles: (folder) => `${folder} 中没有名为 *.rdb 的文件。`,
  noRdb: (path) =>
    `${path} 不是 RDB 文件：偏移 0 处没有带版本号的 REDIS 或 VALKEY 文件头。如果它是压缩文件，请先解压。`,
  newerVersion: (path, version) =>
    `${path} 在偏移 0 处的文件头中写的是 RDB 版本 ${version}。Slotscope 能读取版本 1 到 14（最高 Redis 8.8）和 80（Valkey 9.0 与 9.1）。`,
  cutShort: (path, endOffset, offset, key) =>
    `${path} 不完整或已损坏：文件在偏移 ${endOffset} 处结束，而偏移 ${offset} 处的记录${afterKey(key)}还没有结束。`,
  damaged: (path, offset, key, cause) => `${path} 在偏移 ${offset} 处的记录${afterKey(key)}已损坏：${cause}。`,
  wrongChecksum: (path, offset) => `${path} 已损坏：偏移 ${offset} 处的校验和与它之前的字节不符。`,
  noChecksum: (path) => `${path} 没有校验和，损坏可能不会被发现。`,
  goesOn: (path, offset) => `${path} 在快照之后（偏移 ${offset}）还有内容，就像 AOF 文件那样。这部分没有读取。`,
  appendOnlyLeftOut: (folder) => `${folder} 中还有 AOF 文件，其中有更晚的写入。它们没有被读取。`,
  overlap: '多个文件在同一个槽中都有键。出现在多个文件中的键会被重复计数。',
  otherDatabases: '分片和槽的数字包含所有数据库的键。集群只有 0 号数据库，除非在 Valkey 9 中设置了 cluster-databases。',
}
