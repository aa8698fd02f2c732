import type { ReviewCode } from '../../src-main/contract/model.ts'
import type { Wording } from './en.ts'
import type { reviewEn } from './review-en.ts'

/* 简体中文：检查部署文件。 */

const FINDINGS: Readonly<Record<ReviewCode, (detail: string) => string>> = {
  'no-nodes': () => '这些文件中没有找到 Redis 或 Valkey 服务器。',
  'unreadable': (why) => `无法读取：${why}。`,
  'odd-blank': (line) => `第 ${line} 行有不换行空格或全角空格，从网页复制的文本常有这种情况。只有普通空格才能分隔单词。`,
  'missing-file': (path) => `${path} 不在这些文件中，因此不知道其中的设置。请打开整个文件夹。`,
  'unset-variable': (name) => `变量 ${name} 在这些文件中没有值。请在启动前设置，例如写在 .env 中。`,
  'cluster-off': () => '没有开启集群模式。请设置 cluster-enabled yes。',
  'same-port': (port) => `本机端口 ${port} 被占用了两次，第二个节点将无法启动。`,
  'same-address': (address) => `多个节点使用了地址 ${address}。每个节点都需要自己的地址。`,
  'same-nodes-file': (path) => `多个节点把状态保存在 ${path}，只有第一个能启动。请给每个节点单独的 dir 或 cluster-config-file。`,
  'bus-port-too-high': (port) => `集群总线需要端口 ${port}。请选择不大于 55535 的端口，或设置 cluster-port。`,
  'bus-not-published': (port) => `总线端口 ${port} 没有发布，其他节点却被指向宿主机。创建集群时会一直等待。`,
  'port-not-published': (port) => `端口 ${port} 没有发布，客户端和副本却被指向宿主机。`,
  'announced-port': (ports) => `通告的端口与发布的端口不同（${ports}）。请把 cluster-announce-port 和 cluster-announce-bus-port 设为宿主机的端口。`,
  'inside-address': (address) => `重定向指向${address === '' ? '容器自己的地址' : ` ${address}`}，从 Docker 网络之外无法访问。请把 cluster-announce-ip 设为宿主机的地址。`,
  'announces-loopback': (host) => `节点通告的是 ${host}，而对其他容器来说，这个地址是它们自己。请通告宿主机的地址。`,
  'binds-loopback': (host) => `节点只监听 ${host}，别人都访问不到。请绑定它通告的地址，或 0.0.0.0。`,
  'no-common-network': () => '这些节点没有共同的网络，也没有通告宿主机的地址，因此无法互相访问。',
  'no-masterauth': () => '设置了密码却没有 masterauth，副本将无法登录主节点。',
  'open-to-all': () => '没有密码，能访问这台机器的人都可以连接。请设置 requirepass 和 masterauth。',
  'few-primaries': (count) => `只有 ${count} 个主节点时，一个发生故障后就没有多数派来替换它。redis-cli 要求至少 3 个。`,
  'unknown-member': (address) => `创建集群时用到了 ${address}，但这些文件中没有节点在该地址。`,
  'not-created': () => '这里没有创建集群的步骤。启动后，请用各节点的地址运行 slotscope trib create。',
}

export const reviewZh: Wording<typeof reviewEn> = {
  fileReview: {
    heading: '它能运行吗？',
    lead: '打开 compose 文件或存放 redis.conf 的文件夹，看看它们会组成什么、有什么问题。不会启动任何东西。',
    folder: '打开文件夹…',
    files: '打开文件…',
    example: '试试示例',
    exampleName: '示例',
    empty: '还没有文件',
    emptyHint: '如果 compose 文件挂载了 redis.conf 或用到了 .env，请打开整个文件夹。',
    tooLarge: '文件超过 1,000 个或 4 MB。请打开只包含部署文件的文件夹。',
    shape: (primaries, replicas) => `${primaries} 个主节点，${replicas} 个副本`,
    nodeCount: (count) => `${count} 个节点`,
    finding: ({ code, detail }) => FINDINGS[code](detail),
    likewise: (details) => `同样的问题还有：${details}。`,
    nothing: '没有发现问题。',
    columns: { node: '节点', ports: '端口、总线', announced: '通告地址', published: '发布的端口' },
  },
}
