import type { exchangeEn } from './exchange-en.ts'

export const exchangeZh: typeof exchangeEn = {
  importing: {
    lead: '可从 Slotscope、RedisInsight、Another Redis Desktop Manager、Tiny RDM 或 URL 列表导入。保存之前会先显示预览。',
    hint: '粘贴导出的内容或 URL，或选择文件。',
    preview: '预览',
    title: '导入连接',
    from: (source) => `来源：${source}。尚未保存任何内容，也不会替换已保存的连接。`,
    verdicts: { new: '新增', duplicate: '重复', refused: '已拒绝' },
    tally: (added, duplicates, refused) => `新增 ${added} 个，已存在 ${duplicates} 个，拒绝 ${refused} 个`,
    submit: (count) => `导入 ${count} 个`,
    nextFile: '跳过此文件',
    tooLarge: (megabytes) => `内容超过 ${megabytes} MB，对连接列表来说太大了。`,
    unreadable: '无法读取此文件。',
    imported: (count, skipped) => `已导入 ${count} 个连接${skipped === 0 ? '' : `，略过 ${skipped} 个`}。`,
  },
  acceptance: {
    awaits: '等待接受',
    title: '这是导入的连接：连接之前请先阅读',
    sentTo: (hosts) => `发送到 ${hosts}，以及它们列出的节点。`,
    route: (ways) => `经由：${ways}`,
    edited: '这里显示的是已保存的连接。更改在保存之后才会显示在这里。',
    submit: '我已阅读并接受',
  },
  groups: {
    field: '所属分组',
    placeholder: '不分组',
    label: (name, count) => `${name}，${count} 个连接`,
  },
}
