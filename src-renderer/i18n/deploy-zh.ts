import type { deployEn } from './deploy-en.ts'
import type { Wording } from './en.ts'

/* 简体中文：导出部署文件。 */

export const deployZh: Wording<typeof deployEn> = {
  deploy: {
    pages: { export: '导出', review: '检查文件' },
    export: {
      heading: '导出部署文件',
      lead: '这些文件部署相同的分片、槽和主要设置，其中不含键和密码。',
      format: '格式',
      source: '来源',
      planned: '我规划的集群',
      primaries: '主节点数',
      replicas: '每个主节点的副本数',
      firstPort: '起始端口',
      host: '供客户端使用的地址',
      name: '名称',
      folder: '文件夹',
      save: '保存',
      saved: (count, folder) => `已把 ${count} 个文件保存到 ${folder}。启动方法见 README.md。`,
      file: '要显示的文件',
      fileCount: (count) => `${count} 个文件`,
    },
  },
}
