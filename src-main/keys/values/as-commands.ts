import type { Bytes } from '../../shared/bytes.ts'
import { inQuotes } from '../../shared/quoting/exact-text.ts'
import { fillCommands } from '../bulk/fill-commands.ts'
import { KeyReader } from '../bulk/key-reader.ts'
import type { TimedCommand } from '../bulk/node-clocks.ts'
import type { Piece, Value } from '../bulk/piece.ts'
import { RetryingSender } from '../bulk/retrying-sender.ts'
import { mayLookLikeSyntax } from '../commands/stray-syntax.ts'
import { valueMessages } from '../messages/value.ts'
import { type KeyLine, ValueRefusal } from './key-line.ts'

const MAX_MB = 4
const PLAIN_WORD = /^[!#-&(-~]+$/

/** The commands that make this key anew, one a line, as redis-cli reads them. @throws ValueRefusal */
export async function asCommands({ cluster, key }: KeyLine): Promise<{ text: string; isLacking: boolean }> {
  let lines: string[] = []
  let isLacking = false
  const take = async (pieces: Iterable<Piece> | AsyncIterable<Piece>): Promise<void> => {
    // A value that changes meanwhile comes again.
    lines = []
    let length = 0
    const ids = new Set<string>()
    for await (const piece of pieces) {
      if (piece.value.form === 'stream') for (const [id] of piece.value.entries) ids.add(id)
      isLacking = losesState(piece.value, ids)
      for (const command of commandsOf(piece)) {
        lines.push(command.map(wordOf).join(' '))
        length += lines.at(-1)!.length
        if (length > MAX_MB * 2 ** 20) throw new ValueRefusal(valueMessages.tooLargeForCommands(MAX_MB))
      }
    }
  }
  const reader = new KeyReader(new RetryingSender(cluster, 'fast', () => false))
  let refusal = valueMessages.keyGone
  await reader
    .read([key], {
      miss: (_, { reason }) => {
        lines = []
        if (reason !== undefined) refusal = valueMessages.notRead(reason)
      },
      takeWhole: async (pieces) => (pieces.length > 0 ? take(pieces) : undefined),
      takeLarge: (_, pieces) => take(pieces),
    })
    .finally(() => reader.close())
  if (lines.length === 0) throw new ValueRefusal(refusal)
  return { text: `${lines.join('\n')}\n`, isLacking }
}

/** No command makes a pending entry whose message was deleted, or an IDMP id. @param ids of the stream's entries */
function losesState(value: Value, ids: ReadonlySet<string>): boolean {
  if (value.form !== 'stream' || value.state === undefined) return false
  const { idmpIdCount = 0, groups } = value.state
  return idmpIdCount > 0 || groups.some(({ pending }) => pending.some(([id]) => !ids.has(id)))
}

function commandsOf({ key, value, part, hasMore, expiresAtMs }: Piece): TimedCommand[] {
  // An expiry of its own would reach a key that is there already, and has refused the value.
  if (value.form === 'dump')
    return [['RESTORE', key, expiresAtMs === undefined ? '0' : { untilMs: expiresAtMs }, value.bytes]]
  const filling =
    value.form === 'string' && part === 1 ? [['SET', key, value.bytes]] : fillCommands(key, value, new Set())
  return hasMore || expiresAtMs === undefined ? filling : [...filling, ['PEXPIRE', key, { untilMs: expiresAtMs }]]
}

function wordOf(word: TimedCommand[number]): Bytes {
  if (typeof word !== 'string') return String(BigInt(Math.max(1, Math.round(word.untilMs - Date.now()))))
  return PLAIN_WORD.test(word) && !mayLookLikeSyntax(word) ? word : inQuotes(word)
}
