import type { Messages } from './en.ts'
import { adviceZh } from '../features/topology/inspector/texts/advice-zh.ts'
import { findingsZh } from '../features/doctor/texts/findings-zh.ts'
import { actionsZh } from '../features/actions/texts/actions-zh.ts'
import { changesZh } from '../features/change/texts/changes-zh.ts'
import { topologyInsightZh } from '../features/topology/texts/topology-insight-zh.ts'
import { terminalZh } from '../features/terminal/texts/terminal-zh.ts'
import { hopsZh } from '../features/connect/texts/hops-zh.ts'
import { exchangeZh } from '../features/connect/texts/exchange-zh.ts'
import { kubeZh } from '../features/connect/texts/kube-zh.ts'
import { connectZh } from '../features/connect/texts/connect-zh.ts'
import { traceZh } from '../features/trace/texts/trace-zh.ts'
import { replicationZh } from '../features/topology/replication/texts/replication-zh.ts'
import { lessonsZh } from '../features/learn/texts/lessons-zh.ts'
import { termsZh } from '../features/learn/texts/terms-zh.ts'
import { trialsZh } from '../features/learn/texts/trials-zh.ts'
import { sentinelEventsZh } from '../features/topology/replication/texts/sentinel-events-zh.ts'
import { renderZh } from './messages/zh.ts'
import { sandboxNodesZh } from '../features/sandbox/texts/sandbox-nodes-zh.ts'
import { schemesZh } from '../features/lab/schemes/texts/schemes-zh.ts'
import { proxyZh } from '../features/proxy/texts/proxy-zh.ts'
import { deployZh } from '../features/deploy/texts/deploy-zh.ts'
import { reviewZh } from '../features/deploy/texts/review-zh.ts'
import { drillsZh } from '../features/drills/texts/drills-zh.ts'
import { evidenceZh } from '../features/evidence/texts/evidence-zh.ts'
import { faultsZh } from '../features/sandbox/faults/texts/faults-zh.ts'
import { keysZh } from '../features/keys/texts/keys-zh.ts'
import { valuesZh } from '../features/keys/values/texts/values-zh.ts'
import { bulkZh } from '../features/keys/bulk/texts/bulk-zh.ts'
import { commandsZh } from '../features/keys/commands/texts/commands-zh.ts'
import { comparingZh } from '../features/keys/compare/texts/compare-zh.ts'
import { sizesZh } from '../features/keys/sizes/texts/sizes-zh.ts'
import { metricsZh } from '../features/metrics/texts/metrics-zh.ts'
import { listeningZh } from '../features/metrics/listening/texts/listening-zh.ts'
import { homeZh } from '../features/home/texts/home-zh.ts'
import { gossipZh } from '../features/gossip/texts/gossip-zh.ts'
import { labZh } from '../features/lab/texts/lab-zh.ts'
import { startZh } from '../features/sandbox/texts/start-zh.ts'
import { slotsZh } from '../features/slots/texts/slots-zh.ts'
import { withoutClusterZh } from '../features/topology/replication/texts/without-cluster-zh.ts'
import { topologyZh } from '../features/topology/texts/topology-zh.ts'

/* 简体中文。协议中的词（MOVED、ASK、CROSSSLOT）保持原样。 */

export const zhCN: Messages = {
  render: renderZh,
  ...slotsZh,
  ...labZh,
  ...topologyZh,
  ...startZh,
  ...adviceZh,
  ...findingsZh,
  ...sandboxNodesZh,
  ...changesZh,
  ...actionsZh,
  ...terminalZh,
  ...traceZh,
  ...topologyInsightZh,
  ...connectZh,
  ...kubeZh,
  ...exchangeZh,
  ...hopsZh,
  ...withoutClusterZh,
  ...replicationZh,
  ...sentinelEventsZh,
  ...lessonsZh,
  ...termsZh,
  ...trialsZh,
  ...schemesZh,
  ...proxyZh,
  ...deployZh,
  ...reviewZh,
  ...drillsZh,
  ...evidenceZh,
  ...faultsZh,
  ...gossipZh,
  ...keysZh,
  ...commandsZh,
  ...valuesZh,
  ...bulkZh,
  ...sizesZh,
  ...comparingZh,
  ...metricsZh,
  ...listeningZh,
  ...homeZh,
  app: {
    offline: '与 Slotscope 的连接已断开，正在重试…',
    offlineHint: '当前页面的内容可能已过时。`slotscope web` 是否仍在运行？',
    enterIgnored: '已忽略回车。',
    enterIgnoredHint: '你输入的部分内容没有进入任何输入框。请先检查文本。',
    stillConnecting: '另一个连接仍在打开，因此终端没有获得焦点。',
    openedBehind: (name) => `${name} 已打开，但没有切换过去：当前对话框属于之前的连接。`,
    refused: '此地址无法打开 Slotscope。',
    refusedHint: '请打开 `slotscope web` 启动时打印的完整地址，包括末尾的 #token=…。每次启动，地址都会改变。',
    connecting: '正在连接 Slotscope…',
    dismiss: '知道了',
    close: '关闭',
    cancel: '取消',
    copy: '复制',
    copied: '已复制',
    unknown: '未知',
    colon: '：',
    resize: (what) => `调整大小：${what}`,
  },
  top: {
    notLoaded: '无法加载此视图。请重新加载页面。',
    theme: (name) => `主题：${name}`,
    themes: { system: '跟随系统', light: '浅色', dark: '深色' },
    language: '语言：中文。切换到 English',
    languageShort: '中',
    palette: '搜索命令',
    inspector: '详情面板',
    dock: '底部面板',
  },
  rail: {
    label: '沙箱与连接',
    sandboxes: '沙箱',
    connections: '连接',
    noSandboxes: '没有正在运行的沙箱。',
    noConnections: '没有打开的连接。',
    start: '启动沙箱',
    startOptions: '沙箱选项',
    connect: '连接…',
    stop: (name) => `停止沙箱 ${name}`,
    disconnect: (name) => `断开 ${name}`,
    unsavedTitle: '放弃已输入的内容？',
    unsavedLead: (name) => `${name} 有未保存的值或尚未运行的命令，断开后它们将丢失。`,
    nodes: (count) => `${count} 个节点`,
    environments: { none: '无', development: '开发', staging: '预发布', production: '生产' },
    sandboxMark: '沙箱',
  },
  connectionStatus: { connecting: '连接中', open: '已连接', broken: '连接已断开', closed: '已关闭' },
  sandboxStatus: { starting: '启动中', ready: '就绪', stopping: '停止中', stopped: '已停止', failed: '失败' },
  errors: {
    BAD_REQUEST: '填写的内容无效。',
    NOT_FOUND: '它已经不存在了。',
    UNREACHABLE: '该地址没有服务器响应。',
    NOT_A_CLUSTER: '该服务器不属于任何集群。',
    WRONG_PASSWORD: '用户名或密码错误。',
    NO_AUTH: '服务器需要密码。',
    PORT_IN_USE: '端口已被占用。',
    NO_FREE_PORTS: '没有足够的连续空闲端口。',
    ENGINE_MISSING: '未安装该服务器程序，或它不在 PATH 中。',
    TIMEOUT: '服务器响应超时。',
    TLS_FAILED: 'TLS 握手失败。',
    TUNNEL_FAILED: '隧道或代理出错。',
    HOST_KEY: '尚未接受该 SSH 服务器的主机密钥。',
    WRONG_NODE: '该地址上是另一个节点。',
    READ_ONLY: '此连接为只读。',
    REFUSED: '无法执行此操作。',
    INTERNAL: 'Slotscope 内部出错。',
  },
  errorHints: {
    UNREACHABLE: '在 Docker 中，集群公布的地址往往无法从外部访问。',
    NOT_A_CLUSTER: '请以 cluster-enabled yes 启动它，或连接到其他节点。',
    NO_AUTH: '请填写用户和密码。',
    PORT_IN_USE: '请换一个起始端口。每个节点还会占用“端口 + 10000”。',
  },
  places: { cluster: '集群', keys: '键', metrics: '指标', tools: '工具', learn: '学习' },
  health: {
    title: (name) => `${name} 的健康状况`,
    lead: '诊断在各节点上发现的问题，以及原因和处理办法。',
    showsPast: '时间线正在显示过去',
    goLive: '回到现在',
    notConnected: '没有节点响应',
  },
  tabs: {
    label: '视图',
    topology: '拓扑',
    slots: '槽',
    lookup: '键槽实验室',
    proxy: '代理',
    deploy: '部署',
    drills: '演练',
    keys: '键',
    figures: '指标',
    health: '健康',
    lessons: '课程',
    home: '主页',
    evidence: '文本和日志',
  },
  dock: { label: '底部面板', terminal: '终端', trace: '追踪', changes: '更改', hide: '隐藏面板', show: '显示面板' },
  palette: {
    label: '命令',
    placeholder: '想做什么？',
    none: '没有匹配的命令。',
    startSandbox: '启动沙箱',
    startOptions: '按选项启动沙箱…',
    connect: '连接到集群…',
    focusTerminal: '转到终端',
    newTerminal: '新建终端',
    showTraces: '显示追踪',
    showTopology: '显示拓扑',
    lookUpKey: '查询键',
    showSchemes: '比较分配键的方式',
    showProxy: '为应用启动代理',
    showExport: '导出为 Compose、redis.conf、systemd 或 Kubernetes',
    showReview: '检查 compose 或 redis.conf 文件',
    showSlots: '显示槽分布图',
    showHealth: '显示集群的健康状况',
    showViews: '显示各节点视角',
    showHistory: '显示集群历史',
    switchTheme: (name) => `主题：${name}`,
    switchLanguage: 'Switch to English',
    selectConnection: (name) => `转到 ${name}`,
    toggleInspector: '显示或隐藏详情面板',
    toggleDock: '显示或隐藏底部面板',
    hint: '↑ ↓ 选择 · Enter 执行 · Esc 关闭',
  },
}
