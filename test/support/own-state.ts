import type { TestNode } from './redis-nodes.ts'

/** A node's own line of CLUSTER NODES, in words. */
async function ownWords(node: TestNode): Promise<string[]> {
  return (await node.text('cluster', 'nodes')).split('\n').find((line) => line.includes('myself'))!.trim().split(' ')
}

/** What each node says of itself, which no gossip under way changes: `port primary-or-dash slots open-slots`. */
export function ownStates(nodes: readonly TestNode[]): Promise<string[]> {
  return Promise.all(nodes.map(async (node) => {
    const words = await ownWords(node)
    return [node.port, words[3], ...words.slice(8)].join(' ')
  }))
}

/** Redis 8.4 and later show keys of slots that are not theirs to no SCAN and no DBSIZE; only INFO counts them. Of database 0. */
export async function hiddenKeyCount(node: TestNode): Promise<number> {
  const replies = await Promise.all([['multi'], ['info', 'keyspace'], ['dbsize'], ['exec']].map((command) => node.call(...command)))
  const [info, shown] = replies.at(-1) as [string, number]
  return Number(/^db0:keys=(\d+)/m.exec(info)?.[1] ?? 0) - shown
}
