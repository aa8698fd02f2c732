import type { ExportWarningCode } from '../../../../src-main/contract/deploy.ts'
import type { deployEn } from './deploy-en.ts'
import type { Wording } from '../../../i18n/en.ts'

/* 简体中文：导出部署文件。 */

const WARNINGS: Readonly<Record<ExportWarningCode, (detail: string) => string>> = {
  'aof-added': () => '来源没有开启 AOF，导出的文件开启了：主节点重启后如果没有键，它的副本也会被清空。',
  'no-persistence': () =>
    '磁盘上不保存任何键。分片的节点同时停止，或主节点在副本接管之前重启，该分片的键就会全部丢失。',
  'no-password': () => '没有密码。能访问节点的人都可以读取和修改一切。',
  'tls-only': () => '来源也接受不带 TLS 的连接，导出的集群只接受 TLS。',
  'info-unread': (program) =>
    `来源不允许 INFO，因此没有读取它的模块和已用内存。导出的文件适用于 ${program}，请确认与来源相符。`,
  'settings-unread': () => '来源不允许 CONFIG GET，因此导出的是默认设置。',
  'settings-left': (names) => `来源修改过以下设置，导出的文件仍使用默认值：${names}。`,
  modules: (names) => `来源有以下模块：${names}。导出的文件没有 loadmodule 行，因此只有镜像自己加载的模块。`,
  'old-server': (version) => `脚本需要 Redis 6.2 或更新的版本。来源是 ${version}，因此导出时没有沿用它的版本。`,
  'maxmemory-added': (size) =>
    `原来没有设置 maxmemory。导出的文件把它设为 ${size}，即 Pod 内存的一半；超过后按 maxmemory-policy 处理。`,
  'commands-renamed': (names) =>
    `源集群重命名或禁用了这些命令，而导出的部署允许使用它们：${names}。请自行添加 rename-command，但不要用于脚本需要的 ACL、CLIENT、CLUSTER、CONFIG、INFO 和 SHUTDOWN。`,
  'failed-nodes': (addresses) =>
    `源集群的这些节点已发生故障且不属于任何分片，导出的副本数可能偏少：${addresses}。请在它们恢复后重新导出。`,
  'memory-unread': (addresses) => `无法读取这些主节点的内存用量，Pod 的内存可能偏小：${addresses}。`,
  'memory-exceeded': (size) =>
    `源集群的一个主节点使用了 ${size} 内存，超过了导出的 maxmemory。存入这些键时，它会淘汰部分键或拒绝写入。`,
  'no-replica': () => '没有副本的分片在主节点重启期间不可用。',
  'min-replicas': (count) =>
    `min-replicas-to-write 为 ${count}，因此副本数不超过这个值的分片在某个节点重启期间会拒绝写入。`,
  'few-primaries': () => '主节点少于 3 个时，一个发生故障后没有多数派来替换它。',
  'one-machine': () => '所有节点都在一台机器上，这台机器故障时集群也会停止。填写三个或更多地址即可分散节点。',
  'no-majority': (host) => `${host} 上有一半或更多的主节点，它发生故障时不会有副本接管。请填写三个或更多地址。`,
  'shared-hosts': () => '主节点和它的副本可能在同一台主机上运行，并一起发生故障。',
}

export const deployZh: Wording<typeof deployEn> = {
  deploy: {
    pages: { export: '导出', review: '检查文件' },
    export: {
      heading: '导出部署文件',
      lead: '这些文件部署相同的分片、槽和主要设置，其中不含键和密码。',
      format: '格式',
      source: '来源',
      planned: '我规划的集群',
      primaries: '主节点数',
      replicas: '每个主节点的副本数',
      firstPort: '起始端口',
      host: '供客户端使用的地址',
      hostHint: '填写多个地址（用逗号分隔），节点就会分散到这些机器上。',
      name: '名称',
      more: '更多选项',
      image: '镜像',
      memory: '每个 Pod 的内存',
      storage: '每个 Pod 的存储卷',
      fromSource: '自动',
      switches: {
        withTls: '即使来源没有 TLS 也使用 TLS',
        withoutPersistence: '不在磁盘上保存键',
        withoutPassword: '允许客户端不用密码连接',
        withMetrics: '在每个 Pod 中加入 Prometheus exporter',
        mayShareHosts: '允许同一分片的 Pod 共用主机',
      },
      warning: ({ code, detail }) => WARNINGS[code](detail),
      folder: '文件夹',
      save: '保存',
      saved: (count, folder) => `已把 ${count} 个文件保存到 ${folder}。启动方法见 README.md。`,
      file: '要显示的文件',
      fileCount: (count) => `${count} 个文件`,
    },
  },
}
