export const figuresEn = {
  figures: {
    pages: { charts: 'Charts', memory: 'Memory', slow: 'Slow log', latency: 'Latency', clients: 'Clients', commands: 'Commands', big: 'Big commands', differences: 'Differences', pubsub: 'Pub/Sub', monitor: 'Monitor' },
  },
}
