import { CHANGES } from './told-changes-zh.ts'
import { GOSSIP } from './told-gossip-zh.ts'
import { JOBS } from './told-jobs-zh.ts'
import { type Rule, translated } from './told-rules.ts'
import { DRILLS } from './told-drills-zh.ts'
import { KEYS } from './told-keys-zh.ts'
import { VALUES } from './told-values-zh.ts'
import { BULK } from './told-bulk-zh.ts'
import { SIZES } from './told-sizes-zh.ts'
import { LISTENING } from './told-listening-zh.ts'
import { WAYS } from './told-ways-zh.ts'
import { troubleZh } from '../features/topology/texts/trouble-zh.ts'

/* 简体中文：服务端以英文给出的原因。Redis 服务器自己的话（ERR …）保持原样。 */

const { trouble } = troubleZh
const known =
  (kind: keyof typeof trouble) =>
  (at: string, detail = '') =>
    trouble[kind]!(at, toldZh(detail))

/** Errors of the system, worded as strerror does, and of connections. */
const SHORT: readonly Rule[] = [
  [/^Connection refused$/, '连接被拒绝'],
  [/^Connection reset by peer$/, '对方重置了连接'],
  [/^No route to host$/, '没有到该主机的路由'],
  [/^Network is unreachable$/, '网络不可达'],
  [/^Name or service not known$/, '未知的主机名'],
  [/^Temporary failure in name resolution$/, '域名解析暂时失败'],
  [/^Connection timed out$/, '连接超时'],
  [/^Broken pipe$/, '管道已断开'],
  [/^Cannot assign requested address$/, '无法使用该地址'],
  [/^No such file or directory$/, '没有该文件或目录'],
  [/^Permission denied$/, '权限不足'],
  [/^Server closed the connection$/, '服务器关闭了连接'],
  [/^Connection closed$/, '连接已关闭'],
  [/^no reply within (\d+) ms$/, (ms) => `${ms} 毫秒内没有响应`],
  [/^node (\S+) answers there$/, (node) => `该地址上是节点 ${node}`],
  [/^its primary is not known$/, '它的主节点未知'],
  [/^session token refused$/, '会话令牌被拒绝'],
  [/^expected (\S+), found (\S+)$/, (expected, found) => `应为 ${expected}，实为 ${found}`],
  [/^(\S+:\d+): (.+)$/, (at, detail) => `${at}：${toldZh(detail)}`],
  [
    /^(.+); also tried (.+)$/,
    (first, others) => `${toldZh(first)}；还尝试了 ${others.split(', ').map(toldZh).join('，')}`,
  ],
]

/** What is wrong with TLS or an SSH tunnel. */
const SECURITY: readonly Rule[] = [
  [/^(?:TLS: )?its certificate is self-signed.*$/, '证书是自签名的，在这里不受信任；请把它或它的 CA 填为 CA 证书'],
  [
    /^(?:TLS: )?its certificate is signed by a CA that is not trusted.*$/,
    '签发证书的 CA 在这里不受信任；请填写该 CA 证书',
  ],
  [/^(?:TLS: )?its certificate has expired$/, '证书已过期'],
  [/^(?:TLS: )?its certificate is not valid yet.*$/, '证书尚未生效（本机时钟可能不准）'],
  [/^(?:TLS: )?it asks for a client certificate$/, '服务器需要客户端证书'],
  [/^(?:TLS: )?it does not accept the client certificate.*$/, '服务器不接受客户端证书，因为它不认识签发该证书的 CA'],
  [/^(?:TLS: )?it does not know this server name \(SNI\)$/, '服务器不认识这个服务器名称（SNI）'],
  [/^(?:TLS: )?it does not speak TLS.*$/, '服务器不使用 TLS（这可能是它的非 TLS 端口）'],
  [/^(?:TLS: )?the passphrase of the (?:private|SSH) key is missing or wrong$/, '私钥口令缺失或错误'],
  [/^(?:TLS: )?the (?:private|SSH) key file contains no readable private key$/, '私钥文件中没有可以读取的私钥'],
  [/^(?:TLS: )?the certificate file contains no certificate$/, '证书文件中没有证书'],
  [/^(?:TLS: )?the private key belongs to another certificate$/, '私钥与证书不匹配'],
  [
    /^it closed the connection without a reply; (.*)$/,
    (question) =>
      `它没有回复就关闭了连接（${question.startsWith('is this') ? '这可能是 TLS 端口' : '它可能需要客户端证书'}）`,
  ],
  [/^no SSH server answered in time$/, 'SSH 服务器响应超时'],
  [/^the SSH server did not accept the user name, password or key$/, 'SSH 服务器不接受该用户名、密码或密钥'],
  [
    /^the SSH server did not accept the user name, password or key; (.+)$/,
    (more) => `SSH 服务器不接受该用户名、密码或密钥；${toldZh(more)}`,
  ],
  [/^no SSH agent is running.*$/, '没有正在运行的 SSH agent（未设置 SSH_AUTH_SOCK）'],
  [/^the SSH agent failed \((.+)\)$/, (why) => `SSH agent 出错（${why}）`],
  [
    /^the SSH server wants a new password for (\S+) first.*$/,
    (user) => `SSH 服务器要求 ${user} 先更改密码；请先用 ssh 登录一次`,
  ],
  [/^it does not allow forwarding to (\S+) (\(.+\))$/, (to, options) => `它不允许转发到 ${to} ${options}`],
  [/^SSH does not support this type of key \((.+)\)$/, (type) => `SSH 不支持这种密钥（${type}）`],
  [/^th(?:e|is) connection is read-only.*$/, '此连接为只读'],
]

const NODES: readonly Rule[] = [
  [/^No server answers at (\S+) \((.+)\)\. Check the host.*$/, known('unreachable')],
  [/^(\S+) did not answer in time \((.+)\)\. Check.*$/, known('timeout')],
  [/^(\S+) is a Redis server without cluster mode\..*$/, known('not-a-cluster')],
  [/^(\S+) does not speak the Redis protocol \((.+)\)\. Check.*$/, known('not-redis')],
  [/^(\S+) asks for a password\..*$/, known('no-auth')],
  [/^(\S+) did not accept the user name or password \((.+)\)\.$/, known('wrong-password')],
  [/^The user may not do this on (\S+) \((.+)\)\. Ask.*$/, known('no-permission')],
  [/^The connection to (\S+) was lost \((.+)\)\.$/, known('lost')],
  [/^(\S+) refused the connection \((.+)\)\.$/, known('refused')],
  [/^No TLS connection to (\S+): (.+)\.$/, known('tls')],
  [/^The SSH tunnel through (\S+) failed: (.+)\.$/, known('tunnel')],
  [/^The SSH server (\S+) shows another key than before: (.+)\. Somebody.*$/, known('host-key')],
  [/^The SSH server (\S+) is not known yet\. Its key is (.+); accept.*$/, known('host-key')],
  [/^From here, (\S+) leads to another server than.*$/, (at) => known('wrong-server')(at)],
  [/^It can’t be checked whether (\S+) leads from here.*$/, (at) => known('unproven-server')(at)],
  [/^Another node than expected answers at (\S+) \((.+)\)\. Check.*$/, known('wrong-node')],
  [/^(\S+) is another machine than the one you connected to.*$/, known('foreign')],
]

const FINDINGS: readonly Rule[] = [
  [/^Node (\S+) is still joining \(handshake\)\.$/, (node) => `节点 ${node} 仍在加入集群（握手中）。`],
  [/^Node (\S+) \(\w+\) is marked as failed \(FAIL\)\.$/, (node) => `节点 ${node} 已被集群标记为已下线（FAIL）。`],
  [/^Node (\w+) has no known address\.$/, (node) => `节点 ${node} 的地址未知。`],
  [/^Sorry, can't connect to node \S+ +(.+)$/s, (why) => toldZh(why)],
  [/^Sorry, can't connect to node (\S+)$/, (node) => `无法连接节点 ${node}。`],
  [/^Node (\S+) \(\w+\) is no longer at its address\.$/, (node) => `节点 ${node} 已不在其地址上。`],
  [/^Nodes don't agree about configuration!$/, '各节点的配置不一致。'],
  [
    /^Node (\S+) has slots in (importing|migrating) state \((.+)\)\.$/,
    (node, word, slots) => `节点 ${node} 有${word === 'importing' ? '导入中' : '迁出中'}的槽（${slots}）。`,
  ],
  [/^Not all 16384 slots are covered by nodes\.$/, '并非所有 16,384 个槽都已分配。'],
  [/^Slots? (\S+) ha(?:s|ve) (\d+) owners:$/, (slots, count) => `槽 ${slots} 有 ${count} 个所属节点。`],
]

const ACTIONS: readonly Rule[] = [
  [/^a sandbox called "(.+)" is (?:already running|being started).*$/, (name) => `名为“${name}”的沙箱已在运行。`],
  [
    /^"(.+)" has kept data of (\d+) (?:primary|primaries) with (\d+) replicas? each \((.+)\);.*$/,
    (name, masters, replicas) =>
      `“${name}”保留的数据属于 ${masters} 个主节点、各 ${replicas} 个副本。请按此启动，或换一个名称。`,
  ],
  [/^the mode "(.+)" has (.+)$/, (mode) => `“${mode}”模式不支持这些选项。`],
  [/^port (\d+) or its bus port is in use.*$/s, (port) => `端口 ${port} 或其总线端口已被占用。`],
  [/^port (\d+) on (\S+) is in use.*$/s, (port) => `端口 ${port} 已被占用。`],
  [
    /^no (\d+) consecutive free ports.* between (\d+) and (\d+).*$/,
    (count, first, last) => `在 ${first} 与 ${last} 之间找不到 ${count} 个连续的空闲端口。`,
  ],
  [
    /^(\S+) is not on PATH; install it.*$/,
    (program) => `${program} 不在 PATH 中。请安装它，或使用无需安装的内置引擎。`,
  ],
  [/^node (\d+) did not start: (.+)$/s, (port, why) => `节点 ${port} 未能启动：${toldZh(why)}`],
  [/^the nodes did not agree within (\d+) ms.*$/s, (ms) => `各节点在 ${ms} 毫秒内未达成一致。`],
  [/^stopped while starting$/, '启动过程中被停止。'],
  [/^nobody serves slot (\d+)$/, (slot) => `槽 ${slot} 未分配。`],
  [
    /^(\S+) owns slot (\d+) already: choose another shard$/,
    (node, slot) => `槽 ${slot} 已属于 ${node}：请选择另一个分片。`,
  ],
  [/^slot (\d+) is open already; finish or fix that first$/, (slot) => `槽 ${slot} 已在迁移中，请先完成迁移或修复。`],
  [
    /^slot (\d+) holds (\d+) keys; this is for slots of up to (\d+)\..*$/,
    (slot, keys, most) => `槽 ${slot} 有 ${keys} 个键，这里最多处理 ${most} 个。请用 \`npx slotscope trib reshard\`。`,
  ],
  [/^that node is no primary of this cluster$/, '该节点不是此集群的主节点。'],
  [/^that is no command line: its quotes do not match$/, '这不是一条命令：引号不匹配。'],
  [/^([A-Z]+) answers for ever.*$/, (name) => `${name} 会不断回复，请在终端中使用它。`],
  [/^there is no (?:such|unfinished operation).*$/, '它已经不存在了。'],
  [/^this step is not possible while the slot is.*$/, '该槽当前的状态不允许这一步。'],
  [/^the sandbox is (?:starting|stopping|stopped|failed)$/, '沙箱未在运行。'],
  [/^only a cluster takes further nodes$/, '只有集群可以增加节点。'],
  [/^node (\d+) is a member of the cluster.*$/, (port) => `节点 ${port} 是集群的成员，须先将它移出集群。`],
  [/^node (\d+) is still known to members of the cluster$/, (port) => `集群的成员仍然认识节点 ${port}。`],
  [/^no node of the cluster answers, which could say.*$/, '集群没有节点响应，无法确认是否仍需要该节点。'],
  [
    /^node (\d+) has (\d+) key\(s\) that the cluster does not have$/,
    (port, count) => `节点 ${port} 有 ${count} 个键，而集群中没有这些键。`,
  ],
  [
    /^the sandbox "(.+)" runs in another version of Slotscope.*$/,
    (name) => `沙箱“${name}”由另一个版本的 Slotscope 运行，不支持此操作。`,
  ],
  [/^the first picture is still being taken$/, '仍在首次读取集群状态。'],
  [/^(\d+) terminals are open already; close one first$/, (count) => `已打开 ${count} 个终端，请先关闭一个。`],
  [/^the connection was closed$/, '连接已关闭'],
  [/^quit$/, '已退出'],
  [/^Slotscope is stopping$/, 'Slotscope 正在停止'],
  [/^(.+) is connected read-only$/, (name) => `${name} 以只读方式连接。`],
  [/^the link to Slotscope broke before an answer came$/, '在收到回复之前，与 Slotscope 的连接断开了。'],
  [/^(\S+): no answer within (\d+) s$/, (_, seconds) => `${seconds} 秒内没有响应。`],
  [/^another change of this cluster is under way$/, '此集群正在进行另一项变更。'],
  [/^there is nothing to do$/, '没有需要执行的操作。'],
  [/^that moment is no longer kept$/, '该时刻的记录已不再保留。'],
  [/^no slot was chosen to be put on its way$/, '尚未选择要迁移的槽。'],
  [
    /^(\S+) has not heard of the epoch of (\S+) yet.*$/,
    (node, other) => `${node} 还不知道 ${other} 的纪元，请稍后重试。`,
  ],
  [/^(?:READONLY )?(\S+) was not sent: this connection is read-only.*$/, (name) => `${name} 没有发送：此连接为只读。`],
  [/^something went wrong inside Slotscope.*$/, '详情请查看日志。'],
  [/^This is no list of Slotscope connections\.$/, '这不是 Slotscope 的连接列表。'],
]

const RULES: readonly Rule[] = [
  ...GOSSIP,
  ...JOBS,
  ...NODES,
  ...SECURITY,
  ...SHORT,
  ...FINDINGS,
  ...ACTIONS,
  ...CHANGES,
  ...WAYS,
  ...DRILLS,
  ...KEYS,
  ...VALUES,
  ...BULK,
  ...SIZES,
  ...LISTENING,
]

/** Translates a reason. Returns the text unchanged where there is no translation. */
export function toldZh(text: string): string {
  return translated(text, RULES) ?? text
}
