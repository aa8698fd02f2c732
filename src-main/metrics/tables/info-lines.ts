import { replyBytes } from '../../resp/reply-value.ts'
import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { shortText } from '../asking.ts'
import type { Asker } from './survey.ts'
import type { InfoRow, Rows } from './table-data.ts'

/** The lines of a node's INFO that have `wanted` in their section, name or value. */
export async function readInfoLines(asker: Asker, wanted: Bytes): Promise<Rows<InfoRow> | undefined> {
  const reply = await asker.ask('INFO', 'all')
  if (reply === undefined) return undefined
  const lower = asciiLower(wanted)
  const rows: InfoRow[] = []
  let section = ''
  for (const line of (replyBytes(reply) ?? '').split('\r\n')) {
    const colon = line.indexOf(':')
    if (line.startsWith('# ')) section = line.slice(2)
    else if (colon > 0 && asciiLower(`${section} ${line}`).includes(lower))
      rows.push({
        section: shortText(section),
        name: shortText(line.slice(0, colon)),
        value: shortText(line.slice(colon + 1)),
      })
  }
  return { rows: rows.slice(0, asker.mostRows), totalCount: rows.length }
}
