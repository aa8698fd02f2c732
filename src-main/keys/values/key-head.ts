import { keySlot } from '../../shared/key-slot.ts'
import { replyBytes } from '../../resp/reply-value.ts'
import { exactText } from '../../shared/quoting/exact-text.ts'
import { accepted, bytesOf, type KeyLine, numberOf } from './key-line.ts'
import type { KeyHead } from './value-data.ts'

export const LENGTH_COMMANDS: ReadonlyMap<string, string> = new Map([
  ['string', 'STRLEN'],
  ['hash', 'HLEN'],
  ['list', 'LLEN'],
  ['set', 'SCARD'],
  ['zset', 'ZCARD'],
  ['stream', 'XLEN'],
])

/** @throws ValueRefusal */
export async function readHead(line: KeyLine): Promise<KeyHead> {
  const { key, cluster } = line
  const [typed, ttl, encoding, memory] = await line.send([
    ['TYPE', key],
    ['PTTL', key],
    ['OBJECT', 'ENCODING', key],
    ['MEMORY', 'USAGE', key],
  ])
  const ttlMs = numberOf(ttl!.reply)
  // It may have expired between the two commands.
  const type = ttlMs === -2 ? 'none' : bytesOf(accepted(typed!.reply))
  const lengthCommand = LENGTH_COMMANDS.get(type)
  const encodingName = replyBytes(encoding!.reply)
  return {
    type: exactText(type),
    encoding: encodingName && exactText(encodingName),
    slot: cluster.topology.kind === 'cluster' ? keySlot(key) : undefined,
    node: cluster.labelAt(typed!.at!),
    memoryBytes: numberOf(memory!.reply),
    length: lengthCommand === undefined ? undefined : numberOf((await line.ask([lengthCommand, key]))[0]),
    ttlMs,
  }
}
