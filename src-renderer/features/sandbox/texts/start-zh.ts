import type { Wording } from '../../../i18n/en.ts'
import { durationZh } from '../../../i18n/forms-zh.ts'
import type { startEn } from './start-en.ts'

export const startZh: Wording<typeof startEn> = {
  start: {
    heading: '在本机启动一个真正的集群，只需一秒左右',
    lead: '三个主节点，各带一个副本，与 Redis 协议完全兼容。无需安装其他软件；数据会一直保留，直到你删除它。',
    button: '启动集群',
    again: '重试',
    orConnect: '或连接到正在运行的集群',
    goOn: (names) => `重新打开：${names}`,
    thenHeading: '接下来可以试试',
    progress: {
      ports: '查找空闲端口',
      nodes: '启动节点',
      create: '创建集群',
      agree: '等待所有节点达成一致',
      ready: '就绪',
    },
    readyIn: (time) => `${durationZh(time)}内就绪`,
    failed: '沙箱未能启动',
    optionsTitle: '启动沙箱',
    name: '名称',
    namePlaceholder: '自动命名',
    nameInvalid: '最多 40 个字符，可用英文字母、数字、空格、_ 和 -，以英文字母或数字开头。',
    mode: '启动什么',
    modes: { cluster: '集群', replication: '主从复制', sentinel: '哨兵', empty: '空节点' },
    modeHints: {
      cluster: '多个主节点分担所有键，副本可接替主节点',
      replication: '一个主节点，由副本复制其数据',
      sentinel: '主从复制，另有三个哨兵在主节点故障时自动切换',
      empty: '组成集群所需的节点，由你亲手组建',
    },
    masters: '主节点',
    replicas: '副本',
    replicasEach: '每个主节点的副本',
    chain: '链式复制：每个副本从前一个副本复制',
    port: '起始端口',
    portPlaceholder: '任意空闲端口',
    engine: '引擎',
    engines: { embedded: '内置', 'redis-server': 'redis-server', 'valkey-server': 'valkey-server' },
    engineHint: { embedded: '在 Slotscope 内运行', external: '已安装在本机' },
    total: (nodes) => `共 ${nodes} 个节点`,
    submit: '启动',
  },
}
