import type { ValidArgument } from '../contract/contract.ts'
import { Refusal } from '../contract/errors.ts'
import type { PartitionAnswers } from '../contract/partition.ts'
import type { Bytes } from '../shared/bytes.ts'
import { bytesFromText } from '../shared/text.ts'
import { keysOfList } from '../lab/key-list.ts'
import { textOfBrowser } from '../shared/user-text.ts'
import { compareSchemes } from '../lab/partition/compare.ts'
import { exampleKeys, type KeySet, keySetOf, MAX_KEYS } from '../lab/partition/key-set.ts'
import { scanKeys } from '../lab/partition/scan-keys.ts'
import type { CallTable } from './call-table.ts'
import type { Connections } from './connections.ts'
import { serviceMessages } from '../contract/service-messages.ts'
import { readable, refusing } from './refusals.ts'

/** Calls of the partitioning lab. @param keySets the keys that each page has chosen, by session id */
export function partitionCalls(
  connections: Connections,
  keySets: Map<string, KeySet>,
): CallTable<keyof PartitionAnswers> {
  return {
    'partition.keys': async (source, { sessionId }) => {
      const { keys, isSample } = await keysOf(source, connections)
      if (keys.length === 0)
        throw new Refusal(
          'REFUSED',
          source.from === 'cluster' ? serviceMessages.clusterHasNoKeys : serviceMessages.textHasNoKeys,
        )
      keySets.set(sessionId, keySetOf(keys))
      return { keyCount: keySets.get(sessionId)!.keys.length, isSample }
    },
    'partition.compare': ({ history, virtualNodes }, { sessionId }) => {
      if (!keySets.has(sessionId)) keySets.set(sessionId, keySetOf(exampleKeys()))
      return compareSchemes({ keySet: keySets.get(sessionId)!, history, virtualNodes })
    },
  }
}

async function keysOf(
  source: ValidArgument<'partition.keys'>,
  connections: Connections,
): Promise<{ readonly keys: readonly Bytes[]; readonly isSample: boolean }> {
  if (source.from === 'example') return { keys: exampleKeys(), isSample: false }
  if (source.from === 'text') {
    const all = readable(() => keysOfList(textOfBrowser(source.text)))
    // Lists are often sorted, so their first keys would be no fair sample.
    const step = Math.max(1, all.length / MAX_KEYS)
    return {
      keys: Array.from({ length: Math.min(all.length, MAX_KEYS) }, (_, at) =>
        bytesFromText(all[Math.floor(at * step)]!),
      ),
      isSample: step > 1,
    }
  }
  const {
    watch,
    access: { path, credentials },
  } = connections.get(source.connectionId)
  const { nodes = [], shards = [], kind } = watch.topology ?? {}
  const primaries = nodes.filter(
    ({ role, nodeId }) =>
      role === 'primary' &&
      (kind !== 'cluster' || shards.some(({ primaryId, slotCount }) => primaryId === nodeId && slotCount > 0)),
  )
  return refusing(
    scanKeys(primaries.map(({ host, port, keyCount }) => ({ address: { host, port }, path, credentials, keyCount }))),
  )
}
