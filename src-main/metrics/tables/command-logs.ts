import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes, type RespValue } from '../../resp/reply-value.ts'
import { exactText, inQuotes } from '../../shared/quoting/exact-text.ts'
import { withHiddenSecrets } from '../../client/commands/hidden-secrets.ts'
import { isOwnSocket } from '../../client/own-sockets.ts'
import { infoFields } from '../../client/replies/info.ts'
import type { NodeAddress } from '../../shared/address.ts'
import { shortText, wholeLetters } from '../asking.ts'
import { itemsOf, numberOf, timeOf, type Asker } from './survey.ts'
import type { BigCommands, CommandLog, LoggedCommand } from './table-data.ts'

const MAX_ENTRIES = 256
const LONGEST_COMMAND_BYTES = 1000
/** Servers cut long arguments after 128 bytes, also in the middle of a letter. */
const CUT_BY_SERVER = /^([^]{128})(\.\.\. \(\d+ more bytes\))$/
const HALF_LETTER = /(?:[\xc2-\xf4]|[\xe0-\xf4][\x80-\xbf]|[\xf0-\xf4][\x80-\xbf]{2})$/

export function readSlowLog(asker: Asker): Promise<CommandLog | undefined> {
  return readLog(asker, 'SLOWLOG', [], 'slowlog-log-slower-than', asker.mostRows)
}

/** Only Valkey has COMMANDLOG, from 8.1 on. Others aren't asked, for an unknown command would count among their errors. */
export async function readBigCommands(asker: Asker): Promise<BigCommands | undefined> {
  const info = await asker.ask('INFO', 'server')
  if (info === undefined) return undefined
  const [major = 0, minor = 0] = (infoFields(info).get('valkey_version') ?? '0').split('.').map(Number)
  if (!(major > 8 || (major === 8 && minor >= 1))) return { requests: undefined, replies: undefined }
  const [requests, replies] = await Promise.all(
    ['request', 'reply'].map((kind) =>
      readLog(asker, 'COMMANDLOG', [`large-${kind}`], `commandlog-${kind}-larger-than`, Math.ceil(asker.mostRows / 2)),
    ),
  )
  return requests && replies && { requests, replies }
}

async function readLog(
  asker: Asker,
  command: string,
  kind: readonly string[],
  setting: string,
  mostRows: number,
): Promise<CommandLog | undefined> {
  const count = Math.min(mostRows, MAX_ENTRIES)
  const entries = await asker.ask(command, 'GET', String(count), ...kind)
  if (entries === undefined) return undefined
  const rows = itemsOf(entries)
    .slice(0, count)
    .map((entry) => loggedCommand(entry, asker.node))
  const length = rows.length < count ? undefined : numberOf(await asker.ask(command, 'LEN', ...kind))
  return { rows, totalCount: Math.max(length ?? 0, rows.length), threshold: await asker.setting(setting) }
}

export function loggedCommand(entry: RespValue, node: NodeAddress): LoggedCommand {
  const [, time, amount, args, address, name] = itemsOf(entry)
  const clientAddress = replyBytes(address) ?? ''
  const clientName = replyBytes(name) ?? ''
  return {
    atMs: timeOf(time),
    amount: numberOf(amount),
    command: commandLine(itemsOf(args).map((arg) => replyBytes(arg) ?? '')),
    clientAddress: clientAddress && shortText(clientAddress),
    clientName: clientName && shortText(clientName),
    isOwn: isOwnSocket(clientAddress, node),
  }
}

/** As it would be typed, without passwords. */
function commandLine(args: readonly Bytes[]): string {
  const words: string[] = []
  let roomBytes = LONGEST_COMMAND_BYTES
  for (const arg of withHiddenSecrets(args) ?? args) {
    if (roomBytes <= 0) return `${words.join(' ')} …`
    const [, start, note] = CUT_BY_SERVER.exec(arg) ?? []
    const whole = start === undefined ? arg : start.replace(HALF_LETTER, '') + note
    const word = whole.length > LONGEST_COMMAND_BYTES ? `${wholeLetters(whole, LONGEST_COMMAND_BYTES)}...` : whole
    words.push(word.includes(' ') ? inQuotes(word) : exactText(word))
    roomBytes -= word.length + 1
  }
  return words.join(' ')
}
