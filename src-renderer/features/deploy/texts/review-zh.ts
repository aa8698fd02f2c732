import type { ReviewCode } from '../../../../src-main/contract/model.ts'
import type { Wording } from '../../../i18n/en.ts'
import type { reviewEn } from './review-en.ts'

/* 简体中文：检查部署文件。 */

const KEEP_ADDRESSES =
  '请为容器分配固定的 IP 地址，或者使用名称：在每台服务器（包括主节点）上把 replica-announce-ip 设为它自己的名称，并在哨兵上设置“sentinel resolve-hostnames yes”和“sentinel announce-hostnames yes”。'

/** The review's own words in a detail. What a server says stays as it says it. */
const PHRASES: readonly (readonly [RegExp, string])[] = [
  [/\bline (\d+)(, )?/, '第 $1 行 '],
  [/a comment must have a line of its own/, '注释必须单独占一行'],
  [/there is no such setting/, '没有这个配置项'],
  [/has no such setting/, '没有这个配置项'],
  [/wrong number of arguments/, '参数个数不对'],
  [/Kustomize patch/, 'Kustomize 补丁'],
  [/unbalanced quotes/, '引号不成对'],
  [/a line of ``` from Markdown is in it/, '其中有 Markdown 的 ``` 行'],
  [/is no address/, '不是地址'],
  [/a rule is not valid/, '有一条规则无效'],
  [/argument must be a number/, '参数必须是数字'],
  [/not allowed in cluster mode/, '不能用于集群模式'],
  [/this is a setting of Sentinel.*/, '这是哨兵的配置项，而服务器启动时没有 --sentinel'],
]

const inChinese = (detail: string): string =>
  PHRASES.reduce((text, [phrase, chinese]) => text.replace(phrase, chinese), detail)
const FROM_INSIDE =
  '其他容器可以访问；如果是 IP 地址，Linux 宿主机也可以。macOS 或 Windows 上的 Docker Desktop 和其他机器则不行。'
const setPassword = (place: string): string =>
  `${place === '' ? '请设置 requirepass' : `requirepass 在这里不起作用，请把 default 用户的 nopass 换成密码（${place}）`}。之后所有服务器都需要把它设为 masterauth，哨兵需要“sentinel auth-pass”。创建命令、健康检查和客户端也需要它。`
const ANNOUNCE_HOST =
  '请把每个节点的端口和总线端口发布到其他节点都没有使用的端口号上，把 cluster-announce-port 和 cluster-announce-bus-port 设为这些端口号，并把 cluster-announce-ip 设为宿主机的地址。'

const FINDINGS: Readonly<Record<ReviewCode, (detail: string) => string>> = {
  'no-nodes': () => '这些文件中没有找到 Redis 或 Valkey 服务器。',
  unreadable: (why) => `无法读取：${inChinese(why)}。`,
  'odd-blank': (line) =>
    `第 ${line} 行有不换行空格或全角空格，从网页复制的文本常有这种情况。只有普通空格才能分隔单词。`,
  'file-encoding': () => 'Redis 和 Valkey 无法读取带 BOM、UTF-16 编码或只用 CR 换行的文件。请保存为普通的 UTF-8。',
  'refused-setting': (why) => `服务器将无法启动：${inChinese(why)}。`,
  'missing-mount': (path) =>
    `挂载的 ${path} 不存在。Docker 会在该位置创建一个空文件夹，服务器会退出，或在没有这个文件的情况下运行。`,
  'missing-copy': (path) => `Dockerfile 复制的 ${path} 不存在，镜像无法构建。`,
  'no-such-file': (path) => `服务器启动时 ${path} 并不存在。请挂载、复制或创建它。`,
  'image-variable': (names) => `没有 ${names}，该镜像不会启动。`,
  'crlf-script': (path) => `${path} 使用 Windows 换行符，Linux 无法运行它。请以 LF 保存。`,
  'container-ends': () =>
    '服务器转入后台，又没有别的进程在运行，容器会立即退出。请设置 daemonize no，启动时也不要加 &。',
  'blocks-script': () => '有一个服务器在前台启动，脚本永远执行不到后面的行。请加上 & 或 daemonize yes。',
  'cluster-off': () => '没有开启集群模式。请设置 cluster-enabled yes，并给每个节点单独的 dir。',
  'same-port': (port) => `本机端口 ${port} 被占用了两次，第二个节点将无法启动。`,
  'same-address': (address) => `多个节点使用了地址 ${address}。每个节点都需要自己的地址。`,
  'same-nodes-file': (path) => `多个节点把状态保存在 ${path}，只有第一个能启动。请给每个节点单独的 dir。`,
  'bus-port-too-high': (port) => `集群总线需要端口 ${port}。请选择不大于 55535 的端口，或设置 cluster-port。`,
  'bus-not-published': (port) => `总线端口 ${port} 没有发布，其他节点却被指向宿主机。创建集群时会一直等待。`,
  'port-not-published': (port) => `端口 ${port} 没有发布，客户端和副本却被指向宿主机。`,
  'published-port-unused': (ports) => `发布的端口上没有程序监听（${ports}）。请发布服务器的端口，或让它监听这个端口。`,
  'announced-port': (ports) => `通告的端口与发布的端口不同（${ports}）。${ANNOUNCE_HOST}`,
  'announces-loopback': (host) =>
    `节点通告的是 ${host}，而对其他容器来说，这个地址是它们自己。请不要通告地址，或通告宿主机的地址以及只为这台服务器发布的端口，集群中还包括总线端口。`,
  'no-address': (why) => `服务器将无法启动，或无法与其他服务器互相找到：${inChinese(why)}。`,
  'announces-nobody': (address) =>
    `它通告的是 ${address}，其他节点在那里找不到它。请通告它监听的地址和端口，或已发布的地址和端口。`,
  'binds-loopback': (host) => `节点只监听 ${host}，别人都访问不到。请绑定它通告的地址，或 0.0.0.0。`,
  'binds-foreign': (host) => `服务器绑定的 ${host} 不是其容器的地址，因此无法启动。请绑定 0.0.0.0。`,
  'protected-mode': (place) => `开启了保护模式且没有密码，服务器会拒绝来自其他地址的所有连接。${setPassword(place)}`,
  'no-common-network': () => '这些节点没有共同的网络，也没有通告宿主机的地址，因此无法互相访问。',
  'outside-subnet': (address) => `地址 ${address} 不在其网络的子网内，Docker 不会启动该容器。`,
  'no-masterauth': () => '设置了密码却没有 masterauth，副本将无法登录主节点。',
  'wrong-password': (setting) => `登录信息（${setting}）缺失，或不被服务器接受。`,
  'unknown-member': (address) => `创建集群时用到了 ${address}，但这些文件中没有节点在该地址。`,
  'too-few-primaries': (count) => `这样只有 ${count} 个主节点，而该命令要求至少 3 个。请增加节点或减少副本。`,
  'names-in-create': (host) => `创建集群时用了名称 ${host}，但 Redis 7 之前的 redis-cli 在这里只接受 IP 地址。`,
  'not-confirmed': () => '创建命令会要求输入“yes”，而在那里得不到这个词。请加上 --cluster-yes。',
  'member-twice': (address) => `创建命令中 ${address} 出现了两次，因此会失败或漏掉一个节点。请每个节点只写一次。`,
  'meet-unreachable': (address) => `创建命令让所有节点在 ${address} 会合，但它们在那里连不上该节点的总线，会一直等待。`,
  'unknown-primary': (address) => `主节点被指定为 ${address}，但在那里访问不到这些文件中的服务器。`,
  'replica-cycle': () => '这些服务器互为副本，因此没有主节点，全都拒绝写入。请去掉持有键的那台的 replicaof。',
  'foreign-snapshot': (versions) =>
    `副本无法加载主节点的快照（${versions}），因此永远无法同步。请让两者使用同一种服务器和版本。`,
  'sentinel-hostname': (host) =>
    `哨兵不能用名称 ${host} 启动。请加上“sentinel resolve-hostnames yes”，或改用 IP 地址。`,
  'sentinel-file': () => '没有可写的配置文件，哨兵不会启动。请先把文件复制到可写的位置。',
  'quorum-too-high': (counts) => `quorum 大于哨兵的数量（${counts}），永远不会发生故障转移。`,
  'tls-incomplete': (setting) => `TLS 的配置不完整：缺少 ${setting}。`,
  'tls-to-plain': (target) =>
    `它用 TLS 连接一个没有 TLS 的端口（${target}）。请为另一端设置 tls-port，并连接该端口。副本和哨兵只有在设置 tls-replication yes 时才会通告自己的 TLS 端口。`,
  'plain-to-tls': (target) =>
    `它不用 TLS 连接一个 TLS 端口（${target}）。副本或哨兵需要 tls-replication yes 和证书，创建命令需要 --tls。`,
  'rewrite-repeats': (setting) =>
    `“${setting}”写在被包含的文件或参数中。哨兵在启动时、被监控的服务器在故障转移时，会把它复制到主配置文件里。下一次启动会因它出现两次而失败。请只在主配置文件中设置它。`,
  'refused-compose': (key) => `Compose 会拒绝它：${key} 无法识别、没有声明或重复出现。`,
  'refused-manifest': (field) => `Kubernetes 会拒绝它，或永远不启动它的 Pod。请修正 ${field}。`,
  'service-without-pods': (target) => `该 Service 没有指向任何服务器（${target}）。请检查 selector 和 targetPort。`,
  'read-only-data': (path) => `服务器必须写入 ${path}，但它位于只读挂载上。`,
  'same-sentinel-id': () => '这些哨兵的 ID 相同，会把彼此当成自己，因此永远不会故障转移。请删除“sentinel myid”。',
  'too-few-replicas': (counts) => `min-replicas-to-write 大于副本数（${counts}），因此主节点会拒绝所有写入。`,
  'missing-program': (name) => `镜像中没有 ${name}。请使用该镜像自带服务器的程序，或改用 Valkey 镜像。`,
  'fails-second-start': () =>
    '服务器只能启动一次。卷中有了首次启动留下的文件后，脚本会在启动服务器之前结束。可能缺少某个变量。',
  'create-ends-container': () =>
    '第二次启动时，节点已组成集群，创建命令会失败，容器随即连同其中的服务器一起结束。请仅在 CLUSTER INFO 显示尚未分配槽位时创建。',
  'no-interpreter': (path) => `${path} 不以 #! 开头，容器会因“exec format error”而结束。请把 #!/bin/sh 写在第一行。`,
  'http-probe': (port) =>
    `探针用 HTTP 访问端口 ${port}，而服务器不支持 HTTP，因此永远不会通过。请使用 exec 或 tcpSocket。`,
  'slots-uncovered': (count) =>
    `16384 个槽中有 ${count} 个没有归属。如果某个已停止的节点持有它们的键，请用原有文件启动它。否则请运行 slotscope trib fix HOST:PORT，它会把这些槽分给其他节点，但不带键。`,
  'slots-failed': (count) =>
    `有 ${count} 个槽属于已故障的主节点。较新的键可能在它上面，也可能在副本上，而所有节点都会复制成为主节点的那一个。请先把它的文件夹复制到别处，再在各副本上运行 SAVE 并复制其文件夹。然后让最新的副本接管，或重新启动它。`,
  'inside-address': (address) =>
    `重定向指向${address === '' ? '容器自己的地址' : ` ${address}`}。${FROM_INSIDE}如有需要，${ANNOUNCE_HOST}`,
  'sentinel-inside-address': (address) =>
    `哨兵告诉客户端的地址是${address === '' ? '主节点容器的 IP 地址' : ` ${address}`}。${FROM_INSIDE}`,
  'pod-address': () =>
    'NodePort 或 LoadBalancer 通向这些节点，但重定向给出的是 Pod 自己的地址。Kubernetes 之外的客户端只有能访问 Pod 网络时才能跟随重定向。',
  'sentinel-hostname-if-new': (host) =>
    `镜像的版本未知。从 Redis 6.2 起，若没有 "sentinel resolve-hostnames yes"，哨兵使用名称 ${host} 时不会启动；更早的版本则拒绝这一行。IP 地址适用于所有版本。`,
  'protected-mode-if-new': (place) =>
    `镜像的版本未知。从 Redis 7 起，即使设置了 bind，没有密码的保护模式也会拒绝来自其他地址的所有连接；更早的版本则允许任何人连接。${setPassword(place)}`,
  'only-in-swarm': (field) =>
    `deploy.replicas 的各个副本共用此项（${field}）。这在 Swarm（docker stack deploy）中可行，用 docker compose up 则会失败。`,
  'same-host-path': (path) =>
    `调度到同一个 Kubernetes 节点的 Pod 都会写入该节点的 ${path}。集群节点会因此无法启动，其他服务器会互相覆盖文件。请使用 volumeClaimTemplates。`,
  'docker-desktop-name': (host) =>
    `只有 Docker Desktop 自带 ${host} 这个名称。Linux 上需要 extra_hosts，宿主机上的客户端则需要在 hosts 文件中写入它。`,
  'open-to-all': (place) => `没有密码，能访问这台机器的人都可以连接。${setPassword(place)}`,
  'ignored-password': () =>
    'requirepass 不起作用：aclfile 或 “user default” 行会取代它。请在那里为 default 用户设置密码。',
  'open-user': (user) => `任何人都可以不用密码登录（${user}）。请把 nopass 换成密码。`,
  'few-primaries': (count) => `只有 ${count} 个主节点时，一个发生故障后就没有多数派来替换它。redis-cli 要求至少 3 个。`,
  'not-created': (options) =>
    `这里没有创建集群的步骤。启动后，请列出所有节点运行 "slotscope trib create ${options && `${options} `}HOST:PORT ..."。运行它的机器须能通过节点之间互相访问的地址连接各节点。`,
  standalone: () => '这台服务器独立运行：没有集群模式，没有主节点，也没有副本。',
  'spare-port': (port) => `发布了端口 ${port}，但没有程序监听它。`,
  'probe-port': (port) => `健康检查访问端口 ${port}，而那里没有程序监听，因此永远不会通过。`,
  'probe-asks-nobody': (port) =>
    `健康检查访问端口 ${port}，而那里没有程序监听。请改为访问服务器的端口，并确认服务器停止时检查会失败。`,
  'ignored-variable': (name) => `该镜像会忽略 ${name}。`,
  'taken-from': (paths) => `有一个挂载位于这些文件之外，因此改为读取同名文件（${paths}）。`,
  'taken-dockerfile': (paths) => `假定该镜像由这些文件中的 Dockerfile 构建（${paths}）。`,
  'made-by-script': (script) => `服务器需要的文件要在运行 ${script} 之后才存在。已按该脚本将写入的内容判断。`,
  'few-sentinels': (count) => `请至少使用 3 个哨兵。只有 ${count} 个时，失去一个就无法再故障转移。`,
  'no-replica': () => '哨兵在监视这个主节点，但它没有可以接管的副本。',
  'monitors-nothing': () => '这个哨兵没有“sentinel monitor”行，因此什么也不监视。',
  'shared-sentinel-file': (path) => `多个哨兵把状态和 ID 写入 ${path}。请给每个哨兵一份单独的副本。`,
  'no-masterauth-after-failover': () => '故障转移后这台服务器会成为副本，而它的 masterauth 无法登录。',
  'same-data-file': (path) => `多台服务器把键保存到 ${path}，重启后会加载彼此的数据。请给每台服务器单独的 dir。`,
  'failing-command': (command) => `脚本运行 ${command} 时没有给出文件，因此什么也不会改变。可能是变量名拼错了。`,
  'state-not-kept': (path) => `${path} 不在持久卷上，Pod 被替换后会忘记它的集群和键。`,
  'older-replica': () => '这台服务器比它可能要复制的服务器旧，可能无法读取对方的快照。请统一版本。',
  'mixed-servers': () =>
    '这里的 Redis 和 Valkey 可能需要互相复制。两者的快照格式只在 Redis 7.2 和 Valkey 8.1 及以前相同。请统一使用其中一种。',
  'no-masteruser': () => 'default 用户已停用，副本无法登录主节点。请把 masteruser 和 masterauth 设为有复制权限的用户。',
  'roles-not-kept': () =>
    `重启会恢复这些文件中的角色。故障转移之后，旧主节点会因此重新成为主节点，其间的写入将丢失。请把 replicaof 和“sentinel monitor”写在各服务器能改写的主配置文件里，放在会保留的文件夹中，且启动时不要重新生成。或者在每次启动时向哨兵询问主节点。${KEEP_ADDRESSES}`,
  'watched-addresses-not-kept': () =>
    `哨兵会保存这些服务器的 IP 地址，而新容器可能得到彼此的地址。旧主节点可能因此重新成为主节点，故障转移之后的写入将丢失。${KEEP_ADDRESSES}`,
  'default-cannot-load': () =>
    '有些服务器（包括 Redis 7.0 至 8.0 和 Valkey 8.1）以用户 default 的权限加载 AOF 文件，即使该用户已停用。重启时，事务中该用户无权执行的写入会被丢弃。请授予它“~* &* +@all”，并让它保持停用，或使用客户端没有的密码。',
  'addresses-not-kept': () =>
    'nodes.conf 会保留，但其中的地址不会。如果所有节点都以新地址启动，在用 CLUSTER MEET 告知新地址之前，集群一直不可用。请通告固定的地址，或在每次启动时运行 CLUSTER MEET。',
  'replica-memory': (limit) =>
    `副本持有主节点的全部数据，可能超过此容器内存限制（${limit}）的 80%。请提高限制，或给主节点设置合适的 maxmemory。`,
  'taken-variables': (file) => `没有 .env，因此从 ${file} 读取了变量。Compose 不会读取该文件。`,
  'node-failing': () => '写入这份内容时，这些节点已故障或无法访问。',
  'keys-not-kept': (path) => `${path} 不在持久卷上，因此容器或 Pod 被替换后键会丢失。`,
  'no-persistence': () =>
    '没有任何数据保存到磁盘。主节点重启后为空，其副本也会随之清空。请设置 appendonly yes。为此每台服务器都需要单独的 dir，在容器中还须位于持久卷上。',
  'tiny-value': (setting) => `此值过小，无法正常工作（${setting}）。请检查单位：大小以字节计，超时以毫秒计。`,
  'over-memory-limit': (limit) =>
    `maxmemory 超过容器内存限制（${limit}）的 80%，服务器可能在达到它之前就被终止。请提高限制，或调低 maxmemory。`,
  'no-maxmemory': (limit) =>
    `容器有内存限制（${limit}），但服务器没有设置 maxmemory，键占满内存时它会被终止。请把 maxmemory 设得低于该限制。`,
  'create-repeats': () =>
    '节点组成集群后，创建命令会失败，并被无休止地重试。请在不会重启的容器中，仅在 CLUSTER INFO 显示尚未分配槽位时创建。',
  'same-volume-folder': (folder) =>
    `这些卷都指向文件夹 ${folder}，使用它们的服务器可能互相覆盖文件。请为每个卷指定各自的路径。`,
  'repeated-key': (line) =>
    `第 ${line} 行重复了一个键。kubectl 采用最后一个值，更严格的工具会拒绝该文件。请删除前一个。`,
  'old-compose': () => '只有 docker-compose 1 能读取把服务写在顶层的文件。请把它们放到“services:”之下。',
  'no-masterauth-yet': () =>
    '设置了密码却没有 masterauth。此节点一旦成为副本，将无法登录主节点。如果 default 用户已停用，还需要 masteruser。',
  'removes-data': (path) => `脚本在启动时删除 ${path}，因此服务器可能会丢失它的键或集群信息。`,
  'named-after-container': (path) =>
    `${path} 以容器的主机名或地址命名。新容器的主机名和地址不同，启动时找不到这个文件。请使用固定的路径。`,
  'old-state': (file) => `这些文件中有旧集群的 ${file}。创建命令会拒绝这样的节点，其中的地址也可能已过时。`,
  'open-slot': (slot) => `槽 ${slot} 正处于迁移中途。如果没有迁移在进行，请运行 slotscope trib fix HOST:PORT。`,
  'missing-file': (path) =>
    `${path} 未能在已读取的文件中找到，因此不知道它设置了什么。如果只打开了部分文件，请打开整个文件夹。其中只有 .conf、.sh 等常见扩展名的文件会被读取。`,
  'unset-variable': (name) => `变量 ${name} 在这些文件中没有值。请在启动前设置，例如写在 .env 中。`,
  'unknown-value': (what) => `这要到运行时才能知道：${what}。`,
  'unknown-setting': (setting) => `${setting} 可能属于某个模块或更新的服务器，没有检查。`,
  'unknown-image': (image) => `不知道镜像 ${image} 会启动什么。`,
  'unknown-command': (command) => `不知道 ${command} 会做什么。`,
  'unread-script': (where) => `有一个脚本无法读懂（${inChinese(where)}）。`,
  'bash-syntax': (where) =>
    `一个由 sh 运行的脚本使用了 bash 的语法（${where}）。这里按 bash 的方式解读它，但 sh 可能出错或有不同的行为。`,
  'no-server-found': () => '它似乎与 Redis 或 Valkey 有关，但没有找到它启动的服务器。',
  elsewhere: (address) => `从这些文件无法判断 ${address} 上是否有服务器。`,
  'which-machine': (port) => `这些文件都使用端口 ${port}。只有各自用于不同的机器才可行，而文件中没有说明。`,
  'unused-file': () => '所检查的部署没有用这个文件启动服务器。',
  'other-deployment': () => '这是启动服务器的另一种方式。请单独检查它。',
  template: () => '这是模板。请检查由它生成的文件；Helm chart 请检查 helm template 的输出。',
  operator: (kind) => `这个 ${kind} 的服务器由 Operator 创建，具体方式未知。`,
  'run-time-step': (step) => `${step} 的结果取决于运行中的系统。`,
  'script-fails': () => '就能读到的部分而言，它的命令以错误结束。此后的内容未被跟踪。',
  'mount-refuses': (path) =>
    `脚本要修改 ${path}，但会失败：挂载是只读的，或该路径本身就是挂载点，sed -i、mv 和 rm 无法替换它。服务器可能无法启动，或启动时没有这项修改。请先复制，再修改复制出的文件。`,
  'second-start-differs': (what) =>
    `有了首次启动留下的文件后，脚本在第二次启动时会改变这一项：${what}。不知道服务器重启后能否正常工作。`,
  'edited-export': () =>
    '它与 slotscope export 写出的内容不同。导出的脚本、探针和钩子依据服务器的回复行事，因此不知道它们是否仍然有效。',
  'unread-part': (part) => `没有分析 ${inChinese(part)}。`,
}

export const reviewZh: Wording<typeof reviewEn> = {
  fileReview: {
    heading: '它能运行吗？',
    lead: '打开 compose 文件、Kubernetes 清单、Dockerfile、脚本或 redis.conf，看看它们会组成什么、有什么问题。不会运行任何东西。',
    folder: '打开文件夹…',
    files: '打开文件…',
    paste: '或粘贴一个文件，或 CLUSTER NODES 的回复',
    pastedName: '粘贴的文本',
    example: '试试示例',
    exampleName: '示例',
    empty: '还没有文件',
    emptyHint: '请打开整个文件夹，这样挂载的文件、脚本和 .env 也会被读取。也可以打开 nodes.conf。',
    tooLarge: '文件超过 1,000 个或 4 MB。请打开只包含部署文件的文件夹。',
    shape: (primaries, replicas, sentinels) =>
      `${primaries} 个主节点，${replicas} 个副本${sentinels === undefined ? '' : `，${sentinels} 个哨兵`}`,
    nodeCount: (count) => `${count} 个节点`,
    finding: ({ code, detail }) => FINDINGS[code](detail),
    caution: () =>
      '以下建议适用于还没有键的服务器。对已有键的服务器，任何修改或重启都可能丢失键，所以请不要改动它们及其文件。请复制一份文件，修正并检查后用它启动新服务器：使用单独的项目或命名空间、容器名和单元名、端口、文件夹和卷，且不要写入任何旧服务器的地址。然后停止写入，在“键”页面复制每个数据库，包括只存在于可写副本上的键；函数、搜索索引和 ACL 用户不会被复制。在每次复制都显示“全部完成”之前，请保留旧服务器。',
    likewise: (details) => `同样的还有：${details.map(inChinese).join('；')}。`,
    nothing: '没有发现问题。',
    notJudged: '未能判断',
    others: (names) => `这些服务中没有看到服务器，未作检查：${names}。`,
    columns: {
      node: '节点',
      role: '角色',
      ports: '端口、总线',
      announced: '通告地址',
      published: '发布的端口',
      slots: '槽',
    },
    roles: {
      cluster: '集群节点',
      primary: '主节点',
      replica: '副本',
      sentinel: '哨兵',
      standalone: '独立',
      unknown: '未知',
    },
  },
}
