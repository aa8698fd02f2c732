import type { Bytes } from '../shared/bytes.ts'
import { keySlot } from '../shared/key-slot.ts'
import { splitInlineArguments } from '../shared/quoting/inline.ts'
import { bytesFromText } from '../shared/text.ts'
import type { ClusterClient } from '../client/router/cluster-client.ts'
import { argumentText } from '../client/commands/command-text.ts'
import type { CommandKeys } from './lab-data.ts'
import { typedFromKey } from '../shared/quoting/typed-key.ts'

const MAX_WORDS = 200

/** Finds the keys in a typed command, from the server's command table or else from COMMAND GETKEYS. @throws ConnectFailure */
export async function commandKeys(line: string, client: ClusterClient): Promise<CommandKeys> {
  const args = splitInlineArguments(bytesFromText(line))
  if (args === undefined || args.length === 0) return { words: [], wordCount: 0, keys: [], verdict: 'not-a-line' }
  const table = await client.commandTable()
  const isKnown = table.size === 0 || table.has(args)
  const keys = isKnown ? await client.keysOf(args) : []
  const positions = keyPositions(args, keys, isKnown ? table.keyPositionsOf(args) : [])
  const words = args
    .slice(0, MAX_WORDS)
    .map((arg, at) => ({ text: argumentText(arg), slot: positions.has(at) ? keySlot(arg) : undefined }))
  const slots = new Set(keys.map((key) => keySlot(key)))
  const verdict = isKnown ? verdictOn(slots.size) : 'unknown-command'
  return { words, wordCount: args.length, keys: keys.map(typedFromKey), verdict }
}

function verdictOn(slotCount: number): CommandKeys['verdict'] {
  if (slotCount === 0) return 'no-keys'
  return slotCount === 1 ? 'one-slot' : 'crossslot'
}

/** COMMAND GETKEYS returns keys without positions, so each key is matched to the first equal word that is still free. */
function keyPositions(
  args: readonly Bytes[],
  keys: readonly Bytes[],
  known: readonly number[] | undefined,
): ReadonlySet<number> {
  if (known !== undefined) return new Set(known)
  const taken = new Set<number>()
  for (const key of keys) {
    const at = args.findIndex((arg, index) => index > 0 && arg === key && !taken.has(index))
    if (at !== -1) taken.add(at)
  }
  return taken
}
