import type { Translations } from '../../../src-main/contract/messages.ts'

export const logRuleZh: Translations['logRule'] = {
  failures: (nodes) => `${nodes} 的日志中有规则无法解释的故障。`,
  unknownImpact: '日志未说明对客户端的影响。',
  failuresCause: '原因不明。之后的日志未表明这些故障已结束。',
  moreLines: (count) => `另有 ${count} 种消息未列出。`,
  readLines: '请在日志中阅读这些行及其之前的内容。它们可能含有键或密码，因此这里已截短。',
  askServers: '对运行中的服务器执行诊断，以了解当前状态。',
  endsDown: (nodes) => `${nodes} 的日志结束时，集群或某个主节点处于下线状态。`,
  writesMayFail: '在此期间写入可能失败。',
  endsDownCause: '某个主节点无法访问，或有槽没有主节点。日志也可能恰好在恢复之前结束。',
  peersDown: (sentinels, peers) => `在 ${sentinels} 的日志结束时，它认为 ${peers} 已下线。`,
  peersDownCause: '它们已停止，或者哨兵无法访问它们：端口被防火墙或保护模式挡住，或者 NAT 改变了哨兵所知的地址。',
  reachPeers: '从哨兵所在的主机向这些地址发送 PING。然后对运行中的哨兵和服务器进行诊断，以了解哪些修复是安全的。',
  failoverImpact: '如果主节点当时已下线，其间的写入会失败。下一次故障转移可能同样失败。',
  electionCause: '选举没有成功：应答的投票者太少、副本数据太旧，或主节点先恢复了。',
  manualTimeoutCause: '副本未能及时（默认 5 秒）追上主节点并赢得选举。主节点没有槽时，副本不会发起选举。',
  checkManualFailover:
    '重试之前，请确认主节点有槽、副本已连接且没有延迟，并且多数主节点将它列为副本。FORCE 和 TAKEOVER 可能丢失写入。',
  checkCandidates:
    '用 SENTINEL REPLICAS 确认该组有可访问、已连接且优先级大于 0 的副本。用 SENTINEL MASTERS 确认没有副本被当作主节点监控。',
  cannotStart: (node) => `${node} 无法启动。`,
  exits: '进程退出，无法服务客户端。',
  badConfig: '它不接受自己的配置，或无法读取配置所需的文件。',
  correctConfig: '修正日志指出的行或文件。如果文件是为其他版本编写的，某些设置可能无法识别。',
  removeDuplicate: '先备份 sentinel.conf，再删除日志指出的重复行。保留 myid 和各纪元。同一地址的两个名称也算重复。',
  portTaken: '端口已被占用或不允许使用，或 bind 指定了本机没有的地址。',
  fileTaken: '另一个进程正在使用它的 nodes.conf。',
  findOtherProcess:
    '用 ss -ltnp 查看该服务器是否已在运行；如果是，请让它继续运行。否则检查 bind，并为每个服务器设置各自的 port 和 dir。不要删除 nodes.conf。更换 dir 的服务器需要把自己的文件一并移过去，否则会以空数据启动。',
  notSaved: (nodes) => `${nodes} 无法保存配置。`,
  notSavedImpact: '暂无影响。重启后将使用旧文件，其中可能仍是以前的主节点。',
  mountedFile: '该文件被单独挂载到容器中，因此无法通过重命名来替换。',
  unwritableCause: '文件或其目录不存在或不可写，或磁盘已满。',
  beforeRestart: '如果修复需要重启，请先把当前主节点写入文件；若要重启的是主节点，先让副本接管。每次只重启一个进程。',
  makeWritable:
    '让服务器的用户可以写入该文件及其目录，并检查剩余空间。在容器中，请挂载包含该文件的可写目录。ConfigMap 是只读的，需要把文件复制出来。',
  deletedKeys: (nodes) => `${nodes} 删除了由其他节点负责的槽中的键。`,
  keysMayBeMissing: '虽然所有槽都有节点负责，仍可能有键丢失。',
  deletedKeysCause: '它启动或接替时带着其他分片的数据（例如地址互换之后），或使用了重新分片之前的文件。',
  restoreMissing:
    '请检查应用是否缺少键。如果缺少，在复制文件之前不要启动该分片已停止的节点：那些文件可能是最后一份数据。trib restore 可从 RDB 文件或备份中补回缺少的键。',
  saveAgain: '然后把服务器当前的角色和设置写入其配置文件，或向哨兵发送 SENTINEL FLUSHCONFIG。',
  handshakesFail: (nodes) => `${nodes} 上的 TLS 握手失败。`,
  handshakeImpact: '相关的客户端、副本或集群节点无法连接。',
  findPeer:
    '查明是谁在连接；较新的服务器会记录地址。如果是副本或集群节点，请先备份每个未连接副本的快照：同步会替换它的数据。',
  certificateCause: '证书缺失、已过期，或不被对方信任。',
  checkCertificates:
    '用 openssl verify 以对方的 CA 检查双方的证书。即使 tls-auth-clients 为 no，集群节点之间也会互相验证，因此除非设置了 tls-client-cert-file，其证书还必须允许客户端用途。',
  plainCause: '对端未使用 TLS 就连接了 TLS 端口。',
  useTls: '在对端启用 TLS：客户端或健康检查需开启 TLS，副本和哨兵使用 tls-replication，集群节点使用 tls-cluster。',
  cipherCause: '双方可能没有共同的 TLS 版本或密码套件。',
  compareCiphers: '将 tls-protocols、tls-ciphers 和 tls-ciphersuites 与对端支持的进行比较。',
  notBus: (nodes) => `${nodes} 的集群总线端口收到了其他流量。`,
  notBusCause: '客户端、监控或扫描程序连接了总线端口，或只有部分节点启用了 tls-cluster。',
  http: (nodes) => `${nodes} 的客户端端口收到了 HTTP 请求。`,
  httpCause: '健康检查或指标采集程序用错了端口，或外部人员可以访问该服务器。',
  closesConnections: '服务器会关闭这些连接。其他客户端不受影响。',
  findSender:
    '通过日志或 tcpdump 找到发送方，并修正其端口或协议。总线端口只对集群节点开放，客户端端口只对自己的机器开放。',
  notSyncedSince: (node) => `${node} 的复制失败，此后日志中没有成功的同步。`,
  primaryIsReplica: '它的主节点本身是一个没有复制连接的副本。两者可能互为副本。',
  confirmPrimary:
    '确认日志中的主节点是你自己的。如果不是，可能有外部人员发送了 REPLICAOF：请对外关闭端口，不要修复该连接。',
  nobodyListens: '主节点的地址上没有进程监听：它已停止、已迁移，或绑定了其他网络接口。',
  noAnswer:
    '主节点的地址没有应答：主机宕机或卡顿、防火墙丢弃了数据包，或 Kubernetes Service 没有端点。一次尝试可能挂起整个 repl-timeout。',
  primarySilent: '主节点在整个 repl-timeout 内没有发送任何数据。它卡顿、断网，或已断开该副本。',
  closedByPrimary: '对方关闭了连接。可能只有一方使用 TLS，或在该地址应答的是代理或其他程序。',
  protectedMode: '主节点没有密码且处于保护模式，因此拒绝其他机器的连接。',
}
