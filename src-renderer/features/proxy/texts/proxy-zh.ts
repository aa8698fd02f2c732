import type { ProxyFindingCode } from '../../../../src-main/contract/model.ts'
import type { Wording } from '../../../i18n/en.ts'
import type { proxyEn } from './proxy-en.ts'

/* 简体中文：代理及其报告。 */

const FINDINGS: Readonly<Record<ProxyFindingCode, readonly [seen: string, advice: string]>> = {
  'moved-loop': [
    '命令又回到了已经回复过 MOVED 的节点',
    '节点对某个槽的归属意见不一，或者客户端忽略了 MOVED。请运行 trib check。重新分片刚结束时，可让客户端稍等再重试。',
  ],
  'stale-table': [
    'MOVED 指出正确节点一秒之后，命令仍被发往错误的节点',
    '客户端没有及时更新槽表。请让它在收到 MOVED 后重新读取槽表，并在整个进程中只使用一个客户端。',
  ],
  redirects: ['重定向，每次都多一个往返', '迁移槽期间这是正常的。其他时候，说明客户端没有槽表，或槽表已过时。'],
  crossslot: [
    '命令因键分属多个槽而被拒绝',
    '请给一起使用的键加上相同的哈希标签，如 {user:1}:name，或者按槽分别发送命令。',
  ],
  'replica-moved': [
    '副本把命令转给了主节点',
    '故障转移刚结束时这是正常的。其他时候，说明客户端把写命令发给了副本，或者读取前没有发送 READONLY。',
  ],
  churn: [
    '连接在一秒之内就被关闭',
    '每个新连接都要握手、登录，往往还要读取整张槽表。请只创建一次客户端，并用于所有请求。',
  ],
  'replica-reads': ['读命令由副本回答', '副本可能还没有最新的写入，包括应用自己的写入。如果这很重要，请从主节点读取。'],
  'hot-slot': [
    '命令集中在同一个槽',
    '一个槽只由一个节点负责，增加节点没有帮助。如果这个键以读为主，请在应用中缓存它。计数器或队列可以拆成多个键。',
  ],
  'hot-tag': [
    '命令集中在带有同一个哈希标签的键',
    '队列、脚本和事务要求它们的键在同一个槽，所以请保留这个标签。它只由一个节点负责：如果该节点过于繁忙，请给每个队列或客户各用一个标签。',
  ],
  'crossslot-script': [
    '脚本因键分属多个槽而被拒绝',
    '脚本只在一个节点上运行，所以它的所有键都需要相同的哈希标签。如果脚本来自队列或锁的库，请在它的前缀中加上标签，如 {bull}。',
  ],
  'crossslot-transaction': [
    '事务因键分属多个槽而被拒绝',
    '请给这些键加上相同的哈希标签，或在框架的前缀中加上标签。如果这些命令不必一步完成，请用不带 MULTI 的管道发送。',
  ],
  'not-available': [
    '命令因单一入口不支持而被拒绝',
    '这些命令针对的是单台服务器。请直接发给某个节点，或关闭发送它们的功能。',
  ],
  abandoned: ['连接在命令等待期间被关闭，这些命令没有执行', '请让客户端读完回复再关闭；如果节点较慢，请加大超时时间。'],
  disconnected: [
    '代理断开了客户端',
    '示例是最近一次的原因。如果是内存问题，请让客户端及时读取回复并减少一次发送的数据，或者给代理更多内存。',
  ],
}

export const proxyZh: Wording<typeof proxyEn> = {
  proxy: {
    heading: '代理',
    lead: '让应用通过本机的一个端口访问这个集群，并观察它的行为。',
    needsCluster: '代理用于集群。应用可以直接连接这台服务器。',
    mode: '代理类型',
    modes: {
      recording: { name: '记录', hint: '用于支持集群的客户端。它们的每一跳都会被追踪。' },
      single: { name: '单一入口', hint: '用于不支持集群的客户端。集群看起来像一台服务器。' },
    },
    port: '本机端口',
    memory: '所有客户端可用的内存（单个客户端可用一半）',
    start: '启动',
    stop: '停止代理',
    stopLead: (count) => `应用的 ${count} 个连接将被关闭。报告会保留。`,
    lend: '借用此连接的登录身份',
    lendHint: '否则，应用自己登录集群。',
    password: '代理的密码（留空则本机任何程序都能使用）',
    tls: '对应用使用 TLS',
    files: { certFile: '证书（PEM 文件）', keyFile: '私钥（PEM 文件）', caFile: '客户端证书的 CA（可选）' },
    connectTo: (mode) => `${mode}：请让应用连接到`,
    tryIt: '在命令行中试一试',
    nodePorts: '各节点的端口',
    noReport: '还没有报告',
    noReportHint: '报告会显示重定向、过时的槽表、热点槽等，并针对你的客户端库给出建议。',
    report: {
      heading: '报告',
      lastHeading: '上次的报告',
      traces: '显示追踪',
      clear: '清空',
      figures: {
        commands: '命令',
        redirects: '重定向率',
        staleMoved: '因槽表过时',
        loops: 'MOVED 循环',
        crossSlot: 'CROSSSLOT',
        replicaReads: '从副本读取',
        errors: '错误',
        connections: '连接',
      },
      seen: ({ code }) => FINDINGS[code][0],
      advice: ({ code }) => FINDINGS[code][1],
      example: '例如：',
      setting: (library) => `在 ${library} 中：`,
      waiting: '正在等待第一条命令。',
      nothing: '没有发现问题。',
      seeTrace: '有些命令以错误结束，可在“追踪”中查看。',
      noTable: '代理无法读取槽表，可能会错过故障转移。',
      notSeen: '客户端自己拒绝的命令，或发送之前就放弃的命令，代理看不到。',
      failover: (from, to, length) =>
        `从 ${from} 故障转移到 ${to}${length === undefined ? '' : `，此前 ${length} 没有回复`}`,
      unreachable: (node, length, isOver) => `${node} 有 ${length} 无法访问${isOver ? '' : '，此后未应答任何命令'}`,
      closed: (count) => `代理因此关闭了 ${count} 个连接。`,
      follows: '这段时间前后的错误、重定向和新连接都由此引起，不是应用的问题。',
      hotSlots: '最繁忙的槽，各附其中一个键',
    },
  },
}
