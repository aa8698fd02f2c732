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
  [/^The address must be one IPv4 address /, '地址必须是这台机器的一个 IPv4 地址，例如 192.168.1.20。'],
  [/^Inside a container, a loopback address /, '在容器内，回环地址就是容器自己。请填写机器的地址，或者留空。'],
  [/^Ports must stay at or below (\d+), /, (port) => `端口不能大于 ${port}，因为每个节点的总线要使用高 10000 的端口。`],
  [/^A compose file is for one machine, and takes at most (\d+) nodes\.$/, (count) => `compose 文件用于一台机器，最多 ${count} 个节点。`],
  [/^Not each of the 16384 slots has exactly one owner/, '并非每个槽都恰好有一个所有者，复制出的集群同样无法工作。请运行 trib check。'],
  [/^(.*) exists already, so nothing was written\. /, (path) => `${path} 已存在，因此没有写入任何文件。请换一个文件夹。`],
  [/^Cannot write to (.*): (.*)\.$/, (folder, why) => `无法写入 ${folder}：${why}。`],
]
