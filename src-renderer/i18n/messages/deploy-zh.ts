import type { Translations } from '../../../src-main/contract/messages.ts'

export const deployZh: Translations['deploy'] = {
  badName: '名称最多 40 个字符，只能包含小写字母、数字和连字符，并且必须以字母开头。',
  loopbackInContainer: '在容器内，回环地址就是容器自己。请填写机器的地址，或者留空。',
  badImage: '镜像必须是 redis:7.4.7 或 registry.example.com/valkey:9.0.3 这样的名称。',
  folderExists: (folder) => `${folder} 已存在，因此没有写入任何文件。请换一个文件夹。`,
  notWritable: (folder, reason) => `无法写入 ${folder}：${reason}。`,
  addressInSubnet: (address, subnets) =>
    `${address} 位于容器所用的网络（${subnets}）中，容器无法访问它。请填写其他地址。`,
  tooManyForCompose: (maxNodes) => `compose 文件用于一台机器，最多 ${maxNodes} 个节点。`,
  tooLittleMemory: (size) => `Pod 至少需要 ${size} 内存，否则还没达到 maxmemory 就会被终止。`,
  badSize: '大小必须是带 Mi、Gi 或 Ti 的整数，例如 512Mi 或 4Gi。',
  badAddresses: '每台机器必须有一个 IPv4 地址，例如 192.168.1.20 或 10.0.0.1,10.0.0.2,10.0.0.3。',
  addressTwice: '有一个地址填写了两次。',
  loopbackForMachines: '其他机器无法访问回环地址。请填写每台机器的地址。',
  tooFewMachines: (count) => `一个分片有 ${count} 个节点，要把它们分开需要 ${count} 台机器。`,
  tooManyMachines: (count) => `机器数多于节点数（${count} 个）。`,
  portTooHigh: (lastPort, busOffset) => `端口不能大于 ${lastPort}，因为每个节点的总线要使用高 ${busOffset} 的端口。`,
  notACreatePlan: '只有 trib create 的计划才描述整个集群。请先执行此计划，再导出集群。',
  slotsNotCovered: '并非每个槽都恰好有一个所有者，复制出的集群同样无法工作。请运行 trib check。',
}
