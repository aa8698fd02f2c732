import { SLOT_COUNT } from '../../../src-main/shared/key-slot.ts'
import type { TestNode } from './redis-nodes.ts'

/** A node's own line of CLUSTER NODES, in words. */
async function ownWords(node: TestNode): Promise<string[]> {
  return (await node.text('cluster', 'nodes'))
    .split('\n')
    .find((line) => line.includes('myself'))!
    .trim()
    .split(' ')
}

/** What each node says of itself, which no gossip under way changes: `port primary-or-dash slots open-slots`. */
export function ownStates(nodes: readonly TestNode[]): Promise<string[]> {
  return Promise.all(
    nodes.map(async (node) => {
      const words = await ownWords(node)
      return [node.port, words[3], ...words.slice(8)].join(' ')
    }),
  )
}

const COUNT_HIDDEN = `local count = redis.call('dbsize')
for slot = 0, ${SLOT_COUNT - 1} do count = count - redis.call('cluster', 'countkeysinslot', slot) end
return count`

/** Redis 8.4 and later show keys of slots that are not theirs to no SCAN and in no slot's count; only the total has them. Of database 0. */
export async function hiddenKeyCount(node: TestNode): Promise<number> {
  return node.kind === 'slotscope' ? 0 : Number(await node.call('eval', COUNT_HIDDEN, 0))
}
