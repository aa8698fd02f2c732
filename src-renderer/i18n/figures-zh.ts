import type { figuresEn } from './figures-en.ts'

export const figuresZh: typeof figuresEn = {
  figures: {
    pages: { charts: '图表', memory: '内存', slow: '慢日志', latency: '延迟', clients: '客户端', commands: '命令', big: '大命令', differences: '差异', pubsub: '发布订阅', monitor: '监视' },
  },
}
