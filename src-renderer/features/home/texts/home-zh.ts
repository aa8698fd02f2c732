import type { Wording } from '../../../i18n/en.ts'
import type { homeEn } from './home-en.ts'

/* 简体中文：主页、设置、导览、术语表和快捷键列表。 */

type Words = Wording<typeof homeEn>

const home: Words['home'] = {
  heading: '所有连接',
  command: '主页：所有连接',
  none: '还没有打开的连接。每个打开的连接都会在这里显示一张卡片，列出健康状况和告警。',
  notOpen: '未打开，健康状况未知',
  open: '打开',
  stoppedSandbox: '沙箱 · 已停止',
  shellSandbox: '沙箱 · 在命令行中运行',
  health: { well: '健康', troubled: '需要关注', down: '不可用', lost: '无法连接', unknown: '未知' },
  figures: {
    slots: '可用的槽',
    primaries: '主节点',
    replicas: '副本',
    keys: '键',
    memory: '内存',
    clients: '客户端',
    operations: '每秒操作数',
  },
  partial: (answered, all) => `内存、客户端和操作数只含 ${all} 个节点中的 ${answered} 个。`,
  noAlerts: '没有告警。',
  alertsOf: (name) => `${name} 的告警`,
  lostSince: (time) => `自 ${time} 起没有节点响应。`,
}

const settings: Words['settings'] = {
  title: '设置',
  lead: '立即生效，适用于所有连接。',
  theme: '主题',
  language: '语言',
  panels: '面板',
  inspector: '窗口够宽时显示详情面板',
  timeLine: '在拓扑下方显示时间线',
  scanSpeed: '扫描速度',
  speeds: { gentle: '温和', normal: '正常', fast: '快速' },
  speedHints: {
    gentle: '扫描最多占用节点 2% 的时间。适合繁忙的集群。',
    normal: '扫描最多占用节点 10% 的时间。',
    fast: '扫描最多占用节点 50% 的时间。应用可能会有所察觉。',
  },
  separator: '键名分隔符',
  separatorHint: (example) => `用它把键名分成文件夹，例如 ${example}`,
  separatorInvalid: (most, kept) => `请输入 1 到 ${most} 个字符。在此之前仍使用“${kept}”。`,
  reset: '恢复默认',
  resetHint: '面板大小也会恢复。连接和数据不受影响。',
  wasReset: '已恢复默认设置。',
  undo: '撤销',
  done: '完成',
}

const tour: Words['tour'] = {
  label: '导览',
  start: '开始导览',
  offer: '两分钟，在沙箱中进行。',
  count: (step, all) => `第 ${step} 步，共 ${all} 步`,
  back: '上一步',
  next: '下一步',
  finish: '完成',
  nextCommand: '导览：下一步',
  leave: '退出导览',
  steps: {
    topology: {
      title: '本机上的真实集群',
      says: '每个主节点负责 16,384 个槽中的一部分，它的副本随时待命。点击节点可查看详情。下一步会向这个沙箱添加几个名为 tour:… 的键，不会覆盖任何数据，也不会动其他连接。',
    },
    terminal: {
      title: '故意问错节点',
      says: '终端向一个不负责相应槽的节点读取 tour:greeting。该节点回复 MOVED，终端便像 redis-cli -c 一样转向正确的节点。你也可以试试其他命令。',
    },
    trace: {
      title: '查看命令走过的路',
      says: '追踪会记下每条命令及它经过的所有节点。点击一条，就能知道它为什么被 MOVED 或 ASK 重定向。',
    },
    slots: {
      title: '哪个槽归谁',
      says: '每一格是一个槽，颜色代表所属节点。搜索一个键（如 tour:greeting）即可找到它的位置。哈希标签相同的键在同一格。',
    },
    keys: {
      title: '所有节点上的键',
      says: '一个列表涵盖所有主节点，并按文件夹归类。“tour”中的示例键类型各异，打开即可查看或编辑。',
    },
    figures: {
      title: '逐个节点看指标',
      says: '操作数、内存、客户端和复制落后量，都标明节点并带有历史。其他页面还有慢日志、节点间的差异等。',
    },
    drills: {
      title: '故意制造故障',
      says: '演练会启动专用的沙箱，杀掉节点或切断链路，并测量故障转移完成之前客户端受到的影响。',
    },
    home: {
      title: '一切尽收眼底',
      says: '主页显示所有连接及其告警。设置、快捷键和术语表在左下角。带虚线的词（如纪元）点击后会显示解释。',
    },
  },
}

const glossary: Words['glossary'] = {
  title: '术语表',
  lead: 'Redis 集群的术语及其出处。',
  search: '搜索术语',
  found: (count) => `${count} 个术语`,
  none: '没有匹配的术语。请减少搜索词。',
}

const shortcuts: Words['shortcuts'] = {
  title: '键盘快捷键',
  groups: { window: '全局', terminal: '终端', graph: '拓扑图', slots: '槽分布图', keys: '键列表', tour: '导览' },
  does: {
    terminal: '进入或离开终端',
    deselect: '取消选择',
    complete: '补全',
    recall: '上一条、下一条命令',
    searchHistory: '搜索历史',
    interrupt: '中断',
    copy: '复制',
    clearScreen: '清屏',
    lineEnds: '行首、行尾',
    byWord: '后退、前进一个词',
    cutWord: '剪切一个词',
    cut: '剪切到行尾、整行',
    putBack: '粘贴剪切的内容',
    paletteInTerminal: '搜索命令',
    selectNode: '选择节点',
    addNode: '多选一个节点（沙箱）',
    nodeMenu: '节点菜单',
    moveInLarge: '移动（150 个节点起）',
    zoomLarge: '缩放（150 个节点起）',
    moveSlot: '移动',
    selectSlots: '选择范围',
    slotRows: '上移、下移八行',
    slotEnds: '第一个、最后一个槽',
    slotKeys: '显示槽中的键',
    zoom: '放大、缩小、适应',
    searchKeys: '搜索',
    moveKey: '移动',
    fold: '展开、收起文件夹',
    openKey: '打开键',
    selectKeys: '选择多个键',
    renameKey: '重命名键',
    deleteKeys: '删除键',
    tourSteps: '上一步、下一步',
    leaveTour: '退出',
  },
}

export const homeZh: Words = { home, settings, tour, glossary, shortcuts }
