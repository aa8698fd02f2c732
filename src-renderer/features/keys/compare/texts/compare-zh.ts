import type { comparingEn } from './compare-en.ts'

/* 简体中文：比较两个部署，或比较一个部署与一份备份。 */

export const comparingZh: typeof comparingEn = {
  comparing: {
    role: '当前连接是哪一侧',
    asSource: '当前连接是源；目标：',
    asTarget: '当前连接是目标；源：',
    other: '另一侧',
    file: '备份或 RDB 文件',
    path: 'RDB 文件或备份文件夹的完整路径',
    extent: '比较范围',
    countsOnly: '只比较键的数量',
    allDatabases: '所有数据库',
    functions: '函数库',
    lag: '延迟（秒）',
    lagHint: '差异持续多久才会被报告',
    start: '开始比较',
    empty: '还没有进行过比较',
    emptyHint:
      'Slotscope 按类型、内容和过期时间比较键，不受布局、引擎和编码的影响；客户端仍在写入时，它会重新读取不同的键。它不会修改任何内容。请先把另一个部署作为连接打开。',
    sides: (source, target) => `源：${source}。目标：${target}。`,
    running: (equal, open) => `正在比较…已有 ${equal} 个相同，${open} 个正在重新读取。`,
    differences: '差异',
    saveJson: '把差异和结果保存为 JSON 行',
    columns: { kind: '差异', db: '数据库', name: '名称', detail: '详情' },
    kinds: {
      missing: '缺少',
      extra: '多出',
      type: '类型不同',
      value: '值不同',
      expiry: '过期时间不同',
      count: '数量不同',
      changing: '一直在变化',
      unchecked: '未检查',
    },
    library: '函数库',
    hint: '缺少：只有源中有。多出：只有目标中有。',
    shown: (shown, kept, all) =>
      `共 ${all} 个，这里显示前 ${shown} 个。${kept === all ? '保存的文件包含全部差异。' : `保存的文件包含 ${kept} 个；slotscope compare 会列出全部。`}`,
  },
}
