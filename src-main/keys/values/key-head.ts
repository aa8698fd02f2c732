import { keySlot } from '../../shared/key-slot.ts'
import { replyBytes } from '../../resp/reply-value.ts'
import { exactText } from '../../shared/quoting/exact-text.ts'
import { accepted, bytesOf, fieldOf, type KeyLine, numberOf } from './key-line.ts'
import type { KeyHead } from './value-data.ts'

export const LENGTH_COMMANDS: ReadonlyMap<string, string> = new Map([
  ['string', 'STRLEN'],
  ['hash', 'HLEN'],
  ['list', 'LLEN'],
  ['set', 'SCARD'],
  ['zset', 'ZCARD'],
  ['stream', 'XLEN'],
])

/** Those whose members can be listed here, although a copy takes them as dumps. */
const NEWER_LENGTH_COMMANDS: ReadonlyMap<string, string> = new Map([
  ['array', 'ARCOUNT'],
  ['vectorset', 'VCARD'],
])

export function lengthCommandOf(type: string): string | undefined {
  return LENGTH_COMMANDS.get(type) ?? NEWER_LENGTH_COMMANDS.get(type)
}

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
  const lengthCommand = lengthCommandOf(type)
  const encodingName = replyBytes(encoding!.reply)
  return {
    type: exactText(type),
    encoding: encodingName && exactText(encodingName),
    slot: cluster.topology.kind === 'cluster' ? keySlot(key) : undefined,
    node: cluster.labelAt(typed!.at!),
    memoryBytes: numberOf(memory!.reply),
    length: lengthCommand === undefined ? undefined : numberOf((await line.ask([lengthCommand, key]))[0]),
    ttlMs,
    vectors: type === 'vectorset' ? await readVectorFacts(line) : undefined,
  }
}

async function readVectorFacts(line: KeyLine): Promise<KeyHead['vectors']> {
  const [info] = await line.ask(['VINFO', line.key])
  const dimensionCount = numberOf(fieldOf(info, 'vector-dim'))
  return dimensionCount === undefined
    ? undefined
    : { dimensionCount, quantization: exactText(bytesOf(fieldOf(info, 'quant-type'))) }
}
