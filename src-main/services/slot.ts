import type { KeySlotAnswer } from '../contract/model.ts'
import { keySlotFacts, type KeySlotFacts } from '../lab/key-slot-facts.ts'
import type { TopologyWatch } from '../topology/topology-watch.ts'
import { keyFromTyped, offsetInTyped } from '../shared/quoting/typed-key.ts'
import type { CallTable } from './call-table.ts'
import type { Connections } from './connections.ts'

/** Calls about the slots of keys. */
export function slotCalls(connections: Connections): CallTable<'slot.lookup'> {
  return {
    'slot.lookup': ({ connectionId, keys }) => {
      const watch = connectionId === undefined ? undefined : connections.get(connectionId).watch
      return keys.map((key) => answerFor(key, watch))
    },
  }
}

/** The page sends the key as text, and keyFromTyped turns it into bytes. */
function answerFor(key: string, watch: TopologyWatch | undefined): KeySlotAnswer {
  const facts = keySlotFacts(keyFromTyped(key))
  const owner = watch?.ownerOf(facts.slot)
  return {
    key,
    crc16: facts.crc16,
    slot: facts.slot,
    tag: facts.tag && tagInTyped(facts.tag, key),
    owner: owner && { nodeId: owner.node.nodeId, host: owner.node.host, port: owner.node.port, shard: owner.shard },
  }
}

/** Converts the tag's byte offsets into offsets in the typed text. */
function tagInTyped(
  { start, end, text }: NonNullable<KeySlotFacts['tag']>,
  typed: string,
): NonNullable<KeySlotAnswer['tag']> {
  return { start: offsetInTyped(typed, start), end: offsetInTyped(typed, end), text }
}
