import type { Message } from '../../shared/message.ts'
import { preflightMessages } from '../messages/preflight.ts'
import { settingOf } from '../node-settings.ts'
import { TribRefusal } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'
import type { Room } from './room.ts'

/** No compact value is larger under the servers' default limits. */
export const MAX_COMPACT_BYTES = 128_000
/** The size of an integer, a score or an element's header. */
const ELEMENT_BYTES = 10

/** The limits up to which a server keeps a value compact, by the names that all versions know. */
const COMPACT_ENCODINGS = [
  { entries: 'set-max-intset-entries', stringsPerEntry: 0 },
  { entries: 'set-max-listpack-entries', length: 'set-max-listpack-value', stringsPerEntry: 1 },
  { entries: 'zset-max-ziplist-entries', length: 'zset-max-ziplist-value', stringsPerEntry: 1 },
  { entries: 'hash-max-ziplist-entries', length: 'hash-max-ziplist-value', stringsPerEntry: 2 },
] as const

interface Difference {
  readonly setting: string
  /** At the source. */
  readonly value: number
  /** What the target would not do. */
  readonly effect: Message
}

/**
 * Nothing tells how large a compressed or compact value is where it is stored otherwise. It may be a hundred times its size.
 * @returns whether sizes at the source say too little
 * @throws TribRefusal TARGET_REFUSES if the target could evict for such a value; ConnectFailure
 */
export async function refuseLargerEncodings(
  source: TribNode,
  target: TribNode,
  room: Room,
  allowsEviction: boolean,
): Promise<boolean> {
  const difference = (await lessCompression(source, target)) ?? (await lowerLimit(source, target))
  if (difference === undefined) return false
  if (!room.evicts || allowsEviction) return true
  throw new TribRefusal('TARGET_REFUSES', [
    preflightMessages.encodingDiffers(
      target.name,
      difference.effect,
      source.name,
      room.policy,
      difference.setting,
      difference.value,
    ),
  ])
}

async function lessCompression(source: TribNode, target: TribNode): Promise<Difference | undefined> {
  const setting = 'list-compress-depth'
  const [value, there] = await Promise.all([numberOf(source, setting), numberOf(target, setting)])
  return value === 0 || (there > 0 && there <= value)
    ? undefined
    : { setting, value, effect: preflightMessages.compressLists }
}

/** Only where compact values may be large. The room that is kept for a batch allows for the growth of small ones. */
async function lowerLimit(source: TribNode, target: TribNode): Promise<Difference | undefined> {
  for (const encoding of COMPACT_ENCODINGS) {
    const settings = 'length' in encoding ? [encoding.entries, encoding.length] : [encoding.entries]
    const values = await Promise.all(settings.map((setting) => numberOf(source, setting)))
    const [entryCount = 0, lengthBytes = 0] = values
    if (entryCount * (ELEMENT_BYTES + encoding.stringsPerEntry * lengthBytes) <= MAX_COMPACT_BYTES) continue
    for (const [i, setting] of settings.entries())
      if ((await numberOf(target, setting)) < values[i]!)
        return { setting, value: values[i]!, effect: preflightMessages.keepCompact }
  }
  return undefined
}

async function numberOf(node: TribNode, setting: string): Promise<number> {
  return Number((await settingOf(node, setting)) ?? 0)
}
