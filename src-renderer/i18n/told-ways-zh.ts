import type { Rule } from './told-rules.ts'

/* 简体中文：代理、导出和分区实验室拒绝的原因。 */

export const WAYS: readonly Rule[] = [
  [/^Port (\d+) is in use\. Choose another one\.$/, (port) => `端口 ${port} 已被占用。请换一个。`],
  [/^Cannot listen on (\S+): (.*)\.$/, (at, why) => `无法监听 ${at}：${why}。`],
  [/^The proxy's certificate or key cannot be used: (.*)\.$/, (why) => `代理的证书或私钥无法使用：${why}。`],
  [/^this connection has a proxy already$/, '此连接已经有一个代理'],
  [/^this connection has no proxy$/, '此连接没有代理'],
  [/^sample keys go only into sandboxes$/, '示例键只能写入沙箱'],
  [/^this cluster has no keys$/, '这个集群没有键'],
  [/^there are no keys in this text$/, '这段文本中没有键'],
  [/^The name may have up to 40 /, '名称最多 40 个字符，只能包含小写字母、数字和连字符，并且必须以字母开头。'],
  [
    /^The address must be one IPv4 address /,
    '每台机器必须有一个 IPv4 地址，例如 192.168.1.20 或 10.0.0.1,10.0.0.2,10.0.0.3。',
  ],
  [/^An address is given twice\.$/, '有一个地址填写了两次。'],
  [/^Other machines cannot reach a loopback address\. /, '其他机器无法访问回环地址。请填写每台机器的地址。'],
  [
    /^A shard has (\d+) nodes, so keeping them apart /,
    (count) => `一个分片有 ${count} 个节点，要把它们分开需要 ${count} 台机器。`,
  ],
  [/^There are more machines than the (\d+) nodes\.$/, (count) => `机器数多于节点数（${count} 个）。`],
  [/^The image must be a name such as /, '镜像必须是 redis:7.4.7 或 registry.example.com/valkey:9.0.3 这样的名称。'],
  [/^A size must be a whole number with /, '大小必须是带 Mi、Gi 或 Ti 的整数，例如 512Mi 或 4Gi。'],
  [
    /^A pod needs at least (\w+) of memory, /,
    (size) => `Pod 至少需要 ${size} 内存，否则还没达到 maxmemory 就会被终止。`,
  ],
  [/^Inside a container, a loopback address /, '在容器内，回环地址就是容器自己。请填写机器的地址，或者留空。'],
  [/^Ports must stay at or below (\d+), /, (port) => `端口不能大于 ${port}，因为每个节点的总线要使用高 10000 的端口。`],
  [
    /^A compose file is for one machine, and takes at most (\d+) nodes\.$/,
    (count) => `compose 文件用于一台机器，最多 ${count} 个节点。`,
  ],
  [
    /^Not each of the 16384 slots has exactly one owner/,
    '并非每个槽都恰好有一个所有者，复制出的集群同样无法工作。请运行 trib check。',
  ],
  [
    /^(.*) exists already, so nothing was written\. /,
    (path) => `${path} 已存在，因此没有写入任何文件。请换一个文件夹。`,
  ],
  [/^Cannot write to (.*): (.*)\.$/, (folder, why) => `无法写入 ${folder}：${why}。`],
]
