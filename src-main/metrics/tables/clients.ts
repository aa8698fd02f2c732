import { setImmediate as nextTurn } from 'node:timers/promises'
import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes } from '../../resp/reply-value.ts'
import { isOwnSocket } from '../../client/own-sockets.ts'
import type { NodeAddress } from '../../shared/address.ts'
import { numberIn, shortText } from '../asking.ts'
import { fieldsOf, type Asker } from './survey.ts'
import type { ClientRow, Rows } from './table-data.ts'

const LINES_A_TURN = 1000
/** The fields that the table shows as text. */
const SEARCHED = /(?:^| )(?:addr|name|user|lib-name|lib-ver|cmd|flags)=([^ ]*)/g

/** A node's clients that have `wanted` in one of their texts. If they are too many, those that hold the most memory. */
export async function readClients(asker: Asker, wanted: Bytes): Promise<Rows<ClientRow> | undefined> {
  const reply = await asker.ask('CLIENT', 'LIST')
  return reply && clientsIn(replyBytes(reply) ?? '', asciiLower(wanted), asker.mostRows, asker.node)
}

export async function clientsIn(
  list: Bytes,
  wanted: Bytes,
  mostRows: number,
  node: NodeAddress,
): Promise<Rows<ClientRow>> {
  let kept: { readonly line: Bytes; readonly memoryBytes: number }[] = []
  let totalCount = 0
  const trim = (): void => void (kept = kept.sort((a, b) => b.memoryBytes - a.memoryBytes).slice(0, mostRows))
  for (let start = 0, count = 1; start < list.length; count++) {
    const end = list.indexOf('\n', start)
    const line = list.slice(start, end < 0 ? undefined : end)
    start += line.length + 1
    if (
      line !== '' &&
      (wanted === '' || [...line.matchAll(SEARCHED)].some(([, text]) => asciiLower(text!).includes(wanted)))
    ) {
      totalCount += 1
      kept.push({ line, memoryBytes: numberIn(/ tot-mem=(\d+)/.exec(line)?.[1]) ?? 0 })
    }
    if (count % LINES_A_TURN > 0) continue
    trim()
    await nextTurn()
  }
  trim()
  return { rows: kept.map(({ line }) => clientRow(line, node)), totalCount }
}

function clientRow(line: Bytes, node: NodeAddress): ClientRow {
  const fields = fieldsOf(line, ' ')
  const text = (name: string): string => (fields.get(name) ? shortText(fields.get(name)!) : '')
  const number = (name: string): number | undefined => numberIn(fields.get(name))
  return {
    id: text('id'),
    address: text('addr'),
    name: text('name'),
    user: text('user'),
    library: [text('lib-name'), text('lib-ver')].filter((part) => part !== '').join(' '),
    lastCommand: fields.get('cmd') === 'NULL' ? '' : text('cmd'),
    flags: text('flags'),
    ageS: number('age'),
    idleS: number('idle'),
    memoryBytes: number('tot-mem'),
    outputBytes: number('omem'),
    isOwn: isOwnSocket(fields.get('addr') ?? '', node),
  }
}
