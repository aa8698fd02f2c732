import type { Wording } from '../../../../i18n/en.ts'
import type { withoutClusterEn } from './without-cluster-en.ts'

/* 简体中文：对于没有开启集群模式的服务器，槽和节点的视图显示什么。 */

export const withoutClusterZh: Wording<typeof withoutClusterEn> = {
  withoutCluster: {
    slotsTitle: '这里没有槽',
    slots: {
      standalone: '这台服务器没有开启集群模式：所有键都在它自己这里，没有槽。',
      replication: '这个主节点和它的副本没有开启集群模式：每个节点都有全部的键，没有槽。',
      sentinel: '这个哨兵监视的服务器没有开启集群模式：每个主节点都有自己全部的键，没有槽。',
    },
    slotsNext: '启动一个沙箱，看看集群如何分配槽；或者在实验室中看看这些键会落在哪个槽。',
    toLab: '打开键槽实验室',
    viewsTitle: '没有可比较的内容',
    views: {
      standalone: '在集群中，每个节点对其他节点都有自己的视角。这台服务器不知道任何其他服务器。',
      replication: '在集群中，每个节点对其他节点都有自己的视角。这里只有主节点知道它的副本，请查看“拓扑图”和“表格”。',
      sentinel:
        '在集群中，每个节点对其他节点都有自己的视角。这里由哨兵掌握主节点和它们的副本，请查看“拓扑图”和“表格”。',
    },
    lab: (name) => `${name} 没有开启集群模式。下面显示的是集群会如何处理这些键，这台服务器没有这些限制。`,
    redirectsTitle: '重定向需要集群',
    redirects: '没有开启集群模式的服务器从不回复 MOVED 或 ASK。请在左侧选择一个集群，或启动一个沙箱。',
    nothingToAsk: '只有集群才有多个节点可以询问。',
    nothingChanged: '还没有变化。故障转移、服务器加入或离开都会显示在这里。',
  },
}
